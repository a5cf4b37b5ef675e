#include "patterns/leader_election/eventual_goal.h"

#include <algorithm>

namespace orrery {

EventualGoal::EventualGoal(const std::vector<NodeId>& nodes, Duration bound)
    : nodes_(nodes), bound_(bound), health_(nodes.size()) {}

void EventualGoal::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.time > deadline_) expire();
    take(record);
  }
}

void EventualGoal::on_finish(Instant end) {
  if (end > deadline_) expire();
}

void EventualGoal::take(const Record& record) {
  const bool is_foreign_disturbance = is_disturbed_by(record);
  if (!is_foreign_disturbance && (record.kind == RecordKind::event || is_traffic(record.kind))) return;
  const auto node = nodes_.position(record.node);
  if (node && health_.runs(*node)) remove(*node, record.node);
  const bool disturbs = health_.take(record, nodes_) == GroupHealth::Effect::disturbs || is_foreign_disturbance;
  if (node && record.kind == RecordKind::state) on_field(record, *node);
  if (node && record.kind == RecordKind::crashed) on_crash(*node);
  if (node && health_.runs(*node)) add(*node, record.node);

  const bool is_reached_now = is_possible() && is_reached();
  if (is_reached_now && since_) exercise();
  if (is_reached_now || disturbs || was_reached_) {
    const bool is_judged = !is_reached_now && is_possible() && health_.is_network_calm();
    since_ = is_judged ? std::optional(record) : std::nullopt;
    deadline_ = is_judged ? std::max(record.time, health_.calm_from()) + bound_ : Instant::max();
  }
  was_reached_ = is_reached_now;
}

void EventualGoal::expire() {
  Record at = since_.value_or(Record{});
  at.time = deadline_;
  exercise();
  violate(at, failure() + " after " + to_text(bound_) + " without a fault");
  since_.reset();
  deadline_ = Instant::max();
}

}  // namespace orrery
