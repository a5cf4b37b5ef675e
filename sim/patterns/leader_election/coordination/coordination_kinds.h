// The node kinds `etcd` and `zookeeper`.
#pragma once

#include "parts/kit/node_kind.h"

namespace orrery::coordination {

// Both have the roles, invariants and admin commands of the kind `raft`.
NodeKind etcd_kind(const NodeKind& raft);
NodeKind zookeeper_kind(const NodeKind& raft);

}  // namespace orrery::coordination
