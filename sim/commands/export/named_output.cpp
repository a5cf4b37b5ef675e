#include "commands/export/named_output.h"

#include <filesystem>

#include <fmt/format.h>

#include "commands/common/console.h"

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

tl::expected<void, std::string> check_new_output(const std::string& path, const std::vector<std::string>& inputs) {
  std::error_code ignored;
  // Opening and closing a pipe would end its reader.
  if (std::filesystem::is_fifo(path, ignored)) return {};
  if (const auto file = open_output("-o", path, inputs); !file) return tl::unexpected(file.error());
  if (std::filesystem::is_regular_file(path, ignored) && !std::filesystem::is_empty(path, ignored))
    return tl::unexpected(fmt::format("-o {} already exists: remove it, or choose another name", path));
  return {};
}

tl::expected<void, std::string> write_new_output(const std::string& path, const std::vector<std::string>& inputs,
                                                 std::string_view text) {
  if (auto usable = check_new_output(path, inputs); !usable) return usable;
  return output::write_file(path, text);
}

}  // namespace orrery::cli
