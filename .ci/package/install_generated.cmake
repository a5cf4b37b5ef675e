# Runs at install time. The installed programs write their own schemas, completions and man pages, so these describe
# exactly the commands that work there.
cmake_policy(VERSION 3.25)
cmake_path(ABSOLUTE_PATH CMAKE_INSTALL_PREFIX OUTPUT_VARIABLE prefix)

# Runs the installed program that the variable `program` names.
function(ask_orrery result)
  execute_process(COMMAND "$ENV{DESTDIR}${prefix}/bin/${program}" ${ARGN} OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
  set(${result} "${text}" PARENT_SCOPE)
endfunction()

# Installs the variable `text` as share/PATH.
macro(install_text path)
  set(file "${prefix}/share/${path}")
  message(STATUS "Installing: $ENV{DESTDIR}${file}")
  file(WRITE "$ENV{DESTDIR}${file}" "${text}")
  file(CHMOD "$ENV{DESTDIR}${file}" PERMISSIONS OWNER_READ OWNER_WRITE GROUP_READ WORLD_READ)
  list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${file}")
endmacro()

# The same for a man page or a changelog, which Debian wants compressed.
macro(install_document path)
  install_text(${path})
  if(prefix STREQUAL "/usr")
    execute_process(COMMAND gzip -9nf "$ENV{DESTDIR}${file}" COMMAND_ERROR_IS_FATAL ANY)
    list(TRANSFORM CMAKE_INSTALL_MANIFEST_FILES APPEND .gz AT -1)
  endif()
endmacro()

# Debian requires a changelog. The history is in git, so this one has a single entry.
macro(install_changelog package)
  if(prefix STREQUAL "/usr")
    string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)
    set(text "orrery (${package_version}) unstable; urgency=medium\n\n  * Build of the upstream source.\n\n")
    string(APPEND text " -- ${package_contact}  ${date}\n")
    install_document(doc/${package}/changelog.Debian)
  endif()
endmacro()

macro(begin_man_page summary)
  string(TOUPPER ${program} title)
  string(REGEX MATCH "^[0-9.]+" version ${package_version})
  set(text ".TH ${title} 1 \"\" \"orrery ${version}\"\n.nh\n.ad l\n.SH NAME\n${program} \\- ${summary}\n")
endmacro()

# Appends what the program prints for the arguments to the variable `text`, as roff.
function(append_help heading)
  ask_orrery(help ${ARGN})
  string(REPLACE "\\" "\\e" help "\n${help}")
  string(REPLACE "-" "\\-" help "${help}")
  string(REPLACE "'" "\\(aq" help "${help}")
  string(REPLACE "`" "\\(ga" help "${help}")
  string(REPLACE "\n." "\n\\&." help "${help}")
  # The two columns of the help become tagged paragraphs.
  string(REGEX REPLACE "\n  (([^ \n]+ )*[^ \n]+) *" "\n.TP\n\\\\fB\\1\\\\fR\n" help "${help}")
  string(REGEX REPLACE "fR\n\n" "fR\n" help "${help}")
  string(REGEX REPLACE "\n +" "\n" help "${help}")
  string(REGEX REPLACE "\n\n+" "\n.PP\n" help "${help}")
  set(text "${text}${heading}${help}" PARENT_SCOPE)
endfunction()

set(command_page_end [[
.SH ENVIRONMENT
.TP
.B ORRERY_SCENARIOS
A folder that replaces the shipped scenarios.
.SH FILES
The manual, scenarios and JSON Schemas are in share/orrery below the installation prefix.
.SH SEE ALSO
\fBorrery\-window\fR(1), in the package orrery\-gui.
]])

function(install_command_files)
  set(program orrery)
  foreach(format scenario experiment lesson exercise course)
    ask_orrery(text schema ${format})
    install_text(orrery/schemas/${format}.schema.json)
  endforeach()

  ask_orrery(text completion bash)
  install_text(bash-completion/completions/orrery)
  ask_orrery(text completion fish)
  install_text(fish/vendor_completions.d/orrery.fish)
  ask_orrery(text completion zsh)
  if(prefix STREQUAL "/usr")
    install_text(zsh/vendor-completions/_orrery)
  else()
    install_text(zsh/site-functions/_orrery)
  endif()

  begin_man_page("simulate distributed-system patterns")
  append_help(".SH DESCRIPTION" help --all)
  string(APPEND text ".SH COMMANDS\n")
  ask_orrery(commands complete)
  string(REGEX MATCHALL "[a-z-]+" commands "${commands}")
  foreach(command ${commands})
    append_help(".SS orrery ${command}" help ${command})
  endforeach()
  string(APPEND text "${command_page_end}")
  install_document(man/man1/orrery.1)
  install_changelog(orrery)
  return(PROPAGATE CMAKE_INSTALL_MANIFEST_FILES)
endfunction()

function(install_window_files)
  set(program orrery-window)
  begin_man_page("play, compare and edit Orrery scenarios")
  append_help(".SH DESCRIPTION" --help)
  string(APPEND text ".SH SEE ALSO\n\\fBorrery\\fR(1)\n")
  install_document(man/man1/orrery-window.1)
  install_changelog(orrery-gui)
  return(PROPAGATE CMAKE_INSTALL_MANIFEST_FILES)
endfunction()
