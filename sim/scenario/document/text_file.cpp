#include "scenario/document/text_file.h"

#include <cstdint>
#include <filesystem>
#include <system_error>

#include <fmt/format.h>

#include "base/text/file_reads.h"
#include "base/text/text_encoding.h"

namespace orrery {
namespace {

constexpr std::string_view kDatabase = "SQLite format 3";  // how a run file begins

// Text copied from a web page or a chat has no-break spaces where YAML needs plain ones: at either end of a line, or
// beside its punctuation. In any other file they are part of the prose.
bool has_pasted_spaces(std::string_view text) {
  for (std::size_t at = text.find(kNoBreakSpace); at != std::string_view::npos; at = text.find(kNoBreakSpace, at + 1)) {
    const std::size_t before = at == 0 ? std::string_view::npos : text.find_last_not_of(' ', at - 1);
    const std::size_t after = text.find_first_not_of(' ', at + kNoBreakSpace.size());
    if (before == std::string_view::npos || after == std::string_view::npos ||
        std::string_view("\n:-,[{").find(text[before]) != std::string_view::npos ||
        std::string_view("\r\n]}#").find(text[after]) != std::string_view::npos)
      return true;
  }
  return false;
}

tl::unexpected<TextFault> fault(std::string text) { return tl::unexpected(TextFault{std::move(text)}); }

}  // namespace

std::optional<TextFault> find_text_fault(std::string_view bytes) {
  int line = 1;
  std::size_t line_start = 0;
  for (std::size_t at = 0; at < bytes.size();) {
    const auto first = static_cast<std::uint8_t>(bytes[at]);
    const int column = static_cast<int>(at - line_start) + 1;
    const bool is_control = (first < 0x20 && first != '\n' && first != '\r' && first != '\t') || first == 0x7F;
    if (is_control) return TextFault{"not a text file: it contains a control character here", line, column};
    const std::size_t length = utf8_length(bytes.substr(at));
    if (length == 0)
      return TextFault{"this character is not UTF-8: save the file with the encoding UTF-8", line, column};
    at += length;
    if (first != '\n') continue;
    ++line;
    line_start = at;
  }
  return std::nullopt;
}

tl::expected<std::string, TextFault> check_text(std::string bytes) {
  if (bytes.starts_with(kDatabase))
    return fault("this is a database, not a text file: use `orrery log` to read a run file");
  if (bytes.size() > kTextFileBytesMost)
    return fault(fmt::format("the file is larger than {} KiB", kTextFileBytesMost / 1024));
  bytes = decode_text(std::move(bytes));
  if (has_pasted_spaces(bytes)) bytes = with_plain_spaces(std::move(bytes));
  if (std::optional<TextFault> wrong = find_text_fault(bytes)) return tl::unexpected(std::move(*wrong));
  return bytes;
}

tl::expected<std::string, TextFault> read_text_file(const std::string& path) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(path, error);
  if (!std::filesystem::exists(status)) return fault("no such file");
  if (std::filesystem::is_directory(status)) return fault("this is a directory, not a file");
  if (!std::filesystem::is_regular_file(status)) return fault("this is not a regular file");
  announce_read(path);
  std::optional<std::string> bytes = read_file_start(path, kTextFileBytesMost + 1);
  if (!bytes) return fault("the file cannot be read");
  return check_text(*std::move(bytes));
}

}  // namespace orrery
