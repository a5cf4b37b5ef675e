// For each store, a line for the end of its log, with each read model as far below it as it lags; then the age of
// reads.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "patterns/cqrs/cqrs_events.h"
#include "presentation/patterns/panels/lane_parts.h"
#include "presentation/patterns/panels/panel_kinds.h"
#include "presentation/patterns/recording_groups.h"
#include "presentation/patterns/view_history.h"

namespace orrery::picture::panels {

namespace {

class CqrsPanel final : public PanelSource {
 public:
  explicit CqrsPanel(const run_file::RunFile& file) : file_(file), history_(file) {}

  static bool applies(const run_file::RunFile& file) {
    return !gui::groupsWhoseKind(file, [](const NodeKind& kind) {
              return gui::kindShows(kind, cqrs::kBehind);
            }).empty();
  }

  bool read(std::size_t events) override { return history_.readOn(events); }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    const std::vector<const gui::FollowedStore*> shown = stores();
    const double room = (viewport.height - kReadsHeight) / static_cast<double>(std::max<std::size_t>(1, shown.size()));
    std::vector<Lane> all;
    all.reserve(shown.size() + 1);
    for (const gui::FollowedStore* store : shown)
      all.push_back(store_lane(*store, axis, std::clamp(room, 64.0, 130.0), viewport.seen));
    all.push_back(reads_lane(axis));
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    std::vector<std::string> all;
    for (const gui::FollowedStore* store : stores()) all.push_back(store_text(*store, time));
    all.push_back(reads_text(time));
    return all;
  }

  std::string summary(const run_file::Frame& frame) override {
    return fmt::format("{}\n", fmt::join(captions(frame.time), "\n"));
  }

  Probe probe(std::size_t lane, Instant time) override {
    const std::vector<std::string> all = captions(time);
    return {lane < all.size() ? all[lane] : ""};
  }

 private:
  static constexpr double kReadsHeight = 62;

  static std::int64_t lag_of(const gui::FollowedStore& store, const gui::ChangeCurve& view, std::size_t bucket) {
    return std::max<std::int64_t>(0, store.written.counts[bucket] - view.counts[bucket]);
  }

  // A store that nothing follows is omitted, unless no read model has shown a change yet.
  std::vector<const gui::FollowedStore*> stores() const {
    const auto is_followed = [](const gui::FollowedStore& store) { return !store.shown.empty(); };
    const bool is_any_followed = std::ranges::any_of(history_.stores(), is_followed);
    std::vector<const gui::FollowedStore*> all;
    for (const gui::FollowedStore& store : history_.stores())
      if (is_followed(store) || !is_any_followed) all.push_back(&store);
    return all;
  }

  Lane store_lane(const gui::FollowedStore& store, const Axis& axis, double height, Instant seen) const {
    Lane lane = node_lane(file_, store.written.node, height);
    const Band band{20, height - 26};
    const std::vector<Column> columns = axis.columns(history_.bucket(), store.written.counts.size(), 2);
    if (columns.empty()) return lane;
    std::int64_t most = 1;
    for (const gui::ChangeCurve& view : store.shown)
      for (std::size_t i = columns.front().first; i < columns.back().end; ++i)
        most = std::max(most, lag_of(store, view, i));
    if (seen >= axis.to()) lane.legend = {{fmt::format("lag up to {}", most)}};
    for (const gui::ChangeCurve& view : store.shown) {
      const Colour colour{Ink::term, &view - store.shown.data() + 1};
      Shape curve = line_through({{axis.x(axis.from()), band.top}}, colour, 1.3);
      for (const Column& column : columns) {
        std::int64_t lag = 0;
        for (std::size_t i = column.first; i < column.end; ++i) lag = std::max(lag, lag_of(store, view, i));
        curve.points.push_back(
            {column.to, band.top + band.height * static_cast<double>(lag) / static_cast<double>(most)});
      }
      curve.points.push_back({columns.back().to, band.top});
      curve.fill = {Ink::undecided, 0, 0.25};
      curve.subject = {"projection", file_.info().nodes[index(view.node)].group, view.node};
      if (&view == store.shown.data()) lane.subject = curve.subject;
      lane.shapes.push_back(std::move(curve));
      lane.legend.push_back({std::string(file_.node_name(view.node)), colour});
    }
    lane.shapes.push_back(
        line_through({{axis.x(axis.from()), band.top}, {columns.back().to, band.top}}, {Ink::text}, 2));
    return lane;
  }

  Lane reads_lane(const Axis& axis) const {
    constexpr Colour kLayers[] = {{Ink::refusing}, {Ink::undecided}, {Ink::serving}};
    Lane lane{.label = "reads",
              .height = kReadsHeight,
              .legend = {{"fresh", kLayers[2]}, {"stale", kLayers[1]}, {"own write missed", kLayers[0]}}};
    std::vector<Column> columns = axis.columns(history_.bucket(), history_.reads().size());
    for (Column& column : columns) {
      const gui::ReadCounts sum = reads_between(column.first, column.end);
      const double all = std::max(1U, sum.recent + sum.old + sum.misses_own);
      column.values = {sum.misses_own / all, sum.old / all, sum.recent / all};
    }
    add_stack(lane, columns, kLayers, {18, 42}, 1);
    return lane;
  }

  gui::ReadCounts reads_between(std::size_t first, std::size_t end) const {
    gui::ReadCounts sum;
    for (std::size_t i = first; i < std::min(end, history_.reads().size()); ++i) {
      sum.recent += history_.reads()[i].recent;
      sum.old += history_.reads()[i].old;
      sum.misses_own += history_.reads()[i].misses_own;
    }
    return sum;
  }

  std::string store_text(const gui::FollowedStore& store, Instant time) const {
    const std::size_t bucket = history_.bucketOf(time);
    std::string text =
        fmt::format("changes written by {}: {}", file_.node_name(store.written.node), store.written.counts[bucket]);
    for (const gui::ChangeCurve& view : store.shown) {
      const std::int64_t lag = lag_of(store, view, bucket);
      text += fmt::format("; {} {}", file_.node_name(view.node),
                          lag > 0 ? fmt::format("lags by {}", lag) : "is up to date");
    }
    return text;
  }

  // Of the last tenth of a second, since a single bucket has too few reads.
  std::string reads_text(Instant time) const {
    const std::size_t bucket = history_.bucketOf(time);
    const auto back = static_cast<std::size_t>(Duration::milliseconds(100) / history_.bucket());
    const gui::ReadCounts sum = reads_between(bucket - std::min(bucket, back), bucket + 1);
    const std::uint32_t all = sum.recent + sum.old + sum.misses_own;
    if (all == 0) return "no reads";
    return fmt::format("{} read{}: {} stale, {} missed the client's own write", all, all == 1 ? "" : "s",
                       sum.old + sum.misses_own, sum.misses_own);
  }

  const run_file::RunFile& file_;
  gui::ViewHistory history_;
};

}  // namespace

PanelKind cqrs_panel() { return {"cqrs", "Projection lag", CqrsPanel::applies, make_source<CqrsPanel>}; }

}  // namespace orrery::picture::panels
