// The request paths that lead to a group, and what they let clients observe of it.
#pragma once

#include <string>
#include <vector>

#include "parts/kit/client_records.h"
#include "parts/kit/system_graph.h"

namespace orrery {

// The operations of one call of a client group, as far as the target group's responses reach that client.
struct Observer {
  const GroupSpec* group = nullptr;
  const GroupSpec* called = nullptr;
  // A key is routed to the target if it is in all shares of any of these paths.
  std::vector<std::vector<KeyShare>> paths;
  bool reads_may_be_stale = false;

  bool has_key(std::int64_t key) const;
};

// Each text is the reason, and is empty where the case does not arise.
struct Ways {
  std::vector<Observer> observers;
  std::string stale_reads;    // a cache, a fallback or a read replica may answer instead
  std::string hidden_writes;  // the group is also written by requests that appear in no history
  std::string hidden_reads;   // it is read, but the results reach no client
  // A router that divides the requests for one key between this group and another.
  const GroupSpec* split_by = nullptr;

  // The observers' history is complete, and every response in it comes from the group.
  bool are_plain() const { return stale_reads.empty() && hidden_writes.empty() && split_by == nullptr; }
};

// For a router that keeps its stores in sync, such as a facade, the paths from it to those stores count too.
Ways ways_to(const SystemGraph& system, const GroupSpec& target);

}  // namespace orrery
