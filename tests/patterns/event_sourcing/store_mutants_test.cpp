// Stores, command handlers and event handlers in whole runs, each with a planted bug that one of their checkers is for.
#include <algorithm>

#include "parts/data/accounts.h"
#include "patterns/event_sourcing/command_handler.h"
#include "patterns/event_sourcing/event_handler.h"
#include "patterns/event_sourcing/event_store.h"
#include "patterns/event_sourcing/store_mutants.h"
#include "support/mutant_run.h"

namespace orrery::test {

namespace {

using namespace event_sourcing;
using namespace store_mutants;
using Broken = std::vector<std::string>;

constexpr std::string_view kBankThatCrashes = R"(orrery: 1
title: A bank whose machines crash
run_for: 20s
system:
  employer: { kind: client, operation: deposit, value: 10, keys: uniform items=8, arrivals: poisson rate=40/s, calls: { bank: { timeout: 1s, retry: { max_attempts: 4, backoff: 10ms..100ms } } } }
  shopper: { kind: client, operation: withdraw, value: 10, keys: uniform items=8, arrivals: poisson rate=30/s, calls: { bank: { timeout: 1s, retry: { max_attempts: 4, backoff: 10ms..100ms } } } }
  payer: { kind: client, operation: send, value: 10, keys: uniform items=8, arrivals: poisson rate=20/s, calls: { bank: { timeout: 1s, retry: { max_attempts: 4, backoff: 10ms..100ms } } } }
  clerk: { kind: event-handler, subscribes_to: ledger, entities: 8, service_time: 1ms, calls: { bank: { timeout: 1s, retry: { max_attempts: 3, backoff: 10ms..100ms } } } }
  mailer: { kind: event-handler, subscribes_to: ledger, service_time: 2ms }
  bank: { kind: command-handler, count: 2, store: ledger, data: accounts, decide_time: uniform 1ms..10ms, snapshot_every: 20 }
  ledger: { kind: event-store }
faults:
  - { every: 3s, crash: ledger-1, for: 200ms }
  - { every: 4s, crash: bank-1, for: 300ms }
  - { every: 5s, crash: clerk-1, for: 100ms }
)";

// The facade sends only half of the commands to the bank, so a client's acknowledgement proves nothing.
constexpr std::string_view kBankBehindFacade = R"(orrery: 1
title: A bank behind a facade
run_for: 10s
system:
  user: { kind: client, operation: deposit, value: 10, keys: uniform items=8, arrivals: poisson rate=40/s, calls: { facade: { timeout: 1s } } }
  facade: { kind: facade, calls: { old: { timeout: 400ms }, bank: { timeout: 400ms } } }
  migration: { kind: migration, facades: facade, plan: '50%, primary', guards: { good: 2, requests: 10, comparisons: 20 } }
  old: { kind: service, service_time: 1ms }
  bank: { kind: command-handler, store: ledger }
  ledger: { kind: event-store }
)";

// The responses of the bank come too late, so the store delivers each event again.
constexpr std::string_view kRedeliveredCommands = R"(orrery: 1
title: An event handler copies deposits to a second bank
run_for: 4s
system:
  user: { kind: client, operation: deposit, value: 10, keys: uniform items=8, arrivals: poisson rate=5/s, calls: { front: { timeout: 1s } } }
  front: { kind: command-handler, store: journal }
  journal: { kind: event-store, delivery: { max_attempts: 3, retry_backoff: 200ms..200ms } }
  copier: { kind: event-handler, subscribes_to: journal, calls: { bank: { timeout: 20ms, operation: deposit } } }
  bank: { kind: command-handler, store: ledger, decide_time: 30ms }
  ledger: { kind: event-store }
)";

constexpr std::string_view kSagaOnService = R"(orrery: 1
title: Transfers between the accounts of a service
run_for: 4s
system:
  employer: { kind: client, operation: deposit, value: 50, keys: uniform items=4, arrivals: poisson rate=20/s, calls: { bank: { timeout: 1s } } }
  payer: { kind: client, operation: send, value: 10, keys: uniform items=4, arrivals: poisson rate=20/s, calls: { bank: { timeout: 1s } } }
  bank: { kind: service, data: accounts, service_time: 1ms }
  clerk: { kind: event-handler, subscribes_to: bank, entities: 4, calls: { bank: { timeout: 1s } } }
faults:
  - { at: 2s, crash: clerk, for: 100ms }
)";

class ForgetsItsLatestEvents final : public EventStore {
 public:
  using EventStore::EventStore;
  void on_restart(Context& ctx) override {
    const std::size_t length = ctx.storage().length(kEventsOnDisk);
    ctx.storage().truncate(kEventsOnDisk, length - std::min<std::size_t>(length, 5));
    EventStore::on_restart(ctx);
  }
};

// When it comes back it has one more coin in its first event.
class RewritesItsPast final : public EventStore {
 public:
  using EventStore::EventStore;
  void on_restart(Context& ctx) override {
    const auto batches = batches_on(ctx.storage());
    ctx.storage().truncate(kEventsOnDisk, 0);
    for (const auto& batch : batches) {
      Batch written = *batch;
      if (batch == batches.front()) ++written.front().value;
      ctx.storage().append(kEventsOnDisk, std::move(written), kEventSize);
    }
    EventStore::on_restart(ctx);
  }
};

// Keeps each snapshot as that of the version before.
class CountsSnapshotsFromZero final : public EventStore {
 public:
  using EventStore::EventStore;
  void on_message(Context& ctx, const Envelope& envelope) override {
    const auto* asked = envelope.as<KeepSnapshot>();
    if (asked == nullptr) return EventStore::on_message(ctx, envelope);
    Aggregate::Snapshot snapshot = *asked->snapshot;
    --snapshot.version;
    const KeepSnapshot keep{asked->key, std::make_shared<const Aggregate::Snapshot>(std::move(snapshot))};
    EventStore::on_message(ctx, Envelope(envelope.from(), message_type<KeepSnapshot>, &keep));
  }
};

// What a transfer brings is one coin more than was sent.
class RoundsUp final : public CommandHandler {
 public:
  using CommandHandler::CommandHandler;
  void on_message(Context& ctx, const Envelope& envelope) override {
    const auto* asked = envelope.as<ServiceCall>();
    if (asked == nullptr || asked->operation.what != accounts::kReceive)
      return CommandHandler::on_message(ctx, envelope);
    ServiceCall call = *asked;
    ++call.operation.value;
    CommandHandler::on_message(ctx, Envelope(envelope.from(), message_type<ServiceCall>, &call));
  }
};

// Works on each event that it is handed as if it were handed it twice.
class HandlesTwice final : public EventHandler {
 public:
  explicit HandlesTwice(ParameterValues values)
      : EventHandler((static_cast<void>(values.set("idempotent", "false")), values)) {}
  void on_message(Context& ctx, const Envelope& envelope) override {
    EventHandler::on_message(ctx, envelope);
    if (envelope.as<EventHandedOut>() != nullptr) EventHandler::on_message(ctx, envelope);
  }
};

// Acknowledges an append without storing it.
class StoresNothing final : public EventStore {
 public:
  using EventStore::EventStore;
  void on_message(Context& ctx, const Envelope& envelope) override {
    const auto* append = envelope.as<AppendEvents>();
    if (append == nullptr) return EventStore::on_message(ctx, envelope);
    ctx.send(envelope.from(), EventsAppended{append->ticket, {}});
  }
};

// After a restart it reads its source from the start, and takes the events for new ones.
class RepeatsTransfers final : public EventHandler {
 public:
  using EventHandler::EventHandler;
  void on_restart(Context& ctx) override {
    has_restarted_ = true;
    ctx.storage().write("positions", std::vector<std::int64_t>(), 24);
    EventHandler::on_restart(ctx);
  }
  void on_message(Context& ctx, const Envelope& envelope) override {
    const auto* fetched = envelope.as<Fetched>();
    if (fetched == nullptr || !has_restarted_) return EventHandler::on_message(ctx, envelope);
    Fetched changed = *fetched;
    std::vector<StoredEvent> renamed = *fetched->events;
    for (StoredEvent& event : renamed) ++event.effect;
    changed.events = std::make_shared<const std::vector<StoredEvent>>(std::move(renamed));
    EventHandler::on_message(ctx, Envelope(envelope.from(), message_type<Fetched>, &changed));
  }

 private:
  bool has_restarted_ = false;
};

bool has(const Broken& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

}  // namespace

TEST_CASE("a bank on an event store keeps every rule, whoever crashes") {
  CHECK(broken<EventStore>("ledger", kBankThatCrashes, true).empty());
}

TEST_CASE("an event store that changes what was stored is caught") {
  CHECK(has(broken<RepeatsItsLatestEvents>("ledger", kBankThatCrashes), "dense-versions"));
  CHECK(has(broken<RewritesItsPast>("ledger", kBankThatCrashes), "immutable-log"));
  CHECK(has(broken<ForgetsItsLatestEvents>("ledger", kBankThatCrashes), "no-lost-writes"));
}

TEST_CASE("an event store that ignores versions, or keeps snapshots under a wrong one, is caught") {
  CHECK(has(broken<IgnoresVersions>("ledger", kBankThatCrashes), "valid-aggregates"));
  CHECK(has(broken<CountsSnapshotsFromZero>("ledger", kBankThatCrashes), "faithful-snapshots"));
}

TEST_CASE("a command handler that makes money is caught, and an event handler that acts twice") {
  CHECK(broken<RoundsUp>("bank", kBankThatCrashes) == Broken{"conserved-money"});
  CHECK(broken<HandlesTwice>("mailer", kBankThatCrashes) == Broken{"no-duplicate-writes"});
}

TEST_CASE("a command that is lost behind a facade, or stored again for a redelivered event, is caught") {
  CHECK(broken<EventStore>("ledger", kBankBehindFacade).empty());
  CHECK(has(broken<StoresNothing>("ledger", kBankBehindFacade), "no-lost-writes"));
  CHECK(broken<CommandHandler>("bank", kRedeliveredCommands).empty());
  CHECK(has(broken<DrawsFreshIds>("bank", kRedeliveredCommands), "no-duplicate-writes"));
}

TEST_CASE("an event handler that stops reading its source is caught") {
  struct StopsReading final : EventHandler {
    using EventHandler::EventHandler;
    void on_message(Context& ctx, const Envelope& envelope) override {
      if (ctx.clock().since_start() < Duration::seconds(1)) EventHandler::on_message(ctx, envelope);
    }
  };
  constexpr std::string_view kMails = R"(orrery: 1
title: A handler reads a topic
run_for: 6s
system:
  shop: { kind: publisher, publishes_to: news, arrivals: constant rate=20/s }
  news: { kind: broker }
  mailer: { kind: event-handler, subscribes_to: news }
)";
  CHECK(broken<EventHandler>("mailer", kMails).empty());
  CHECK(broken<StopsReading>("mailer", kMails) == Broken{"no-lost-writes"});
}

TEST_CASE("a saga that repeats a transfer on a store other than an event store is caught") {
  CHECK(broken<EventHandler>("clerk", kSagaOnService).empty());
  CHECK(has(broken<RepeatsTransfers>("clerk", kSagaOnService), "conserved-money"));
}

}  // namespace orrery::test
