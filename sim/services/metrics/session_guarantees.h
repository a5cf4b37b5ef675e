// What a reader may expect of copies that are behind: Terry et al., "Session Guarantees for Weakly Consistent
// Replicated Data" (PDIS 1994). One checker for each guarantee, over the histories of clients.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "kit/checked_nodes.h"
#include "kit/checker.h"

namespace orrery {

// Reads the versions that reads and writes of a client were answered. Put to the test by every read of what the client
// has written (read your writes) or read (monotonic reads) before.
class SessionGuarantee final : public Checker {
 public:
  enum class Kind : std::uint8_t { read_your_writes, monotonic_reads };
  SessionGuarantee(Kind kind, std::vector<NodeId> clients);

  std::string name() const override;
  std::string claim() const override;
  std::string counts() const override;
  void on_start(const RunInfo& info) override { clients_.on_start(info); }
  bool reads_traffic() const override { return false; }
  void on_batch(const RecordBatch& batch) override;

 private:
  struct Open {
    std::int64_t key = 0;
    bool is_read = false;
    std::int64_t expected = 0;  // the version that the client had seen when it asked
  };
  struct Client {
    std::map<std::int64_t, Open> open;          // by the operation's number
    std::map<std::int64_t, std::int64_t> seen;  // by key: the highest version
  };

  const Kind kind_;
  CheckedNodes clients_;
  std::vector<Client> histories_;
};

}  // namespace orrery
