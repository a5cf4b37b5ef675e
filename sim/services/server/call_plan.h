// The order in which a service makes its calls for one request, and the role of each call.
#pragma once

#include <cstddef>
#include <vector>

#include "core/parameters.h"

namespace orrery {

struct CallPlan {
  struct Step {
    std::size_t caller = 0;   // position under `calls`
    std::int64_t number = 0;  // distinguishes the idempotency keys of one request's calls
    bool publishes = false;   // the call goes to a broker
    bool holds_data = false;  // the response carries this call's result
  };

  explicit CallPlan(const ParameterValues& values);

  // First the calls before the commit, then those after it. A service without data has committed once the former have
  // succeeded, and publishes after that. With `calling: by-key` a request makes only one of the steps.
  std::vector<Step> steps;
  std::size_t before_commit = 0;  // number of steps
  bool has_data_call = false;
};

}  // namespace orrery
