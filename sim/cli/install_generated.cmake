# Runs at install time. The installed program writes its own schemas, completions and man page, so they describe exactly
# the commands that work there.
cmake_path(ABSOLUTE_PATH CMAKE_INSTALL_PREFIX OUTPUT_VARIABLE prefix)

function(ask_orrery result)
  execute_process(COMMAND "$ENV{DESTDIR}${prefix}/bin/orrery" ${ARGN} OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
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

# Appends `orrery help ARGN` to the variable `text`, as roff.
function(append_help heading)
  ask_orrery(help help ${ARGN})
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

foreach(format scenario experiment lesson exercise)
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

ask_orrery(version --version)
string(STRIP "${version}" version)
set(text ".TH ORRERY 1 \"\" \"${version}\"\n.nh\n.ad l\n.SH NAME\norrery \\- simulate distributed-system patterns\n")
append_help(".SH DESCRIPTION")
string(APPEND text ".SH COMMANDS\n")
ask_orrery(commands complete)
string(REGEX MATCHALL "[a-z-]+" commands "${commands}")
foreach(command ${commands})
  append_help(".SS orrery ${command}" ${command})
endforeach()
string(APPEND text [[
.SH ENVIRONMENT
.TP
.B ORRERY_SCENARIOS
A folder that replaces the shipped scenarios.
.SH FILES
The manual, scenarios and JSON Schemas are in share/orrery below the installation prefix.
.SH SEE ALSO
If the window (package orrery\-gui) is installed, \fBorrery help gui\fR describes it.
]])
install_text(man/man1/orrery.1)
