#include "run/name_list.h"

#include <charconv>
#include <cstdint>
#include <string_view>

#include <fmt/format.h>

#include "run/terminal.h"

namespace orrery {

namespace {

bool is_next_item(std::string_view item, std::string_view next) {
  const std::size_t digits = item.find_last_not_of("0123456789") + 1;
  std::uint64_t number = 0;
  if (std::from_chars(item.data() + digits, item.data() + item.size(), number).ec != std::errc()) return false;
  return next == fmt::format("{}{}", item.substr(0, digits), number + 1);
}

}  // namespace

std::string name_list(std::span<const std::string> items) {
  constexpr std::size_t kMaxColumns = 52;
  constexpr std::size_t kShortestRange = 3;
  std::string text;
  std::string shortened;  // the longest that fits
  for (std::size_t first = 0; first < items.size();) {
    std::size_t end = first + 1;
    while (end < items.size() && is_next_item(items[end - 1], items[end])) ++end;
    if (end - first < kShortestRange) end = first + 1;
    text += (first == 0 ? "" : ", ") + items[first];
    if (end - first > 1) text += " to " + items[end - 1];
    if (first > 0 && columns(text) > kMaxColumns) return shortened;
    const std::string with_rest = fmt::format("{} and {} more", text, items.size() - end);
    if (first == 0 || columns(with_rest) <= kMaxColumns) shortened = with_rest;
    first = end;
  }
  return text;
}

}  // namespace orrery
