# Writes OUTPUT, the source of program_version(). Runs at every build, and touches the file only when it changes.
set(commit "$Format:%h$")  # git archive substitutes this
if(EXISTS ${SOURCE_DIR}/.git)
  # safe.directory: `sudo ./orrery install` builds in another user's clone.
  execute_process(COMMAND git -c safe.directory=${SOURCE_DIR} describe --always --dirty --abbrev=7 --exclude=*
    WORKING_DIRECTORY ${SOURCE_DIR} OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(NOT commit MATCHES "^[0-9a-f]")
  set(commit "unknown commit")
endif()
file(CONFIGURE OUTPUT ${OUTPUT} CONTENT [[
#include <string_view>
namespace orrery {
std::string_view program_version() { return "@VERSION@ (@commit@)"; }
}
]])
