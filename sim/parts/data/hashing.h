// Hash functions of real systems, and texts as they hash them: the same key goes to the same place as there.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace orrery {

// CRC-16/XMODEM, by which Redis Cluster places keys: 0x31C3 for "123456789".
std::uint16_t crc16(std::string_view text);

// MurmurHash3 for 32 bits (Appleby), by which clandestined scores nodes.
std::uint32_t murmur3(std::string_view text, std::uint32_t seed = 0);

// MD5 (RFC 1321) as four little-endian words: ketama's points on a ring.
std::array<std::uint32_t, 4> md5_words(std::string_view text);

}  // namespace orrery
