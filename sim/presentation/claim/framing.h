// What stands above and below the scene: the headline with the claim's current value, and the claim as the timeline.
#pragma once

#include <span>
#include <string>

#include "presentation/cards/content_reader.h"
#include "presentation/claim/claim.h"
#include "presentation/timeline_axis.h"

namespace orrery::scene {

inline constexpr double kHeaderHeight = 76, kTimelineHeight = 128;

// The present condition and its cause, in at most three short sentences.
std::string headline_of(const ContentReader& reader, const Content& content);

// kHeaderHeight high, or higher below a width of 600. `claims`: this run's, then those to compare it with; empty until
// they have been read.
picture::Diagram draw_header(const std::string& headline, std::span<const Claim> claims, Instant time, double width);

struct TimelineView {
  gui::TimeSpan span;  // maps linearly to the whole width
  double width = 1200, height = kTimelineHeight;
  Instant time = {};              // of the playhead, where the lines end
  Instant seen = Instant::max();  // no chapter or fault that begins later is shown
};
// `claims`: this run's, then those that are drawn dashed; empty until they have been read. It is drawn for a
// background of Ink::surface. Each shape's Subject::type is "playhead" (it moves with the playhead), "line" (the
// playhead uncovers it), "mark" (a chapter or fault) or "scale".
picture::Diagram draw_timeline(const run_file::RunFile& file, const gui::Marks& marks, std::span<const Claim> claims,
                               const TimelineView& view);

}  // namespace orrery::scene
