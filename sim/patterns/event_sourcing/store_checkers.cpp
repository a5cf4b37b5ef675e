#include "patterns/event_sourcing/store_checkers.h"

#include <algorithm>

#include <fmt/format.h>

#include "kit/client_records.h"
#include "patterns/event_sourcing/event_log.h"
#include "patterns/event_sourcing/event_sourcing_events.h"
#include "services/data/accounts.h"
#include "services/protocol/digest.h"
#include "services/protocol/service_events.h"

namespace orrery {

using namespace event_sourcing;

void LogChecker::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (store_.position(record.node))
      on_store(record, log_.take(record));
    else
      on_other(record);
  }
}

void DenseVersions::on_store(const Record& record, RecordedLog::Change change) {
  if (change == RecordedLog::Change::recovered) {
    versions_.clear();
    for (const RecordedEvent& kept : log()) versions_[kept.event.key] = kept.event.version;
  }
  if (change != RecordedLog::Change::appended) return;
  exercise();
  const StoredEvent& event = log().back().event;
  std::int64_t& latest = versions_[event.key];
  if (event.version != latest + 1)
    violate(record, fmt::format("{} stores version {} of stream {} after version {}", store_name(record), event.version,
                                event.key, latest));
  latest = event.version;
}

void UnchangedPast::on_store(const Record& record, RecordedLog::Change change) {
  if (change != RecordedLog::Change::recovered) return;
  exercise();
  Digest past;
  for (const RecordedEvent& kept : log()) past.add(digest_of(kept.event));
  if (past.value() != record.b)
    violate(record, fmt::format("{} recovers events that differ from those it stored", store_name(record)));
}

void FaithfulSnapshots::on_store(const Record& record, RecordedLog::Change change) {
  if (change == RecordedLog::Change::recovered) {
    streams_.clear();
    for (const RecordedEvent& kept : log()) fold(kept.event);
  }
  if (change == RecordedLog::Change::appended) fold(log().back().event);
  if (record.kind != RecordKind::event || record.name != kSnapshotKept.id()) return;
  exercise();
  // Which schema its maker had is not recorded: one of them must give the same.
  for (const Fold& fold : streams_[record.a])
    if (record.b <= static_cast<std::int64_t>(fold.digests.size()) &&
        fold.digests[static_cast<std::size_t>(record.b) - 1] == record.c)
      return;
  violate(record, fmt::format("the snapshot of stream {} at version {} differs from a replay of its events", record.a,
                              record.b));
}

void FaithfulSnapshots::fold(const StoredEvent& event) {
  std::vector<Fold>& folds = streams_[event.key];
  const EventDomain& domain = *find_event_domain(event.what.id());
  for (std::int64_t schema = 1; schema <= (domain.upcast == nullptr ? 1 : domain.schemas); ++schema) {
    if (static_cast<std::int64_t>(folds.size()) < schema) folds.push_back({Aggregate(domain, schema), {}});
    Fold& fold = folds[static_cast<std::size_t>(schema) - 1];
    fold.state.evolve(event);
    fold.digests.push_back(fold.state.digest());
  }
}

void SoundEntities::on_store(const Record& record, RecordedLog::Change change) {
  if (change == RecordedLog::Change::recovered) {
    entities_.clear();
    for (const RecordedEvent& kept : log()) entity_of(kept.event).evolve(kept.event);
  }
  if (change != RecordedLog::Change::appended) return;
  const StoredEvent& event = log().back().event;
  const EventDomain& domain = *find_event_domain(event.what.id());
  if (domain.fault == nullptr) return;
  exercise();
  Aggregate& entity = entity_of(event);
  entity.evolve(event);
  const std::string fault = domain.fault(entity.read(event.key));
  if (!fault.empty())
    violate(record,
            fmt::format("after event {} ({}), stream {} {}", log().size() - 1, event.what.text(), event.key, fault));
}

Aggregate& SoundEntities::entity_of(const StoredEvent& event) {
  std::unique_ptr<Aggregate>& entity = entities_[event.key];
  const EventDomain& domain = *find_event_domain(event.what.id());
  if (entity == nullptr) entity = std::make_unique<Aggregate>(domain, domain.schemas);
  return *entity;
}

void ConservedMoney::on_store(const Record& record, RecordedLog::Change change) {
  if (change == RecordedLog::Change::recovered) {
    under_way_.clear();
    for (const RecordedEvent& kept : log()) take(kept.event);
  }
  if (change != RecordedLog::Change::attributed) return;
  const StoredEvent& event = log().back().event;
  if (event.what == accounts::kReceived || event.what == accounts::kReturned) exercise();
  if (const std::int64_t left = take(event); left < 0)
    violate(record, fmt::format("an amount of {} is credited to account {} but was never sent, or was already credited",
                                -left, event.key));
}

// What is left of the transfer on its way.
std::int64_t ConservedMoney::take(const StoredEvent& event) {
  const bool arrives = event.what == accounts::kReceived || event.what == accounts::kReturned;
  if (!arrives && event.what != accounts::kSent) return 0;
  std::int64_t& coins = under_way_[{event.origin.client, event.origin.operation}];
  return coins += arrives ? -event.value : event.value;
}

void CommandsOnce::on_store(const Record& record, RecordedLog::Change change) {
  if (change == RecordedLog::Change::recovered) {
    stored_.clear();
    led_to_.clear();
    for (const RecordedEvent& kept : log()) {
      const Origin& origin = kept.event.origin;
      stored_.insert({origin.client, origin.operation});
      led_to_.insert({origin.client, origin.operation, kept.event.what.id(), kept.event.key});
    }
    for (const Operation& operation : acknowledged_)
      if (!stored_.contains(operation))
        violate(record, fmt::format("{} has lost {}, which was acknowledged", store_name(record), text(operation)));
  }
  if (change != RecordedLog::Change::attributed) return;
  exercise();
  for (std::size_t n = log().size() - latest_count(); n < log().size(); ++n) {
    const StoredEvent& event = log()[n].event;
    const Operation operation{event.origin.client, event.origin.operation};
    stored_.insert(operation);
    if (!led_to_.insert({operation.first, operation.second, event.what.id(), event.key}).second)
      violate(record,
              fmt::format("{} appends `{}` to stream {} a second time", text(operation), event.what.text(), event.key));
  }
}

void CommandsOnce::on_other(const Record& record) {
  if (!clients_.position(record.node)) return;
  const Operation operation{record.node, record.a};
  if (record.kind == RecordKind::invoked) {
    open_[operation] = record.name != client_history::kGet.id();
    return;
  }
  if (record.kind != RecordKind::ok && record.kind != RecordKind::failed && record.kind != RecordKind::info) return;
  const auto ended = open_.extract(operation);
  if (record.kind != RecordKind::ok || ended.empty() || !ended.mapped()) return;
  exercise();
  acknowledged_.insert(operation);
  if (!stored_.contains(operation))
    violate(record, fmt::format("{} is acknowledged but has no stored event", text(operation)));
}

std::string CommandsOnce::text(const Operation& operation) const {
  return fmt::format("operation {} of {}", operation.second, clients_.name(operation.first));
}

void EffectsOnce::on_store(const Record& record, RecordedLog::Change) {
  const bool is_first = began_at_ < 0 && record.kind == RecordKind::event && record.name == kSubscriptionBegan.id();
  if (is_first && handlers_.position(record.peer)) began_at_ = record.a + record.b;
}

void EffectsOnce::on_other(const Record& record) {
  if (record.kind != RecordKind::event || !handlers_.position(record.node)) return;
  if (record.name == service::kEffectApplied.id()) {
    exercise();
    if (!effects_.insert(record.b).second)
      violate(record, fmt::format("{} repeats the side effect of an event", handlers_.name(record.node)));
  }
  if (record.name == kActedOn.id() && record.a < began_at_)
    violate(record, fmt::format("{} acts on event {}, which was stored before the handler subscribed",
                                handlers_.name(record.node), record.a));
}

}  // namespace orrery
