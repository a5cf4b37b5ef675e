// Each checker catches the one whose bug it is there for, and lets the right one pass.
#include <functional>

#include <catch2/catch.hpp>

#include "parts/data/accounts.h"
#include "parts/events/consumer_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"
#include "patterns/event_sourcing/conserved_money.h"
#include "patterns/event_sourcing/no_old_events.h"
#include "patterns/event_sourcing/event_log.h"
#include "patterns/event_sourcing/store_checkers.h"
#include "support/fake_context.h"

namespace orrery::test {

namespace {

using namespace event_sourcing;

constexpr NodeId kStore{0}, kWriter{1}, kClient{2}, kMailer{3};

// A store, whoever writes to it, and what they record.
struct Told {
  Told()
      : run({"ledger", "bank", "teller", "mailer"}), store(run, kStore), client(run, kClient), mailer(run, kMailer) {}

  // A command leads to an event.
  void stored(Name what, std::int64_t key, std::int64_t version, std::int64_t value, std::int64_t operation) {
    store.cause = RecordId{++causes};
    store.record(what, kWriter, key, version, value);
    store.record(service::kEffectApplied, kWriter, operation, operation, index(kClient));
    past.add(digest_of({.what = what, .key = key, .version = version, .value = value}));
  }
  void acted(std::int64_t position, IdempotencyKey effect) {
    mailer.record(service::kEffectApplied, kStore, position, effect, index(kClient));
    mailer.record(consuming::kMessageBegun, kClient, position, position, 0);
  }

  FakeRun run;
  FakeContext store, client, mailer;
  Digest past;
  std::uint64_t causes = 0;
};

// How many violations there are when both the right and the wrong things have happened; none before.
template <class Of, class... More>
std::size_t violations(const std::function<void(Told&)>& right, const std::function<void(Told&)>& wrong, More... more) {
  Told told;
  Of checker({kStore}, more...);
  told.run.add_sink(checker);
  right(told);
  CHECK(checker.violations().empty());
  CHECK(checker.exercised() > 0);
  wrong(told);
  return checker.violations().size();
}

void pay_in_and_out(Told& told) {
  told.stored(accounts::kDeposited, 7, 1, 50, 1);
  told.stored(accounts::kWithdrawn, 7, 2, 50, 2);
}

}  // namespace

TEST_CASE("a store that gives a version twice, or leaves one out, is caught") {
  CHECK(violations<DenseVersions>(pay_in_and_out, [](Told& told) { told.stored(accounts::kDeposited, 7, 2, 1, 3); }) ==
        1);
  CHECK(violations<DenseVersions>(pay_in_and_out, [](Told& told) { told.stored(accounts::kDeposited, 7, 4, 1, 3); }) ==
        1);
}

TEST_CASE("a store that finds another past on its disk is caught") {
  const auto recover = [](Told& told) { told.store.record(store::kLogRecovered, kNoNode, 2, told.past.value(), 0); };
  CHECK(violations<ImmutableLog>(
            [&](Told& told) {
              pay_in_and_out(told);
              recover(told);
            },
            [](Told& told) { told.store.record(store::kLogRecovered, kNoNode, 1, told.past.value(), 0); }) == 1);
}

TEST_CASE("a snapshot that is not what the events make is caught") {
  const auto keep = [](Told& told, std::int64_t version) {
    Aggregate account(event_domain("accounts"), 1);
    account.evolve({.what = accounts::kDeposited, .key = 7, .version = 1, .value = 50});
    told.store.record(kSnapshotKept, kWriter, 7, version, account.digest());
  };
  CHECK(violations<FaithfulSnapshots>(
            [&](Told& told) {
              pay_in_and_out(told);
              keep(told, 1);
            },
            [&](Told& told) { keep(told, 2); }) == 1);
}

TEST_CASE("who writes without looking overdraws an account, and is caught") {
  CHECK(violations<ValidAggregates>(pay_in_and_out,
                                    [](Told& told) { told.stored(accounts::kWithdrawn, 7, 3, 1, 3); }) == 1);
}

TEST_CASE("a transfer that arrives twice is caught") {
  CHECK(violations<ConservedMoney>(
            [](Told& told) {
              told.stored(accounts::kDeposited, 7, 1, 50, 1);
              told.stored(accounts::kSent, 7, 2, 20, 2);
              told.stored(accounts::kReceived, 8, 1, 20, 2);
            },
            [](Told& told) { told.stored(accounts::kReturned, 7, 3, 20, 2); }) == 1);
}

TEST_CASE("an event handler that acts on the past is caught") {
  const auto begins = [](Told& told) {
    told.store.record(kSubscriptionBegan, kMailer, 0, 2, 0);
    told.acted(2, 42);
  };
  const std::vector<NodeId> handlers{kMailer};
  CHECK(violations<NoOldEvents>(
            begins, [](Told& told) { told.acted(1, 43); }, handlers) == 1);
}

}  // namespace orrery::test
