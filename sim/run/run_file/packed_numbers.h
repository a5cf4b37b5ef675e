// The numbers in the blocks of a packed run file: unsigned LEB128. A signed number is zigzag-encoded first.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include <fmt/format.h>

#include "run/run_file/sqlite.h"

namespace orrery::run_file {

inline constexpr std::uint64_t kContinues = 0x80;
inline constexpr int kBitsPerByte = 7, kBitsPerNumber = 64;
inline constexpr std::size_t kLongestNumber = 10;

// Returns the end of the number.
[[gnu::always_inline]] inline char* write_number(char* end, std::uint64_t number) {
  for (; number >= kContinues; number >>= kBitsPerByte) *end++ = static_cast<char>(number | kContinues);
  *end++ = static_cast<char>(number);
  return end;
}

template <class... Numbers>
void append_numbers(fmt::memory_buffer& out, Numbers... numbers) {
  out.reserve(out.size() + kLongestNumber * sizeof...(numbers));
  char* end = out.end();
  ((end = write_number(end, static_cast<std::uint64_t>(numbers))), ...);
  out.resize(static_cast<std::size_t>(end - out.data()));
}

inline std::uint64_t zigzag(std::int64_t value) {
  return static_cast<std::uint64_t>(value) << 1 ^ static_cast<std::uint64_t>(value >> (kBitsPerNumber - 1));
}

[[noreturn]] inline void throw_undecodable(std::size_t place) {
  throw SqliteError::damage(fmt::format("block {} cannot be decoded", place + 1));
}

struct NumberReader {
  std::string_view rest;
  std::size_t place;  // of the block

  [[gnu::always_inline]] std::uint64_t next() {
    std::uint64_t number = 0;
    for (int shift = 0; !rest.empty() && shift < kBitsPerNumber; shift += kBitsPerByte) {
      const std::uint64_t byte = static_cast<unsigned char>(rest.front());
      rest.remove_prefix(1);
      number |= (byte & ~kContinues) << shift;
      if (byte < kContinues) return number;
    }
    throw_undecodable(place);
  }
  [[gnu::always_inline]] std::int64_t next_signed() {
    const std::uint64_t number = next();
    return static_cast<std::int64_t>(number >> 1 ^ -(number & 1));
  }
  [[gnu::always_inline]] std::optional<std::int64_t> next_optional() {
    const std::uint64_t number = next();
    return number == 0 ? std::nullopt : std::optional(static_cast<std::int64_t>(number - 1));
  }
};

}  // namespace orrery::run_file
