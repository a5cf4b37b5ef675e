// What the engine records about the end of a process, admin commands that do not take effect at once, and links.
#pragma once

#include <cstdint>
#include <string_view>

#include "base/core/observed.h"

namespace orrery::life_cycle {

// Record::c of RecordKind::crashed.
enum class End : std::uint8_t {
  crash,   // the machine failed
  kill,    // the process died
  stop,    // it drained and exited
  forced,  // it was still draining when its time ran out
  error,   // it exited with an error
};

// Follows the name of the node.
constexpr std::string_view end_text(std::int64_t end) {
  switch (static_cast<End>(end)) {
    case End::kill: return "is killed";
    case End::stop: return "has drained and exits";
    case End::forced: return "is killed before it has drained";
    case End::error: return "exits with an error";
    case End::crash: break;
  }
  return "crashes";
}

// At the start of the run, before any node starts.
inline constexpr DomainEvent kStartDelayed{"start_delayed", Tone::plain, Weight::detail, "does not start yet"};
inline constexpr DomainEvent kStopping{"stopping", Tone::undecided, Weight::story, "begins a graceful shutdown"};
// The description of these two holds the items "command" and "reason".
inline constexpr DomainEvent kCommandPostponed{"command_postponed", Tone::undecided, Weight::story,
                                               "cannot receive an admin command until it runs again"};
inline constexpr DomainEvent kCommandRejected{"command_rejected", Tone::failing, Weight::story,
                                              "rejects an admin command"};
// The node and the peer are the pair with most bytes waiting when the link became saturated. a: the NameId of the
// link's name, b: its utilisation in percent.
inline constexpr DomainEvent kLinkSaturated{"link_saturated", Tone::slow, Weight::story,
                                            "sends to {peer} over the saturated link {link}"};
inline constexpr DomainEvent kLinkRecovered{"link_recovered", Tone::serving, Weight::story,
                                            "has spare bandwidth on the link {link} again"};
inline constexpr DomainEvent kEvents[] = {kStartDelayed,    kStopping,      kCommandPostponed,
                                          kCommandRejected, kLinkSaturated, kLinkRecovered};

}  // namespace orrery::life_cycle
