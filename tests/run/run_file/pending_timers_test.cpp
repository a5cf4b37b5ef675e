#include "run/run_file/pending_timers.h"

#include <algorithm>
#include <map>

#include <catch2/catch.hpp>

#include "base/core/random.h"

namespace orrery::run_file {

TEST_CASE("pending timers agree with std::map under random changes") {
  const std::uint64_t reach = GENERATE(3, 50, 3000);  // how far back a change goes
  RandomStream random(reach, "timers", "changes");
  PendingTimers timers;
  std::map<std::uint64_t, PendingTimer> plain;
  std::uint64_t latest = reach;
  for (int step = 1; step <= 20'000; ++step) {
    const NodeId node{static_cast<std::uint32_t>(random.below(4))};
    const std::uint64_t old = latest - random.below(reach);
    if (random.chance(0.0002)) {
      timers.erase_of(node);
      std::erase_if(plain, [&](const auto& entry) { return entry.second.node == node; });
    } else if (random.chance(0.7)) {
      timers.erase(old);
      plain.erase(old);
    } else {
      const std::uint64_t number = random.chance(0.2) ? old : (latest += random.chance(0.1) ? 2 : 1);
      const PendingTimer timer{node, kNoName, Instant::nanoseconds(step), Instant::nanoseconds(step + 9)};
      timers.set(number, timer);
      plain.try_emplace(number, timer).first->second.due = timer.due;
    }
    if (step % 200 != 0) continue;
    REQUIRE(timers.size() == plain.size());
    REQUIRE(std::equal(timers.begin(), timers.end(), plain.begin(), plain.end(), [](const auto& a, const auto& b) {
      return a.first == b.first && a.second.node == b.second.node && a.second.set_at == b.second.set_at &&
             a.second.due == b.second.due;
    }));
  }
}

}  // namespace orrery::run_file
