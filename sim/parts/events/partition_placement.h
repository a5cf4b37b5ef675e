// Where the replicas of a broker's partitions are.
#pragma once

#include <cstdint>

namespace orrery {

// The position in its group of the broker with the nth replica. The replicas are on consecutive brokers, and the first
// is the preferred leader (Kafka's choice without racks). Each partition and each topic starts one broker further.
constexpr std::int32_t replica_of(std::int32_t partition, std::int32_t nth, std::int32_t brokers,
                                  std::int32_t topics = 1) {
  return (partition / topics + partition % topics + brokers + nth) % brokers;
}

}  // namespace orrery
