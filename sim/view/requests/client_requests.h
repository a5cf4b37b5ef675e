// The requests of all clients of a run, and which of their responses are stale or violate an invariant.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "parts/metrics/read_ages.h"
#include "run/run_file/run_file.h"
#include "scenario/scenario.h"
#include "view/requests/history.h"

namespace orrery::requests {

// The scenario owns it. nullptr without one.
const SystemGraph* system_in(const std::optional<Scenario>& scenario);

class ClientRequests {
 public:
  // Without the system, all clients count as users of one store. May throw SqliteError.
  ClientRequests(const run_file::RunFile& file, const SystemGraph* system);

  // In the order of invocation.
  const std::vector<Access>& all() const { return all_; }
  // The request that this event begins or ends; nullptr if there is none.
  const Access* find(RecordId event) const;
  // The request, and all others on the same key of the same store.
  std::vector<Access> history_of(const Access& request) const;
  // nullptr unless the response is stale.
  const ReadAge* staleness_of(const Access& request) const;
  // The response violates the invariant `linearizability`.
  bool is_impossible(const Access& request) const;

 private:
  std::uint32_t store_of(NodeId client) const { return index(client) < stores_.size() ? stores_[index(client)] : 0; }

  std::vector<std::uint32_t> stores_;  // by node
  std::vector<Access> all_;
  std::map<RecordId, ReadAge> stale_;  // by response
  std::vector<RecordId> impossible_;
};

}  // namespace orrery::requests
