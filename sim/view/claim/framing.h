// What stands above and below the scene: the headline with the claim's current value, and the claim as the timeline.
#pragma once

#include <algorithm>
#include <cmath>
#include <span>
#include <string>

#include "view/cards/content_reader.h"
#include "view/claim/claim.h"
#include "view/timeline_axis.h"

namespace orrery::scene {

inline constexpr double kHeaderHeight = 76, kTimelineHeight = 128;

// The cause and the present condition in one short sentence, and the mechanism in a second one.
std::string headline_of(const ContentReader& reader, const Content& content);

// Follows another variant's run. It may throw SqliteError.
class RivalRun {
 public:
  RivalRun(run_file::RunFile file, std::string name)
      : file_(std::move(file)), name_(std::move(name)), reader_(file_), frames_(file_) {}

  const std::string& name() const { return name_; }
  // A headline of its conditions that `own` lacks.
  std::string difference_at(Instant time, const Content& own);

 private:
  run_file::RunFile file_;
  std::string name_;
  ContentReader reader_;
  run_file::FrameReader frames_;
};

struct HeaderExtras {
  const RunInfo* run = nullptr;             // the names of its nodes and groups are bold
  std::string rival = {}, rival_text = {};  // a line below the headline
};
// kHeaderHeight high, or higher below a width of 600. `claims`: this run's, then those to compare it with; empty until
// they have been read.
picture::Diagram draw_header(const std::string& headline, std::span<const Claim> claims, Instant time, double width,
                             const HeaderExtras& extras = {});

struct TimelineView {
  view::TimeSpan span;  // maps linearly to the whole width
  double width = 1200, height = kTimelineHeight;
  Instant time = {};              // of the playhead, where the lines end
  Instant seen = Instant::max();  // no chapter or fault that begins later is shown
  bool shows_bound = true;
};
// The claim's values from `low` to `high` lie between these heights. It is empty while there is no claim.
struct PlotScale {
  double top = 0, bottom = 0, low = 0, high = 1;

  bool is_empty() const { return top >= bottom; }
  double y_of(double value) const { return std::lerp(bottom, top, std::clamp((value - low) / (high - low), 0.0, 1.0)); }
  double value_at(double y) const { return std::lerp(low, high, std::clamp((bottom - y) / (bottom - top), 0.0, 1.0)); }
};
// `claims`: this run's, then those that are drawn dashed; empty until they have been read. It is drawn for a
// background of Ink::surface. Each shape's Subject::type is "playhead" (it moves with the playhead), "line" (the
// playhead uncovers it), "mark" (a chapter or fault) or "scale".
picture::Diagram draw_timeline(const run_file::RunFile& file, const view::Marks& marks, std::span<const Claim> claims,
                               const TimelineView& view, PlotScale* scale = nullptr);

}  // namespace orrery::scene
