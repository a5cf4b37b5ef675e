#include "scenario/expectations/multiple.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/words.h"

namespace orrery {

std::optional<Multiple> read_multiple(std::string_view text) {
  const std::vector<std::string_view> parts = words(text);
  if (parts.size() != 3 || parts[1] != "times") return std::nullopt;
  return Multiple{parts[0], parts[2]};
}

std::vector<std::string_view> compared_with(const YamlNode& expectation) {
  std::vector<std::string_view> variants;
  for (const std::string_view key : {"at_least", "at_most"}) {
    const YamlEntry* bound = expectation.find(key);
    if (bound == nullptr || !bound->value.is_text()) continue;
    if (const auto multiple = read_multiple(bound->value.text)) variants.push_back(multiple->variant);
  }
  return variants;
}

std::string objection_to_multiple(std::string_view other, std::string_view variant,
                                  const std::vector<std::string>& known) {
  if (known.empty()) return fmt::format("there is no variant {}: this scenario has none", in_quotes(other));
  if (std::find(known.begin(), known.end(), other) == known.end()) {
    const std::vector<std::string_view> names(known.begin(), known.end());
    return fmt::format("there is no variant {}; variants are: {}", in_quotes(other), one_of(names));
  }
  if (variant.empty())
    return fmt::format("add 'variant' to name the variant that is compared with {}", in_quotes(other));
  if (other == variant) return "a variant cannot be compared with itself";
  return {};
}

}  // namespace orrery
