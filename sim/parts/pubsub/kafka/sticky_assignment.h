// The assignment that is even first and moves as little as possible second. Members that all subscribe to the same
// topics share them out in one pass; otherwise partitions move one by one as long as that makes the shares more even.
#pragma once

#include "parts/pubsub/kafka/assignment.h"

namespace orrery::pubsub {

Assignment assign_sticky(const std::map<TopicId, std::int32_t>& partitions, const GroupMembers& members);

// The same without what would go from one member straight to another: the owner has to give it up first, and the
// rebalance that follows hands it out (KIP-429).
Assignment assign_cooperatively(const std::map<TopicId, std::int32_t>& partitions, const GroupMembers& members);

}  // namespace orrery::pubsub
