#include "view/page/run_frame.h"

#include <algorithm>
#include <iterator>
#include <numeric>
#include <set>

#include "view/claim/framing.h"
#include "view/page/scene_frames.h"
#include "view/page/story.h"

namespace orrery::page {
namespace {

std::vector<Instant> timeline_instants(const Source& source, std::span<const scene::Claim> claims) {
  constexpr std::int64_t kTicks = 60;
  std::vector<Instant> times, faults;
  for (const view::Mark& mark : source.marks.all())
    (mark.kind == view::MarkKind::fault || mark.kind == view::MarkKind::faultOver ? faults : times)
        .push_back(mark.time);
  const Sampling whole{source.begin, source.end};
  thin(times, whole, kTicks / 2);
  thin(faults, whole, kTicks / 2);
  times.insert(times.end(), faults.begin(), faults.end());
  // A figure that rarely changes, such as a count of moved chunks, is stored at each change.
  std::vector<Instant> steps;
  for (const scene::Claim& claim : claims)
    for (std::size_t i = 1; i < claim.values.size(); ++i)
      if (claim.values[i] != claim.values[i - 1]) steps.push_back(claim.time_of(i));
  if (std::ssize(steps) <= kTicks / 2) times.insert(times.end(), steps.begin(), steps.end());
  times.push_back(source.end);
  for (std::int64_t tick = 0; tick < kTicks; ++tick)
    times.push_back(source.begin + (source.end - source.begin) / kTicks * tick);
  thin(times, whole, times.size());
  return times;
}

bool is_progress_bar(const picture::Shape& shape) {
  return shape.subject.type == "playhead" && shape.form == picture::Form::cell && shape.fill.ink == picture::Ink::text;
}

bool is_claim_line(const picture::Shape& shape) {
  return shape.subject.type == "line" && shape.form == picture::Form::series;
}

// Every frame has the lines and the progress bar in full. The player clips them at its own playhead.
Json timeline_view_json(const Source& source, std::span<const scene::Claim> claims, double width,
                        const std::vector<Instant>& times, ShapeTable& shapes) {
  const view::TimeSpan span{source.begin, std::max(source.end - source.begin, Duration::microseconds(1))};
  const auto draw = [&](Instant time) {
    return scene::draw_timeline(source.file, source.marks, claims, {span, width, scene::kTimelineHeight, time, time})
        .shapes;
  };
  std::vector<picture::Shape> growing, previous;
  picture::Shape bar;
  for (const picture::Shape& shape : draw(source.end)) {
    if (is_claim_line(shape)) growing.push_back(shape);
    if (is_progress_bar(shape)) bar = shape;
  }
  Json frames = Json::array();
  Indices stored;
  for (const Instant time : times) {
    std::vector<picture::Shape> frame = draw(time);
    std::erase_if(frame, [](const picture::Shape& shape) {
      return is_claim_line(shape) || (shape.subject.type == "playhead" &&
                                      (shape.form == picture::Form::series || shape.form == picture::Form::marker));
    });
    std::ranges::replace_if(frame, is_progress_bar, bar);
    frame.insert(std::ranges::find(frame, picture::Form::label, &picture::Shape::form), growing.begin(), growing.end());
    Indices indices = shapes.add_after(frame, previous, stored);
    frames.push_back(delta_json(stored, indices));
    stored = std::move(indices);
    previous = std::move(frame);
  }
  growing.push_back(bar);
  return {{"width", width},
          {"height", scene::kTimelineHeight},
          {"frames", std::move(frames)},
          {"growing", shapes.add(growing)}};
}

// The large figure changes at the steps of its line. Its colour can also change between them, which bisection finds.
std::vector<Instant> reading_changes(const Source& source, const scene::Claim& claim) {
  std::set<std::int64_t> steps;
  const auto add = [&](Instant time) { steps.insert(std::clamp(time, source.begin, source.end).nanoseconds()); };
  for (std::size_t i = 0; i < claim.values.size(); ++i) add(claim.time_of(i));
  std::ranges::for_each(claim.violations, add);
  const auto ink_at = [&](std::int64_t time) { return scene::lead_reading(claim, Instant::nanoseconds(time)).ink; };
  std::vector<Instant> changes;
  std::int64_t time = source.begin.nanoseconds();
  for (const std::int64_t step : steps) {
    while (time < step && ink_at(time) != ink_at(step - 1)) {
      const picture::Ink ink = ink_at(time);
      for (std::int64_t changed = step - 1; time < changed;) {
        const std::int64_t middle = std::midpoint(time, changed);
        if (ink_at(middle) == ink)
          time = middle + 1;
        else
          changed = middle;
      }
      changes.push_back(Instant::nanoseconds(time));
    }
    time = step;
    changes.push_back(Instant::nanoseconds(time));
  }
  return changes;
}

Json readings_json(std::span<const scene::Claim> claims, const std::vector<Instant>& times, ShapeTable& shapes) {
  Track readings;
  for (const Instant time : times) {
    const scene::Reading reading = claims.empty() ? scene::Reading() : scene::lead_reading(claims.front(), time);
    readings.set(time.nanoseconds(), {reading.value, shapes.add_string(reading.caption), colour_json({reading.ink})});
  }
  return readings.json();
}

}  // namespace

std::vector<std::vector<scene::Claim>> claims_of(std::span<const Source> all) {
  std::vector<std::vector<scene::Claim>> claims(all.size());
  for (std::size_t run = 0; run < all.size(); ++run) {
    std::vector<std::size_t> earlier;
    for (std::size_t other = 0; other < run; ++other)
      if (!claims[other].empty() && all[other].file.head().scenario == all[run].file.head().scenario)
        earlier.push_back(other);
    auto claim = scene::read_claim(all[run].file.path(), earlier.empty() ? nullptr : claims[earlier.front()].data());
    if (!claim) continue;
    claim->name = label_of(all[run], all);
    claims[run].push_back(*claim);
    for (const std::size_t other : earlier) {
      claims[run].push_back(claims[other].front());
      claims[other].push_back(*claim);
    }
  }
  return claims;
}

Json node_outlines(scene::Scene& scene, const scene::View& view, ShapeTable& shapes) {
  Json outlines(scene.reader().file().info().nodes.size(), -1);
  for (std::uint32_t node = 0; node < outlines.size(); ++node)
    if (const auto place = scene.place_of(NodeId{node}, view)) {
      const scene::Rect around = place->grown(3);
      const picture::Shape outline{.points = {{around.x, around.y}, {around.right(), around.bottom()}}, .size = 12};
      outlines[node] = shapes.add({&outline, 1}).front();
    }
  return outlines;
}

Json run_scene_json(const Source& source, const Pace& pace, ShapeTable& shapes) {
  constexpr std::size_t kLeastBytes = 250'000;
  // The middle one is for tablets, and for a laptop with the details open.
  const SceneSampling sampling{
      .begin = source.begin,
      .end = source.end,
      .views = {kPhoneView, {740, 430}, {1240, 430}},
      .slow = pace.slow,
      .watched = [&](Instant time) { return pace.watched_at(time); },
      .bytes = kLeastBytes + static_cast<std::size_t>(std::min(source.count(), source.run.most_events)),
      .has_words = true};
  scene::Scene scene(source.file);
  run_file::FrameReader frames(source.file);
  Json json = scene_frames_json(scene, sampling, std::bind_front(&run_file::FrameReader::at, &frames), shapes);
  for (std::size_t view = 0; view < sampling.views.size(); ++view)
    json["views"][view]["outlines"] = node_outlines(scene, sampling.views[view], shapes);
  return json;
}

Json timeline_json(const Source& source, std::span<const scene::Claim> claims, ShapeTable& shapes) {
  Json json = timeline_json(source, claims, timeline_instants(source, claims), {336, 700, 1040}, shapes);
  if (!claims.empty() && !claims.front().values.empty())
    json["readings"] = readings_json(claims, reading_changes(source, claims.front()), shapes);
  return json;
}

Json timeline_json(const Source& source, std::span<const scene::Claim> claims, const std::vector<Instant>& times,
                   const std::vector<double>& widths, ShapeTable& shapes) {
  Json json{{"at", Json::array()}, {"views", Json::array()}};
  for (const Instant time : times) json["at"].push_back(time.nanoseconds());
  json["readings"] = readings_json(claims, times, shapes);
  for (const double width : widths) json["views"].push_back(timeline_view_json(source, claims, width, times, shapes));
  return json;
}

}  // namespace orrery::page
