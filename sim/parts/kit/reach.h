// What a request reaches. Only this code and call_cycles.h follow calls from group to group.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "parts/kit/client_records.h"

namespace orrery {

struct GroupSpec;
struct Link;

// The keys that take a path: those in all of its shares.
using KeyPath = std::vector<KeyShare>;

// How one request to a server, or one operation of any other group, affects `group`. The defaults describe the group
// that has the request itself.
struct Reach {
  const GroupSpec* group = nullptr;
  std::int32_t depth = 0;  // number of links on the longest path; 0 for the group itself

  // Upper bounds, without retries. Those of the group itself include the callbacks that it gets.
  std::int64_t requests_max = 1;
  std::int64_t writes_max = 1;  // of these requests, if the original one is a write

  // On some path, the operation arrives unchanged and no store has executed it before.
  bool is_forwarded = true;
  std::int32_t derivations = 0;  // most servers on such a path that derive a new idempotency key
  // On some path, a read or a write is known to arrive unchanged, even if a store has executed it too.
  bool gets_reads = true, gets_writes = true;
  bool is_written_on_success = true;  // a write cannot succeed unless it has succeeded there

  std::vector<KeyPath> result_paths = {{}};  // on which the result of `group` becomes the response

  // The first place of each sort where the requester's history stops being that of `group`; nullptr if there is none.
  const Link* stale_at = nullptr;         // a cache, a fallback or a copy may respond instead
  const Link* hidden_write_at = nullptr;  // it carries writes that appear in no history
  const Link* hidden_read_at = nullptr;   // it carries reads whose results reach no client
  const GroupSpec* split_by = nullptr;    // it divides the requests for one key between `group` and another
};

// For GroupSpec::reach. The targets of the group's links must have theirs.
std::vector<Reach> compute_reach(const GroupSpec& group);
// The same for each group of a cycle without recursion (parts/kit/call_cycles.h). Within the cycle, a request takes
// only the calls of its operation.
std::vector<std::vector<Reach>> compute_cycle_reach(std::span<const GroupSpec* const> cycle);

// These give nullptr, or a Reach without a group, if no request gets to `target`.
const Reach* find_reach(const GroupSpec& from, const GroupSpec& target);
Reach reach_over(const Link& call, const GroupSpec& target);
// Requests get from `from` to another group `target`, and no calls lead back. This order has no cycles.
bool is_downstream(const GroupSpec& from, const GroupSpec& target);

// Visits each group that gets a request, as far as its operation is known, if `group` gets this one; also `group`
// itself. `is_certain`: the first request cannot succeed without it, and it has the same origin.
using RequestVisitor = std::function<void(const GroupSpec& target, Name operation, bool is_certain)>;
void for_each_request(const GroupSpec& group, Name operation, const RequestVisitor& visit);

// The link forwards the request to a store or a view, before any commit.
bool is_data_call(const Link& link);
const Link* first_data_call(const GroupSpec& server);  // nullptr if there is none
// Whether the result of the call becomes the caller's response, or the outcome of its operation.
bool returns_result(const Link& link);

// The groups that execute the requests sent to `group`: itself, or those that it forwards them to. Nearest first.
std::vector<const GroupSpec*> stores_behind(const GroupSpec& group);
// Whether there is such a group, and each of them supports the operation.
bool supports(const GroupSpec& group, Name operation);
// The group is a store or a view, or forwards to one.
bool leads_to_data(const GroupSpec& group);
// The group is a broker, or a proxy in front of brokers. A service that publishes does work of its own, and is neither.
bool leads_to_brokers(const GroupSpec& group);

}  // namespace orrery
