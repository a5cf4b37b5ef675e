#include "experiment/experiment.h"

#include <string_view>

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
    case Trial::Outcome::refused: return "refused";
    case Trial::Outcome::stopped: return "stopped";
    case Trial::Outcome::died: return "died";
  }
  return "?";
}

}  // namespace orrery::experiment
