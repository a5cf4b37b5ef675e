// Names the fault behind a harm: from the evidence of a request where that is possible, and otherwise by timing.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "run/findings/encounters.h"
#include "run/findings/requests.h"
#include "run/findings/strikes.h"

namespace orrery::findings {

// Where and when a harm began.
struct Onset {
  const GroupSpec* place = nullptr;   // nullptr: anywhere
  const GroupSpec* caller = nullptr;  // of a request's call to `place`
  Instant time = {};
  Instant latest = time;     // a fault that began later cannot be its cause
  bool is_wait = false;      // errors are then an unlikely cause
  bool may_be_late = false;  // it can follow a fault that has long been over
  bool is_backlog = false;
  Duration usual = {};       // of a request, as in Case
  bool may_be_idle = false;  // a fault that met no message can still take a majority
};

class Attribution {
 public:
  Attribution(const SystemGraph& system, const FaultLog& faults) : system_(system), faults_(faults) {}

  // For each case. Outside the bursts, which must be parts of `cases`, only conclusive evidence names a fault.
  std::vector<Blame> blame(std::span<const Case> cases, std::span<const std::span<const Case>> bursts, Harm harm) const;
  // The fault that is nearest to the onset, first in the system and then in time; nullptr if none can be its cause.
  const Strike* suspect(const Onset& onset) const;
  // For a harm without a date: the most likely ones on its path.
  std::vector<const Strike*> suspects(const GroupSpec* place) const;

 private:
  enum class Nearness : std::uint8_t { on_path, mild, unlikely, connected, faint, apart };
  struct Surroundings {
    GroupSet dependencies, sources, component;
  };

  // The harm at one node, or on the calls to it, within a burst.
  struct Site {
    const Strike* strike = nullptr;
    std::int64_t unexplained = 0;   // the cases before any suspect
    const Clue* chronic = nullptr;  // what those cases met, if they were many
    Instant harmed = {};            // when its latest case began
    Instant queued_since = {};      // when its present queue began
  };

  const Surroundings& around(const GroupSpec& group) const;
  Nearness nearness(const Strike& strike, const Onset& onset) const;
  Onset onset_of(const Evidence& evidence, Duration usual) const;
  const Strike* feeder_of(const Evidence& evidence, const Onset& onset, Instant time) const;
  void follow_unexplained(Site& site, const Case& one, const Onset& onset, const Strike* previous) const;
  void follow_call(Site& site, const Evidence& call, const Onset& onset) const;
  void follow_queue(Site& site, const Queue& queue, const Onset& onset) const;
  void follow_burst(std::span<const Case> burst, std::span<const Evidence> encounters, std::span<Blame> blames,
                    Harm harm) const;

  const SystemGraph& system_;
  const FaultLog& faults_;
  mutable std::map<const GroupSpec*, Surroundings> surroundings_;
};

}  // namespace orrery::findings
