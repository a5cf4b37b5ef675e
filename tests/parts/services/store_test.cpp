// Stores, in whole Worlds, with planted bugs.
#include <algorithm>

#include <catch2/catch.hpp>

#include "parts/raft/raft.h"
#include "parts/server/service.h"
#include "support/measured_run.h"
#include "support/mutant_run.h"

namespace orrery::test {

namespace {

using Names = std::vector<std::string>;

constexpr std::string_view kCrashingStore = R"(orrery: 1
title: A store that crashes
run_for: 10s
system:
  buyer:
    kind: client
    count: 3
    arrivals: poisson rate=100/s
    keys: uniform items=20
    mix: { get: 40%, put: 30%, add: 30% }
    calls: { stock: { timeout: 100ms, retry: { max_attempts: 5, backoff: 20ms..200ms } } }
  stock: { kind: service, data: key-value, workers: 4, service_time: 1ms, disk: { sync: uniform 1ms..20ms }, deduplicate: true }
faults:
  - { every: 1s, crash: stock-1, for: 100ms }
)";

class AnswersBeforeItIsDurable final : public Service {
 public:
  using Service::Service;

 protected:
  bool may_be_told(SyncedDisk::Write) const override { return true; }
};

// Half of the keys are in each store.
constexpr std::string_view kTwoStores = R"(orrery: 1
title: Two stores behind one client
run_for: 10s
system:
  browser:
    kind: client
    count: 3
    arrivals: poisson rate=100/s
    keys: uniform items=10
    mix: { get: 40%, put: 30%, add: 30% }
    calls:
      even: { timeout: 200ms, balance: leader, retry: { max_attempts: 5, backoff: 10ms..80ms } }
      odd: { timeout: 200ms, balance: leader, retry: { max_attempts: 5, backoff: 10ms..80ms } }
  even: { kind: raft, count: 3, disk: { sync: uniform 1ms..20ms }, deduplicate: true }
  odd: { kind: raft, count: 3, disk: { sync: uniform 1ms..20ms }, deduplicate: true }
faults:
  - { every: 2s, crash: leader of even, for: 1s, optional: true }
  - { every: 2300ms, crash: leader of odd, for: 1s, optional: true }
)";

class AcknowledgesTooSoon final : public Raft {
 public:
  using Raft::Raft;

 protected:
  void on_command_appended(Context& ctx, const Asker& asker, const Operation& operation) override {
    answer(ctx, asker, {AnswerStatus::ok, operation.value});
  }
};

class CarriesOutDuplicates final : public Raft {
 public:
  using Raft::Raft;

 protected:
  bool has_taken_effect(const Origin&, IdempotencyKey) const override { return false; }
};

bool has(const Names& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

}  // namespace

TEST_CASE("a store that crashes loses nothing that it answered") {
  CHECK(broken<Service>("stock", kCrashingStore, true).empty());
}

TEST_CASE("a store that answers before its disk has it is caught") {
  CHECK(has(broken<AnswersBeforeItIsDurable>("stock", kCrashingStore), "linearizability"));
}

TEST_CASE("two stores that share the keys are judged each for itself") {
  CHECK(broken<Raft>("odd", kTwoStores, true).empty());
  for (const std::string_view store : {"even", "odd"}) {
    CHECK(has(broken<AcknowledgesTooSoon>(store, kTwoStores), "linearizability"));
    CHECK(has(broken<CarriesOutDuplicates>(store, kTwoStores), "exactly-once"));
  }
}

}  // namespace orrery::test
