// A lane for each endpoint with the attempts that went there, and the waterfall of one request.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "patterns/ambassador/ambassador_events.h"
#include "presentation/patterns/ambassador/endpoint_history.h"
#include "presentation/patterns/ambassador/proxy_requests.h"
#include "presentation/patterns/panels/lane_parts.h"
#include "presentation/patterns/panels/panel_kinds.h"
#include "presentation/patterns/recording_groups.h"
#include "presentation/timeline_axis.h"

namespace orrery::picture::panels {

namespace {

class AmbassadorPanel final : public PanelSource {
 public:
  explicit AmbassadorPanel(const run_file::RunFile& file)
      : file_(file),
        requests_(file, [this](std::size_t number, const Record&) { count(requests_.all()[number]); }),
        endpoints_(file),
        hosts_(requests_.hosts()),
        bucket_(std::max(Duration::nanoseconds(1), file.info().end.since_start() / std::int64_t{kBuckets})) {
    for (const NodeId host : hosts_) counts_[host].resize(kBuckets + 1);
  }

  static bool applies(const run_file::RunFile& file) {
    return !gui::groupsRecording(file, ambassador::kAccepted.id()).empty();
  }

  bool read(std::size_t events) override {
    endpoints_.refresh();
    outages_ = endpoints_.all();
    std::erase_if(outages_, [](const gui::ProxySpan& span) { return !span.excludesHost(); });
    return requests_.readOn(events);
  }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    const double room = (viewport.height - 90) / static_cast<double>(std::max<std::size_t>(1, hosts_.size()));
    const double height = std::clamp(room, 20.0, 36.0);
    std::vector<Lane> all;
    all.reserve(hosts_.size());
    for (const NodeId host : hosts_) {
      Lane& lane = all.emplace_back(node_lane(file_, host, height));
      lane.shapes.push_back(
          line_through({{axis.x(axis.from()), height - 0.5}, {axis.x(axis.to()), height - 0.5}}, {Ink::hairline}));
      for (const gui::ProxySpan& outage : outages_) {
        if (outage.host != host) continue;
        const Colour fill{outage.state == gui::ProxyState::ejected ? Ink::refusing : Ink::quiet};
        if (Shape* shape = axis.add_span(lane, outage.from, outage.to, {2, height - 4}, fill, true)) {
          shape->tip = shape->text = outage_text(outage);
          shape->event = outage.began;
        }
      }
    }
    is_dense_ = attempts_in(axis) > viewport.pixels / 2;
    is_dense_ ? add_counts(all, axis) : add_attempts(all, axis);
    return all;
  }

  std::vector<std::string> captions(Instant /*time*/) override { return {}; }

  PanelMoment at(const run_file::Frame& frame, const Viewport& viewport) override {
    const gui::ProxyRequest* request = chosen(frame);
    if (request == nullptr) return {};
    PanelMoment moment{.details = waterfall(*request, viewport.pixels)};
    for (const gui::ProxyAttempt& attempt : request->attempts) moment.marked.push_back(attempt.event);
    return moment;
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text;
    if (const gui::ProxyRequest* request = chosen(frame)) {
      text = describe(*request) + "\n";
      for (const gui::ProxyAttempt& attempt : request->attempts) text += fmt::format("{}\n", describe(attempt));
    }
    for (const gui::ProxySpan& outage : outages_)
      if (outage.from <= frame.time && frame.time < outage.to)
        text += fmt::format("{}: {}\n", file_.node_name(outage.host), outage_text(outage));
    return text;
  }

  Probe probe(std::size_t lane, Instant time) override {
    if (!is_dense_ || lane >= hosts_.size()) return {};
    const Counts& here = counts_[hosts_[lane]][bucket_of(time)];
    return {fmt::format("in {}: {} attempts succeeded, {} failed, {} were abandoned\nZoom in to see each attempt",
                        to_text(bucket_), here.attempts[1], here.attempts[0], here.attempts[2]),
            event_or_none(here.example)};
  }

  void select(std::optional<RecordId> event, std::optional<NodeId> /*node*/) override {
    while (event && requests_.position() < *event && requests_.readOn(kRequestsMax)) {
    }
    selected_ = event ? requests_.arrivalOf(*event) : std::nullopt;
  }

  std::vector<PanelAction> actions(const run_file::Frame& frame) override {
    const auto later = [this, now = frame.event](std::int64_t) -> PanelAction::Effect {
      const auto found = file_.events_of(RecordKind::event, ambassador::kAccepted.id(), next(now), 1);
      return {.seek = found.empty() ? std::nullopt : std::optional(found.front().record.id)};
    };
    const auto earlier = [this, now = frame.event](std::int64_t) -> PanelAction::Effect {
      const auto arrived = requests_.until(now);
      if (arrived.size() < 2) return {};
      return {.seek = arrived[arrived.size() - 2].accepted};
    };
    return {{"Next request", later, 'J', "Next request"}, {"Previous request", earlier, 'K'}};
  }

 private:
  static constexpr std::size_t kBuckets = 2000, kTracks = 5, kRequestsMax = 4000;
  static constexpr Colour kEnds[] = {{Ink::refusing}, {Ink::serving}, {Ink::down}, {Ink::undecided}};

  struct Counts {
    std::array<std::uint32_t, std::size(kEnds)> attempts = {};
    RecordId example = {};  // an attempt that failed, if there is one
  };

  static std::size_t layer_of(const gui::ProxyOutcome& outcome) {
    if (outcome.isFailure()) return 0;
    return outcome.end == gui::AttemptEnd::answered ? 1 : outcome.end == gui::AttemptEnd::givenUp ? 2 : 3;
  }

  static std::string_view outage_text(const gui::ProxySpan& outage) {
    return outage.state == gui::ProxyState::unhealthy ? "failing health checks" : outage.text();
  }

  Instant end_time(const gui::ProxyOutcome& outcome) const {
    return outcome.end == gui::AttemptEnd::open ? file_.reached() : outcome.time;
  }

  std::string describe(const gui::ProxyRequest& request) const {
    std::string text = fmt::format("Operation {} from {} at {}: {}", request.operation, file_.node_name(request.client),
                                   file_.node_name(request.proxy), request.outcome.text());
    if (request.outcome.end == gui::AttemptEnd::open) return text;
    return fmt::format("{} after {}, {} attempt{}", text, to_text(end_time(request.outcome) - request.from),
                       request.attempts.size(), request.attempts.size() == 1 ? "" : "s");
  }

  std::string describe(const gui::ProxyAttempt& attempt) const {
    return fmt::format("{} at {}: {} after {}", attempt.isHedge ? "hedge" : fmt::format("attempt {}", attempt.number),
                       file_.node_name(attempt.host), attempt.outcome.text(),
                       to_text(end_time(attempt.outcome) - attempt.from));
  }

  std::size_t bucket_of(Instant time) const {
    return std::min(kBuckets, static_cast<std::size_t>(time.since_start() / bucket_));
  }

  void count(const gui::ProxyRequest& request) {
    if (request.outcome.end == gui::AttemptEnd::open) return;
    for (const gui::ProxyAttempt& attempt : request.attempts) {
      const auto host = counts_.find(attempt.host);
      if (host == counts_.end()) continue;
      Counts& here = host->second[bucket_of(attempt.from)];
      if (here.attempts[0] == 0) here.example = attempt.event;
      ++here.attempts[layer_of(attempt.outcome)];
    }
  }

  // An estimate.
  double attempts_in(const Axis& axis) const {
    const std::size_t first = bucket_of(axis.from()), last = bucket_of(axis.to());
    double sum = 0;
    for (const auto& [host, counts] : counts_)
      for (std::size_t i = first; i <= last; ++i)
        for (const std::uint32_t attempts : counts[i].attempts) sum += attempts;
    return sum * (axis.to() - axis.from()).seconds() / (bucket_.seconds() * static_cast<double>(last - first + 1));
  }

  void add_counts(std::vector<Lane>& lanes, const Axis& axis) {
    std::vector<std::vector<Column>> by_host(hosts_.size(), axis.columns(bucket_, kBuckets + 1, 4));
    double most = 0;
    for (std::size_t row = 0; row < hosts_.size(); ++row)
      for (Column& column : by_host[row]) {
        const std::vector<Counts>& counts = counts_[hosts_[row]];
        for (std::size_t i = column.first; i < column.end; ++i)
          for (std::size_t end = 0; end < std::size(kEnds); ++end) column.values[end] += counts[i].attempts[end];
        most = std::max(most, column.values[0] + column.values[1] + column.values[2] + column.values[3]);
      }
    for (std::size_t row = 0; row < hosts_.size(); ++row)
      add_stack(lanes[row], by_host[row], kEnds, {2, lanes[row].height - 3}, most);
  }

  // A hedge is hollow, and a failure ends in a cross.
  void add_attempt(Lane& lane, const gui::ProxyAttempt& attempt, Shape bar, std::string tip) const {
    const Colour colour = kEnds[layer_of(attempt.outcome)];
    bar.fill = attempt.isHedge ? Colour{Ink::surface} : colour;
    bar.stroke = colour;
    bar.tip = std::move(tip);
    bar.event = attempt.event;
    bar.subject.node = attempt.host;
    const Point end{bar.points[1].x, (bar.points[0].y + bar.points[1].y) / 2};
    lane.shapes.push_back(std::move(bar));
    if (layer_of(attempt.outcome) == 0) lane.shapes.push_back(marker_at(end, Symbol::cross, 3, {Ink::text}));
  }

  // By attempt: the first track of its host that is free when it begins, or else the one that is free first.
  std::map<RecordId, int> tracks_of(std::span<const gui::ProxyRequest> requests) const {
    std::map<RecordId, const gui::ProxyAttempt*> attempts;
    for (const gui::ProxyRequest& request : requests)
      for (const gui::ProxyAttempt& attempt : request.attempts) attempts[attempt.event] = &attempt;
    std::map<NodeId, std::array<Instant, kTracks>> free_from;
    std::map<RecordId, int> tracks;
    for (const auto& [event, attempt] : attempts) {
      auto& ends = free_from[attempt->host];
      const auto track =
          std::ranges::min_element(ends, {}, [from = attempt->from](Instant end) { return std::max(end, from); });
      tracks[event] = static_cast<int>(track - ends.begin());
      *track = end_time(attempt->outcome);
    }
    return tracks;
  }

  void add_attempts(std::vector<Lane>& lanes, const Axis& axis) {
    // Includes the requests that began shortly before the viewport.
    const Instant from = axis.from() - std::min(axis.from().since_start(), (axis.to() - axis.from()) / 2);
    std::span<const gui::ProxyRequest> shown = requests_.between(from, axis.to());
    shown = shown.last(std::min(shown.size(), kRequestsMax));
    const std::map<RecordId, int> track_of = tracks_of(shown);
    int tracks = 2;
    for (const auto& [event, track] : track_of) tracks = std::max(tracks, track + 1);
    for (const gui::ProxyRequest& request : shown)
      for (const gui::ProxyAttempt& attempt : request.attempts) {
        const auto host = std::ranges::find(hosts_, attempt.host);
        if (host == hosts_.end() || !axis.meets(attempt.from, end_time(attempt.outcome))) continue;
        Lane& lane = lanes[static_cast<std::size_t>(host - hosts_.begin())];
        const double track = (lane.height - 6) / tracks;
        const Band band{4 + track_of.at(attempt.event) * track, std::max(1.0, track - 2)};
        add_attempt(lane, attempt, cell_between(axis.x(attempt.from), axis.x(end_time(attempt.outcome)), band, {}),
                    fmt::format("{}\n{}", describe(request), describe(attempt)));
      }
  }

  // It has a time axis of its own, from the request's arrival to its end.
  std::vector<Lane> waterfall(const gui::ProxyRequest& request, double pixels) const {
    const Duration length = std::max(end_time(request.outcome) - request.from, Duration::nanoseconds(1000));
    const gui::TimelineAxis own({Instant::start(), length}, std::max(10.0, pixels - 60));
    const auto x = [&](Instant time) { return 4 + own.xOf(Instant::at(time - request.from)); };
    Lane head{.label = "one request", .height = 36, .subject = {.node = request.proxy}, .is_heading = true};
    head.shapes = {label_at({4, 11}, describe(request))};
    head.shapes[0].is_bold = true;
    for (const gui::TimelineAxis::Tick& tick : own.ticks(80)) {
      if (!tick.isMajor) continue;
      head.shapes.push_back(line_through({{4 + tick.x, 22}, {4 + tick.x, 36}}, {Ink::quiet}));
      head.shapes.push_back(label_at({7 + tick.x, 27}, to_text(tick.time.since_start()), Ink::quiet));
    }
    if (request.forwarded) {
      head.shapes.push_back(cell_between(4, x(*request.forwarded), {33, 3}, {Ink::quiet}));
      head.shapes.back().tip = "time in the proxy before the first attempt";
    }
    std::vector<Lane> all{head};
    for (const gui::ProxyAttempt& attempt : request.attempts) {
      Lane& lane = all.emplace_back(node_lane(file_, attempt.host, 19));
      const std::string text = describe(attempt);
      const double left = x(attempt.from), right = x(end_time(attempt.outcome)), width = text_width(text) + 8;
      Shape bar = cell_between(left, right, {2, 15}, {});
      if (right + width < pixels)
        lane.shapes.push_back(label_at({right + 8, 9.5}, text));
      else if (left > width)
        lane.shapes.push_back(label_at({left - 6, 9.5}, text, Ink::text, Align::right));
      else
        bar.text = text;
      add_attempt(lane, attempt, std::move(bar), text);
    }
    return all;
  }

  // The request of the selected event, or else the latest one.
  const gui::ProxyRequest* chosen(const run_file::Frame& frame) {
    const RecordId event = selected_.value_or(frame.event);
    const auto arrived = requests_.until(event);
    return arrived.empty() || requests_.position() < event ? nullptr : &arrived.back();
  }

  const run_file::RunFile& file_;
  gui::ProxyRequests requests_;
  gui::EndpointHistory endpoints_;
  std::vector<NodeId> hosts_;
  std::vector<gui::ProxySpan> outages_;
  Duration bucket_;
  std::map<NodeId, std::vector<Counts>> counts_;  // by host, then by bucket
  bool is_dense_ = false;                         // the latest lanes show counts instead of single attempts
  std::optional<RecordId> selected_;
};

}  // namespace

PanelKind ambassador_panel() {
  return {"ambassador", "Ambassador", AmbassadorPanel::applies, make_source<AmbassadorPanel>};
}

}  // namespace orrery::picture::panels
