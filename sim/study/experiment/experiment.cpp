#include "study/experiment/experiment.h"

#include <string_view>

#include <fmt/format.h>

namespace orrery::experiment {

std::string_view relation_prefix(Published::Relation relation) {
  if (relation == Published::Relation::equal) return "";
  return relation == Published::Relation::at_most ? "at most " : "at least ";
}

std::string_view outcome_text(Trial::Outcome outcome) {
  switch (outcome) {
    case Trial::Outcome::held: return "held";
    case Trial::Outcome::failed: return "failed";
    case Trial::Outcome::undecided: return "undecided";
    case Trial::Outcome::unchecked: return "unchecked";
    case Trial::Outcome::refused: return "refused";
    case Trial::Outcome::stopped: return "stopped";
    case Trial::Outcome::died: return "died";
  }
  return "?";
}

Verdict outcome_verdict(Trial::Outcome outcome) {
  if (outcome == Trial::Outcome::held) return Verdict::held;
  if (outcome == Trial::Outcome::failed) return Verdict::failed;
  return outcome == Trial::Outcome::unchecked ? Verdict::unchecked : Verdict::undecided;
}

std::string abort_reason(std::string_view error) {
  constexpr std::string_view kLabel = ": error: ", kNoMatch = "' matches no node";
  error = error.substr(0, error.find('\n'));
  if (const std::size_t label = error.find(kLabel); label != std::string_view::npos)
    error.remove_prefix(label + kLabel.size());
  // The injector reports "the fault 'ID' at TIME: WHY".
  const std::size_t at = error.find("' at "), colon = error.find(": ", at);
  if (!error.starts_with("the fault '") || colon == std::string_view::npos) return std::string(error);
  std::string why(error.substr(colon + 2));
  if (why.starts_with("'leader of ") && why.ends_with(kNoMatch))
    why = "there was no " + why.substr(1, why.size() - kNoMatch.size() - 1);
  return fmt::format("{} could not strike{}, because {}", error.substr(0, at + 1), error.substr(at + 1, colon - at - 1),
                     why);
}

}  // namespace orrery::experiment
