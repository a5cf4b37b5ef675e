// A run draws each time independently, but the times of one real request tend to be long or short together. Where
// that would shift the median, a handler gets one branch for its faster requests and one for its slower ones.
// It also gets a branch for each path to a dependency that a run would otherwise miss; see reach.h.
#pragma once

#include <string_view>
#include <vector>

#include "bridges/trace_import/model/reach.h"
#include "bridges/trace_import/model/requests.h"
#include "bridges/trace_import/model/shape.h"

namespace orrery::trace_import::model {

struct Branch {
  Shape shape;
  Times own_times;           // of each request: its latency without the time that the shape takes
  std::int64_t latency = 0;  // the median
  std::string_view speed;    // "fast" or "slow"; empty if it has both halves
  TextId dependency = 0;     // the service that the branches reach on different paths
};

// `splits` is passed to find_shape(); with 0, there are no halves. The shapes point into the requests.
std::vector<Branch> find_branches(std::vector<Request>& requests, const Dependencies& required, int splits);

}  // namespace orrery::trace_import::model
