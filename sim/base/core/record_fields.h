// The fields of each RecordKind but `event`. A reader gets them with Record::as.
#pragma once

#include <cstdint>

#include "base/core/fields.h"

namespace orrery {

// How the values of a `state` Record are to be read.
// NOLINTNEXTLINE(performance-enum-size): any word of a stored Record must be a valid value.
enum class ValueType : std::int64_t { integer = 0, name = 1, node = 2, duration = 3, instant = 4, boolean = 5 };

namespace life_cycle {
// How a process has ended.
enum class End : std::uint8_t {
  crash,   // the machine failed
  kill,    // the process died
  stop,    // it drained and exited
  forced,  // it was still draining when its time ran out
  error,   // it exited with an error
};
}  // namespace life_cycle

namespace records {

// The Record's name is that of the message, and its node is the addressee.
struct Delivered {
  NodeId sender = kNoNode;
  Instant sent = {};
  std::int64_t bytes = 0;
  std::int64_t number = 0;  // of the message
  ORRERY_FIELDS(sender, sent, bytes, number);
};
struct Dropped {
  NodeId sender = kNoNode;
  Instant sent = {};
  std::int64_t bytes = 0;
  NameId reason = kNoName;  // a drop_reason
  ORRERY_FIELDS(sender, sent, bytes, reason);
};
// A stream was given up.
struct Reset {
  NodeId other_end = kNoNode;
  bool is_refused = false;
  ORRERY_FIELDS(other_end, is_refused, _, _);
};
struct TimerFired {
  Instant set = {};
  std::uint64_t number = 0;  // of the timer
  ORRERY_FIELDS(_, set, _, number);
};
struct Crashed {
  std::int64_t writes_kept = 0, writes_lost = 0;  // of those since the last sync
  life_cycle::End end = life_cycle::End::crash;
  ORRERY_FIELDS(_, writes_kept, writes_lost, end);
};
struct Restarted {
  bool has_disk = false;
  ORRERY_FIELDS(_, has_disk, _, _);
};
struct Resumed {
  std::int64_t deferred = 0;  // events, during the pause
  ORRERY_FIELDS(_, deferred, _, _);
};
// Of fault_began and fault_ended. The Record's name is the fault's id.
struct Fault {
  NodeId first_hit = kNoNode;
  NameId verb = kNoName;
  std::int64_t nodes_hit = 0;
  ORRERY_FIELDS(first_hit, verb, nodes_hit, _);
};
// An admin command, or `configure`, reaches a node.
struct Ordered {
  NodeId subject = kNoNode;
  std::int64_t value = 0;
  ORRERY_FIELDS(subject, value, _, _);
};
// The Record's name is that of the node's field.
struct State {
  std::int64_t value = 0, previous = 0;
  ValueType type = ValueType::integer;
  ORRERY_FIELDS(_, value, previous, type);
};
struct Synced {
  Instant asked = {};
  std::int64_t writes = 0;  // that it covers
  ORRERY_FIELDS(_, asked, writes, _);
};
// Computing or bulk disk work has ended.
struct Worked {
  Instant asked = {};
  bool is_done = false;  // and has not failed
  ORRERY_FIELDS(_, asked, is_done, _);
};
// What all kinds that are is_traffic() share: when the message was sent, the timer set, or the work asked for.
struct Traffic {
  Instant began = {};
  ORRERY_FIELDS(_, began, _, _);
};
// A client's operation begins. The Record's name is that of the operation.
struct Invoked {
  NodeId target = kNoNode;  // only of a client with several targets
  std::int64_t operation = 0, key = 0, value = 0;
  ORRERY_FIELDS(target, operation, key, value);
};
// Of ok, failed and info.
struct Completed {
  std::int64_t operation = 0, version = 0, value = 0;
  ORRERY_FIELDS(_, operation, version, value);
};
// What all kinds that are is_of_operation() share.
struct OfOperation {
  std::int64_t operation = 0;
  ORRERY_FIELDS(_, operation, _, _);
};

}  // namespace records
}  // namespace orrery
