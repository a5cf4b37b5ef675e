// What a finding says about each group. It decides which changes are tried, and in which order.
#pragma once

#include <map>
#include <set>

#include "run/findings/paths.h"
#include "run/result.h"
#include "study/moves/move.h"

namespace orrery::explain {

class Evidence {
 public:
  // How close a place is to the harm. A suspect was hit by the cause, or is named by the mechanism.
  enum class Nearness : std::uint8_t { origin, suspect, on_the_way, elsewhere };

  Evidence(const RunFinding& finding, const Scenario& scenario, const RunResult& result);

  // The harms whose settings are worth trying.
  unsigned sought() const { return sought_; }
  bool concerns(const GroupSpec& group) const { return path_.contains(&group); }
  bool shows(moves::Sign sign, const GroupSpec& group) const;
  // The finding names the group's deadlock, or a mechanism of its supervisor. That is more specific than any other
  // sign.
  bool diagnoses(moves::Sign sign, const GroupSpec& group) const { return diagnosed_.contains({sign, &group}); }
  // Of a group, or of its call to `target`.
  Nearness nearness(const GroupSpec& group, const GroupSpec* target) const;

 private:
  void add_diagnosis(const Reason& reason, const SystemGraph& system);
  bool leads_to_origin(const GroupSpec& group) const;

  unsigned sought_;
  findings::GroupSet path_, hit_, origins_, suspects_, overloaded_;
  std::set<std::pair<moves::Sign, const GroupSpec*>> diagnosed_;
};

// nullptr unless the finding is a missed expectation.
const Expectation* expectation_of(const RunFinding& finding, const Scenario& scenario);

}  // namespace orrery::explain
