#!/usr/bin/env bash
# Usage: compile.sh COMPILER ARGUMENT... It compiles through ccache, so that each clone finds the objects of the others,
# with or without -Werror. compiler_cache.cmake sets ORRERY_SOURCES and ORRERY_OBJECTS to the build's two folders.
#
# ccache's own option `base_dir` is not enough. It changes neither a unit's text nor the path of Clang's precompiled
# header, and it leaves another clone's paths in a dependency file if they contain a space.
set -euo pipefail
command -v ccache >/dev/null || exec "$@"
here=${BASH_SOURCE[0]%/*}
# shellcheck source=.ci/toolchain/relative_paths.sh
source "$here/relative_paths.sh"

# The locale is part of ccache's key.
unset LANG "${!LC_@}"

command=() warnings_are_errors=false output='' dependencies='' previous=''
for argument; do
  case $previous in
    -o) output=$argument ;;
    -MF) dependencies=$argument ;;
  esac
  previous=$argument
  if [[ $argument == -Werror ]]; then warnings_are_errors=true; else command+=("$argument"); fi
done

# A precompiled header holds absolute paths, so each folder builds its own. ccache identifies it by a checksum of its
# arguments and of the files that it was made from.
precompile() {
  "${command[@]}" || return
  {
    printf '%s\n' "${command[@]}" | sed '/^-fmacro-prefix-map=/d' | relative_arguments
    sed -E "1s/^[^:]*://; s/\\\\$//; s/[$][$]/$/g; s/['\"]/\\\\&/g" "$dependencies" | xargs cat
  } | sha256sum >"$output.sum"
}

compile_with_cache() {
  local index unit copy cache
  for index in "${!command[@]}"; do
    unit=${command[index]} copy=${command[index]%.cxx}.relative.cxx
    [[ $unit == */Unity/*.cxx ]] || continue
    relative_paths '#include "' <"$unit" >"$copy" || return
    command[index]=$copy
  done
  mapfile -t command < <(printf '%s\n' "${command[@]}" | relative_arguments)
  # An assertion still names its file from the root of the sources.
  command+=(-iquote . "-fmacro-prefix-map=$relative_sources/=" "-fmacro-prefix-map=./$relative_sources/=")

  cache=$(ccache --get-config cache_dir)
  { mkdir -p "$cache" 2>/dev/null && [[ -w $cache ]]; } || export CCACHE_DISABLE=1
  # The depend mode saves a run of the preprocessor. Without the sloppiness, ccache stores no unit that uses a
  # precompiled header.
  CCACHE_DEPEND=1 CCACHE_PCH_EXTSUM=1 CCACHE_SLOPPINESS=pch_defines,time_macros ORRERY_DEPENDENCIES=$dependencies \
    PATH=$PATH:$here CCACHE_PREFIX=relative_dependencies.sh ccache "${command[@]}"
}

status=0
messages=$(if [[ $output == *.[gp]ch ]]; then precompile; else compile_with_cache; fi 2>&1) || status=$?
[[ -z $messages ]] || printf '%s\n' "$messages" >&2
# ccache repeats the warnings of a cached object.
if ((status == 0)) && $warnings_are_errors && [[ $messages == *warning:* ]]; then
  echo 'error: -Werror turns these warnings into errors' >&2
  rm -f "$output"
  exit 1
fi
exit "$status"
