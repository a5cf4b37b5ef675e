// What a name on the command line, in the file dialog or in a drop stands for.
#pragma once

#include <string>

#include "apps/cli/common/file_kind.h"

namespace orrery::gui {

using cli::FileKind;

// A course counts as a lesson. What is missing or damaged gets the kind that its name suggests, whose reader then
// explains what is wrong.
FileKind kindOf(const std::string& name);

// One line if the name stands for something that only another command takes; otherwise empty.
std::string wrongKindError(const std::string& name);

}  // namespace orrery::gui
