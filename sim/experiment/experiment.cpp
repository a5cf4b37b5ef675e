#include "experiment/experiment.h"

#include <charconv>
#include <string_view>

#include <fmt/format.h>

namespace orrery::experiment {

std::optional<SeedRange> read_seeds(const std::string& text) {
  constexpr std::uint64_t kMost = 1'000'000;
  const auto number = [](std::string_view digits) -> std::optional<std::uint64_t> {
    std::uint64_t value = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    if (error != std::errc() || end != digits.data() + digits.size()) return std::nullopt;
    return value;
  };
  const std::size_t dots = text.find("..");
  const auto first = number(std::string_view(text).substr(0, dots));
  const auto last = dots == std::string::npos ? first : number(std::string_view(text).substr(dots + 2));
  if (!first || !last || *first > *last || *last - *first >= kMost) return std::nullopt;
  return SeedRange{*first, *last};
}

std::string seeds_text(SeedRange seeds) {
  return seeds.first == seeds.last ? fmt::format("{}", seeds.first) : fmt::format("{}..{}", seeds.first, seeds.last);
}

std::string_view relation_prefix(Published::Relation relation) {
  if (relation == Published::Relation::equal) return "";
  return relation == Published::Relation::at_most ? "at most " : "at least ";
}

std::string_view outcome_text(Trial::Outcome outcome) {
  switch (outcome) {
    case Trial::Outcome::held: return "held";
    case Trial::Outcome::failed: return "failed";
    case Trial::Outcome::undecided: return "undecided";
    case Trial::Outcome::refused: return "refused";
    case Trial::Outcome::stopped: return "stopped";
    case Trial::Outcome::died: return "died";
  }
  return "?";
}

}  // namespace orrery::experiment
