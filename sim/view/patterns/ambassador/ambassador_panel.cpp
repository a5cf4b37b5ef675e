// A lane for each endpoint with the attempts that went there. Those of one request are outlined.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "parts/calls/ambassador_events.h"
#include "view/patterns/ambassador/proxy_requests.h"
#include "view/patterns/ambassador/proxy_spans.h"
#include "view/patterns/panels/lane_parts.h"
#include "view/patterns/panels/panel_kinds.h"
#include "view/patterns/recording_groups.h"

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
    return !view::groupsRecording(file, ambassador::kAccepted.id()).empty();
  }

  bool read(std::size_t events) override {
    endpoints_.refresh();
    outages_ = endpoints_.all();
    std::erase_if(outages_, [](const view::ProxySpan& span) { return !span.excludesHost(); });
    return requests_.readOn(events);
  }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    const double room = (viewport.height - 24) / static_cast<double>(std::max<std::size_t>(1, hosts_.size()));
    const double height = std::clamp(room, 19.0, 44.0);
    std::vector<Lane> all;
    all.reserve(hosts_.size());
    for (const NodeId host : hosts_) {
      Lane& lane = all.emplace_back(node_lane(file_, host, height));
      for (const view::ProxySpan& outage : outages_) {
        if (outage.host != host) continue;
        const Colour fill{outage.state == view::ProxyState::ejected ? Ink::refusing : Ink::quiet};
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
    PanelMoment moment{.details = {key(viewport.pixels)}};
    const view::ProxyRequest* request = chosen(frame);
    if (request == nullptr) return moment;
    moment.headlines = {{describe(*request)}};
    for (const view::ProxyAttempt& attempt : request->attempts) moment.marked.push_back(attempt.event);
    return moment;
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text;
    if (const view::ProxyRequest* request = chosen(frame)) {
      text = describe(*request) + "\n";
      for (const view::ProxyAttempt& attempt : request->attempts) text += fmt::format("{}\n", describe(attempt));
    }
    for (const view::ProxySpan& outage : outages_)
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

  static Lane key(double pixels) {
    const KeyEntry entries[] = {{{"succeeded", kEnds[1]}},
                                {{"failed", kEnds[0]}},
                                {{"abandoned", kEnds[2]}},
                                {{"unanswered", kEnds[3]}},
                                {{"endpoint excluded", {Ink::quiet}, true}}};
    Lane lane = key_lane(entries, pixels);
    lane.legend = {{"attempts"}};
    return lane;
  }

  static std::size_t layer_of(const view::ProxyOutcome& outcome) {
    if (outcome.isFailure()) return 0;
    return outcome.end == view::AttemptEnd::answered ? 1 : outcome.end == view::AttemptEnd::givenUp ? 2 : 3;
  }

  static std::string_view outage_text(const view::ProxySpan& outage) {
    return outage.state == view::ProxyState::unhealthy ? "failing health checks" : outage.text();
  }

  Instant end_time(const view::ProxyOutcome& outcome) const {
    return outcome.end == view::AttemptEnd::open ? file_.reached() : outcome.time;
  }

  std::string describe(const view::ProxyRequest& request) const {
    std::string text = fmt::format("Operation {} from {} at {}: {}", request.operation, file_.node_name(request.client),
                                   file_.node_name(request.proxy), request.outcome.text());
    if (request.outcome.end == view::AttemptEnd::open) return text;
    return fmt::format("{} after {}, {} attempt{}", text, to_text(end_time(request.outcome) - request.from),
                       request.attempts.size(), request.attempts.size() == 1 ? "" : "s");
  }

  static std::string name_of(const view::ProxyAttempt& attempt) {
    return attempt.isHedge ? "hedge" : fmt::format("attempt {}", attempt.number);
  }

  std::string describe(const view::ProxyAttempt& attempt) const {
    return fmt::format("{} at {}: {} after {}", name_of(attempt), file_.node_name(attempt.host), attempt.outcome.text(),
                       to_text(end_time(attempt.outcome) - attempt.from));
  }

  std::size_t bucket_of(Instant time) const {
    return std::min(kBuckets, static_cast<std::size_t>(time.since_start() / bucket_));
  }

  void count(const view::ProxyRequest& request) {
    if (request.outcome.end == view::AttemptEnd::open) return;
    for (const view::ProxyAttempt& attempt : request.attempts) {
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
    std::vector<std::vector<Column>> by_host(hosts_.size(), axis.bars(bucket_, kBuckets + 1));
    double most = 0;
    for (std::size_t row = 0; row < hosts_.size(); ++row)
      for (Column& column : by_host[row]) {
        const std::vector<Counts>& counts = counts_[hosts_[row]];
        for (std::size_t i = column.first; i < column.end; ++i)
          for (std::size_t end = 0; end < std::size(kEnds); ++end) column.values[end] += counts[i].attempts[end];
        most = std::max(most, column.values[0] + column.values[1] + column.values[2] + column.values[3]);
      }
    for (std::size_t row = 0; row < hosts_.size(); ++row)
      add_stack(lanes[row], by_host[row], kEnds, {4, lanes[row].height - 5}, most);
  }

  // A hedge is hollow.
  static void add_attempt(Lane& lane, const view::ProxyAttempt& attempt, Shape bar, std::string tip) {
    const Colour colour = kEnds[layer_of(attempt.outcome)];
    bar.fill = attempt.isHedge ? Colour{Ink::surface} : colour;
    bar.stroke = colour;
    bar.tip = std::move(tip);
    bar.event = attempt.event;
    bar.subject.node = attempt.host;
    lane.shapes.push_back(std::move(bar));
  }

  // By attempt: the first track of its host that is free when it begins, or else the one that is free first.
  std::map<RecordId, int> tracks_of(std::span<const view::ProxyRequest> requests) const {
    std::map<RecordId, const view::ProxyAttempt*> attempts;
    for (const view::ProxyRequest& request : requests)
      for (const view::ProxyAttempt& attempt : request.attempts) attempts[attempt.event] = &attempt;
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
    std::span<const view::ProxyRequest> shown = requests_.between(from, axis.to());
    shown = shown.last(std::min(shown.size(), kRequestsMax));
    const std::map<RecordId, int> track_of = tracks_of(shown);
    int tracks = 1;
    for (const auto& [event, track] : track_of) tracks = std::max(tracks, track + 1);
    for (const view::ProxyRequest& request : shown)
      for (const view::ProxyAttempt& attempt : request.attempts) {
        const auto host = std::ranges::find(hosts_, attempt.host);
        if (host == hosts_.end() || !axis.meets(attempt.from, end_time(attempt.outcome))) continue;
        Lane& lane = lanes[static_cast<std::size_t>(host - hosts_.begin())];
        const double track = std::min(20.0, (lane.height - 4) / tracks), top = (lane.height - tracks * track) / 2 + 1;
        const Band band{top + track_of.at(attempt.event) * track, std::max(1.0, track - 2)};
        add_attempt(lane, attempt, cell_between(axis.x(attempt.from), axis.x(end_time(attempt.outcome)), band, {}),
                    fmt::format("{}\n{}", describe(request), describe(attempt)));
      }
  }

  // The request of the selected event, or else the latest one.
  const view::ProxyRequest* chosen(const run_file::Frame& frame) {
    const RecordId event = selected_.value_or(frame.event);
    const auto arrived = requests_.until(event);
    return arrived.empty() || requests_.position() < event ? nullptr : &arrived.back();
  }

  const run_file::RunFile& file_;
  view::ProxyRequests requests_;
  view::ProxySpans endpoints_;
  std::vector<NodeId> hosts_;
  std::vector<view::ProxySpan> outages_;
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
