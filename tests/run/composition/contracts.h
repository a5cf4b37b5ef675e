// What a kind must do because of its roles. Each function adds the outcomes of its runs to `golden`.
#pragma once

#include "parts/kit/node_kind.h"
#include "support/golden_blocks.h"

namespace orrery::test {

// Its example is valid and violates no invariant. A store, an event source or a consumer answers the ledger's audit.
void check_example(const NodeKind& kind, GoldenBlocks& golden);
// The pair works, or validation refuses it; true if it works.
bool check_call(const NodeKind& caller, const NodeKind& server, GoldenBlocks& golden);
// It passes health checks, and fails them and its requests during an outage.
void check_health(const NodeKind& server, GoldenBlocks& golden);
// Every fault and admin command changes what its nodes do, or Orrery says why not, in validation or in the story.
void check_faults_on(const NodeKind& kind);

}  // namespace orrery::test
