#include "run/run_file/json_text.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/text/json.h"
#include "base/text/quoted.h"

namespace orrery::run_file {

namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

// As JSON writes whole numbers, and small enough for every reader.
bool is_whole_number(std::string_view text) {
  const bool is_negative = text.starts_with('-');
  if (is_negative) text.remove_prefix(1);
  constexpr std::size_t kDigitsOfDouble = 15;
  return !text.empty() && text.size() <= kDigitsOfDouble && std::all_of(text.begin(), text.end(), is_digit) &&
         (text.front() != '0' || (text.size() == 1 && !is_negative));
}

// In JSON, with quotes and two separators, if every character needs the longest escape.
std::size_t json_size_max(std::string_view text) { return 6 * text.size() + 4; }

constexpr unsigned char kFirstPrintable = 0x20;
constexpr auto kNeedsEscape = [] {
  std::array<bool, 256> needs{};
  for (std::size_t c = 0; c < needs.size(); ++c) needs[c] = c < kFirstPrintable || c == '"' || c == '\\';
  return needs;
}();

[[gnu::noinline]] char* write_escape(char* out, char c) {
  return c == '"' || c == '\\' ? fmt::format_to(out, "\\{}", c) : fmt::format_to(out, "\\u{:04x}", static_cast<int>(c));
}

inline char* write_json_string(char* out, std::string_view text) {
  *out++ = '"';
  for (const char c : text) {
    if (kNeedsEscape[static_cast<unsigned char>(c)]) [[unlikely]]
      out = write_escape(out, c);
    else
      *out++ = c;
  }
  *out++ = '"';
  return out;
}

}  // namespace

void append_json(std::string& out, std::string_view text) {
  fmt::memory_buffer buffer;
  buffer.resize(json_size_max(text));
  out.append(buffer.data(), write_json_string(buffer.data(), text));
}

void append_json(std::string& out, const Description& description) {
  std::size_t size_max = 2;
  description.for_each(
      [&](std::string_view name, std::string_view value) { size_max += json_size_max(name) + json_size_max(value); });
  fmt::basic_memory_buffer<char, 2048> buffer;
  buffer.resize(size_max);
  char* end = buffer.data();
  *end++ = '{';
  // Of the latest member. Neighbouring items of one name become a list.
  std::string_view key;
  char* values = nullptr;
  description.for_each([&](std::string_view name, std::string_view value) {
    const bool is_repeated = values != nullptr && name == key;
    if (!is_repeated) {
      if (values != nullptr) *end++ = ',';
      end = write_json_string(end, key = name);
      *end++ = ':';
      values = end;
    } else if (*values == '[') {
      end[-1] = ',';
    } else {
      std::shift_right(values, ++end, 1);
      *values = '[';
      *end++ = ',';
    }
    end = is_whole_number(value) ? std::ranges::copy(value, end).out : write_json_string(end, value);
    if (is_repeated) *end++ = ']';
  });
  *end++ = '}';
  out.append(buffer.data(), static_cast<std::size_t>(end - buffer.data()));
}

std::string_view scalar_in(std::string_view details, std::string_view key) {
  for (std::size_t at = details.find(key, 1); at != std::string_view::npos; at = details.find(key, at + 1)) {
    std::string_view rest = details.substr(at + key.size());
    if (details[at - 1] != '"' || !rest.starts_with("\":")) continue;
    rest.remove_prefix(rest.starts_with("\":\"") ? 3 : 2);
    return rest.substr(0, rest.find_first_of("\",}"));
  }
  return {};
}

std::string label_in(std::string_view details, std::string_view key) {
  const std::string_view start = scalar_in(details, key);
  if (start.data() == nullptr) return {};
  const std::string_view rest = details.substr(static_cast<std::size_t>(start.data() - details.data()) - 1);
  return rest.starts_with('"') ? without_double_quotes(rest.substr(0, quoted_length(rest))) : std::string(start);
}

Description description_from(std::string_view json) {
  Description description;
  const auto object = parse_json(json);
  if (!object.is_object()) return description;
  const auto add = [&](const std::string& name, const nlohmann::ordered_json& value) {
    description.add(name, std::string_view(value.is_string() ? value.get<std::string>() : dump_json(value)));
  };
  for (const auto& [name, value] : object.items()) {
    if (!value.is_array()) {
      add(name, value);
      continue;
    }
    for (const auto& one : value) add(name, one);
  }
  return description;
}

}  // namespace orrery::run_file
