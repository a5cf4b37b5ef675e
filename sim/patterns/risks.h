// The settings and faults that give up a guarantee. The ledger explains a loss by the first row that applies.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "services/metrics/data_report.h"

namespace orrery {

struct Risk {
  // Beside the names of events.
  static constexpr std::string_view kCrash = "crashed", kDiskLost = "restarted";

  enum class When : std::uint8_t {
    later,       // the event follows the start of the write
    expired,     // it follows by at least the setting's duration
    around,      // it follows, or else is the latest before the write
    on_the_way,  // the write need not have reached its store or broker
  };

  LossCause cause;
  std::string_view kind;      // of a group on the write's path; empty: any
  std::string_view event;     // that this group has recorded, or the source if it is no crash; empty: none is needed
  std::string_view setting;   // empty: none
  std::string_view value;     // empty: any
  std::string_view happened;  // to the write; "by NODE at TIME" follows if there is an event
  std::string_view text;      // follows the group's name
  bool is_at_most_once = false;
  When when = When::later;
  std::string_view reader = {};  // the kind of consumer that it can affect; empty: any
};

std::span<const Risk> risks();

// An expectation that one of these is violated, or a bound on one of these metrics, expects a loss at its groups.
std::span<const std::string_view> loss_invariants();
std::span<const std::string_view> loss_metrics();
// The same for keys that differ from their source.
std::span<const std::string_view> difference_invariants();
std::span<const std::string_view> difference_metrics();
// These say that their group applies no write twice.
std::span<const std::string_view> once_invariants();
// The invariant whose violation at a group entails that of this one; empty if there is none. A scenario that expects
// the former need not list both.
std::string_view cause_of_invariant(std::string_view invariant);

}  // namespace orrery
