#include "patterns/ambassador/moved_keys_metric.h"

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

constexpr Metric kOfMovedKeys[] = {
    {.name = "moved_keys",
     .unit = MetricUnit::percent,
     .help = "Percentage of request keys that a load balancer moved to another backend. Each key's last backend before "
             "the measured period is compared with its first backend in that period. Only first attempts count, and "
             "only keys whose old backend is still in use. Undefined if there are no such keys",
     .caption = {"of the remaining backends' keys moved[ at ]", Aggregation::since, Better::lower}},
};

}  // namespace

constinit const MetricFamily moved_keys_metrics{"calls to services", has_all_policies, kOfMovedKeys,
                                                make_measure<MovedKeysMeasure>, true};

bool MovedKeysMeasure::reads(RecordKind kind, NameId name) const {
  return kind == RecordKind::invoked || (kind == RecordKind::event && name == calls::kAttempted.id());
}

void MovedKeysMeasure::on_record(const Record& record) {
  if (record.time >= window().end) return;
  if (record.kind == RecordKind::invoked) {
    const auto invoked = record.as<records::Invoked>();
    keys_[{record.node, invoked.operation}] = invoked.key;
    return;
  }
  const auto sent = calls::kAttempted.of(record);
  if (!nodes().contains(record.node) || sent.attempt != 1) return;
  const auto known = keys_.find({sent.client, sent.operation});
  if (known == keys_.end()) return;
  const CallersKey key{record.node, known->second};
  keys_.erase(known);
  NodeId& latest = endpoints_.try_emplace(key, kNoNode).first->second;
  choices_.add(record.time, {key, std::exchange(latest, sent.next), sent.next});
}

std::optional<double> MovedKeysMeasure::figure(std::string_view /*metric*/, std::string_view) const {
  std::int64_t asked = 0, moved = 0;
  const Choices& choices = choices_.summary();
  for (const auto& [key, choice] : choices.first) {
    if (!choices.living.contains({key.first, choice.previous})) continue;
    ++asked;
    if (choice.endpoint != choice.previous) ++moved;
  }
  if (asked == 0) return std::nullopt;
  return static_cast<double>(moved) / static_cast<double>(asked);
}

}  // namespace orrery
