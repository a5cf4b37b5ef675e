# Filters that make the paths in ORRERY_SOURCES and ORRERY_OBJECTS relative to the compiler's working directory.
# shellcheck shell=bash
relative_sources=$(realpath --relative-to=. "$ORRERY_SOURCES")
relative_objects=$(realpath --relative-to=. "$ORRERY_OBJECTS")

# relative_paths LEAD [SPELLING]: converts the paths that follow the text LEAD. The function SPELLING prints a path as
# the input writes it.
relative_paths() {
  local lead=$1 spelling=${2:-echo} text
  text=$(cat)
  # The build folder comes first, because Ninja knows a generated file only by its path from there.
  text=${text//"$lead$("$spelling" "$ORRERY_OBJECTS")/"/"$lead$("$spelling" "$relative_objects")/"}
  printf '%s\n' "${text//"$lead$("$spelling" "$ORRERY_SOURCES")/"/"$lead$("$spelling" "$relative_sources")/"}"
}

# Converts the compiler's arguments, one on each line.
relative_arguments() {
  local argument option path
  while IFS= read -r argument; do
    option=${argument%%/*}
    path=${argument#"$option"}
    case $option:$path/ in
      :"$ORRERY_OBJECTS"/* | -I:"$ORRERY_OBJECTS"/*) path=$relative_objects${path#"$ORRERY_OBJECTS"} ;;
      :"$ORRERY_SOURCES"/* | -I:"$ORRERY_SOURCES"/* | --sysroot=:"$ORRERY_SOURCES"/*)
        path=$relative_sources${path#"$ORRERY_SOURCES"} ;;
    esac
    printf '%s\n' "$option$path"
  done
}
