#include "bridges/trace_import/cleaning/pseudonyms.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/ascii.h"

namespace orrery::trace_import::cleaning {

void Pseudonyms::distrust(std::string_view text) {
  for (const NamePart& part : vocabulary_.phrases_of(text))
    if (part.kind > WordKind::ordinary && ascii::leading_digits(part.text) < part.text.size())
      distrusted_.emplace(part.text);
}

bool Pseudonyms::is_private(const NamePart& part) const {
  // A longer number can identify a customer.
  constexpr std::ptrdiff_t kDigitsMax = 3;
  return part.kind == WordKind::unknown || distrusted_.contains(part.text) ||
         std::ranges::count_if(part.text, ascii::is_digit) > kDigitsMax;
}

std::string Pseudonyms::of(std::string_view text) {
  if (policy_ == UnknownWords::kept) return std::string(text);
  std::string hidden;
  for (const NamePart& part : vocabulary_.phrases_of(text)) {
    if (!is_private(part)) {
      hidden += part.text;
      continue;
    }
    const std::size_t number = numbers_.emplace(part.text, numbers_.size() + 1).first->second;
    // A route's parameter has its braces already.
    hidden += hidden.ends_with('{') ? fmt::format("name{}", number) : fmt::format("{{name{}}}", number);
  }
  return hidden;
}

}  // namespace orrery::trace_import::cleaning
