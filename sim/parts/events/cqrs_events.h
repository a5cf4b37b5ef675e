// What the read side shows of itself.
#pragma once

#include "base/core/context.h"
#include "parts/data/log_capture.h"

namespace orrery::cqrs {

// Events of the source that are not in the view yet, as far as the read model knows.
inline constexpr Field kBehind{"behind", ValueType::integer, {}, Shown::as_load, "{} behind"};
// Positions that it has passed, and at which it still expects something.
inline constexpr Field kHoles{"holes"};

// A change is in the view. peer: its source, a: how many changes of the entity the view has taken in, b: the entity, c:
// its version at the source. A message without a version has c = 0, and a is how often that message was applied.
inline constexpr DomainEvent kProjected{"projected", Tone::plain, Weight::detail,
                                        "applies version {version} of entity {b} from {peer}"};
// The same of a view that is built anew and not served yet.
inline constexpr DomainEvent kProjectedAnew{"projected_anew", Tone::plain, Weight::detail,
                                            "applies version {version} of entity {b} to the view being rebuilt"};
// After a restart: a change of the last batch is on the disk. The crash may have preceded its `projected`. As
// projected.
inline constexpr DomainEvent kRecovered{"change_recovered", Tone::plain, Weight::detail,
                                        "finds version {version} of entity {b} in its recovered view"};
// A view ignores a publisher's message, because it has this or a later version of the key. peer: the client, a: its
// operation, b: the key, c: 1 if the event is an increment, such as a deposit, which a later version does not replace.
inline constexpr DomainEvent kSuperseded{"message_superseded", Tone::plain, Weight::detail,
                                         "ignores {peer}'s message {op}: it has this or a later version of key {b}"};
// A read model or relay that reads a topic starts. peer: the first node of a store whose changes reach that topic, or,
// with a = 1, of a broker that has publishers.
inline constexpr DomainEvent kFedBy{"fed_by", Tone::plain, Weight::detail, "expects changes that originate at {peer}"};
// After a crash the view goes on where its checkpoint says. a: the position, summed over the partitions.
inline constexpr DomainEvent kResumed{"projection_resumed", Tone::plain, Weight::story,
                                      "resumes from its checkpoint at position {a}"};
// A reader asked for a version that the view does not have yet. peer: who asks, a: the number of the operation, b: the
// version that there is, c: the client.
inline constexpr DomainEvent kTooOld{"view_too_old", Tone::undecided, Weight::detail,
                                     "is too stale for operation {op}: has only version {b}"};
// A view is built anew from the first event on, beside the one that is served; and takes its place. a: its position, b:
// that of the one it replaces.
inline constexpr DomainEvent kRebuildBegan{"rebuild_began", Tone::undecided, Weight::story,
                                           "starts rebuilding its view while serving the old one"};
inline constexpr DomainEvent kRebuildEnded{"rebuild_ended", Tone::serving, Weight::story,
                                           "switches to the rebuilt view at position {a}"};
// The router sent a read elsewhere, because the view was too old. peer: who was asked, a: the number of the operation.
inline constexpr DomainEvent kAskedElsewhere{"read_elsewhere", Tone::undecided, Weight::detail,
                                             "reroutes operation {op}: {peer} is stale"};

// A relay begins. peer: the store whose changes it passes on, a: the first node of the topic.
inline constexpr DomainEvent kRelayBegan{"relay_began", Tone::plain, Weight::detail,
                                         "starts relaying changes from {peer}"};
// A relay lets the store delete what it has read. peer: the store, a: up to which position, b: the position that the
// relay has on its disk.
inline constexpr DomainEvent kReadConfirmed{"read_confirmed", Tone::plain, Weight::detail,
                                            "confirms that {peer} may delete its log before position {a}"};
inline constexpr DomainEvent kPositionGone = kLogPositionGone;

inline constexpr Name kRebuild{"rebuild"};  // an operator's order

}  // namespace orrery::cqrs
