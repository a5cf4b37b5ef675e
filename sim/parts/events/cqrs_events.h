// What the read side shows of itself.
#pragma once

#include <cstdint>

#include "base/core/context.h"
#include "parts/data/log_capture.h"
#include "parts/protocol/operation.h"

namespace orrery::cqrs {

// Events of the source that are not in the view yet, as far as the read model knows.
inline constexpr Field kBehind{"behind", ValueType::integer, {}, Shown::as_load, "{} behind"};
// Positions that it has passed, and at which it still expects something.
inline constexpr Field kHoles{"holes"};

struct Projected {
  NodeId source = kNoNode;
  // How many changes of the entity the view has taken in. Of a message without a version: how often it was applied.
  std::int64_t changes = 0;
  std::int64_t key = 0;
  std::int64_t version = 0;  // at the source; 0 if the message has none
  ORRERY_FIELDS(source, changes, key, version);
};
// A change is in the view.
inline constexpr EventOf<Projected> kProjected{"projected", Tone::plain, Weight::detail,
                                               "applies version {version} of entity {key} from {source}"};
// The same of a view that is built anew and not served yet.
inline constexpr EventOf<Projected> kProjectedAnew{
    "projected_anew", Tone::plain, Weight::detail,
    "applies version {version} of entity {key} to the view being rebuilt"};
// After a restart: a change of the last batch is on the disk. The crash may have preceded its `projected`.
inline constexpr EventOf<Projected> kRecovered{"change_recovered", Tone::plain, Weight::detail,
                                               "finds version {version} of entity {key} in its recovered view"};

struct MessageSuperseded {
  NodeId client = kNoNode;
  OperationNumber operation = 0;
  std::int64_t key = 0;
  bool is_increment = false;  // such as a deposit, which a later version does not replace
  ORRERY_FIELDS(client, operation, key, is_increment);
};
// A view ignores a publisher's message, because it has this or a later version of the key.
inline constexpr EventOf<MessageSuperseded> kSuperseded{
    "message_superseded", Tone::plain, Weight::detail,
    "ignores {client}'s message {operation}: it has this or a later version of key {key}"};

struct FedBy {
  // The first node of a store whose changes reach the topic, or of a broker that has publishers.
  NodeId origin = kNoNode;
  bool is_broker = false;
  ORRERY_FIELDS(origin, is_broker, _, _);
};
// A read model or relay that reads a topic starts.
inline constexpr EventOf<FedBy> kFedBy{"fed_by", Tone::plain, Weight::detail,
                                       "expects changes that originate at {origin}"};

struct ProjectionResumed {
  NodeId source = kNoNode;
  std::int64_t position = 0;  // summed over the partitions
  ORRERY_FIELDS(source, position, _, _);
};
// After a crash the view goes on where its checkpoint says.
inline constexpr EventOf<ProjectionResumed> kResumed{"projection_resumed", Tone::plain, Weight::story,
                                                     "resumes from its checkpoint at position {position}"};

struct ViewTooOld {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  std::int64_t view_version = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(caller, operation, view_version, client);
};
// A reader asked for a version that the view does not have yet.
inline constexpr EventOf<ViewTooOld> kTooOld{"view_too_old", Tone::undecided, Weight::detail,
                                             "is too stale for operation {operation}: has only version {view_version}"};

// A view is built anew from the first event on, beside the one that is served.
inline constexpr EventOf<> kRebuildBegan{"rebuild_began", Tone::undecided, Weight::story,
                                         "starts rebuilding its view while serving the old one"};

struct RebuildEnded {
  std::int64_t position = 0;
  std::int64_t replaced_position = 0;  // of the view that was served until now
  ORRERY_FIELDS(_, position, replaced_position, _);
};
inline constexpr EventOf<RebuildEnded> kRebuildEnded{"rebuild_ended", Tone::serving, Weight::story,
                                                     "switches to the rebuilt view at position {position}"};

struct AskedElsewhere {
  NodeId view = kNoNode;  // that was asked
  OperationNumber operation = 0;
  std::int64_t view_version = 0;
  NodeId client = kNoNode;
  ORRERY_FIELDS(view, operation, view_version, client);
};
// The router sent a read elsewhere, because the view was too old.
inline constexpr EventOf<AskedElsewhere> kAskedElsewhere{"read_elsewhere", Tone::undecided, Weight::detail,
                                                         "reroutes operation {operation}: {view} is stale"};

struct RelayBegan {
  NodeId store = kNoNode;
  NodeId topic = kNoNode;  // its first node
  ORRERY_FIELDS(store, topic, _, _);
};
inline constexpr EventOf<RelayBegan> kRelayBegan{"relay_began", Tone::plain, Weight::detail,
                                                 "starts relaying changes from {store}"};

struct LogReadConfirmed {
  NodeId store = kNoNode;
  std::int64_t position = 0;
  std::int64_t saved_position = 0;  // on the disk of the relay
  ORRERY_FIELDS(store, position, saved_position, _);
};
// A relay lets the store delete what it has read.
inline constexpr EventOf<LogReadConfirmed> kReadConfirmed{
    "read_confirmed", Tone::plain, Weight::detail,
    "confirms that {store} may delete its log before position {position}"};
inline constexpr auto kPositionGone = kLogPositionGone;

inline constexpr Name kRebuild{"rebuild"};  // an operator's order

}  // namespace orrery::cqrs
