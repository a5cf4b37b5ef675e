// What Kafka's own classes answered, replayed on ours (tests/vectors/pubsub/README.md).
#include <algorithm>
#include <map>
#include <string>

#include <fmt/format.h>

#include "parts/pubsub/kafka/assignment.h"
#include "parts/pubsub/kafka/partition_log.h"
#include "parts/pubsub/kafka/partitioner.h"
#include "support/vectors.h"

using namespace orrery;
using namespace orrery::pubsub;
using orrery::test::replay_vectors;

namespace {

using Json = nlohmann::json;

// Names as numbers in the same order.
class Numbers {
 public:
  void add(const std::string& name) { numbers_[name]; }
  void settle() {
    std::int32_t n = 0;
    for (auto& [name, number] : numbers_) number = n++;
  }
  std::int32_t of(const std::string& name) const { return numbers_.at(name); }

 private:
  std::map<std::string, std::int32_t> numbers_;
};

Assignor assignor_of(const std::string& name) {
  if (name == "range") return Assignor::range;
  if (name == "roundrobin") return Assignor::round_robin;
  if (name == "sticky") return Assignor::sticky;
  REQUIRE(name == "cooperative-sticky");
  return Assignor::cooperative_sticky;
}

std::set<TopicPartition> partitions_in(const Json& by_topic, const Numbers& topics) {
  std::set<TopicPartition> partitions;
  for (const auto& [topic, list] : by_topic.items())
    for (const Json& partition : list) partitions.insert({topics.of(topic), partition.get<std::int32_t>()});
  return partitions;
}

std::string text_of(const std::set<TopicPartition>& partitions) {
  std::string text;
  for (const TopicPartition partition : partitions) text += fmt::format(" {}-{}", partition.topic, partition.partition);
  return text;
}

void replay_assignment(const Json& line) {
  Numbers topics, members, instances;
  for (const auto& [topic, count] : line["topics"].items()) topics.add(topic);
  for (const auto& [id, member] : line["members"].items()) {
    members.add(id);
    for (const Json& topic : member["topics"]) topics.add(topic);
    if (member.contains("instance")) instances.add(member["instance"]);
    if (member.contains("owned"))
      for (const auto& [topic, list] : member["owned"].items()) topics.add(topic);
  }
  for (Numbers* numbers : {&topics, &members, &instances}) numbers->settle();

  std::map<TopicId, std::int32_t> partitions;
  for (const auto& [topic, count] : line["topics"].items()) partitions[topics.of(topic)] = count;
  GroupMembers group;
  for (const auto& [id, from] : line["members"].items()) {
    GroupMember& member = group[members.of(id)];
    for (const Json& topic : from["topics"]) member.topics.insert(topics.of(topic));
    if (from.contains("instance")) member.instance = instances.of(from["instance"]);
    member.generation = from.value("generation", -1);
    if (from.contains("owned")) member.owned = partitions_in(from["owned"], topics);
  }

  const Assignment found = assign(assignor_of(line["assignor"]), partitions, group);
  if (line.value("exact", true)) {
    for (const auto& [id, expected] : line["assignment"].items()) {
      INFO(id);
      CHECK(text_of(found.at(members.of(id))) == text_of(partitions_in(expected, topics)));
    }
    return;
  }
  // Java's hash order decided: sizes and what stays do not depend on it.
  const Json& holds = line["holds"];
  std::vector<std::size_t> sizes, expected_sizes;
  std::size_t kept = 0;
  for (const auto& [id, expected] : line["assignment"].items()) {
    const auto& mine = found.at(members.of(id));
    sizes.push_back(mine.size());
    expected_sizes.push_back(partitions_in(expected, topics).size());
    for (const TopicPartition partition : group.at(members.of(id)).owned) kept += mine.contains(partition) ? 1 : 0;
  }
  if (holds.contains("kept")) CHECK(kept == holds["kept"].get<std::size_t>());
  if (holds.value("sizes", "vary") == "vary") return;
  if (holds["sizes"] == "sorted") {
    std::sort(sizes.begin(), sizes.end());
    std::sort(expected_sizes.begin(), expected_sizes.end());
  }
  CHECK(sizes == expected_sizes);
}

constexpr Duration kForgotten = Duration::seconds(24 * 3600);

std::string status_text(AppendStatus status) {
  switch (status) {
    case AppendStatus::ok: return "ok";
    case AppendStatus::duplicate: return "duplicate";
    case AppendStatus::out_of_order_sequence: return "OutOfOrderSequence";
    case AppendStatus::invalid_producer_epoch: return "InvalidProducerEpoch";
    case AppendStatus::invalid_txn_state: return "InvalidTxnState";
    case AppendStatus::coordinator_fenced: return "TransactionCoordinatorFenced";
  }
  return "?";
}

void replay_log(const Json& line) {
  PartitionLog log;
  Instant now;
  std::size_t number = 0;
  for (const Json& step : line["steps"]) {
    INFO("step " << ++number << ": " << step.dump());
    const std::string op = step["op"];
    if (op == "append" || op == "commit" || op == "abort") {
      MessageBatch batch;
      batch.count = step.value("n", 1);
      batch.producer = {step.value("pid", -1), step.value("epoch", -1)};
      batch.sequence = step.value("seq", -1);
      batch.coordinator_epoch = step.value("coordinator_epoch", -1);
      if (op == "append")
        batch.kind = step.value("txn", false) ? MessageBatch::Kind::transactional : MessageBatch::Kind::data;
      else
        batch.kind = op == "commit" ? MessageBatch::Kind::commit : MessageBatch::Kind::abort;
      const PartitionLog::Appended appended = log.append(batch, 0, now);
      CHECK(status_text(appended.status) == step["result"].get<std::string>());
      if (step.contains("first")) CHECK(appended.first == step["first"]);
      if (step.contains("last")) CHECK(appended.last == step["last"]);
      if (step.contains("offset")) CHECK(appended.first == step["offset"]);
    } else if (op == "high_watermark") {
      log.raise_high_watermark(step["to"]);
    } else if (op == "read") {
      const bool is_committed = step["isolation"] == "read_committed";
      Json offsets = Json::array();
      const auto read = log.read(step["from"], is_committed ? Isolation::read_committed : Isolation::read_uncommitted);
      for (const PartitionLog::Record& record : read.records) offsets.push_back(record.offset);
      CHECK(offsets == step["offsets"]);
    } else if (op == "pass_time") {
      now += Duration::milliseconds(step["ms"]);
      log.expire_producers(now, kForgotten);
    } else {
      REQUIRE(op == "truncate");
      log.truncate(step["to"]);
    }
    CHECK(Json::array({log.end(), log.high_watermark(), log.last_stable_offset()}) == step["state"]);
  }
}

}  // namespace

TEST_CASE("keys go to the partitions of Kafka's partitioner: vectors") {
  const int lines = replay_vectors("pubsub/kafka-partitioner.jsonl", [](const Json& line) {
    const std::string key = line["key"];
    CHECK(murmur2(key) == line["murmur2"].get<std::int32_t>());
    for (const auto& [partitions, partition] : line["partition"].items())
      CHECK(partition_of(key, std::stoi(partitions)) == partition.get<std::int32_t>());
  });
  CHECK(lines > 0);
}

TEST_CASE("a group shares its partitions as Kafka's assignors do: vectors") {
  CHECK(replay_vectors("pubsub/kafka-assignment.jsonl", replay_assignment) > 0);
}

TEST_CASE("a partition's leader answers its producers and consumers as Kafka's log does: vectors") {
  CHECK(replay_vectors("pubsub/kafka-log.jsonl", replay_log) > 0);
}
