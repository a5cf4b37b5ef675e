// Groups may call each other in a cycle, as with a callback, as long as no operation leads back to itself.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "parts/kit/system_graph.h"

namespace orrery {

// Code that follows a request recurses once for each call.
inline constexpr std::size_t kNestedCallsMax = 1000;

// A request that a server can send while it handles another.
struct NestedRequest {
  const Link* link = nullptr;
  Name operation = {};                      // empty: any
  std::int64_t times = 1;                   // at most
  const steps::Handler* handler = nullptr;  // these two are nullptr for a group without `handles`
  const steps::Step* step = nullptr;
};

// An empty operation stands for any, and gives the requests of all handlers. Chances are ignored.
std::vector<NestedRequest> nested_requests(const GroupSpec& server, Name operation);

// The strongly connected components of the links that carry requests. Each comes after those that it calls.
std::vector<SystemGraph::Groups> call_components(std::span<const GroupSpec> groups);

// A chain of requests within one cycle of groups. Its last request causes the first again, or else the chain is longer
// than kNestedCallsMax. Empty if there is no such chain.
std::vector<NestedRequest> find_recursion(const SystemGraph::Groups& cycle);

}  // namespace orrery
