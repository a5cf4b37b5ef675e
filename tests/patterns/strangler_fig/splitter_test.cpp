#include "patterns/strangler_fig/splitter.h"

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "support/vectors.h"

using namespace orrery;
using namespace orrery::strangler;

namespace {

struct Parts {
  std::vector<std::string> shares, buckets;
};
Parts parts_in(const nlohmann::json& list) {
  Parts parts;
  for (const auto& part : list) {
    parts.shares.push_back(part.at(0));
    parts.buckets.push_back(part.at(1));
  }
  return parts;
}

std::string bucket_of(const Parts& parts, std::string_view key) {
  const auto part = Splitter::read(parts.shares).value().part_of(murmur_hash2(key));
  return part ? parts.buckets[*part] : "";
}

std::string replay_split(const nlohmann::json& line) {
  const std::string key = line.at("key");
  if (const std::uint32_t hash = murmur_hash2(key); hash != line.at("hash")) return fmt::format("hashes to {}", hash);
  const std::string bucket = bucket_of(parts_in(line.at("parts")), key);
  return bucket == line.at("bucket").get<std::string>() ? "" : fmt::format("falls into '{}'", bucket);
}

std::string replay_rollout(const nlohmann::json& line) {
  for (const auto& step : line.at("steps")) {
    std::vector<std::string> buckets;
    for (const std::string key : line.at("keys")) buckets.push_back(bucket_of(parts_in(step.at("parts")), key));
    if (nlohmann::json(buckets) != step.at("buckets"))
      return fmt::format("at {}: {}", step.at("parts").dump(), nlohmann::json(buckets).dump());
  }
  return "";
}

std::string replay_config(const nlohmann::json& line) {
  const auto read = Splitter::read(parts_in(line.at("parts")).shares);
  const std::string error = read ? "" : read.error();
  return error == line.value("error", "") ? "" : fmt::format("says '{}'", error);
}

}  // namespace

TEST_CASE("clients are split as nginx splits them (vectors)") {
  const int cases = test::replay_vectors("coordination/split.jsonl", [](const nlohmann::json& line) -> std::string {
    const std::string kind = line.at("kind");
    if (kind == "split") return replay_split(line);
    if (kind == "rollout") return replay_rollout(line);
    return kind == "config" ? replay_config(line) : "is of an unknown kind";
  });
  CHECK(cases >= 111);
}

TEST_CASE("a client that has moved stays while the first share grows", "[slow]") {
  for (int user = 0; user < 2000; ++user) {
    const std::uint32_t hash = murmur_hash2(std::to_string(user));
    bool was_among = false;
    for (Share share = 0; share <= kAll; share += 50) {
      const bool is = is_among(hash, share);
      CHECK_FALSE((was_among && !is));
      was_among = is;
    }
    CHECK(was_among);
    CHECK_FALSE(is_among(hash, 0));
  }
}
