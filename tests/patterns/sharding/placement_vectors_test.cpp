// Keys go where the published implementations put them: tests/vectors/sharding/README.md says which.
#include "parts/pubsub/kafka/partitioner.h"
#include "patterns/sharding/bucket_functions.h"
#include "parts/sharding/key_text.h"
#include "support/vectors.h"

namespace orrery::test {

using namespace sharding;
using Json = nlohmann::json;

namespace {

std::string bytes_of(const std::string& hex) {
  std::string bytes;
  for (std::size_t i = 0; i + 1 < hex.size(); i += 2)
    bytes.push_back(static_cast<char>(std::stoi(hex.substr(i, 2), nullptr, 16)));
  return bytes;
}

template <class A, class B>
std::string unless_equal(std::string_view what, const A& found, const B& expected) {
  if (found == expected) return {};
  return fmt::format("{}: {} instead of {}", what, found, expected);
}

std::string replay_ketama(const Json& line) {
  const std::vector<std::string> servers = line["servers"];
  const std::vector<std::int64_t> weights = line["weights"];
  const KetamaRing ring(servers, ketama_points(weights));
  const std::uint32_t hash = KetamaRing::hash(line["key"].get<std::string>());
  if (auto text = unless_equal("points", ring.points().size(), line["points"].get<std::size_t>()); !text.empty())
    return text;
  if (auto text = unless_equal("hash", hash, line["hash"].get<std::uint32_t>()); !text.empty()) return text;
  return unless_equal("server", ring.at(hash).node, line["server"].get<std::uint32_t>());
}

std::string replay_maglev(const Json& line) {
  std::vector<MaglevWay> backends;
  for (std::size_t i = 0; i < line["offset"].size(); ++i) backends.push_back({line["offset"][i], line["skip"][i]});
  if (line.contains("dead"))
    for (const std::size_t dead : line["dead"]) backends[dead].is_dead = true;
  const auto entries = maglev_entries(line["m"], backends);
  if (line.contains("table"))
    return entries == line["table"].get<std::vector<std::int32_t>>() ? ""
                                                                     : "another table than " + line["table"].dump();
  std::vector<std::int64_t> owned(backends.size());
  for (const std::int32_t entry : entries) ++owned[static_cast<std::size_t>(entry)];
  if (owned != line["owned"].get<std::vector<std::int64_t>>()) return "other shares than " + line["owned"].dump();
  for (const auto& [place, backend] : line["at"].items())
    if (entries[std::stoul(place)] != backend.get<std::int32_t>()) return "another backend at " + place;
  return {};
}

std::string replay_hashing(const Json& line) {
  const std::string algorithm = line["algo"];
  if (algorithm == "jump")
    return unless_equal("bucket", jump_bucket(std::stoull(line["key"].get<std::string>()), line["buckets"]),
                        line["bucket"].get<std::int32_t>());
  if (algorithm == "ketama") return replay_ketama(line);
  if (algorithm == "hrw") {
    const std::vector<std::string> nodes = line["nodes"];
    const std::string key = line["key"];
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (rendezvous_score(nodes[i], key) != line["scores"][i].get<std::uint32_t>()) return "score of " + nodes[i];
    return unless_equal("node", rendezvous_node(nodes, key), line["node"].get<std::size_t>());
  }
  if (algorithm == "hrw-goredis") {
    std::vector<std::uint64_t> hashes;
    for (const std::string hash : line["node_hash"]) hashes.push_back(std::stoull(hash));
    return unless_equal("node", rendezvous_node(hashes, std::stoull(line["key_hash"].get<std::string>())),
                        line["node"].get<std::size_t>());
  }
  if (algorithm == "maglev") return replay_maglev(line);
  if (algorithm != "kafka") return "an algorithm that is not known: " + algorithm;
  const std::string key = bytes_of(line["hex"]);
  if (auto text = unless_equal("murmur2", pubsub::murmur2(key), line["murmur2"].get<std::int32_t>()); !text.empty())
    return text;
  return unless_equal("partition", pubsub::partition_of(key, line["partitions"].get<std::int32_t>()),
                      line["partition"].get<std::int32_t>());
}

}  // namespace

TEST_CASE("keys hash to the buckets of the published implementations (vectors)") {
  CHECK(replay_vectors("sharding/hashing.jsonl", replay_hashing) >= 302);
}

// 5 of 12 is below 50 digests of 120 in double precision, and 50 in the float that libketama and libmemcached round to.
TEST_CASE("weighted servers have as many points as in libketama, which rounds to a float before it cuts off") {
  CHECK(ketama_points(std::vector<std::int64_t>{200, 500, 500}) == std::vector<std::int64_t>{80, 200, 200});
}

TEST_CASE("keys have the slots that Redis Cluster gives them (vectors)") {
  CHECK(replay_vectors("sharding/redis-slots.jsonl", [](const Json& line) {
          return unless_equal("slot", redis_slot(bytes_of(line["hex"])), line["slot"].get<std::int64_t>());
        }) >= 130);
}

TEST_CASE("keys that share a tag share a slot") {
  CHECK(key_text(42) == "key-42");
  CHECK(key_text(42, 6) == "{cart-7}key-42");
  CHECK(redis_slot(key_text(37, 6)) == redis_slot(key_text(42, 6)));
  CHECK(redis_slot(key_text(43, 6)) != redis_slot(key_text(42, 6)));
}

}  // namespace orrery::test
