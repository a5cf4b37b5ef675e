// The clues (parts/kit/pattern.h) of all patterns and services, and where and when a run has shown them.
#pragma once

#include <span>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/span.h"
#include "parts/kit/pattern.h"
#include "parts/kit/system_graph.h"

namespace orrery::findings {

// Clues that no single event is.
inline constexpr Name kCalledDown{"called-down"}, kCalledPaused{"called-paused"}, kCalledCutOff{"called-cut-off"},
    kCallTimedOut{"call-timed-out"}, kCallReset{"call-reset"}, kCallRefused{"call-refused"}, kWaited{"waited"},
    kSlowWork{"slow-work"}, kSlowLink{"slow-link"}, kConfiguredError{"configured-error"}, kDeclined{"declined"},
    kWorkersHeld{"workers-held"}, kHeldUp{"held-up"}, kOutrun{"outrun"}, kOutlasted{"outlasted"}, kResent{"resent"},
    kLagged{"lagged"}, kRetryLoad{"retry-load"}, kNodeBack{"node-back"}, kNoMajority{"no-majority"},
    kRemovedByChecks{"removed-by-checks"}, kCheckQueued{"check-queued"}, kCallbackStarved{"callback-starved"},
    kMinority{"minority"}, kTooFew{"too-few"}, kNoneLeft{"none-left"}, kSetDown{"set-down"},
    kLeaderDisabled{"leader-disabled"}, kBothLed{"both-led"}, kUnreached{"unreached"},
    kDeadlinePassed{"deadline-passed"}, kBackLate{"back-late"}, kHeldForDown{"held-for-down"},
    kCallerTimedOut{"caller-timed-out"}, kCallHung{"call-hung"}, kLockWaited{"lock-waited"};

// nullptr if the event or field is no clue. The addresses of clues are in the order of their declaration.
const Clue* find_clue(NameId event);
const Clue* clue_named(Name event);
// A policy refuses the call because earlier ones failed.
bool reacts_to_failures(const Clue& clue);

// One or more events of a clue. The numbers and the time are those of one of them.
struct Sighting {
  const Clue* clue = nullptr;
  NodeId node = kNoNode, peer = kNoNode;
  Instant time = {};
  std::int64_t amount = 0, detail = 0;
  std::int64_t count = 1;
  bool has_several_nodes = false, has_several_peers = false;
  RecordId handler = {};  // that recorded the event
  // The timeout that caused the event (parts/calls/expiry.h), and a node of the group that has this setting.
  struct Expired {
    NameId setting = kNoName;
    NodeId owner = kNoNode;
  } expired = {};

  // It keeps the highest amount, which is the peak of a queue or lag.
  void add(const Sighting& other);
};

class ClueLog {
 public:
  // The sightings of one clue between two groups.
  struct Track {
    const Clue* clue;
    const GroupSpec *group, *target;
    std::vector<Sighting> sightings = {};  // in order
    std::int64_t stride = 1;               // so many events share a sighting

    std::span<const Sighting> during(Instant from, Instant to) const;
  };

  explicit ClueLog(const SystemGraph& system);
  void add(const Sighting& sighting);
  // After the events of its instant, and before any later one.
  void add_expiry(const Span& expiry);
  const std::vector<Track>& tracks() const { return tracks_; }

 private:
  const SystemGraph& system_;
  std::vector<std::uint64_t> group_numbers_;  // by node, from 1
  std::vector<Track> tracks_;
  FlatTable<std::size_t> positions_;  // in tracks_
};

}  // namespace orrery::findings
