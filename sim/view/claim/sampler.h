// Computes a claim's values with the metric's own Measure, as if the run had ended at each of their instants.
#pragma once

#include <functional>
#include <memory>

#include "run/metrics.h"
#include "view/claim/claim.h"

namespace orrery::scene {

// The sink fills in the values and their step. A trailing window is that of `like`, or else one that suits the traffic.
// All but the query must outlive the sink.
std::unique_ptr<Sink> make_sampler(Claim& claim, const MetricQuery& query, std::size_t node_count, const Claim* like,
                                   const std::function<bool()>& goes_on);

// Like read_claim(), for a file that this thread has open, and whose events may be cached.
tl::expected<Claim, std::string> measure_claim(const run_file::RunFile& file, const Claim* like,
                                               const std::function<bool()>& goes_on, const Precedent& precedent = {});

}  // namespace orrery::scene
