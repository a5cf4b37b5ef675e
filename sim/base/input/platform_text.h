// The text of a SimGrid platform file, made fit for SimGrid's parser.
#pragma once

#include <string>
#include <vector>

namespace orrery {

struct PlatformText {
  std::string xml;                   // every line keeps its number
  std::vector<std::string> ignored;  // the keys of <config> that were removed
};

// Converts the text to UTF-8 with LF line ends, supplies the DOCTYPE that SimGrid requires, and removes the settings
// for other SimGrid tools (SMPI, the model checker, tracing), most of which SimGrid refuses outside these tools.
PlatformText prepare_platform_text(std::string bytes);

}  // namespace orrery
