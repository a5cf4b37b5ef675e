#include "patterns/sharding/sharding_metrics.h"

#include <algorithm>
#include <array>

#include "parts/kit/measure_events.h"
#include "parts/sharding/sharding_events.h"

#include <catch2/catch.hpp>

using namespace orrery;

TEST_CASE("a promotion loses exactly the writes beyond the replica's offset") {
  const NodeId master{0}, replica{1};
  // Other log entries leave gaps, and a master that restarts can use an offset again.
  const std::array offsets{1, 2, 3, 6, 8, 9, 9, 3, 4};
  for (int received = 0; received <= 10; ++received) {
    const auto measure = sharding_metrics.make(NodeSet(2, std::array{master, replica}), {}, sharding_metrics.metrics);
    for (const int offset : offsets)
      measure->on_record({{}, {}, {}, RecordKind::event, master, sharding::kWriteStreamed.id(), kNoNode, offset});
    measure->on_record({{}, {}, {}, RecordKind::event, replica, sharding::kPromoted.id(), master, 1, received});
    const auto lost = std::ranges::count_if(offsets, [&](int offset) { return offset > received; });
    CHECK(measure->figure("writes_lost", "") == static_cast<double>(lost));
  }
}
