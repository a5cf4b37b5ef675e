#include "parts/data/hashing.h"

#include <array>
#include <bit>
#include <cstring>
#include <string>
#include <utility>

namespace orrery {

namespace {

std::uint32_t word_at(std::string_view text, std::size_t place) {
  std::uint32_t word = 0;
  std::memcpy(&word, text.data() + place, sizeof word);
  return word;
}

// The bytes that fill no whole word, the first one lowest.
std::uint32_t rest_of(std::string_view text) {
  std::uint32_t rest = 0;
  for (std::size_t i = text.size() / 4 * 4; i < text.size(); ++i)
    rest |= std::uint32_t{static_cast<std::uint8_t>(text[i])} << (i % 4 * 8);
  return rest;
}

// Of one byte each, for the polynomial x^16 + x^12 + x^5 + 1.
constexpr std::array<std::uint16_t, 256> kCrcs = [] {
  std::array<std::uint16_t, 256> crcs{};
  for (std::uint32_t byte = 0; byte < 256; ++byte) {
    std::uint32_t crc = byte << 8;
    for (int bit = 0; bit < 8; ++bit) crc = (crc & 0x8000u) != 0 ? crc << 1 ^ 0x1021u : crc << 1;
    crcs[byte] = static_cast<std::uint16_t>(crc);
  }
  return crcs;
}();

// MD5's constants: the integer part of 2^32 * |sin(i + 1)|.
constexpr std::uint32_t kSines[64] = {
    0xd76aa478u, 0xe8c7b756u, 0x242070dbu, 0xc1bdceeeu, 0xf57c0fafu, 0x4787c62au, 0xa8304613u, 0xfd469501u,
    0x698098d8u, 0x8b44f7afu, 0xffff5bb1u, 0x895cd7beu, 0x6b901122u, 0xfd987193u, 0xa679438eu, 0x49b40821u,
    0xf61e2562u, 0xc040b340u, 0x265e5a51u, 0xe9b6c7aau, 0xd62f105du, 0x02441453u, 0xd8a1e681u, 0xe7d3fbc8u,
    0x21e1cde6u, 0xc33707d6u, 0xf4d50d87u, 0x455a14edu, 0xa9e3e905u, 0xfcefa3f8u, 0x676f02d9u, 0x8d2a4c8au,
    0xfffa3942u, 0x8771f681u, 0x6d9d6122u, 0xfde5380cu, 0xa4beea44u, 0x4bdecfa9u, 0xf6bb4b60u, 0xbebfbc70u,
    0x289b7ec6u, 0xeaa127fau, 0xd4ef3085u, 0x04881d05u, 0xd9d4d039u, 0xe6db99e5u, 0x1fa27cf8u, 0xc4ac5665u,
    0xf4292244u, 0x432aff97u, 0xab9423a7u, 0xfc93a039u, 0x655b59c3u, 0x8f0ccc92u, 0xffeff47du, 0x85845dd1u,
    0x6fa87e4fu, 0xfe2ce6e0u, 0xa3014314u, 0x4e0811a1u, 0xf7537e82u, 0xbd3af235u, 0x2ad7d2bbu, 0xeb86d391u,
};
constexpr int kTurns[4][4] = {{7, 12, 17, 22}, {5, 9, 14, 20}, {4, 11, 16, 23}, {6, 10, 15, 21}};

using Words = std::array<std::uint32_t, 4>;

void add_md5_block(Words& state, std::string_view block) {
  auto [a, b, c, d] = state;
  for (std::size_t i = 0; i < 64; ++i) {
    std::uint32_t mixed = 0;
    std::size_t word = i;
    switch (i / 16) {
      case 0: mixed = (b & c) | (~b & d); break;
      case 1: mixed = (d & b) | (~d & c), word = 5 * i + 1; break;
      case 2: mixed = b ^ c ^ d, word = 3 * i + 5; break;
      default: mixed = c ^ (b | ~d), word = 7 * i;
    }
    mixed += a + kSines[i] + word_at(block, word % 16 * 4);
    a = std::exchange(d, std::exchange(c, std::exchange(b, b + std::rotl(mixed, kTurns[i / 16][i % 4]))));
  }
  const Words added{a, b, c, d};
  for (std::size_t i = 0; i < 4; ++i) state[i] += added[i];
}

}  // namespace

std::uint16_t crc16(std::string_view text) {
  std::uint32_t crc = 0;
  for (const char c : text) crc = (crc << 8 & 0xffffu) ^ kCrcs[crc >> 8 ^ static_cast<std::uint8_t>(c)];
  return static_cast<std::uint16_t>(crc);
}

std::uint32_t murmur3(std::string_view text, std::uint32_t seed) {
  const auto scrambled = [](std::uint32_t word) { return std::rotl(word * 0xcc9e2d51u, 15) * 0x1b873593u; };
  std::uint32_t hash = seed;
  for (std::size_t place = 0; place + 4 <= text.size(); place += 4)
    hash = std::rotl(hash ^ scrambled(word_at(text, place)), 13) * 5 + 0xe6546b64u;
  hash ^= scrambled(rest_of(text));
  hash ^= static_cast<std::uint32_t>(text.size());
  hash = (hash ^ hash >> 16) * 0x85ebca6bu;
  hash = (hash ^ hash >> 13) * 0xc2b2ae35u;
  return hash ^ hash >> 16;
}

std::array<std::uint32_t, 4> md5_words(std::string_view text) {
  std::string padded(text);
  padded.push_back('\x80');
  padded.resize((padded.size() + 8 + 63) / 64 * 64);
  const std::uint64_t bits = text.size() * 8;
  std::memcpy(padded.data() + padded.size() - sizeof bits, &bits, sizeof bits);
  Words state{0x67452301u, 0xefcdab89u, 0x98badcfeu, 0x10325476u};
  for (std::size_t at = 0; at < padded.size(); at += 64) add_md5_block(state, std::string_view(padded).substr(at, 64));
  return state;
}

}  // namespace orrery
