// Which endpoints each caller leaves out of its load balancing, and why. Findings and pictures read this decoder; the
// checker eligible-endpoints has its own. A state ends with its own event, or when the caller discards it:
//
//   crash               all states of the caller
//   policy update       its ejections and its panic mode
//   endpoint's removal  the ejection and the failed health check of that endpoint
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "parts/calls/caller_resets.h"
#include "parts/protocol/health_probe.h"

namespace orrery::calls {

class EndpointHistory {
 public:
  // The host of `panic` is an instance of the called group.
  enum class State : std::uint8_t { ejected, removed, unhealthy, panic };
  // It concerns the node of its Record.
  struct Change {
    State state;
    NodeId host;
    bool holds;
  };

  // It needs these events, and crashes.
  static std::vector<Name> events() {
    std::vector<Name> names{kHostUnlisted, kPoliciesSet};
    for (const Bounds& bounds : kBounds) names.insert(names.end(), {bounds.begins, bounds.ends});
    return names;
  }

  // Takes any Record, in order. A state can begin while it holds, because each process of a proxy has its own.
  std::vector<Change> follow(const Record& record) {
    std::vector<Change> changes;
    const NodeId host = record.as<OfEndpoint>().endpoint;
    const bool is_crash = record.kind == RecordKind::crashed;
    if (!is_crash && record.kind != RecordKind::event) return changes;
    for (const auto& [state, begins, ends] : kBounds) {
      const auto end = [&, ended = state](NodeId one) {
        if (hosts_[{record.node, ended}].erase(one) > 0) changes.push_back({ended, one, false});
      };
      // The Record does not name the callers that restart, so an update of one call ends the ejections of all.
      if (is_crash || (is_policy_update(record) && (state == State::ejected || state == State::panic))) {
        for (const NodeId one : std::set(hosts(record.node, state))) end(one);
      } else if (record.name == begins.id()) {
        hosts_[{record.node, state}].insert(host);
        changes.push_back({state, host, true});
      } else if (record.name == ends.id() ||
                 (is_endpoint_removal(record) && (state == State::ejected || state == State::unhealthy))) {
        end(host);
      }
    }
    return changes;
  }

  const std::set<NodeId>& hosts(NodeId caller, State state) const {
    const auto found = hosts_.find({caller, state});
    return found == hosts_.end() ? none_ : found->second;
  }

 private:
  struct Bounds {
    State state;
    Name begins, ends;
  };
  static constexpr std::array<Bounds, 4> kBounds{{{State::ejected, kHostEjected, kHostRestored},
                                                  {State::removed, kEndpointRemoved, kEndpointAdded},
                                                  {State::unhealthy, kCheckFailed, kCheckPassed},
                                                  {State::panic, kPanicBegan, kPanicEnded}}};

  std::map<std::pair<NodeId, State>, std::set<NodeId>> hosts_;  // by caller
  std::set<NodeId> none_;
};

}  // namespace orrery::calls
