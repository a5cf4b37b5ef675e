// The changes that may reduce a harm: the catalogue's moves, other values of settings, and the scenario's variants.
#pragma once

#include <cctype>

#include "study/explain/evidence.h"
#include "study/explain/other_values.h"
#include "study/explain/reruns.h"

namespace orrery::explain {

struct Candidate : moves::Change {
  // What speaks for a change of a setting, the strongest first: the scenario offers it, or writes the setting out.
  enum class Source : std::uint8_t { variant, knob, written, declaration };

  std::string name = {};                // the same at every place: "Bulkhead", "Shorter session"
  std::string group = {}, target = {};  // its place; both are empty for a setting of a fault
  const moves::Move* move = nullptr;    // nullptr for a single setting
  moves::Move::Type type = moves::Move::Type::setting;
  unsigned bears_on = 0;           // of a setting
  std::string replaces = {};       // of a setting, as in RunFinding::setting
  bool is_adjustment = false;      // of a number or duration that the group already has
  bool is_chosen = false;          // it changes a value that the user chose in place of a default
  bool is_defect = false;          // it sets a share of failures to 0%, and so tests a cause instead of a remedy
  std::string_view drawback = {};  // of a setting, if a run may not show it
  std::string gives_up = {};       // the guarantee that a setting trades, as a clause; may be empty
  Source source = Source::declaration;
  OtherValue::Direction direction = OtherValue::Direction::other;
  std::string as_cause = {};       // "balance random on api → db"; empty if the present value can be no cause
  bool is_diagnosed = false;       // the finding names the very mechanism that it changes
  bool is_guess = false;           // no declaration and no variant says that it helps against anything
  bool weakens_safeguard = false;  // of the data, which another fault can need; it can be a cause, but no remedy
  bool is_for_secondary = false;   // it is meant for a secondary finding, against which it runs no race

  bool is_capacity() const { return type == moves::Move::Type::capacity; }
  bool is_blamed_by(const RunFinding& finding) const {
    return !replaces.empty() && replaces == finding.setting && group == finding.blamed;
  }
};

inline std::string capitalised(std::string text) {
  if (!text.empty()) text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
  return text;
}

// In alternatives.cpp. The changes that lead to the scenario's other variants, and to the other values of its knobs.
std::vector<Candidate> alternatives_of(const Scenario& scenario);

// In setting_candidates.cpp. The safer values that settings declare.
std::vector<Candidate> setting_candidates(const Scenario& scenario);
// The scenario's alternatives, and the other values of each setting on the harm's path, the most promising first. None
// of them changes the load or the faults.
std::vector<Candidate> path_candidates(const Scenario& scenario, const Evidence& evidence);
// The timers of a section must keep their order. This changes the others in proportion to an adjusted one.
Candidate with_section_scaled(Candidate adjustment, const Scenario& scenario);

// Those that the finding suggests, the most promising first. Each sort of change comes once before any comes again.
std::vector<Candidate> candidates_for(const RunFinding& finding, const Scenario& scenario, const RunResult& result,
                                      const moves::Figures& figures);

}  // namespace orrery::explain
