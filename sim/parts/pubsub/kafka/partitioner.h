// Which partition of a topic a record with a key belongs to, as the default partitioner of Kafka's clients has it.
#pragma once

#include <cstdint>
#include <string_view>

namespace orrery::pubsub {

// MurmurHash2 (Appleby, 2008) of 32 bits with Kafka's seed 0x9747b28c, over bytes.
std::int32_t murmur2(std::string_view bytes);

// The hash without its sign, modulo the number of partitions (> 0). Adding a partition moves most keys: order within a
// key holds only as long as their number stays.
std::int32_t partition_of(std::string_view key, std::int32_t partitions);
// Of a number as a key: its text in decimal, as a client that serialises it with StringSerializer sends it.
std::int32_t partition_of(std::int64_t key, std::int32_t partitions);

}  // namespace orrery::pubsub
