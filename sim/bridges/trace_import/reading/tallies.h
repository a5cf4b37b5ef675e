// Counts what reading and cleaning leave out, guess or correct.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "bridges/trace_import/spans.h"

namespace orrery::trace_import {

enum class Mess : std::uint8_t {
  cut_files,
  empty_files,
  other_values,
  // The following count spans that are left out.
  cut_spans,
  invalid_spans,
  duplicates,
  unfinished,
  parent_loops,
  too_deep,
  orphans,
  health_checks,
  telemetry,
  streams,
  polls,
  settlements,
  // The following are guesses that decide the number of calls, in place of the count of their spans.
  missing_kinds,
  named_queries,
  merged_requests,
  shared_clients,
  implied_messages,
  continued_traces,
  batches,
  // The following are other guesses.
  reattached,
  orphan_entries,
  lost_context,
  inner_entries,
  foreign_clients,
  unanswered,
  split_addresses,
  merged_addresses,
  client_errors,
  // The following are corrections.
  sampled,
  rate_limited,
  skewed,
  doubled,
  internal,
  placeholders,
};

constexpr bool is_guess(Mess mess) { return mess >= Mess::missing_kinds && mess < Mess::sampled; }

// The guesses on which one call rests.
class Guesses {
 public:
  void add(Mess guess) { bits_ |= bit(guess); }
  void add(Guesses others) { bits_ |= others.bits_; }
  void remove(Mess guess) { bits_ &= ~bit(guess); }
  bool decide_count() const { return (bits_ & (bit(Mess::reattached) - 1)) != 0; }
  std::vector<Mess> all() const;

 private:
  static std::uint32_t bit(Mess guess) {
    return 1U << (static_cast<unsigned>(guess) - static_cast<unsigned>(Mess::missing_kinds));
  }

  std::uint32_t bits_ = 0;
};

class Tallies {
 public:
  void add(Mess mess, std::int64_t count = 1) { counts_[static_cast<std::size_t>(mess)] += count; }
  // Says which call or operation some of the count concerns.
  void name(Mess mess, const std::string& name, std::int64_t count = 1);

  std::int64_t spans_left_out() const;
  // Appends those that are not zero, in the order of Mess.
  void append_to(std::vector<Tally>& list) const;

 private:
  std::int64_t operator[](Mess mess) const { return counts_[static_cast<std::size_t>(mess)]; }

  static constexpr std::size_t kKinds = static_cast<std::size_t>(Mess::placeholders) + 1;
  std::array<std::int64_t, kKinds> counts_ = {};
  std::array<std::map<std::string, std::int64_t>, kKinds> names_;
};

// "web → cart: List". An empty caller or operation is omitted.
std::string call_name(std::string_view caller, std::string_view service, std::string_view operation);

}  // namespace orrery::trace_import
