#include "parts/data/commit_history.h"

#include <vector>

#include <catch2/catch.hpp>

#include "parts/data/accounts.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/store_events.h"

namespace orrery::test {

namespace {

using HistoryUpdate = CommitHistory::Update;

// Two services of one group, an event store, two replicas, and their client.
struct ReportingStores {
  static constexpr NodeId kFirst{0}, kSecond{1}, kEvents{2}, kLeader{3}, kFollower{4}, kUser{5};

  explicit ReportingStores(CommitHistory::Index index = CommitHistory::Index::by_entity) : history(index) {
    std::vector<RunInfo::NodeInfo> nodes;
    for (const char* group : {"table", "table", "events", "raft", "raft", "user"}) nodes.push_back({"", group, "", ""});
    history.on_start(nodes);
  }

  HistoryUpdate report(NodeId node, Name event, std::int64_t a, std::int64_t b = 0, std::int64_t c = 0) {
    return history.follow({{}, last = next(last), {}, RecordKind::event, node, event.id(), kUser, a, b, c});
  }
  HistoryUpdate restart(NodeId node, bool has_disk) {
    return history.follow({{}, last = next(last), {}, RecordKind::restarted, node, kNoName, kNoNode, has_disk ? 1 : 0});
  }
  HistoryUpdate write_row(NodeId node, std::int64_t entity) {
    return report(node, store::kStored, history.log_length(node), ++operations, entity);
  }

  CommitHistory history;
  RecordId last{};
  OperationNumber operations = 0;
};

}  // namespace

TEST_CASE_METHOD(ReportingStores, "a row has its origin and the next version of its entity in its own store") {
  write_row(kFirst, 7);
  write_row(kFirst, 8);
  CHECK(write_row(kFirst, 7).kind == HistoryUpdate::appended);
  const Commit* commit = history.find(kFirst, 7, 2);
  REQUIRE(commit != nullptr);
  CHECK(commit->position == 2);
  CHECK(commit->origin.client == kUser);
  CHECK(commit->origin.operation == 3);
  CHECK(commit->made == last);
  CHECK(!history.is_merged(7));

  const std::uint32_t twin = write_row(kSecond, 7).commit;
  CHECK(history.version_of(kSecond, 7) == 1);
  CHECK(history.find(kSecond, 7, 2) == nullptr);
  CHECK(history.is_merged(7));
  CHECK(history.count(7) == 3);
  CHECK(history.index_of(7, 1) == 0);
  CHECK(history.index_of(7, 1, kSecond) == twin);
  CHECK(history.commits().front().twin == twin);
}

TEST_CASE_METHOD(ReportingStores, "audits give their values to the rows of an operation in order") {
  write_row(kFirst, -1);
  write_row(kFirst, 7);
  CHECK(report(kFirst, service::kEffectApplied, 99, 5, 0).kind == HistoryUpdate::none);
  CHECK(report(kFirst, store::kValueStored, -1, 1, 7).commit == 0);
  CHECK(report(kFirst, store::kValueStored, 7, 1, 40).kind == HistoryUpdate::audited);
  CHECK(history.commits()[0].value == 7);
  CHECK(history.commits()[1].value == 40);
  CHECK(history.commits()[1].origin.operation == 2);
}

TEST_CASE_METHOD(ReportingStores, "a recovery erases the rows beyond the disk, and their versions are used again") {
  write_row(kFirst, 7);
  write_row(kSecond, 7);
  const std::uint32_t lost = write_row(kFirst, 7).commit;
  restart(kFirst, true);
  CHECK(report(kFirst, store::kRecalled, 1).kind == HistoryUpdate::recovered);
  CHECK(history.commits()[lost].erased == last);
  CHECK(history.find(kFirst, 7, 2) == nullptr);
  CHECK(history.version_of(kFirst, 7) == 1);
  CHECK(history.count(7) == 2);

  const std::uint32_t again = write_row(kFirst, 7).commit;
  history.finish();
  CHECK(history.index_of(7, 2) == again);
  CHECK(history.log_length(kFirst) == 2);
  CHECK(history.log_length(kSecond) == 1);
}

TEST_CASE_METHOD(ReportingStores, "a restart that recovers nothing has erased the whole log") {
  write_row(kFirst, 7);
  restart(kFirst, GENERATE(false, true));
  const RecordId restarted = last;
  SECTION("at the next write") {
    write_row(kFirst, 8);
    CHECK(history.log_length(kFirst) == 1);
  }
  SECTION("at the end of the run") { history.finish(); }
  CHECK(history.commits().front().erased == restarted);
  CHECK(history.version_of(kFirst, 7) == 0);
}

TEST_CASE_METHOD(ReportingStores, "forgotten commits count in versions and recoveries, until the disk is lost") {
  for (int n = 0; n < 4; ++n) write_row(kFirst, 7);
  history.forget(2);
  CHECK(history.is_forgotten(7, 2));
  CHECK(history.index_of(7, 3) == 0);
  restart(kFirst, true);
  report(kFirst, store::kRecalled, 3);
  CHECK(history.version_of(kFirst, 7) == 3);
  CHECK(history.log_length(kFirst) == 3);
  restart(kFirst, false);
  CHECK(history.version_of(kFirst, 7) == 0);
  CHECK_FALSE(history.is_forgotten(7, 2));
}

TEST_CASE_METHOD(ReportingStores, "the loss of a disk erases the log at once") {
  write_row(kFirst, 7);
  CHECK(restart(kFirst, false).kind == HistoryUpdate::recovered);
  CHECK(history.log(kFirst).empty());
}

TEST_CASE("the events of one append get the origin of the effect that follows them") {
  ReportingStores stores(GENERATE(CommitHistory::Index::by_entity, CommitHistory::Index::none));
  constexpr NodeId kStore = ReportingStores::kEvents;
  stores.report(kStore, accounts::kDeposited, 7, 1, 50);
  stores.report(kStore, service::kEffectApplied, 11, 111, 5);
  stores.report(kStore, accounts::kWithdrawn, 7, 2, 20);
  stores.report(kStore, accounts::kClosed, 7, 3);
  const HistoryUpdate update = stores.report(kStore, service::kEffectApplied, 12, 112, 5);
  CHECK(update.kind == HistoryUpdate::attributed);
  CHECK(update.commit == 1);
  CHECK(stores.history.commits()[2].origin.operation == 12);

  stores.restart(kStore, true);
  stores.report(kStore, store::kLogRecovered, 1);
  stores.report(kStore, accounts::kSent, 7, 2, 30);
  stores.report(kStore, service::kEffectApplied, 13, 113, 5);
  const std::vector<Commit> log = stores.history.log(kStore);
  REQUIRE(log.size() == 2);
  CHECK(log[0].origin.operation == 11);
  CHECK(log[1].position == 1);
  const StoredEvent event = log[1].event();
  CHECK(event.what.text() == "sent");
  CHECK(event.value == 30);
  CHECK(event.origin.client == ReportingStores::kUser);
  CHECK(event.effect == 113);
}

TEST_CASE_METHOD(ReportingStores, "replicas commit a write once, and no restart of theirs erases it") {
  CHECK(report(kFollower, store::kCommitted, 11, 7, 4).kind == HistoryUpdate::appended);
  CHECK(report(kLeader, store::kCommitted, 11, 7, 4).kind == HistoryUpdate::none);
  restart(kLeader, false);
  restart(kFollower, false);
  report(kLeader, store::kCommitted, 10, 7, 3);
  history.finish();
  const Commit* commit = history.find(kLeader, 7, 4);
  REQUIRE(commit != nullptr);
  CHECK(commit->origin.operation == 11);
  CHECK(commit->ordinal == 1);
  CHECK(commit->position == kNoPosition);
  CHECK(history.version_of(kLeader, 7) == 4);
}

}  // namespace orrery::test
