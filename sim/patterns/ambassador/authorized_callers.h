// A proxy that restricts its callers forwards only their requests.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"

namespace orrery {

class AuthorizedCallers final : public Checker {
 public:
  // `authorized`: nothing if any authenticated caller is allowed.
  AuthorizedCallers(std::vector<NodeId> proxies, std::optional<std::set<NodeId>> authorized);

  std::string name() const override { return "authorized-callers"; }
  std::string claim() const override;
  std::string counts() const override { return "requests received"; }
  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override { proxies_.on_start(info); }
  void on_batch(const RecordBatch& batch) override;

 private:
  void read(const Record& record, std::size_t position);

  CheckedNodes proxies_;
  const std::optional<std::set<NodeId>> authorized_;
  std::map<NodeId, Instant> expiries_;           // of each node's latest certificate
  std::vector<std::set<NodeId>> authenticated_;  // by proxy
};

}  // namespace orrery
