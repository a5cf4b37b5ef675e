// Text files as editors, shells and spreadsheets save them.
#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace orrery {

inline constexpr std::string_view kNoBreakSpace = "\xC2\xA0";

// The first `limit` bytes of a regular file. Nothing if it cannot be read.
std::optional<std::string> read_file_start(const std::filesystem::path& path, std::size_t limit);

// Removes a byte order mark, converts UTF-16 that has one to UTF-8, and turns a lone CR into LF. CR LF stays.
std::string decode_text(std::string bytes);

// The length of the well-formed UTF-8 character at the start of `bytes`, or 0. `bytes` is not empty.
std::size_t utf8_length(std::string_view bytes);
// The text itself if it is UTF-8; otherwise its bytes read as Latin-1.
std::string utf8_or_latin1(std::string bytes);

// Replaces no-break, narrow and thin spaces with plain ones.
std::string with_plain_spaces(std::string text);

}  // namespace orrery
