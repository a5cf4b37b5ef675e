// Timers of brokers and the names of their logs on the disk.
#pragma once

#include <cstdint>

#include "base/core/name.h"

namespace orrery::pubsub {

inline constexpr Name kBrokerHeartbeat{"broker-heartbeat"};
inline constexpr Name kFlush{"flush"};
inline constexpr Name kReadersWaited{"readers-waited"};      // a consumer's question has waited long enough
inline constexpr Name kGroupsDue{"groups-due"};              // a member's session or a rebalance ends
inline constexpr Name kTransactionsDue{"transactions-due"};  // one has been open for too long

inline constexpr Name kMarkersDue{"markers-due"};  // the end of a transaction has not reached all of its partitions
inline constexpr Name kReconnect{"reconnect"};     // the backoff after a refused connection is over
inline constexpr Name kOffsetsDue{"offsets-due"};  // a check at which committed offsets expire

Name log_name(std::int32_t partition);  // "partition-7", "coordination"
// The cell with the offset before which retention has deleted the log.
Name log_start_name(std::int32_t partition);

// In the partition of the coordinators: a generation of the group begins. Positions have the partition as their key.
inline constexpr std::int64_t kGenerationKey = -1;
inline constexpr Name kTransactionEntry{"transaction"};  // it has a Transaction as its body

}  // namespace orrery::pubsub
