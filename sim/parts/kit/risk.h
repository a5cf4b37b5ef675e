// The settings and faults by which a group on the path of a write can lose it.
#pragma once

#include <cstdint>
#include <string_view>

namespace orrery {

// What the ledger sees of a loss.
enum class LossCause : std::uint8_t {
  erased,         // a store applied the write and no longer holds it
  shadowed,       // an earlier write has a later timestamp
  left_behind,    // only a store that no longer serves the key holds it
  fallback,       // a fallback acknowledged it, and it never reached the store
  never_written,  // the same without a fallback, which no setting allows
  unpublished,    // it was committed, and never given to the broker
  discarded,      // the consumer gave it up
  gone,           // the source no longer has it for the consumer
  passed,         // the source has it, and the consumer is past its position
  taken,          // the outbox has it marked as sent
  view_erased,    // a view had it, and cannot read it again
  letter_erased,  // the consumer set it aside, and the dead letter no longer exists
};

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
  int rank;                   // of the risks that apply, the lowest explains the loss; among equals, the first declared
  std::string_view event;     // that this group has recorded, or the source if it is no crash; empty: none is needed
  std::string_view setting;   // empty: none
  std::string_view value;     // empty: any
  std::string_view happened;  // to the write; "by NODE at TIME" follows if there is an event
  std::string_view text;      // follows the group's name; a finding omits the [end in brackets]
  bool is_at_most_once = false;
  When when = When::later;
  // As SettingCondition::needs, of the source of a write that is `gone`, or the consumer that `passed` it; empty:
  // nothing.
  std::string_view needs = {};
};

}  // namespace orrery
