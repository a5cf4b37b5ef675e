#include "support/locations.h"

namespace orrery::test {

const char* const kSourceFolder = ORRERY_SOURCE_FOLDER;
const char* const kBuildFolder = ORRERY_BUILD_FOLDER;
const char* const kProgram = ORRERY_PROGRAM_FILE;

}  // namespace orrery::test
