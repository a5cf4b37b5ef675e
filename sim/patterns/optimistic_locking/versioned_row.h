// A single row with a version, held in memory: a crash resets it. Every key refers to this row. A conditional write
// succeeds only if the row still has the version that the writer read.
#pragma once

#include <cstdint>

#include "base/core/node.h"
#include "base/core/observed.h"
#include "parts/server/server.h"

namespace orrery {

class VersionedRow final : public Node {
 public:
  static constexpr Field kVersion{"version"};  // number of successful writes
  static constexpr DomainEvent kWriteConflicted{"write_conflicted", Tone::failing, Weight::detail,
                                                "rejects {peer}'s write: expected version {a}, found {b}"};

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& /*ctx*/, TimerId /*timer*/) override {}
  bool audit(Context& ctx, Audit& audit) override;

 private:
  Result execute(Context& ctx, NodeId caller, const ServiceCall& call);

  Server server_;
  std::int64_t value_ = 0;
  std::int64_t version_ = 0;
  Lineage lineage_ = 0;
};

}  // namespace orrery
