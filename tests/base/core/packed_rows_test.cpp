#include "base/core/packed_rows.h"

#include <limits>

#include <catch2/catch.hpp>

namespace orrery::test {

TEST_CASE("packed rows return every cell, whatever the width of its column") {
  using Limits = std::numeric_limits<std::int64_t>;
  for (int shift = 0; shift < 64; ++shift) {
    std::vector<PackedRows<4>::Row> rows(70);
    for (std::int64_t n = 0; auto& row : rows) {
      row = {n - 5, (n % 2 == 0 ? Limits::min() : Limits::max()) >> shift, -n, 7};
      ++n;
    }
    const PackedRows<4> packed(rows);
    for (std::size_t row = 0; row < rows.size(); ++row) REQUIRE(packed.at(row) == rows[row]);
  }
}

TEST_CASE("a packed map agrees with std::map for rising, falling and scattered keys") {
  for (const std::int64_t stride : {1, -1, 1237}) {
    PackedMap<2> packed;
    std::map<PackedMap<2>::Key, PackedMap<2>::Value> plain;
    for (std::int64_t n = 0; n < 9000; ++n) {
      const PackedMap<2>::Key key{n * stride % 2003, n % 2};
      REQUIRE(packed.find(key) == (plain.contains(key) ? std::optional(plain.at(key)) : std::nullopt));
      packed.set(key, {n});
      plain[key] = {n};
    }
  }
}

}  // namespace orrery::test
