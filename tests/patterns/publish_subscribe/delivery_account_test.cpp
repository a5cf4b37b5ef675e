// An account that updates its losses after every Record agrees with one that examines all messages once.
#include "parts/pubsub/delivery_account.h"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "parts/events/consumer_events.h"
#include "parts/pubsub/broker_events.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/loader.h"
#include "support/locations.h"
#include "support/suite.h"

namespace orrery::test {

namespace {

class LossComparison final : public Sink {
 public:
  void on_start(const RunInfo& info) override { info_ = &info; }
  void on_batch(const RecordBatch& batch) override {
    std::ranges::copy_if(batch.records, std::back_inserter(records_),
                         [](const Record& record) { return !is_traffic(record.kind); });
    if (records_.size() > 50'000) info_->stop();
  }
  void on_finish(Instant) override {
    RandomStream random(records_.size(), "test", "comparisons");
    pubsub::DeliveryAccount updated = account_after(0);
    for (std::size_t count = 1; count <= records_.size(); ++count) {
      updated.on_record(records_[count - 1]);
      updated.update_losses();
      if (count < records_.size() && random.below(records_.size()) >= 20) continue;
      const auto expected = numbers_lost(account_after(count));
      has_losses = has_losses || !expected.empty();
      if (numbers_lost(updated) != expected || updated.lost_count() != expected.size())
        differences += fmt::format("at {}: {} instead of {}\n", to_text(records_[count - 1].time), updated.lost_count(),
                                   expected.size());
    }
  }

  std::string differences;
  bool has_losses = false;

 private:
  pubsub::DeliveryAccount account_after(std::size_t count) const {
    pubsub::DeliveryAccount account([](NodeId) { return true; });
    account.on_start(*info_);
    for (const Record& record : std::span(records_).first(count)) account.on_record(record);
    account.update_losses();
    return account;
  }
  static std::vector<std::size_t> numbers_lost(const pubsub::DeliveryAccount& account) {
    std::vector<std::size_t> numbers;
    for (const auto* message : account.lost()) numbers.push_back(message->number);
    return numbers;
  }

  const RunInfo* info_ = nullptr;
  std::vector<Record> records_;
};

}  // namespace

TEST_CASE("the lost messages do not depend on how often they are counted (swept)", "[slow]") {
  std::size_t runs_with_losses = 0;
  // Every sample includes this scenario, which loses messages.
  std::set<std::filesystem::path> files{ORRERY_SOURCE_DIR "/scenarios/publish-subscribe/deleted-unread.yaml"};
  for (const std::string folder : {"/scenarios/publish-subscribe", "/tests/patterns/publish_subscribe/cases"})
    for (const auto& file : sample(files_in(ORRERY_SOURCE_DIR + folder), 16)) files.insert(file);
  for (const auto& file : files) {
    if (file.extension() != ".yaml") continue;
    INFO(file);
    const auto scenario = load_scenario(file.string());
    REQUIRE(scenario);
    const auto result = launch([&]() -> tl::expected<RunResult, std::string> {
      LossComparison comparison;
      auto run = run_scenario(*scenario, {.seed = 1, .until = {}, .sinks = {&comparison}, .measures = false});
      if (!comparison.differences.empty()) return tl::unexpected(comparison.differences);
      if (run) run->metrics.assign(comparison.has_losses ? 1 : 0, {"lost_messages", {}, {}, 1});
      return run;
    });
    INFO((result ? std::string() : result.error().text));
    REQUIRE(result);
    runs_with_losses += result->metrics.size();
  }
  CHECK(runs_with_losses >= (is_quick_suite() ? 1 : 10));
}

TEST_CASE("a partition loses its owner when that owner releases it or crashes") {
  constexpr NodeId kBroker{0}, kFirst{1}, kSecond{2};
  RunInfo info;
  for (const char* kind : {"broker", "consumer", "consumer"}) info.nodes.push_back({"", kind, kind, ""});
  pubsub::DeliveryAccount account([&](NodeId node) { return node != kBroker; });
  account.on_start(info);
  using Changes = std::vector<std::pair<NodeId, NodeId>>;
  const auto changes_by = [&](NodeId node, Name event, RecordKind kind = RecordKind::event) {
    account.on_record({{}, {}, {}, kind, node, event.id(), kBroker, 3, 1, 0});
    Changes changes;
    for (const auto& change : account.reassignments()) {
      CHECK(change.group == kFirst);
      CHECK(change.partition == 3);
      changes.emplace_back(change.former, change.owner);
    }
    return changes;
  };
  CHECK(changes_by(kFirst, pubsub::kPartitionTaken) == Changes{{kNoNode, kFirst}});
  CHECK(changes_by(kSecond, pubsub::kPartitionTaken) == Changes{{kFirst, kSecond}});
  CHECK(changes_by(kFirst, pubsub::kPartitionGivenUp).empty());
  CHECK(changes_by(kSecond, pubsub::kPartitionGivenUp) == Changes{{kSecond, kNoNode}});
  CHECK(changes_by(kSecond, pubsub::kPartitionTaken) == Changes{{kNoNode, kSecond}});
  CHECK(changes_by(kFirst, {}, RecordKind::crashed).empty());
  CHECK(changes_by(kSecond, {}, RecordKind::crashed) == Changes{{kSecond, kNoNode}});
}

TEST_CASE("a message that is processed again is recognised long after retention has deleted it") {
  constexpr NodeId kPublisher{0}, kBroker{1}, kConsumer{2};
  RunInfo info;
  for (const char* kind : {"publisher", "broker", "consumer"}) info.nodes.push_back({"", kind, kind, ""});
  pubsub::DeliveryAccount account([&](NodeId node) { return node == kConsumer; },
                                  pubsub::DeliveryAccount::Scope::promises);
  account.on_start(info);
  const auto report = [&](NodeId node, Name event, NodeId peer, std::int64_t a, std::int64_t b, std::int64_t c = 0) {
    account.on_record({{}, {}, {}, RecordKind::event, node, event.id(), peer, a, b, c});
  };
  const auto is_reread = [&](std::int64_t offset) {
    report(kConsumer, consuming::kMessageBegun, kPublisher, offset + 1, LogPlace{0, offset}.number());
    report(kConsumer, consuming::kMessageDone, kPublisher, offset + 1, LogPlace{0, offset}.number());
    return account.done().at(0).is_reread;
  };
  report(kConsumer, pubsub::kPartitionTaken, kBroker, 0, 1);
  for (std::int64_t offset = 0; offset < 10'000; ++offset) {
    report(kBroker, pubsub::kMessageStored, kPublisher, offset + 1, LogPlace{0, offset}.number());
    if (offset != 5) REQUIRE_FALSE(is_reread(offset));
    report(kBroker, pubsub::kMessagesDeleted, kNoNode, 0, 1, offset);
  }
  CHECK(is_reread(4));
  CHECK_FALSE(is_reread(5));
  CHECK(is_reread(5));
}

}  // namespace orrery::test
