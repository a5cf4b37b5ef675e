// The calls of a recording, grouped as the stages read them.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "bridges/trace_import/recording.h"

namespace orrery::trace_import {

struct IndexedCall {
  RecordedCall* call = nullptr;
  RecordedCall* parent = nullptr;  // null for a root
  RecordedTrace* trace = nullptr;
  std::size_t period = 0;
  std::int64_t origin = 0;  // the start of the period

  // Unlike a time since 1970, this fits a double.
  double since_origin(std::int64_t time) const { return static_cast<double>(time - origin); }
};

// In the order of the traces. The children of one parent are adjacent, in the order of their starts.
using IndexedCalls = std::span<const IndexedCall>;
using CallGroups = std::map<std::uint64_t, std::vector<IndexedCall>>;

struct CallIndex {
  CallGroups by_callee;
  CallGroups by_edge;  // by caller and callee; a topic's deliveries are not calls
};

CallIndex index_calls(Recording& recording);

constexpr std::uint64_t pair_key(std::uint64_t high, std::uint32_t low) { return high << 32 | low; }

CallGroups group_by_operation(IndexedCalls calls);
std::vector<IndexedCalls> split_by_period(IndexedCalls calls);
std::vector<IndexedCalls> split_by_parent(IndexedCalls calls);

bool is_sampled(IndexedCalls calls);

inline bool has_failed(const RecordedCall& call) { return call.status != Status::ok; }
bool has_failed_child(const RecordedCall& call);

// The nanoseconds until both sides have finished, without those in which the callee waited for its own calls.
std::int64_t exclusive_time(const RecordedCall& call);

}  // namespace orrery::trace_import
