#include "apps/cli/dispatch/named_output.h"

#include <fmt/format.h>

#include "apps/cli/common/console.h"
#include "apps/cli/dispatch/standard_streams.h"

namespace orrery::cli {

std::filesystem::path resolved_path(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored);
}

bool is_folder(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::is_directory(path, ignored);
}

tl::expected<output::OutputFile, std::string> open_output(std::string_view option, const std::string& path) {
  if (path.empty()) return output::OutputFile(print);
  if (path == kStandardOutput) return output::OutputFile(write_streamed_output);
  if (is_folder(path))
    return tl::unexpected(fmt::format("{} {} is a folder, but one file is to be written", option, path));
  return output::OutputFile::open(path);
}

tl::expected<void, std::string> write_output(std::string_view option, const std::string& path, std::string_view text) {
  auto file = open_output(option, path);
  if (!file) return tl::unexpected(file.error());
  file->write(text);
  return file->finish();
}

tl::expected<void, std::string> check_output(std::string_view option, const std::string& path) {
  // Opening and closing a pipe would end its reader.
  if (std::error_code ignored; std::filesystem::is_fifo(path, ignored)) return {};
  return open_output(option, path).map([](const output::OutputFile&) {});
}

tl::expected<void, std::string> check_new_output(const std::string& path) {
  if (auto usable = check_output("-o", path); !usable) return usable;
  if (std::error_code ignored; path != kStandardOutput && std::filesystem::is_regular_file(path, ignored) &&
                               !std::filesystem::is_empty(path, ignored))
    return tl::unexpected(fmt::format("-o {} already exists: remove it, or choose another name", path));
  return {};
}

tl::expected<void, std::string> write_new_output(const std::string& path, std::string_view text) {
  return check_new_output(path).and_then([&] { return write_output("-o", path, text); });
}

}  // namespace orrery::cli
