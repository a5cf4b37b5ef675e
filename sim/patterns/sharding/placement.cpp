#include "patterns/sharding/placement.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/calls/policies/maglev_table.h"
#include "parts/data/hashing.h"
#include "parts/protocol/digest.h"
#include "patterns/sharding/bucket_functions.h"

namespace orrery::sharding {

namespace {

std::string name_of_shard(std::int32_t shard, std::uint32_t salt) {
  return salt == 0 ? fmt::format("shard-{}", shard + 1) : fmt::format("{}/shard-{}", salt, shard + 1);
}

// As many pieces for each shard as for any other, and none moves without need: who has too many gives his last ones to
// who has too few.
std::vector<std::int32_t> place_evenly(std::int64_t pieces, std::span<const std::int32_t> members,
                                       std::span<const std::int32_t> now) {
  const auto count = static_cast<std::int64_t>(members.size());
  std::vector<std::int32_t> placed(now.begin(), now.end());
  if (placed.empty()) {
    for (std::int64_t piece = 0; piece < pieces; ++piece)
      placed.push_back(members[static_cast<std::size_t>(piece * count / pieces)]);
    return placed;
  }
  std::vector<std::int64_t> room(static_cast<std::size_t>(members.back()) + 1, 0);
  std::vector<std::int64_t> held(room.size(), 0);
  for (const std::int32_t shard : placed)
    if (shard >= 0 && static_cast<std::size_t>(shard) < held.size()) ++held[static_cast<std::size_t>(shard)];
  // Whoever has more already keeps the pieces that are left over.
  std::vector<std::int32_t> fullest(members.begin(), members.end());
  std::stable_sort(fullest.begin(), fullest.end(), [&](std::int32_t a, std::int32_t b) {
    return held[static_cast<std::size_t>(a)] > held[static_cast<std::size_t>(b)];
  });
  for (std::int64_t i = 0; i < count; ++i)
    room[static_cast<std::size_t>(fullest[static_cast<std::size_t>(i)])] =
        pieces / count + (i < pieces % count ? 1 : 0);
  std::vector<std::size_t> homeless;
  for (std::size_t piece = 0; piece < placed.size(); ++piece) {
    const auto shard = static_cast<std::size_t>(placed[piece]);
    if (placed[piece] >= 0 && shard < room.size() && room[shard] > 0) {
      --room[shard];
    } else {
      homeless.push_back(piece);
    }
  }
  auto next = members.begin();
  for (const std::size_t piece : homeless) {
    while (room[static_cast<std::size_t>(*next)] == 0) ++next;
    --room[static_cast<std::size_t>(*next)];
    placed[piece] = *next;
  }
  return placed;
}

}  // namespace

const Forms placement_forms{
    "placement",
    "Strategy that assigns chunks (groups of keys) to shards",
    "ring points=160",
    {
        {"ranges", "Range sharding, as in MongoDB and HBase: adjacent keys are stored together", {}},
        {"slots",
         "Hash slots, as in Redis Cluster: keys are hashed to slots, which are divided evenly among the shards",
         {}},
        {"ring",
         "Consistent hashing, as in Cassandra and the ketama library: shards and chunks (groups of keys) are hashed "
         "onto a ring, and each chunk belongs to the next shard on the ring",
         {{"points", ParameterType::integer, "160", "1..100000",
           "Number of positions (virtual nodes) that each shard has on the hash ring; more positions spread the keys "
           "more evenly"}}},
        {"rendezvous",
         "Rendezvous hashing: each chunk (group of keys) is hashed with every shard's name, and belongs to the shard "
         "with the highest result",
         {}},
        {"jump",
         "Jump consistent hash: adding a shard moves as few keys as possible, but only the last shard can be removed",
         {}},
        {"maglev",
         "Maglev hashing: shards take turns to claim the entries of a lookup table, which maps hash values to shards",
         {{"table", ParameterType::integer, "65537", "2..5000011",
           "Number of entries in the Maglev lookup table, which maps hash values to shards; must be prime"}},
         maglev_contradiction},
        {"modulo",
         "Modulo hashing: a chunk (group of keys) goes to the shard given by its number modulo the number of shards, "
         "so adding a shard moves most chunks",
         {}},
    }};

Placement::Placement(const FormValue& placement, double load_max)
    : name_(placement.name),
      points_(placement.name == "ring" ? placement.arguments->integer("points") : 0),
      table_(placement.name == "maglev" ? placement.arguments->integer("table") : 0),
      load_max_(load_max) {}

std::vector<std::int32_t> Placement::place(std::int64_t pieces, std::span<const std::int32_t> members,
                                           std::span<const std::int32_t> now, std::uint32_t salt) const {
  ORRERY_CHECK(!members.empty(), "a shard at least");
  if (name_ == "ranges" || name_ == "slots") return place_evenly(pieces, members, now);
  if (name_ == "ring" || name_ == "rendezvous") return place_bounded(pieces, members, salt);
  const auto count = static_cast<std::int32_t>(members.size());
  std::vector<std::int32_t> table;
  if (name_ == "maglev") {
    std::vector<MaglevWay> ways;
    for (const std::int32_t shard : members) {
      const std::string name = name_of_shard(shard, salt);
      const auto size = static_cast<std::uint64_t>(table_);
      ways.push_back({murmur3(name) % size, murmur3(name, 1) % (size - 1) + 1});
    }
    table = maglev_entries(static_cast<std::size_t>(table_), ways);
  }
  std::vector<std::int32_t> placed;
  for (std::int64_t piece = 0; piece < pieces; ++piece) {
    std::int32_t place = 0;
    if (name_ == "modulo") place = static_cast<std::int32_t>(piece % count);
    if (name_ == "jump")
      place = jump_bucket(static_cast<std::uint64_t>(Digest().add(piece + (std::int64_t{salt} << 16)).value()), count);
    if (name_ == "maglev") place = table[static_cast<std::size_t>(piece * table_ / pieces)];
    placed.push_back(members[static_cast<std::size_t>(place)]);
  }
  return placed;
}

// Each piece goes to the first shard of its own order that has room.
std::vector<std::int32_t> Placement::place_bounded(std::int64_t pieces, std::span<const std::int32_t> members,
                                                   std::uint32_t salt) const {
  std::vector<std::string> names;
  for (const std::int32_t shard : members) names.push_back(name_of_shard(shard, salt));
  const double mean = static_cast<double>(pieces) / static_cast<double>(members.size());
  const auto room = load_max_ > 0 ? static_cast<std::int64_t>(std::ceil(load_max_ * mean)) : pieces;
  std::vector<std::int64_t> held(members.size(), 0);
  std::vector<std::int32_t> placed;
  const auto give = [&](std::size_t member) {
    ++held[member];
    placed.push_back(members[member]);
  };
  if (name_ == "ring") {
    const KetamaRing ring(names, std::vector<std::int64_t>(names.size(), points_));
    const auto points = ring.points();
    for (std::int64_t piece = 0; piece < pieces; ++piece) {
      // The middle of the piece, where the ring is cut into equal ones.
      const auto at = (static_cast<std::uint64_t>(2 * piece + 1) << 32) / static_cast<std::uint64_t>(2 * pieces);
      std::size_t place = ring.place_of(static_cast<std::uint32_t>(at));
      while (held[points[place].node] >= room) place = (place + 1) % points.size();
      give(points[place].node);
    }
    return placed;
  }
  for (std::int64_t piece = 0; piece < pieces; ++piece) {
    const std::string key = fmt::format("piece-{}", piece);
    std::size_t best = names.size();
    std::uint32_t best_score = 0;
    for (std::size_t member = 0; member < names.size(); ++member) {
      const std::uint32_t score = rendezvous_score(names[member], key);
      if (held[member] >= room || (best < names.size() && score <= best_score)) continue;
      best = member;
      best_score = score;
    }
    give(best);
  }
  return placed;
}

}  // namespace orrery::sharding
