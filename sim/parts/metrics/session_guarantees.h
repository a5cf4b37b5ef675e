// What a reader may expect of copies that are behind: Terry et al., "Session Guarantees for Weakly Consistent
// Replicated Data" (PDIS 1994). One checker for each guarantee, over the histories of clients.
#pragma once

#include <cstdint>
#include <vector>

#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/kit/node_kind.h"
#include "parts/metrics/read_ages.h"

namespace orrery {

// read_ages.h defines the order of writes. A crash ends the session of a client.
class SessionGuarantee final : public Checker {
 public:
  enum class Kind : std::uint8_t { read_your_writes, monotonic_reads };
  SessionGuarantee(Kind kind, const CheckedGroup& clients);

  std::string name() const override;
  std::string claim() const override;
  std::string counts() const override;
  std::vector<NodeId> also_observes() const override { return sharers_; }
  void on_start(const RunInfo& info) override { clients_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  const Kind kind_;
  CheckedNodes clients_;
  std::vector<NodeId> sharers_;  // the callers that share data with the clients
  ReadAges ages_;
};

}  // namespace orrery
