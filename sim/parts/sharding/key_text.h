// Keys are numbers in Orrery. Real systems hash texts: this is the text of a key, and the slot that Redis Cluster gives
// a text.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "parts/data/hashing.h"

namespace orrery::sharding {

inline constexpr std::int64_t kRedisSlots = 16384;

// "key-42", or "{cart-7}key-42" where keys share tags, so many (> 1) each: keys 37 to 42 if they are six.
inline std::string key_text(std::int64_t key, std::int64_t keys_per_tag = 1) {
  if (keys_per_tag <= 1) return std::string("key-").append(fmt::format_int(key).c_str());
  return fmt::format("{{cart-{}}}key-{}", (key - 1) / keys_per_tag + 1, key);
}

// What is hashed of a key: what stands between its first '{' and the next '}', if that is anything; else all of it.
constexpr std::string_view hash_tag(std::string_view key) {
  const std::size_t open = key.find('{');
  if (open == std::string_view::npos) return key;
  const std::size_t close = key.find('}', open + 1);
  if (close == std::string_view::npos || close == open + 1) return key;
  return key.substr(open + 1, close - open - 1);
}

inline std::int64_t redis_slot(std::string_view key) { return crc16(hash_tag(key)) % kRedisSlots; }

}  // namespace orrery::sharding
