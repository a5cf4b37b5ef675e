#include "base/text/text_encoding.h"

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <iterator>
#include <system_error>

#include <utf8cpp/utf8.h>

namespace orrery {
namespace {

// A lone surrogate becomes ill-formed UTF-8, which a reader can report with its line. utf8::utf16to8 would throw, and
// its unchecked form would swallow the next character.
std::string from_utf16(std::string_view bytes, bool is_big_endian) {
  const auto unit = [&](std::size_t at) -> std::uint32_t {
    return static_cast<std::uint8_t>(bytes[at + (is_big_endian ? 0 : 1)]) << 8 |
           static_cast<std::uint8_t>(bytes[at + (is_big_endian ? 1 : 0)]);
  };
  std::string text;
  for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
    std::uint32_t code = unit(at);
    if ((code & 0xFC00) == 0xD800 && at + 3 < bytes.size() && (unit(at + 2) & 0xFC00) == 0xDC00) {
      at += 2;
      code = 0x10000 + ((code & 0x3FF) << 10 | (unit(at) & 0x3FF));
    }
    utf8::unchecked::append(code, std::back_inserter(text));
  }
  return text;
}

}  // namespace

std::optional<std::string> read_file_start(const std::filesystem::path& path, std::size_t limit) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (error) return std::nullopt;
  std::ifstream stream(path, std::ios::binary);
  if (!stream) return std::nullopt;
  std::string bytes(std::min<std::uintmax_t>(size, limit), '\0');
  stream.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  if (stream.bad()) return std::nullopt;
  bytes.resize(static_cast<std::size_t>(stream.gcount()));
  return bytes;
}

std::string decode_text(std::string bytes) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF")) bytes = from_utf16(bytes, bytes[0] == '\xFE');
  if (bytes.starts_with(kByteOrderMark)) bytes.erase(0, kByteOrderMark.size());
  for (std::size_t at = bytes.find('\r'); at != std::string::npos; at = bytes.find('\r', at + 1))
    if (bytes[at + 1] != '\n') bytes[at] = '\n';
  return bytes;
}

std::size_t utf8_length(std::string_view bytes) {
  if (static_cast<std::uint8_t>(bytes[0]) < 0x80) return 1;
  for (std::size_t length = 2; length <= std::min<std::size_t>(bytes.size(), 4); ++length)
    if (utf8::is_valid(bytes.begin(), bytes.begin() + length)) return length;
  return 0;
}

std::string utf8_or_latin1(std::string bytes) {
  if (utf8::is_valid(bytes.begin(), bytes.end())) return bytes;
  std::string text;
  for (const char byte : bytes) utf8::append(static_cast<std::uint8_t>(byte), std::back_inserter(text));
  return text;
}

std::string with_plain_spaces(std::string text) {
  for (const std::string_view space : {kNoBreakSpace, std::string_view("\u202F"), std::string_view("\u2009")}) {
    std::string plain;
    std::size_t begin = 0;
    for (std::size_t at = text.find(space); at != std::string::npos; at = text.find(space, begin)) {
      plain.append(text, begin, at - begin) += ' ';
      begin = at + space.size();
    }
    if (begin != 0) text = plain.append(text, begin);
  }
  return text;
}

}  // namespace orrery
