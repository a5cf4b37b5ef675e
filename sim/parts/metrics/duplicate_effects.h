// Recognises side effects that were applied again. The idempotency key alone does not tell, because a faulty retry can
// carry a new key: a client operation also has no more effects at a group than its request paths to that group.
#pragma once

#include "base/core/packed_rows.h"
#include "parts/kit/system_graph.h"
#include "parts/protocol/service_call.h"

namespace orrery {

class DuplicateEffects {
 public:
  // Without it, effects are told apart by key only.
  void set_system(const SystemGraph& system) { system_ = &system; }

  // Takes every effect in order; `node` has applied it.
  bool is_duplicate(NodeId node, const Origin& origin, IdempotencyKey effect);

 private:
  const SystemGraph* system_ = nullptr;
  PackedMap<1> keys_;
  PackedMap<3> counts_;  // by operation, client and group
};

}  // namespace orrery
