// The fuzzer's default budgets and the kinds of fault that it draws.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "base/core/name.h"

namespace orrery::fuzz {

inline constexpr std::uint64_t kDefaultRuns = 200;
inline constexpr std::size_t kShrinkRuns = 400;

// The general faults, each with its weight.
inline constexpr std::pair<Name, std::uint64_t> kGeneralKinds[] = {
    {"crash", 6}, {"kill", 2},      {"stop", 1},     {"rolling-restart", 1}, {"pause", 3},
    {"slow", 1},  {"stall", 1},     {"overload", 1}, {"outage", 2},          {"skew", 1},
    {"drift", 1}, {"isolate", 3},   {"bridge", 1},   {"partition", 3},       {"loss", 2},
    {"delay", 3}, {"duplicate", 3}, {"reorder", 1},  {"bandwidth", 1}};

// Every kind that the fuzzer can draw in some scenario: the general faults and the admin commands.
std::vector<std::string_view> fault_kind_names();

}  // namespace orrery::fuzz
