#include "patterns/event_sourcing/recorded_log.h"

#include <algorithm>

#include "patterns/event_sourcing/event_domain.h"
#include "patterns/event_sourcing/event_sourcing_events.h"
#include "services/protocol/service_events.h"

namespace orrery {

RecordedLog::Change RecordedLog::take(const Record& record) {
  if (record.kind != RecordKind::event) return Change::none;
  if (const DomainEvent* known = find_domain_event(record.name)) {
    if (record.cause != latest_cause_) latest_count_ = 0;
    latest_cause_ = record.cause;
    ++latest_count_;
    events_.push_back({{.what = known->name, .key = record.a, .version = record.b, .value = record.c},
                       record.id,
                       record.time,
                       record.peer});
    return Change::appended;
  }
  if (record.name == service::kEffectApplied.id()) {
    for (std::size_t n = events_.size() - latest_count_; n < events_.size(); ++n) {
      events_[n].event.origin = {.client = NodeId{static_cast<std::uint32_t>(record.c)}, .operation = record.a};
      events_[n].event.effect = record.b;
    }
    return Change::attributed;
  }
  if (record.name != event_sourcing::kLogRecovered.id()) return Change::none;
  events_.resize(std::min(events_.size(), static_cast<std::size_t>(record.a)));
  return Change::recovered;
}

}  // namespace orrery
