// The invariants and metrics by which a scenario says that it expects damage to its data.
#pragma once

#include <span>
#include <string_view>

#include "parts/kit/metric.h"

namespace orrery {

// An expectation that one of these is violated, or a bound on one of these metrics, expects a loss at its groups.
std::span<const std::string_view> loss_invariants();
std::span<const std::string_view> loss_metrics();
// The same for keys that differ from their source.
std::span<const std::string_view> difference_invariants();
std::span<const std::string_view> difference_metrics();
// A protocol's own promise that it executes no request twice.
std::string_view once_invariant();
// The writes of a deposed leader.
std::string_view stale_write_metric();
std::string_view stale_write_invariant();
// These measure the time without a leader, including that of ordinary elections.
std::span<const std::string_view> leaderless_metrics();
// Whether a bound on it can allow damage or an outage.
bool can_allow_harm(const Metric& metric);
// The invariant whose violation at a group entails that of this one; empty if there is none. A scenario that expects
// the former need not list both.
std::string_view cause_of_invariant(std::string_view invariant);

}  // namespace orrery
