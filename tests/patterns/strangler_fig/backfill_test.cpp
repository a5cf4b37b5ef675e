// The arithmetic of a backfill: the volume of a log, and the throttle.
#include <catch2/catch.hpp>

#include "parts/database/log_volume.h"
#include "patterns/strangler_fig/lag_throttle.h"

namespace orrery::strangler {

TEST_CASE("the volume of a log agrees with a list of its rows") {
  constexpr std::int64_t kLength = 5;
  for (int bulk = 0; bulk < 1 << kLength; ++bulk) {
    database::LogVolume volume;
    std::vector<std::int64_t> positions;  // by row
    for (std::int64_t position = 0; position < kLength; ++position) {
      const std::int64_t rows = (bulk >> position & 1) != 0 ? 2 + position : 1;
      volume.add(position, 100);
      volume.truncate(position);
      volume.add(position, rows);
      positions.insert(positions.end(), static_cast<std::size_t>(rows), position);
      CHECK(volume.before(position + 1) == std::ssize(positions));
    }
    for (std::int64_t row = 0; row < std::ssize(positions); ++row) {
      CHECK(volume.position_of(row) == positions[static_cast<std::size_t>(row)]);
      const std::int64_t start = volume.start_of_last(row, kLength);
      CHECK(volume.between(start, kLength) <= row);
      CHECK(volume.between(start - 1, kLength) > row);
    }
  }
}

TEST_CASE("a threshold allows whole batches up to the limit") {
  LagThrottle throttle(Duration::seconds(1), 5000, false);
  throttle.on_lag(Instant::start(), Duration::seconds(1));
  CHECK(throttle.allowance() == 5000);
  throttle.on_lag(Instant::start(), Duration::milliseconds(1001));
  CHECK(throttle.allowance() == 0);
}

TEST_CASE("an adaptive throttle follows the replay rate") {
  LagThrottle throttle(Duration::seconds(2), 1'000'000, true);
  const auto at = [](int seconds) { return Instant::at(Duration::seconds(seconds)); };
  throttle.on_written(at(0), 40'000);
  CHECK(throttle.allowance() == 0);
  throttle.on_lag(at(1), {});
  CHECK(throttle.allowance() == 15'000);
  throttle.on_written(at(1), 40'000);
  throttle.on_lag(at(5), {});
  CHECK(throttle.allowance() == 5000);
}

}  // namespace orrery::strangler
