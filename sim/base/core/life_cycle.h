// What the engine records about the end of a process, admin commands that do not take effect at once, and links.
#pragma once

#include <cstdint>
#include <string_view>

#include "base/core/observed.h"

namespace orrery::life_cycle {

// Follows the name of the node.
constexpr std::string_view end_text(End end) {
  switch (end) {
    case End::kill: return "is killed";
    case End::stop: return "has drained and exits";
    case End::forced: return "is killed before it has drained";
    case End::error: return "exits with an error";
    case End::crash: break;
  }
  return "crashes";
}

// At the start of the run, before any node starts.
inline constexpr EventOf<> kStartDelayed{"start_delayed", Tone::plain, Weight::detail, "does not start yet"};
inline constexpr EventOf<> kStopping{"stopping", Tone::undecided, Weight::story, "begins a graceful shutdown"};
// The description of these two holds the items "command" and "reason".
inline constexpr EventOf<> kCommandPostponed{"command_postponed", Tone::undecided, Weight::story,
                                             "cannot receive an admin command until it runs again"};
inline constexpr EventOf<> kCommandRejected{"command_rejected", Tone::failing, Weight::story,
                                            "rejects an admin command"};

// The node and the receiver are the pair with most bytes waiting when the link became saturated.
struct LinkUtilised {
  NodeId receiver = kNoNode;
  NameId link = kNoName;
  std::int64_t utilisation_percent = 0;
  ORRERY_FIELDS(receiver, link, utilisation_percent, _);
};
inline constexpr EventOf<LinkUtilised> kLinkSaturated{"link_saturated", Tone::slow, Weight::story,
                                                      "sends to {receiver} over the saturated link {link}"};
inline constexpr EventOf<LinkUtilised> kLinkRecovered{"link_recovered", Tone::serving, Weight::story,
                                                      "has spare bandwidth on the link {link} again"};

inline constexpr DomainEvent kEvents[] = {kStartDelayed,    kStopping,      kCommandPostponed,
                                          kCommandRejected, kLinkSaturated, kLinkRecovered};

}  // namespace orrery::life_cycle
