#include "view/page/scene_frames.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "view/claim/framing.h"
#include "view/record_feed.h"

namespace orrery::page {
namespace {

class SceneSampler {
 public:
  SceneSampler(scene::Scene& scene, const SceneSampling& sampling, const FrameAt& frame_at, ShapeTable& shapes)
      : scene_(scene),
        file_(scene.reader().file()),
        sampling_(sampling),
        frame_at_(frame_at),
        shapes_(shapes),
        latest_(sampling.views.size()) {
    constexpr std::size_t kUsualBytes = 700, kMostSamples = 400, kMostCards = 60'000;
    most_ = std::min({sampling.bytes / kUsualBytes, kMostSamples, kMostCards / (file_.info().nodes.size() + 1)});
    most_ = std::max<std::size_t>(most_, 4);
  }

  // Each round halves the longest intervals of playback between samples.
  void sample() {
    constexpr double kShortestMs = 150;
    plan_marks();
    plan_events();
    double interval = sampling_.watched(sampling_.end) / static_cast<double>(std::min<std::size_t>(most_, 24));
    plan(fillers(std::max(interval, kShortestMs)));
    std::size_t cost = take_planned();
    while ((interval /= 2) >= kShortestMs) {
      const std::vector<Instant> more = fillers(interval);
      if (samples_.size() + more.size() > most_ || spent_ + cost * more.size() > sampling_.bytes) break;
      plan(more);
      if (!more.empty()) cost = take_planned();
    }
  }

  Json json() {
    Json views = Json::array(), times = Json::array();
    for (std::size_t view = 0; view < latest_.size(); ++view) {
      Json deltas = Json::array();
      Indices previous;
      for (const auto& [time, sample] : samples_) {
        deltas.push_back(delta_json(previous, sample.views[view]));
        previous = sample.views[view];
      }
      views.push_back({{"width", latest_[view].diagram.width},
                       {"height", latest_[view].diagram.height},
                       {"frames", std::move(deltas)}});
    }
    Track headlines, summaries;
    for (const auto& [time, sample] : samples_) {
      times.push_back(time.nanoseconds());
      headlines.set(time.nanoseconds(), sample.headline);
      if (sample.is_mark) summaries.set(time.nanoseconds(), sample.summary);
    }
    Json all{{"at", std::move(times)}, {"views", std::move(views)}};
    if (sampling_.has_words) all.update({{"headlines", headlines.json()}, {"summaries", summaries.json()}});
    return all;
  }

 private:
  struct Sample {
    bool is_mark = false;
    std::vector<Indices> views;  // empty until it is taken
    std::size_t headline = 0, summary = 0;
  };
  struct Drawn {
    picture::Diagram diagram;
    Indices indices;
  };

  void plan(const std::vector<Instant>& times) {
    for (const Instant time : times) samples_[std::clamp(time, sampling_.begin, sampling_.end)];
  }

  // Faults have an allowance of their own, so that a flood of narrated events does not displace them.
  void plan_marks() {
    std::vector<Instant> faults, narrated;
    picture::RecordFeed(file_, {}, {RecordKind::crashed, RecordKind::restarted})
        .read_all([&](const run_file::Event& event) { faults.push_back(event.record.time); });
    for (const view::Mark& mark : scene_.reader().marks().all()) {
      const bool is_fault = mark.kind == view::MarkKind::fault || mark.kind == view::MarkKind::faultOver;
      (is_fault ? faults : narrated).push_back(mark.time);
      // A note on an interval can be later than its event, to which the page's links lead.
      if (mark.kind != view::MarkKind::note || mark.time < sampling_.begin || mark.time > sampling_.end) continue;
      if (const auto event = file_.event(mark.event)) narrated.push_back(event->record.time);
    }
    for (std::vector<Instant>* times : {&faults, &narrated}) {
      thin(*times, {sampling_.begin, sampling_.end}, most_ / 2);
      plan(*times);
    }
    plan({sampling_.begin, sampling_.end});
    for (auto& [time, sample] : samples_) sample.is_mark = true;
  }

  // All instants of the span at which something happens, or none if that would make more than `most` samples.
  bool plan_every_event(Instant from, Instant to, std::size_t most) {
    constexpr std::size_t kEventsPerInstant = 8;
    const RecordId before = file_.last_until(std::max(from, sampling_.begin));
    const RecordId last = std::max(before, file_.last_until(std::min(to, sampling_.end)));
    const std::size_t count = static_cast<std::size_t>(last) - static_cast<std::size_t>(before);
    if (count > most * kEventsPerInstant) return false;
    std::set<Instant> times;
    for (const run_file::Event& event : file_.events(next(before), count))
      if (!samples_.contains(event.record.time)) times.insert(event.record.time);
    if (samples_.size() + times.size() > most) return false;
    plan({times.begin(), times.end()});
    return true;
  }

  void plan_events() {
    const std::size_t most = (samples_.size() + most_) / 2;
    for (const view::TimeSpan& span : sampling_.slow) {
      if (samples_.size() >= most) break;
      plan({span.from, span.to()});
      slow_.push_back(span);
    }
    has_every_event_ = plan_every_event(sampling_.begin, sampling_.end, most_);
    if (has_every_event_) return;
    for (const view::TimeSpan& span : slow_) plan_every_event(span.from, span.to(), most);
  }

  // The instants that leave no gap of more than `interval` milliseconds of playback.
  std::vector<Instant> fillers(double interval) const {
    std::vector<Instant> times;
    Instant from = sampling_.begin;
    for (const auto& [to, sample] : samples_) {
      const auto parts = std::llround(std::ceil((sampling_.watched(to) - sampling_.watched(from)) / interval - 1e-3));
      for (std::int64_t part = 1; part < parts; ++part)
        times.push_back(from + (to - from) / static_cast<std::int64_t>(parts) * part);
      from = to;
    }
    return times;
  }

  // Returns the mean bytes of a sample.
  std::size_t take_planned() {
    const std::size_t table_before = shapes_.bytes(), spent_before = spent_;
    std::size_t count = 0;
    for (auto one = samples_.begin(); one != samples_.end(); ++one) {
      if (!one->second.views.empty()) continue;
      take(one->second, one->first, one->first == sampling_.end ? one->first : std::next(one)->first);
      ++count;
    }
    spent_ += shapes_.bytes() - table_before;
    return (spent_ - spent_before) / std::max<std::size_t>(count, 1);
  }

  void take(Sample& sample, Instant time, Instant until) {
    constexpr std::size_t kMostFlights = 40;
    scene::Content content = scene_.reader().at(frame_at_(time));
    // A message's name stays until the next sample, so the message must last that long.
    std::erase_if(content.flights,
                  [&](const scene::Flight& flight) { return flight.is_hidden || flight.arrives < until; });
    content.flights.resize(std::min(content.flights.size(), kMostFlights));
    const bool is_slow =
        std::ranges::any_of(slow_, [&](const view::TimeSpan& span) { return span.from <= time && time < span.to(); });
    const scene::Overlay overlay{.names_messages = is_slow || (has_every_event_ && !content.flights.empty()),
                                 .names_all = true};
    sample.views.reserve(latest_.size());
    for (std::size_t view = 0; view < latest_.size(); ++view)
      sample.views.push_back(store(scene_.draw(content, time, sampling_.views[view], overlay), latest_[view]));
    if (!sampling_.has_words) return;
    sample.headline = shapes_.add_string(scene::headline_of(scene_.reader(), content));
    if (sample.is_mark) sample.summary = shapes_.add_string(latest_.back().diagram.summary);
  }

  Indices store(picture::Diagram diagram, Drawn& latest) {
    constexpr std::size_t kEditBytes = 8;
    // These tooltips repeat the figures of a card or line, which would make it a new shape in every sample.
    for (picture::Shape& shape : diagram.shapes) {
      if (shape.subject.node != kNoNode && shape.text.empty()) shape.tip.clear();
      if (shape.subject.peer != kNoNode) shape.subject = {};
    }
    Indices indices = shapes_.add_after(diagram.shapes, latest.diagram.shapes, latest.indices);
    spent_ += kEditBytes * delta_json(latest.indices, indices).size();
    latest = {std::move(diagram), indices};
    return indices;
  }

  scene::Scene& scene_;
  const run_file::RunFile& file_;
  const SceneSampling& sampling_;
  const FrameAt& frame_at_;
  ShapeTable& shapes_;
  std::vector<Drawn> latest_;  // by view
  std::map<Instant, Sample> samples_;
  std::vector<view::TimeSpan> slow_;  // those whose ends are sampled
  std::size_t most_ = 0, spent_ = 0;
  bool has_every_event_ = false;
};

}  // namespace

Json scene_frames_json(scene::Scene& scene, const SceneSampling& sampling, const FrameAt& frame_at,
                       ShapeTable& shapes) {
  SceneSampler sampler(scene, sampling, frame_at, shapes);
  sampler.sample();
  return sampler.json();
}

}  // namespace orrery::page
