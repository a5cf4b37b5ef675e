#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <catch2/catch.hpp>

#include "parts/server/service.h"
#include "support/mutant_run.h"

namespace orrery::test {
namespace {

using Names = std::vector<std::string>;

// No key is read or written twice, so that only the ledger can notice a loss.
constexpr std::string_view kInserts = R"(
orrery: 1
title: Inserts
run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=200/s, keys: increasing, mix: { put: 100% }, calls: { db: { timeout: 1s } } }
  db: { kind: service, data: key-value, workers: 16, disk: { sync: 50ms } }
faults:
  - { at: 1s, crash: db, for: 100ms }
  - { at: 2s, crash: db, for: 100ms }
accept: [failed requests at user]
expect:
  - { invariants: all }
)";

class RespondsBeforeSync final : public Service {
 public:
  using Service::Service;

 protected:
  bool may_be_told(SyncedDisk::Write) const override { return true; }
};

class OmitsAWrite final : public Service {
 public:
  using Service::Service;

 protected:
  void serve(Context& ctx, std::uint32_t slot) override {
    if (request(slot).operation.key == 7) return answer(ctx, slot, AnswerStatus::ok);
    Service::serve(ctx, slot);
  }
};

constexpr std::string_view kCopy = R"(
orrery: 1
title: Copy
run_for: 3s
system:
  user: { kind: client, arrivals: constant rate=50/s, keys: uniform items=3, mix: { put: 100% }, calls: { db: { timeout: 1s } } }
  db: { kind: database }
  copier: { kind: event-handler, subscribes_to: db, calls: { copy: { timeout: 1s } } }
  copy: { kind: service, data: key-value }
faults:
  - { at: 2s, stop: user }
expect:
  - { invariants: all }
)";

// It takes the first request for a new one each time that it has served another.
class RepeatsAnOldWrite final : public Service {
 public:
  using Service::Service;

  void on_message(Context& ctx, const Envelope& envelope) override {
    Service::on_message(ctx, envelope);
    const auto* call = envelope.as<ServiceCall>();
    if (call == nullptr || envelope.from() == ctx.self()) return;
    if (first_.origin.client == kNoNode) first_ = *call;
    ++first_.idempotency_key;
    ctx.send(ctx.self(), first_);
  }

 private:
  ServiceCall first_;
};

TEST_CASE("the ledger catches a copy that ends with an old value") {
  CHECK(broken<Service>("copy", kCopy).empty());
  CHECK(std::ranges::count(broken<RepeatsAnOldWrite>("copy", kCopy), "copies-agree") == 1);
}

class AnswersNoAudit final : public Service {
 public:
  using Service::Service;
  bool audit(Context&, Audit&) override { return false; }
};

TEST_CASE("the ledger catches a store that acknowledges what it has not made durable, or not written") {
  CHECK(broken<Service>("db", kInserts).empty());
  CHECK(broken<RespondsBeforeSync>("db", kInserts) == Names{"no-lost-writes"});
  CHECK(broken<OmitsAWrite>("db", kInserts) == Names{"no-lost-writes"});
}

// The client's path does not show which store gets a write.
constexpr std::string_view kTwoSides = R"(
orrery: 2
title: Two sides
run_for: 2s
system:
  user: { kind: client, arrivals: constant rate=50/s, keys: increasing, mix: { put: 100% }, calls: { front: { timeout: 1s } } }
  front: { kind: facade, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  old: { kind: service, data: key-value }
  new: { kind: service, data: key-value }
expect:
  - { invariants: all }
)";

TEST_CASE("the ledger requires every write that a store behind a facade has confirmed") {
  CHECK(broken<Service>("old", kTwoSides).empty());
  CHECK(std::ranges::count(broken<OmitsAWrite>("old", kTwoSides), "no-lost-writes") == 1);
}

TEST_CASE("a store without an answer to the audit leaves the run undecided") {
  const RunResult result = mutant_result<AnswersNoAudit>("db", kInserts);
  REQUIRE(result.data.accounts.size() == 1);
  CHECK(result.data.accounts.front().unknown == result.data.acknowledged);
  CHECK(verdict_of(result) == Verdict::undecided);
}

}  // namespace
}  // namespace orrery::test
