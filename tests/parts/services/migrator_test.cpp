#include "parts/data/migrator.h"

#include <catch2/catch.hpp>

#include "base/core/random.h"
#include "parts/data/accounts.h"
#include "parts/data/data.h"
#include "support/fake_context.h"

namespace orrery::test {

namespace {

constexpr NodeId kSource{0}, kTarget{1};

Data no_accounts() { return Data(std::make_unique<Accounts>()); }

// Accounts that are written while they are copied, by calls that the test makes up.
class CopiedStore final : public Node, private CopyOwner {
 public:
  explicit CopiedStore(CopyRules rules) : migrator_(rules, *this) {}

  void on_start(Context&) override {}
  void on_message(Context& ctx, const Envelope& envelope) override {
    match(
        envelope, [&](const BatchTaken& taken) { migrator_.on_taken(ctx, envelope.from(), taken); },
        [&](const ServiceCall& call) {
          std::vector<StoredEvent> events;
          data.carry_out(call.origin, call.idempotency_key, call.operation, events);
          for (const StoredEvent& event : events) migrator_.on_event(event);
        });
  }
  void on_timer(Context& ctx, TimerId timer) override { migrator_.on_timer(ctx, timer); }
  void on_order(Context& ctx, const Order& order) override {
    migrator_.begin(ctx, order.value, {}, kTarget, is_even, 4096);
  }

  static bool is_even(std::int64_t key) { return key % 2 == 0; }
  StateMachine::Part part_to_copy(const StateMachine::KeyTest& is_wanted) override { return data.part(is_wanted); }
  bool on_pause(Context&) override { return is_paused = true; }
  void on_copied(Context&) override { is_copied = true; }

  Data data = no_accounts();
  bool is_paused = false, is_copied = false;

 private:
  Migrator migrator_;
};

// A copy of accounts under load: batches are lost, come twice, and the target may lose all that it took.
struct Copying {
  explicit Copying(std::uint64_t seed) : run({"source", "target"}, seed), random(seed, "test", "steps") {
    node.start();
  }
  void write() {
    ServiceCall call;
    call.origin = {NodeId{7}, ++operation, 0};
    call.idempotency_key = idempotency_key(call.origin);
    call.operation = {accounts::kDeposit, random.between(1, 40), random.between(1, 9)};
    node.receive(NodeId{7}, call);
  }
  void take(const CopyBatch& batch) {
    const auto verdict = taken.judge(kSource, batch);
    if (verdict == CopiesTaken::Verdict::first) copy = no_accounts();
    if (verdict == CopiesTaken::Verdict::first || verdict == CopiesTaken::Verdict::next) {
      if (batch.changes == nullptr) {
        copy.join(batch.part);
      } else {
        for (const StoredEvent& event : *batch.changes) copy.evolve(event);
      }
      taken.take(kSource, batch);
    }
    node.receive(kTarget, taken.answer(kSource, batch));
  }

  FakeRun run;
  RandomStream random;
  CopiedStore* store = nullptr;
  FakeNode node{run, kSource, [this] {
                  auto made = std::make_unique<CopiedStore>(CopyRules{.batch = 512, .changes_max = 2});
                  store = made.get();
                  return made;
                }};
  Data copy = no_accounts();
  CopiesTaken taken;
  std::int64_t operation = 0;
};

}  // namespace

TEST_CASE("a copy ends as the original, whatever is written, lost or sent twice meanwhile") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Copying copying(seed);
    for (int i = 0; i < 60; ++i) copying.write();
    copying.node.order("copy", kTarget, 1);
    std::vector<CopyBatch> on_their_way;
    for (int step = 0; step < 5000 && !copying.store->is_copied; ++step) {
      for (const auto& [to, batch] : copying.node.sent<CopyBatch>()) on_their_way.push_back(batch);
      copying.node.ctx.effects.clear();
      const auto drawn = copying.random.between(1, 100);
      if (drawn <= 30 && !copying.store->is_paused) {
        copying.write();
      } else if (drawn <= 40 && copying.node.next_timer() != nullptr) {
        copying.node.fire(copying.node.next_timer()->id);
      } else if (drawn == 41) {
        copying.taken = {};
        copying.copy = no_accounts();
        copying.store->is_paused = false;
      } else if (!on_their_way.empty()) {
        const CopyBatch batch = on_their_way.front();
        if (drawn > 50) on_their_way.erase(on_their_way.begin());
        copying.take(batch);
      }
    }
    INFO("seed " << seed);
    REQUIRE(copying.store->is_copied);
    Data expected = no_accounts();
    expected.join(copying.store->data.part(CopiedStore::is_even).state);
    REQUIRE(copying.copy.machine().digest() == expected.machine().digest());
  }
}

}  // namespace orrery::test
