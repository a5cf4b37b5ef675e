// What a name on the command line, in the file dialog or in a drop stands for.
#pragma once

#include <cstdint>

#include <string>

namespace orrery::gui {

enum class FileKind : std::uint8_t { scenario, runFile, results, experiment, lesson };

// By the content where possible. Whatever is unknown counts as a scenario, whose loader explains what is wrong.
FileKind kindOf(const std::string& name);

}  // namespace orrery::gui
