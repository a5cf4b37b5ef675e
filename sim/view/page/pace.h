// The window's slow motion as a table from simulated time to playback time.
#pragma once

#include "view/page/source.h"
#include "view/page/tables.h"
#include "view/timeline_axis.h"

namespace orrery::page {

struct Pace {
  explicit Pace(const Source& source);
  double watched_at(Instant time) const;
  Json json() const;

  std::vector<std::int64_t> times;  // in nanoseconds, at which the speed changes
  std::vector<double> watched;      // milliseconds of playback up to each of them
  std::vector<view::TimeSpan> slow;
  std::vector<std::int64_t> holds;  // the positions of the events at which playback rests
};

}  // namespace orrery::page
