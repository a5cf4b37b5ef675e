#include "tools/named_output.h"

#include <filesystem>

#include <fmt/format.h>

#include "frontend/console.h"

namespace orrery::cli {

tl::expected<output::OutputFile, std::string> open_output(std::string_view option, const std::string& path,
                                                          const std::vector<std::string>& inputs) {
  if (path.empty()) return output::OutputFile(print);
  std::error_code ignored;
  for (const std::string& input : inputs)
    if (std::filesystem::equivalent(path, input, ignored))
      return tl::unexpected(
          fmt::format("{} {} is {} input file: choose another name", option, path, inputs.size() > 1 ? "an" : "the"));
  if (std::filesystem::is_directory(path, ignored))
    return tl::unexpected(fmt::format("{} {} is a folder, but one file is to be written", option, path));
  return output::OutputFile::open(path);
}

}  // namespace orrery::cli
