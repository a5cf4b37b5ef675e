#include "view/patterns/sharding/key_space.h"

#include <algorithm>
#include <tuple>

#include "parts/sharding/sharding_events.h"
#include "view/ribbon.h"

namespace orrery::view {

namespace {

constexpr std::size_t kPerRead = 1'000'000;

void endStay(KeyStay& stay, const Record& record) {
  if (stay.to != Instant::max()) return;
  stay.to = record.time;
  stay.ended = record.id;
}

}  // namespace

KeySpace::KeySpace(const run_file::RunFile& file, std::string store)
    : file_(file),
      feed_(file, {sharding::kPlaced, sharding::kRangeRecovered, sharding::kMoveOrdered, sharding::kMoveCancelled,
                   sharding::kKeyHot, sharding::kKeyCooled}),
      store_(std::move(store)) {
  update();
}

bool KeySpace::isMember(NodeId node) const {
  const auto& nodes = file_.info().nodes;
  return !held_.empty() && nodes.at(index(node)).group == nodes.at(index(held_.begin()->first)).group;
}

void KeySpace::update() {
  bool hasChanged = false;
  feed_.read_all([&](const run_file::Event& event) {
    const Record& record = event.record;
    if (record.name == sharding::kKeyHot.id() || record.name == sharding::kKeyCooled.id()) return followHotKey(record);
    followPlacement(record);
    hasChanged = true;
  });
  if (hasChanged) arrange();
}

void KeySpace::followPlacement(const Record& record) {
  const std::string& group = file_.info().nodes.at(index(record.node)).group;
  if (store_.empty()) store_ = group;
  if (group != store_) return;
  const auto placement = record.as<sharding::RangePlacement>();
  const KeyStay stay{record.time, Instant::max(), placement.owner, record.id};
  if (history_.follow(record))
    own(record);
  else if (record.name == sharding::kRangeRecovered.id())
    return;
  forEachIn({placement.start, placement.end}, [&](KeyStrip& strip) {
    // A range that has changed hands, or is to stay, is on its way no more.
    if (!strip.moving.empty()) endStay(strip.moving.back(), record);
    if (record.name == sharding::kMoveOrdered.id()) strip.moving.push_back(stay);
  });
}

void KeySpace::own(const Record& record) {
  const auto placement = record.as<sharding::RangePlacement>();
  end_ = std::max(end_, placement.end);
  const auto count = [&](NodeId shard) {
    if (shard != kNoNode) held_[shard][record.time] = history_.held().at(shard);
  };
  count(placement.owner);
  forEachIn({placement.start, placement.end}, [&](KeyStrip& strip) {
    if (!strip.owned.empty()) {
      endStay(strip.owned.back(), record);
      count(strip.owned.back().shard);
    }
    strip.owned.push_back({record.time, Instant::max(), placement.owner, record.id});
  });
}

void KeySpace::cutAt(std::int64_t position) {
  auto after = cells_.upper_bound(position);
  if (after == cells_.begin()) return;
  KeyStrip& strip = std::prev(after)->second;
  if (strip.range.from == position || strip.range.to <= position) return;
  KeyStrip rest = strip;
  rest.range.from = strip.range.to = position;
  cells_.emplace(position, std::move(rest));
}

template <class Visit>
void KeySpace::forEachIn(ShardMap::Range range, Visit visit) {
  cutAt(range.from);
  cutAt(range.to);
  // The first map tells of all positions, in order.
  if (cells_.empty() || cells_.rbegin()->second.range.to <= range.from)
    cells_.emplace(range.from, KeyStrip{.range = range, .owned = {}, .moving = {}});
  for (auto cell = cells_.lower_bound(range.from); cell != cells_.end() && cell->first < range.to; ++cell)
    visit(cell->second);
}

void KeySpace::setOrder(Order order) {
  order_ = order;
  arrange();
}

std::set<std::pair<NodeId, NodeId>> KeySpace::movesAt(Instant time) const {
  std::set<std::pair<NodeId, NodeId>> moves;
  const auto isThen = [&](const KeyStay& stay) { return stay.from <= time && time < stay.to; };
  for (const KeyStrip& strip : strips_) {
    const auto taker = std::ranges::find_if(strip.moving, isThen), giver = std::ranges::find_if(strip.owned, isThen);
    if (taker != strip.moving.end() && giver != strip.owned.end()) moves.emplace(giver->shard, taker->shard);
  }
  return moves;
}

void KeySpace::arrange() {
  strips_.clear();
  for (const auto& [from, strip] : cells_) strips_.push_back(strip);
  if (order_ == Order::shards) {
    const auto order = [](const KeyStrip& strip) {
      const NodeId last = strip.owned.back().shard;
      return std::tuple(strip.first(), last != strip.first(), last, strip.range.from);
    };
    std::sort(strips_.begin(), strips_.end(),
              [&](const KeyStrip& a, const KeyStrip& b) { return order(a) < order(b); });
  }
  std::int64_t above = 0;
  for (KeyStrip& strip : strips_) {
    strip.top = static_cast<double>(above) / static_cast<double>(end_);
    above += strip.range.to - strip.range.from;
    strip.bottom = static_cast<double>(above) / static_cast<double>(end_);
  }
}

double KeySpace::placeOf(std::int64_t position) const {
  for (const KeyStrip& strip : strips_)
    if (strip.range.contains(position))
      return strip.top + static_cast<double>(position - strip.range.from) / static_cast<double>(end_);
  return 0;
}

const KeyStrip& KeySpace::stripOf(std::int64_t position) const {
  static const KeyStrip kUnplaced{};
  const auto after = cells_.upper_bound(position);
  if (after == cells_.begin() || !std::prev(after)->second.range.contains(position)) return kUnplaced;
  return std::prev(after)->second;
}

void KeySpace::followHotKey(const Record& record) {
  if (!isMember(record.node)) return;
  for (HotSpot& spot : hot_)
    if (spot.stay.shard == record.node) endStay(spot.stay, record);
  if (const auto hot = sharding::kKeyHot.in(record))
    hot_.push_back({hot->position, hot->key, hot->percent, {record.time, Instant::max(), record.node, record.id}});
}

void HotRanges::update(const KeySpace& space) {
  for (const run_file::Event& event :
       file_.events_of(RecordKind::event, sharding::kStored.id(), next(read_), kPerRead)) {
    read_ = event.record.id;
    if (!space.isMember(event.record.node)) continue;
    const auto stored = sharding::kStored.of(event.record);
    keys_.try_emplace(stored.position, stored.key);
    const Instant bucket = Instant::at(kBucket * (event.record.time.since_start() / kBucket));
    if (bucket != bucket_) closeBucket(space.end() / kParts);
    bucket_ = bucket;
    written_.push_back(stored.position);
  }
}

std::optional<std::int64_t> HotRanges::keyIn(ShardMap::Range range) const {
  const auto first = keys_.lower_bound(range.from);
  return first != keys_.end() && first->first < range.to ? std::optional(first->second) : std::nullopt;
}

// A range that has most of the writes has their median.
void HotRanges::closeBucket(std::int64_t width) {
  constexpr std::size_t kEnough = 20;
  std::vector<std::int64_t> written = std::exchange(written_, {});
  if (written.size() < kEnough) return;
  std::ranges::sort(written);
  const std::size_t half = written.size() / 2;
  for (std::size_t first = 0; first + half < written.size(); ++first)
    if (written[first + half] - written[first] <= width) hot_[bucket_] = written[half];
}

void UserWaits::update() {
  constexpr RecordKind kKinds[] = {RecordKind::invoked, RecordKind::ok, RecordKind::failed, RecordKind::info};
  for (const run_file::Event& event : eventsOf(file_, kKinds, next(read_), next(file_.last()), kPerRead)) {
    const Record& record = event.record;
    const std::int64_t operation = record.as<records::OfOperation>().operation;
    if (record.kind == RecordKind::invoked) {
      open_[operation] = record.time;
    } else if (const auto began = open_.extract(operation)) {
      const auto place = static_cast<std::size_t>(record.time.since_start() / kBucket);
      if (waits_.size() <= place) waits_.resize(place + 1);
      waits_[place].sum += record.time - began.mapped();
      ++waits_[place].count;
      if (record.kind != RecordKind::ok) ++waits_[place].failed;
    }
  }
  read_ = file_.last();
}

std::vector<NodeId> KeySpace::shards() const {
  std::vector<NodeId> shards;
  for (const auto& [shard, held] : held_) shards.push_back(shard);
  return shards;
}

std::int64_t KeySpace::placeInGroup(NodeId shard) const {
  const auto& nodes = file_.info().nodes;
  const auto first = std::find_if(nodes.begin(), nodes.end(), [&](const RunInfo::NodeInfo& node) {
    return node.group == nodes.at(index(shard)).group;
  });
  return static_cast<std::int64_t>(index(shard)) - (first - nodes.begin());
}

double KeySpace::shareOf(NodeId shard, Instant time) const {
  const auto held = held_.find(shard);
  if (held == held_.end()) return 0;
  const auto after = held->second.upper_bound(time);
  if (after == held->second.begin()) return 0;
  return static_cast<double>(std::prev(after)->second) / static_cast<double>(end_);
}

}  // namespace orrery::view
