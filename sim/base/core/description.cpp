#include "base/core/description.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

namespace orrery {

void Description::add(std::string_view name, std::string_view value) {
  constexpr std::size_t kUsualSize = 160;
  const Lengths lengths{static_cast<std::uint32_t>(name.size()), static_cast<std::uint32_t>(value.size())};
  const std::size_t begin = size_;
  size_ += sizeof lengths + name.size() + value.size();
  if (size_ > bytes_.size()) bytes_.resize(std::max(size_, kUsualSize));
  std::memcpy(&bytes_[begin], &lengths, sizeof lengths);
  std::ranges::copy(value, std::ranges::copy(name, &bytes_[begin] + sizeof lengths).out);
}
void Description::add(std::string_view name, std::int64_t value) { add(name, fmt::format_int(value).c_str()); }
void Description::add(std::string_view name, std::uint64_t value) { add(name, fmt::format_int(value).c_str()); }
void Description::add(std::string_view name, bool value) { add(name, value ? "yes" : "no"); }
void Description::add(std::string_view name, Duration value) { add(name, std::string_view(to_text(value))); }
void Description::add(std::string_view name, Instant value) { add(name, std::string_view(to_text(value))); }

std::vector<Description::Item> Description::items() const {
  std::vector<Item> items;
  for_each([&](std::string_view name, std::string_view value) { items.emplace_back(name, value); });
  return items;
}

std::string_view Description::value_of(std::string_view name) const {
  std::optional<std::string_view> found;
  for_each([&](std::string_view other, std::string_view value) {
    if (!found && other == name) found = value;
  });
  return found.value_or("");
}

std::string Description::text() const {
  std::string text;
  for_each([&](std::string_view name, std::string_view value) {
    if (!text.empty()) text += ' ';
    text.append(name).append("=").append(value);
  });
  return text;
}

}  // namespace orrery
