// Names the faults that a finding follows: those that are close to it both in time and in the system.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/sink.h"
#include "kit/system_graph.h"
#include "run/run_finding.h"
#include "scenario/scenario.h"

namespace orrery {

inline constexpr Duration kAftermath = Duration::seconds(3);  // in which a fault that is over can still begin a harm

// The groups that the finding's subject depends on, and those that send it events. Empty without a subject.
std::set<const GroupSpec*> path_of(const RunFinding& finding, const SystemGraph& system);

class Occasions {
 public:
  struct Strike {
    Record began;
    Instant end;
    std::string id, label;
    std::set<const GroupSpec*> groups;  // that it can have hit
  };

  Occasions(const std::vector<Fault>& faults, const SystemGraph& system, const RunInfo& info)
      : faults_(faults), system_(system), info_(info) {}

  // Takes the beginnings and ends of faults.
  void follow(const Record& record);
  const std::vector<Strike>& strikes() const { return strikes_; }

  // The faults before each episode.
  void add_to(RunFinding& finding, Instant run_end) const;
  // An episode that outlasts those also names the faults that began during it.
  void add_later(RunFinding& finding) const;
  // The groups that only other faults than those of the episode have hit, and when first.
  std::map<const GroupSpec*, Instant> bystanders(const Episode& episode) const;

 private:
  std::string label_of(const Record& began) const;
  std::set<const GroupSpec*> groups_hit(const Record& began) const;
  std::vector<const Strike*> strikes_near(const RunFinding& finding) const;

  const std::vector<Fault>& faults_;
  const SystemGraph& system_;
  const RunInfo& info_;
  std::vector<Strike> strikes_;
};

}  // namespace orrery
