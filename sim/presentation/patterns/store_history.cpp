#include "presentation/patterns/store_history.h"

#include <algorithm>

#include "patterns/event_sourcing/event_sourcing_events.h"
#include "patterns/event_sourcing/folded_log.h"

namespace orrery::gui {

namespace {
constexpr std::size_t kWritersFrom = 500;  // of the latest events
}  // namespace

using namespace event_sourcing;

void StoreHistory::readOn() {
  if (read_ == file_.last()) return;
  read_ = file_.last();
  eras_.assign(1, Era{});
  snapshots_.clear();
  parked_.clear();
  wrong_.clear();
  CommitHistory history;
  history.on_start(file_.info().nodes);
  FoldedLog entities;
  file_.for_each_of(RecordKind::event, [&](const run_file::Event& event) {
    const Record& record = event.record;
    if (record.node != store_ || record.id > read_) return;
    const CommitHistory::Update update = history.follow(record);
    if (update.kind == CommitHistory::Update::recovered) {
      eras_.push_back({record.id, history.log(store_)});
      entities = FoldedLog(eras_.back().events);
    } else if (update.kind == CommitHistory::Update::appended) {
      const Commit& commit = eras_.back().events.emplace_back(history.commits().back());
      if (!entities.fault_after(commit).empty()) wrong_.push_back({record.id, commit.position});
    }
    if (record.name == kEventParked.id()) parked_.push_back({record.id, record.a});
    if (record.name != kSnapshotKept.id()) return;
    const Commit* kept = history.find(store_, record.a, record.b);
    snapshots_.push_back({record.id, kept == nullptr ? kNoPosition : kept->position});
  });
}

std::span<const Commit> StoreHistory::log(RecordId after) const {
  const Era& era = *std::find_if(eras_.rbegin(), eras_.rend(), [&](const Era& one) { return one.since <= after; });
  const auto end = std::upper_bound(era.events.begin(), era.events.end(), after,
                                    [](RecordId id, const Commit& event) { return id < event.made; });
  return {era.events.begin(), end};
}

std::vector<LogPin> StoreHistory::writers(RecordId after) const {
  const auto events = log(after);
  std::vector<LogPin> pins;
  const std::size_t first = events.size() > kWritersFrom ? events.size() - kWritersFrom : 0;
  for (std::size_t position = events.size(); position-- > first;) {
    const NodeId writer = events[position].writer;
    if (std::none_of(pins.begin(), pins.end(), [&](const LogPin& pin) { return pin.node == writer; }))
      pins.push_back({writer, static_cast<std::int64_t>(position)});
  }
  std::reverse(pins.begin(), pins.end());
  return pins;
}

std::vector<LogPin> StoreHistory::readers(const run_file::Frame& frame) const {
  std::vector<LogPin> pins;
  for (std::uint32_t i = 0; i < frame.state.nodes.size(); ++i) {
    const run_file::ShownField* position = frame.state.nodes[i].field(kPosition.id());
    const run_file::ShownField* reading = frame.state.nodes[i].field(kReading.id());
    if (position != nullptr)
      pins.push_back({NodeId{i}, position->value, reading == nullptr || reading->value == kLive.value()});
  }
  return pins;
}

std::vector<std::int64_t> StoreHistory::until(const std::vector<Mark>& marks, RecordId after) {
  std::vector<std::int64_t> positions;
  for (const Mark& mark : marks)
    if (mark.event <= after) positions.push_back(mark.position);
  return positions;
}

}  // namespace orrery::gui
