// For each sharded store, its key space from top to bottom in the colour of the owners: pale where data has not moved,
// hatched while it migrates, solid afterwards. A shard that joins later gets a lane that fills. Latency comes last.
#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "base/text/percent.h"
#include "parts/sharding/sharding_events.h"
#include "view/patterns/panels/lane_parts.h"
#include "view/patterns/panels/panel_kinds.h"
#include "view/patterns/recording_groups.h"
#include "view/patterns/sharding/key_space.h"
#include "view/timeline_axis.h"

namespace orrery::picture::panels {

namespace {

class ShardedStore {
 public:
  ShardedStore(const run_file::RunFile& file, std::string group)
      : file_(file), group_(std::move(group)), space_(file, group_), writes_(file) {}

  view::KeySpace& space() { return space_; }
  const std::vector<NodeId>& new_shards() const { return new_shards_; }

  void read() {
    space_.update();
    writes_.update(space_);
    new_shards_ = space_.shards();
    for (const view::KeyStrip& strip : space_.strips()) std::erase(new_shards_, strip.first());
  }

  Colour colour(NodeId shard, double opacity = 1) const { return {Ink::owner, space_.placeInGroup(shard), opacity}; }

  // A leaderless store places itself, and its band shows only the first replica of each key.
  std::string share_text(NodeId shard, Instant time) const {
    const bool is_ring = file_.info().nodes[index(shard)].group == group_;
    // A half rounds up, as in the share that a shard records for its card.
    const double share = std::nextafter(space_.shareOf(shard, time), 1.0);
    return fmt::format("{} of the {}", rounded_percent(share), is_ring ? "ring" : "data");
  }

  Lane band(const Axis& axis, double height) const {
    Lane lane{.height = height, .legend = {{"owners of the keys"}}};
    if (space_.strips().empty()) return lane;
    const NodeId first = space_.strips().front().first();
    lane.label = file_.info().nodes[index(first)].group;
    lane.subject.name = lane.label;
    const double full = height - 3;
    add_owners(lane, axis, full);
    add_migrations(lane, axis, full);
    add_hot_ranges(lane, axis, full);
    add_hot_keys(lane, axis, full);
    return lane;
  }

  // It is full when the shard has as much data as any new shard ever has.
  Lane new_shard_lane(NodeId shard, const Axis& axis, double height) const {
    std::int64_t most = 1;
    for (const NodeId other : new_shards_)
      for (const auto& [time, held] : space_.heldBy(other)) most = std::max(most, held);
    Lane lane = node_lane(file_, shard, height);
    lane.subject.type = "shard";
    // Its caption stands above the bar, where there is room.
    const double top = height < 24 ? 0 : 14;
    lane.caption_y = top > 0 ? top / 2 : height / 2;
    axis.add_span(lane, Instant::start(), Instant::max(), {top, height - top - 1}, {Ink::hairline, 0, 0.5});
    std::vector<Column> steps;
    for (const auto& [time, held] : space_.heldBy(shard)) {
      if (!steps.empty()) steps.back().to = axis.x(time);
      if (steps.empty() || steps.back().to - steps.back().from >= axis.pixel()) steps.push_back({0, 0, axis.x(time)});
      steps.back().to = axis.x(Instant::max());
      steps.back().values[0] = static_cast<double>(held);
    }
    add_stack(lane, steps, std::array{colour(shard)}, {top, height - top - 1}, static_cast<double>(most));
    return lane;
  }

  std::string summary(Instant now) const {
    std::string text;
    for (const NodeId shard : space_.shards())
      text += fmt::format("{} has {}\n", file_.node_name(shard), share_text(shard, now));
    for (const auto& [from, to] : space_.movesAt(now))
      text += fmt::format("{} migrates data to {}\n", file_.node_name(from), file_.node_name(to));
    for (const view::HotSpot& spot : space_.hotSpots())
      if (spot.stay.from <= now && now < spot.stay.to)
        text += fmt::format("{}% of the requests to {} are for key {}\n", spot.percent,
                            file_.node_name(spot.stay.shard), spot.key);
    return text;
  }

 private:
  // A chunk is addressed by one of its keys, so a range without writes stands for its shard.
  Subject subject_of(const view::KeyStrip& strip, NodeId owner) const {
    const std::optional<std::int64_t> key = writes_.keyIn(strip.range);
    return key ? Subject{"chunk", std::to_string(*key), owner} : Subject{"shard", "", owner};
  }

  void add_strip(Lane& lane, const Axis& axis, const view::KeyStrip& strip, Band band, double opacity) const {
    for (const view::KeyStay& stay : strip.owned) {
      const bool has_moved = stay.shard != strip.first();
      if (!has_moved && opacity < 1) continue;
      Shape* shape = axis.add_span(lane, stay.from, stay.to, band, colour(stay.shard, has_moved ? opacity : 0.42));
      if (shape == nullptr) continue;
      if (band.height >= 10) shape->text = file_.node_name(stay.shard);
      shape->tip = fmt::format("{} since {}", file_.node_name(stay.shard), view::instantText(stay.from));
      shape->event = stay.event;
      shape->subject = subject_of(strip, stay.shard);
    }
  }

  // Each row of pixels shows the strip at its centre. A thinner strip that moved is blended in, so that no migration is
  // invisible.
  void add_owners(Lane& lane, const Axis& axis, double height) const {
    std::vector<const view::KeyStrip*> thin;
    double last_blended = -1;
    for (const view::KeyStrip& strip : space_.strips()) {
      const double top = std::round(strip.top * height), bottom = std::round(strip.bottom * height);
      if (bottom > top) add_strip(lane, axis, strip, {top, bottom - top - (bottom - top >= 6 ? 1 : 0)}, 1);
      if (bottom == top && strip.owned.size() > 1 && std::exchange(last_blended, top) != top) thin.push_back(&strip);
    }
    for (const view::KeyStrip* strip : thin)
      add_strip(lane, axis, *strip, {std::round(strip->top * height), 1},
                std::clamp((strip->bottom - strip->top) * height, 0.2, 0.9));
  }

  void add_migrations(Lane& lane, const Axis& axis, double height) const {
    constexpr double kGrid = 3;  // pixels; one mark for each square
    std::set<std::pair<std::int64_t, std::int64_t>> drawn;
    for (const view::KeyStrip& strip : space_.strips())
      for (const view::KeyStay& stay : strip.moving) {
        const Band band{std::round(strip.top * height), std::max(2.0, std::round((strip.bottom - strip.top) * height))};
        // The marks of strips that are thinner than a pixel would hide their neighbours.
        if (!axis.meets(stay.from, stay.to) || (strip.bottom - strip.top) * height < 1) continue;
        if (!drawn.emplace(std::llround(band.top / kGrid), std::llround(axis.x(stay.from) / axis.pixel() / kGrid))
                 .second)
          continue;
        Shape shape = cell_between(axis.x(stay.from), axis.x(stay.to), band, colour(stay.shard));
        lane.shapes.push_back(shape);
        shape.fill = {Ink::text};
        shape.is_hatched = true;
        shape.tip = fmt::format("migrating to {}", file_.node_name(stay.shard));
        shape.event = stay.event;
        shape.subject = {"shard", "", stay.shard};
        lane.shapes.push_back(std::move(shape));
      }
  }

  static void add_note(Lane& lane, double x, Band mark, double height, std::string text) {
    lane.shapes.push_back(label_at({x, mark.top > height / 2 ? mark.top - 8 : mark.bottom() + 8}, std::move(text)));
  }

  void add_hot_ranges(Lane& lane, const Axis& axis, double height) const {
    const double thickness = height / view::HotRanges::kParts;
    bool is_labelled = false;
    for (const auto& [from, position] : writes_.all()) {
      // A hot key says more than its range.
      if (std::ranges::count(space_.hotSpots(), position, &view::HotSpot::position) > 0) continue;
      const double top = std::round(space_.placeOf(position) * height - thickness / 2);
      const Band band{std::clamp(top, 0.0, height - thickness), thickness};
      if (axis.add_span(lane, from, from + view::HotRanges::kBucket, band, {Ink::refusing}) != nullptr &&
          !std::exchange(is_labelled, true))
        add_note(lane, axis.x(from), band, height, "write hot spot");
    }
  }

  void add_hot_keys(Lane& lane, const Axis& axis, double height) const {
    for (const view::HotSpot& spot : space_.hotSpots()) {
      const Band band{std::clamp(space_.placeOf(spot.position) * height - 2, 0.0, height - 4), 4};
      Shape* shape = axis.add_span(lane, spot.stay.from, spot.stay.to, band, {Ink::refusing});
      if (shape == nullptr) continue;
      const std::string text =
          fmt::format("key {}: {}% of the requests to {}", spot.key, spot.percent, file_.node_name(spot.stay.shard));
      shape->stroke = {Ink::surface};
      shape->tip = text;
      shape->event = spot.stay.event;
      shape->subject = {"chunk", std::to_string(spot.key), spot.stay.shard};
      if (text_width(text) < axis.pixels_between(spot.stay.from, spot.stay.to))
        add_note(lane, axis.x(spot.stay.from), band, height, text);
    }
  }

  const run_file::RunFile& file_;
  std::string group_;  // that places the data
  view::KeySpace space_;
  view::HotRanges writes_;
  std::vector<NodeId> new_shards_;  // without data at the start
};

class ShardsPanel final : public PanelSource {
 public:
  explicit ShardsPanel(const run_file::RunFile& file) : file_(file), waits_(file) {
    for (const std::string& group : view::groupsRecording(file, sharding::kPlaced.id()))
      stores_.emplace_back(file, group);
  }

  static bool applies(const run_file::RunFile& file) {
    return !view::groupsRecording(file, sharding::kPlaced.id()).empty();
  }

  bool read(std::size_t /*events*/) override {
    for (ShardedStore& store : stores_) store.read();
    arrange();
    waits_.update();
    return false;
  }

  // The lanes of one store shrink to fit a low panel.
  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    const double room = std::max(40.0, viewport.height - key(viewport.pixels).height);
    const double latency_height = std::min(38.0, std::floor(0.22 * room));
    const double share = (room - latency_height) / static_cast<double>(stores_.size());
    const double store_height = std::floor(stores_.size() == 1 ? share : std::max(64.0, share));
    std::vector<Lane> all;
    for (const ShardedStore& store : stores_) {
      const auto count = static_cast<double>(store.new_shards().size());
      const double height = std::min(26.0, 0.4 * store_height / std::max(1.0, count));
      all.push_back(store.band(axis, store_height - count * height));
      for (const NodeId shard : store.new_shards()) all.push_back(store.new_shard_lane(shard, axis, height));
    }
    all.push_back(latency_lane(axis, latency_height, viewport.seen));
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    std::vector<std::string> all;
    for (const ShardedStore& store : stores_) {
      all.emplace_back();
      for (const NodeId shard : store.new_shards()) all.push_back(store.share_text(shard, time));
    }
    return all;
  }

  PanelMoment at(const run_file::Frame& /*frame*/, const Viewport& viewport) override {
    return {.details = {key(viewport.pixels)}};
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text;
    for (const ShardedStore& store : stores_) text += store.summary(frame.time);
    return text;
  }

  Probe probe(std::size_t lane, Instant time) override {
    if (const std::vector<std::string> shares = captions(time); lane < shares.size()) return {shares[lane]};
    const auto bucket = static_cast<std::size_t>(time.since_start() / view::UserWaits::kBucket);
    if (bucket >= waits_.all().size()) return {};
    const view::UserWaits::Wait& wait = waits_.all()[bucket];
    return {fmt::format("{} requests took {} on average, {} failed", wait.count, to_text(wait.mean()), wait.failed)};
  }

  std::vector<PanelAction> actions(const run_file::Frame& /*frame*/) override {
    const auto toggle = [this](std::int64_t) {
      chooses_sorted_ = !is_sorted_;
      arrange();
      return PanelAction::Effect();
    };
    return {{"Order the key space by shard instead of by key or hash", toggle, 'O', "Sort by shard", is_sorted_}};
  }

 private:
  // In the order of their keys, very thin strips are only noise.
  void arrange() {
    constexpr std::size_t kLegibleStrips = 32;
    is_sorted_ = chooses_sorted_.value_or(std::ranges::any_of(
        stores_, [](ShardedStore& store) { return store.space().strips().size() > kLegibleStrips; }));
    for (ShardedStore& store : stores_)
      store.space().setOrder(is_sorted_ ? view::KeySpace::Order::shards : view::KeySpace::Order::placement);
  }

  // Colours repeat after twelve shards, so a longer key would not help.
  Lane key(double pixels) {
    constexpr std::size_t kMostShards = 12;
    std::vector<KeyEntry> entries;
    for (ShardedStore& store : stores_) {
      std::vector<NodeId> shards = store.space().shards();
      shards.resize(std::min(shards.size(), kMostShards));
      for (const NodeId shard : shards)
        entries.push_back({{std::string(file_.node_name(shard)), store.colour(shard)}, {"shard", "", shard}});
    }
    entries.insert(entries.end(), {{{"not moved", {Ink::quiet, 0, 0.3}}},
                                   {{"migrating", {Ink::quiet}, true}},
                                   {{"migrated", {Ink::quiet}}},
                                   {{"mean latency", {Ink::slow}}},
                                   {{"errors", {Ink::refusing}}}});
    return key_lane(entries, pixels);
  }

  Lane latency_lane(const Axis& axis, double height, Instant seen) const {
    const std::vector<view::UserWaits::Wait>& waits = waits_.all();
    std::vector<Duration> means;
    for (const view::UserWaits::Wait& wait : waits)
      if (wait.count > 0) means.push_back(wait.mean());
    Lane lane{.label = "latency", .height = height};
    if (means.empty()) return lane;
    std::ranges::sort(means);
    if (seen >= file_.reached()) lane.legend = {{"up to " + to_text(means.back())}};
    std::vector<Column> latency = axis.bars(view::UserWaits::kBucket, waits.size()), errors = latency;
    for (std::size_t n = 0; n < latency.size(); ++n) {
      std::int64_t count = 0, failed = 0;
      for (std::size_t i = latency[n].first; i < latency[n].end; ++i) {
        latency[n].values[0] = std::max(latency[n].values[0], waits[i].mean().seconds());
        count += waits[i].count;
        failed += waits[i].failed;
      }
      errors[n].values[0] = static_cast<double>(failed) / static_cast<double>(std::max<std::int64_t>(1, count));
    }
    // The scale is at least three times a good latency, so that a small increase looks small.
    const Duration full = std::max(means.back(), means[means.size() / 10] * 3);
    add_stack(lane, latency, std::array{Colour{Ink::slow}}, {4, height - 4}, full.seconds());
    const std::size_t bars = lane.shapes.size();
    add_stack(lane, errors, std::array{Colour{Ink::refusing}}, {0, height - 1}, 1);
    // Errors hang from the top.
    if (lane.shapes.size() > bars)
      for (Point& point : lane.shapes.back().points) point.y = height - point.y;
    return lane;
  }

  const run_file::RunFile& file_;
  std::vector<ShardedStore> stores_;
  view::UserWaits waits_;
  bool is_sorted_ = false;
  std::optional<bool> chooses_sorted_;  // the user
};

}  // namespace

PanelKind shards_panel() { return {"sharding", "Shards", ShardsPanel::applies, make_source<ShardsPanel>}; }

}  // namespace orrery::picture::panels
