#include "run/run_file/keyframe_rows.h"

#include <algorithm>

namespace orrery::run_file {

namespace {

// A keyframe after so many events, or after as many as it has rows times the second number: what keyframes cost then
// stays a fraction of what events do, however large the system is.
constexpr std::uint64_t kLeastKeyframeDistance = 4096;
constexpr std::uint64_t kEventsPerRow = 4, kPackedEventsPerRow = 16;

}  // namespace

KeyframeRows::KeyframeRows(Database& database, EventForm form)
    : events_per_row_(form == EventForm::packed ? kPackedEventsPerRow : kEventsPerRow),
      keyframes_(database, "keyframes", 2),
      nodes_(database, "keyframe_nodes", 5),
      fields_(database, "keyframe_fields", 7),
      timers_(database, "keyframe_timers", 6),
      messages_(database, "keyframe_messages", 2) {}

void KeyframeRows::write(const SystemState& state, RecordId event, Instant when) {
  const auto id = static_cast<std::int64_t>(event);
  std::uint64_t rows = state.nodes.size() + state.timers.size();
  keyframes_.add(id).add(when.nanoseconds());
  for (std::size_t i = 0; i < state.nodes.size(); ++i) {
    const NodeState& node = state.nodes[i];
    if (node.vacant) continue;
    const auto number = static_cast<std::int64_t>(i);
    nodes_.add(id).add(number).add(std::int64_t{node.up}).add(std::int64_t{node.paused}).add(node.since.nanoseconds());
    rows += node.fields.size();
    for (const ShownField& field : node.fields) {
      fields_.add(id).add(number).add(static_cast<std::int64_t>(field.name)).add(field.value);
      fields_.add(static_cast<std::int64_t>(field.type)).add(static_cast<std::int64_t>(field.event));
      fields_.add(field.since.nanoseconds());
    }
  }
  for (const auto& [number, timer] : state.timers) {
    timers_.add(id).add(static_cast<std::int64_t>(number)).add(std::int64_t{index(timer.node)});
    timers_.add(static_cast<std::int64_t>(timer.name)).add(timer.set_at.nanoseconds()).add(timer.due.nanoseconds());
  }
  written_.push_back(event);
  next_ = static_cast<std::uint64_t>(event) + std::max(kLeastKeyframeDistance, rows * events_per_row_);
}

void KeyframeRows::note_under_way(const Record& record) {
  if (record.cause == kNoCause) return;  // a probe would seem to be under way since the start
  for (auto keyframe = written_.rbegin(); keyframe != written_.rend() && *keyframe >= record.cause; ++keyframe)
    messages_.add(static_cast<std::int64_t>(*keyframe)).add(static_cast<std::int64_t>(record.id));
}

void KeyframeRows::flush() {
  for (BulkInsert* rows : {&keyframes_, &nodes_, &fields_, &timers_, &messages_}) rows->flush();
}

}  // namespace orrery::run_file
