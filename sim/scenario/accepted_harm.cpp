#include "scenario/accepted_harm.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/words.h"

namespace orrery {

namespace {

constexpr std::string_view kHarmNouns[] = {"violations",     "lost writes",  "repeated effects", "half-done operations",
                                           "wrong data",     "stale writes", "failed requests",  "failed job runs",
                                           "leader outages", "weak point"};

// What stands between the noun and the subject.
std::string_view harm_preposition(SevereHarm harm) {
  if (harm == SevereHarm::weak_point) return " ";
  return harm == SevereHarm::violations ? " of " : " at ";
}

}  // namespace

std::span<const std::string_view> harm_nouns() { return kHarmNouns; }

std::string HarmName::text() const {
  return fmt::format("{}{}{}", kHarmNouns[static_cast<std::size_t>(harm)],
                     subject.empty() ? "" : harm_preposition(harm), subject);
}

std::optional<HarmName> read_harm_name(std::string_view text) {
  const std::string plain = fmt::to_string(fmt::join(words(text), " "));
  for (std::size_t i = 0; i < std::size(kHarmNouns); ++i) {
    const auto harm = static_cast<SevereHarm>(i);
    if (plain == kHarmNouns[i]) return HarmName{harm};
    const std::string head = fmt::format("{}{}", kHarmNouns[i], harm_preposition(harm));
    if (plain.starts_with(head)) return HarmName{harm, plain.substr(head.size())};
  }
  return std::nullopt;
}

bool is_accepted(std::span<const HarmName> accepted, const HarmName& harm) {
  return std::ranges::any_of(accepted, [&](const HarmName& one) { return one.covers(harm); });
}

std::string accept_line(std::span<const HarmName> accepted) {
  std::vector<std::string> texts;
  for (const HarmName& one : accepted) texts.push_back(one.text());
  return fmt::format("accept: [{}]", fmt::join(texts, ", "));
}

}  // namespace orrery
