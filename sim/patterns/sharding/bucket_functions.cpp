#include "patterns/sharding/bucket_functions.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/data/hashing.h"

namespace orrery::sharding {

std::int32_t jump_bucket(std::uint64_t key, std::int32_t buckets) {
  std::int64_t bucket = 0, next = 0;
  while (next < buckets) {
    bucket = next;
    key = key * 2862933555777941757u + 1;
    next = static_cast<std::int64_t>(static_cast<double>(bucket + 1) *
                                     (static_cast<double>(1u << 31) / static_cast<double>((key >> 33) + 1)));
  }
  return static_cast<std::int32_t>(bucket);
}

KetamaRing::KetamaRing(std::span<const std::string> names, std::span<const std::int64_t> points) {
  for (std::uint32_t node = 0; node < names.size(); ++node) {
    const auto wanted = points_.size() + static_cast<std::size_t>(points[node]);
    for (int digest = 0; points_.size() < wanted; ++digest)
      for (const std::uint32_t word : md5_words(fmt::format("{}-{}", names[node], digest)))
        if (points_.size() < wanted) points_.push_back({word, node});
  }
  ORRERY_CHECK(!points_.empty(), "a ring of one point at least");
  std::sort(points_.begin(), points_.end(),
            [](const Point& a, const Point& b) { return std::tie(a.at, a.node) < std::tie(b.at, b.node); });
}

std::uint32_t KetamaRing::hash(std::string_view key) { return md5_words(key)[0]; }

std::size_t KetamaRing::place_of(std::uint32_t hash) const {
  const auto next = std::lower_bound(points_.begin(), points_.end(), hash,
                                     [](const Point& point, std::uint32_t at) { return point.at < at; });
  return next == points_.end() ? 0 : static_cast<std::size_t>(next - points_.begin());
}

// libketama reckons with floats, and so does this.
std::vector<std::int64_t> ketama_points(std::span<const std::int64_t> weights) {
  std::int64_t sum = 0;
  for (const std::int64_t weight : weights) sum += weight;
  std::vector<std::int64_t> points;
  for (const std::int64_t weight : weights) {
    const float share = static_cast<float>(weight) / static_cast<float>(sum);
    const auto digests = static_cast<float>(static_cast<double>(share) * 40.0 * static_cast<double>(weights.size()));
    points.push_back(4 * static_cast<std::int64_t>(std::floor(digests)));
  }
  return points;
}

std::uint32_t rendezvous_score(std::string_view node, std::string_view key) {
  return murmur3(fmt::format("{}-{}", node, key));
}

std::size_t rendezvous_node(std::span<const std::string> nodes, std::string_view key) {
  std::size_t best = 0;
  std::uint32_t best_score = 0;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const std::uint32_t score = rendezvous_score(nodes[i], key);
    if (i > 0 && (score < best_score || (score == best_score && nodes[i] < nodes[best]))) continue;
    best = i;
    best_score = score;
  }
  return best;
}

// Marsaglia's xorshift* (Vigna 2016).
std::uint64_t rendezvous_score(std::uint64_t node_hash, std::uint64_t key_hash) {
  std::uint64_t score = node_hash ^ key_hash;
  score ^= score >> 12;
  score ^= score << 25;
  score ^= score >> 27;
  return score * 2685821657736338717u;
}

std::size_t rendezvous_node(std::span<const std::uint64_t> node_hashes, std::uint64_t key_hash) {
  std::size_t best = 0;
  for (std::size_t i = 1; i < node_hashes.size(); ++i)
    if (rendezvous_score(node_hashes[i], key_hash) > rendezvous_score(node_hashes[best], key_hash)) best = i;
  return best;
}

std::vector<std::int32_t> maglev_entries(std::size_t size, std::span<const MaglevWay> backends) {
  constexpr std::int32_t kFree = -1;
  std::vector<std::int32_t> entries(size, kFree);
  std::vector<std::uint64_t> at;
  for (const MaglevWay& way : backends) at.push_back(way.offset);
  ORRERY_CHECK(std::any_of(backends.begin(), backends.end(), [](const MaglevWay& way) { return !way.is_dead; }),
               "a backend that lives");
  for (std::size_t taken = 0; taken < size;)
    for (std::size_t i = 0; i < backends.size() && taken < size; ++i) {
      if (backends[i].is_dead) continue;
      while (entries[at[i]] != kFree) at[i] = (at[i] + backends[i].skip) % size;
      entries[at[i]] = static_cast<std::int32_t>(i);
      ++taken;
    }
  return entries;
}

}  // namespace orrery::sharding
