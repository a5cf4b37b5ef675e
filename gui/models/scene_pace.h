// Maps wall time to simulated time while a lesson plays from one stop to the next. A passage takes a few seconds,
// whether it covers a millisecond or an hour. Without Qt.
#pragma once

#include <span>
#include <utility>
#include <vector>

#include "base/core/time.h"
#include "view/slow_motion.h"

namespace orrery::gui {

class ScenePace {
 public:
  // Of wall time.
  static constexpr double kLeastSeconds = 3, kMostSeconds = 10;

  ScenePace() = default;
  static ScenePace uniform(Instant from, Instant to, double seconds);
  // For a diagram: the intervals between its changes get equal shares of half of the time. `changes` is ascending.
  static ScenePace byChanges(Instant from, Instant to, std::span<const Instant> changes);
  // For the stage: the stretches are slowed down, and may overlap.
  static ScenePace bySlowMotion(Instant from, Instant to, std::span<const view::PacedStretch> stretches);
  // The duration of a passage in which nothing stands out.
  static double plainSeconds(Duration span);

  double seconds() const { return points_.back().first; }
  Instant at(double seconds) const;

 private:
  explicit ScenePace(Instant from) : points_{{0, from}} {}
  void add(double duration, Instant to) { points_.emplace_back(seconds() + duration, to); }

  std::vector<std::pair<double, Instant>> points_ = {{0, Instant::start()}};  // ascending in both
};

}  // namespace orrery::gui
