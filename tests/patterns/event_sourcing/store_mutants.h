// Event stores and command handlers with one rule broken each, shared with tests/study/planted.
#pragma once

#include <memory>
#include <vector>

#include "patterns/event_sourcing/command_handler.h"
#include "patterns/event_sourcing/event_store.h"

namespace orrery::test::store_mutants {

using namespace event_sourcing;

inline constexpr Name kEventsOnDisk{"stream-events"};
using Batch = EventLog::Batch;

inline std::vector<std::shared_ptr<const Batch>> batches_on(Storage& disk) {
  std::vector<std::shared_ptr<const Batch>> batches;
  batches.reserve(disk.length(kEventsOnDisk));
  for (std::size_t n = 0; n < disk.length(kEventsOnDisk); ++n)
    batches.push_back(disk.shared_entry<Batch>(kEventsOnDisk, n));
  return batches;
}

// When it comes back it takes its latest events for lost, and writes them once more.
class RepeatsItsLatestEvents final : public EventStore {
 public:
  using EventStore::EventStore;
  void on_restart(Context& ctx) override {
    const auto batches = batches_on(ctx.storage());
    if (!batches.empty()) ctx.storage().append_shared(kEventsOnDisk, batches.back(), kEventSize);
    EventStore::on_restart(ctx);
  }
};

class IgnoresVersions final : public EventStore {
 public:
  using EventStore::EventStore;
  void on_message(Context& ctx, const Envelope& envelope) override {
    const auto* asked = envelope.as<AppendEvents>();
    if (asked == nullptr) return EventStore::on_message(ctx, envelope);
    AppendEvents append = *asked;
    append.expected = kAnyVersion;
    EventStore::on_message(ctx, Envelope(envelope.from(), message_type<AppendEvents>, &append));
  }
};

class DrawsFreshIds final : public CommandHandler {
 public:
  explicit DrawsFreshIds(ParameterValues values)
      : CommandHandler((static_cast<void>(values.set("event_ids", "fresh")), values)) {}
};

}  // namespace orrery::test::store_mutants
