#include "run/supervisor/sync_clock.h"

#include <catch2/catch.hpp>

#include "run/supervisor/restart_backoff.h"

namespace orrery::supervisor {
namespace {

Instant at_millisecond(std::int64_t time) { return Instant::at(Duration::milliseconds(time)); }

TEST_CASE("a change is noticed at the first listing that is not too close to it") {
  const SyncClock clock(Duration::seconds(1), 0.5, 0.25);
  CHECK(clock.until_noticed(at_millisecond(0)) == Duration::milliseconds(500));
  CHECK(clock.until_noticed(at_millisecond(3'350)) == Duration::milliseconds(150));
  CHECK(clock.until_noticed(at_millisecond(3'351)) == Duration::milliseconds(1'149));
  CHECK(clock.until_noticed(at_millisecond(3'500)) == Duration::seconds(1));
}

TEST_CASE("a pod is synchronised at most once for each listing") {
  SyncClock clock(Duration::seconds(1), 0.5, 0.25);
  CHECK(clock.until_sync(at_millisecond(100)) == Duration());
  clock.note_sync(at_millisecond(1'500));
  CHECK(clock.until_sync(at_millisecond(1'500)) == Duration::seconds(1));
  CHECK(clock.until_sync(at_millisecond(2'400)) == Duration::milliseconds(100));
  CHECK(clock.until_sync(at_millisecond(2'600)) == Duration());
}

TEST_CASE("a time stamp is rounded down to a whole second of the wall clock") {
  const SyncClock clock(Duration::seconds(1), 0.5, 0.25);
  CHECK(clock.stamp_error(at_millisecond(0)) == Duration::milliseconds(750));
  CHECK(clock.stamp_error(at_millisecond(3'250)) == Duration());
  CHECK(clock.stamp_error(at_millisecond(4'249)) == Duration::milliseconds(999));
}

TEST_CASE("without a period, the supervisor acts at once") {
  SyncClock clock(Duration(), 0.5, 0.25);
  clock.note_sync(at_millisecond(7));
  CHECK(clock.until_noticed(at_millisecond(7)) == Duration());
  CHECK(clock.until_sync(at_millisecond(7)) == Duration());
  CHECK(clock.stamp_error(at_millisecond(7)) == Duration());
}

TEST_CASE("a back-off ends at the first try after it") {
  RandomStream random(1, "pod", "tries");
  const Duration backoff = Duration::seconds(40), wait = Duration::seconds(10);
  CHECK(RestartBackoff::until_successful_try(backoff, Duration(), random) == backoff);
  CHECK(RestartBackoff::until_successful_try(Duration(), wait, random) == Duration());
  for (int i = 0; i < 100; ++i) {
    const Duration delay = RestartBackoff::until_successful_try(backoff, wait, random);
    CHECK(delay >= backoff);
    CHECK(delay < backoff + Duration::seconds(15));
  }
}

}  // namespace
}  // namespace orrery::supervisor
