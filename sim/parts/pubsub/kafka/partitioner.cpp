#include "parts/pubsub/kafka/partitioner.h"

#include <charconv>
#include <cstddef>

#include "base/core/check.h"

namespace orrery::pubsub {

std::int32_t murmur2(std::string_view bytes) {
  constexpr std::uint32_t kSeed = 0x9747b28c, kMultiplier = 0x5bd1e995;
  const auto byte = [&](std::size_t at) { return std::uint32_t{static_cast<unsigned char>(bytes[at])}; };
  const std::size_t length = bytes.size(), whole = length / 4 * 4;
  std::uint32_t hash = kSeed ^ static_cast<std::uint32_t>(length);
  for (std::size_t at = 0; at < whole; at += 4) {
    std::uint32_t word = byte(at) | byte(at + 1) << 8 | byte(at + 2) << 16 | byte(at + 3) << 24;
    word *= kMultiplier;
    word ^= word >> 24;
    hash = hash * kMultiplier ^ word * kMultiplier;
  }
  for (std::size_t at = whole; at < length; ++at) hash ^= byte(at) << 8 * (at - whole);
  if (whole < length) hash *= kMultiplier;
  hash ^= hash >> 13;
  hash *= kMultiplier;
  hash ^= hash >> 15;
  return static_cast<std::int32_t>(hash);
}

std::int32_t partition_of(std::string_view key, std::int32_t partitions) {
  ORRERY_CHECK(partitions > 0, "a topic with partitions");
  return (murmur2(key) & 0x7fffffff) % partitions;
}

std::int32_t partition_of(std::int64_t key, std::int32_t partitions) {
  char text[24];
  const auto end = std::to_chars(std::begin(text), std::end(text), key).ptr;
  return partition_of(std::string_view(text, static_cast<std::size_t>(end - text)), partitions);
}

}  // namespace orrery::pubsub
