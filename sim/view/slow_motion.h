// How fast the window shows a run by itself, so that what a scenario is about can be followed with the eye: every
// message that matters is on its way for about a second, and waiting is short.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/core/ids.h"
#include "base/core/time.h"
#include "run/run_file/frame.h"
#include "view/followed.h"
#include "view/timeline_axis.h"

namespace orrery::view {

// Simulated nanoseconds that pass in a millisecond of wall time: a million is as fast as life.
using Rate = std::int64_t;

// A stretch that is shown at one speed.
struct PacedStretch {
  Instant from, to;
  Rate rate = 0;
  std::optional<FollowedMessage> message;  // that is to be seen; otherwise it is waited
  std::optional<FollowedWait> wait;        // for this, where that is known
};
// In order, without gaps.
std::vector<PacedStretch> paceOf(const Followed& followed);

class SlowMotion {
 public:
  struct Moment {
    RecordId event;
    Instant time;
  };

  SlowMotion() = default;
  // What happens at the names of a scenario's `slow_motion`: "fault", or domain events. Where it names none: at faults,
  // and at the first event of each kind that the story tells. The file must outlive this.
  SlowMotion(const run_file::RunFile& file, const std::vector<std::string>& names, Hidden hidden);

  // What is shown slowly at this instant, of several the slowest; nullptr where nothing is. Valid until the next call.
  const PacedStretch* at(Instant time);
  // The next instant at which that may change; the greatest one where it does no more.
  Instant nextChange(Instant time);
  // Who waits for his disk or for a result at this instant.
  std::vector<FollowedWait> waits(Instant time);
  // From the first message to the last of what is followed at this instant.
  std::optional<TimeSpan> passage(Instant time);
  // The first of the moments behind an event; nullptr where there is none.
  const Moment* after(RecordId event) const;
  // False of a message that the scenario hides.
  bool shows(const run_file::MessageUnderWay& message);

 private:
  struct Passage {
    Followed followed;
    std::vector<PacedStretch> stretches;
  };
  // Of the moments next to the instant. They are read when they are first asked for.
  std::vector<const Passage*> near(Instant time);

  std::vector<Moment> moments_;
  std::unique_ptr<EventBlocks> events_;
  Hidden hidden_;
  Duration reach_;  // so far behind a moment messages are followed that come of it
  std::map<RecordId, Passage> passages_;
};

}  // namespace orrery::view
