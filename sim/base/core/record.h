// Everything that happens in a run is a Record; everything downstream of the engine is a sink of the one stream of
// them.
#pragma once

#include <bit>
#include <cstdint>
#include <string_view>
#include <type_traits>

#include "base/core/ids.h"
#include "base/core/name.h"
#include "base/core/record_fields.h"
#include "base/core/time.h"

namespace orrery {

// The value of each kind is the hash of its text (record_kind_text), so that adding a kind changes no other.
// record_fields.h declares what each kind holds.
enum class RecordKind : std::uint32_t {
  delivered = hash32("delivered"),
  dropped = hash32("dropped"),
  reset = hash32("reset"),
  timer_fired = hash32("timer_fired"),
  started = hash32("started"),  // a node starts for the first time; name: its kind
  crashed = hash32("crashed"),
  restarted = hash32("restarted"),
  paused = hash32("paused"),
  resumed = hash32("resumed"),
  fault_began = hash32("fault_began"),
  fault_ended = hash32("fault_ended"),
  ordered = hash32("ordered"),
  state = hash32("state"),
  event = hash32("event"),  // a domain event, with the fields that its EventOf declares
  synced = hash32("synced"),
  worked = hash32("worked"),
  invoked = hash32("invoked"),
  ok = hash32("ok"),          // the operation took effect
  failed = hash32("failed"),  // it did not take effect
  info = hash32("info"),      // nobody knows whether it took effect (Jepsen's :info); a crash ends open ones so, too
};
std::string_view record_kind_text(RecordKind kind);  // "?" for a number that is no kind

// The bulk of every run, by which nothing changes but through the handler that it calls.
constexpr bool is_traffic(RecordKind kind) {
  return kind == RecordKind::delivered || kind == RecordKind::timer_fired || kind == RecordKind::dropped ||
         kind == RecordKind::synced || kind == RecordKind::worked;
}

constexpr bool ends_operation(RecordKind kind) {
  return kind == RecordKind::ok || kind == RecordKind::failed || kind == RecordKind::info;
}
constexpr bool is_of_operation(RecordKind kind) { return kind == RecordKind::invoked || ends_operation(kind); }

struct Record {
  Instant time;
  RecordId id;     // 1, 2, 3 ... in the order in which things happened
  RecordId cause;  // the Record of the event whose handler produced this one
  RecordKind kind;
  NodeId node = kNoNode;
  NameId name = kNoName;
  NodeId peer = kNoNode;
  std::int64_t a = 0, b = 0, c = 0;  // only for base, and for code that stores or copies a Record

  constexpr RecordWords words() const { return {index(peer), a, b, c}; }
  // The caller knows that the Record has these fields.
  template <HasFields Fields>
  constexpr Fields as() const {
    Fields read;
    read.read_words(words());
    return read;
  }
};
static_assert(sizeof(Record) == 64 && std::is_trivially_copyable_v<Record>);
static_assert(std::has_unique_object_representations_v<Record>, "a Record is hashed byte by byte: no padding");
static_assert(std::endian::native == std::endian::little, "fingerprints are defined over little-endian Records");

constexpr std::uint64_t operation_key(NodeId client, std::uint64_t operation) {
  constexpr int kNodeBits = 20;
  return operation << kNodeBits | index(client);
}
// Of a client's Record whose first number is an operation.
constexpr std::uint64_t operation_key(const Record& record) {
  return operation_key(record.node, static_cast<std::uint64_t>(record.a));
}

// Why a message never arrived (records::Dropped::reason).
namespace drop_reason {
inline constexpr Name loss{"loss"};                // the link lost it
inline constexpr Name partition{"partition"};      // it met a partition
inline constexpr Name node_down{"node-down"};      // the addressee was down when it arrived
inline constexpr Name sender_down{"sender-down"};  // its sender ended before it had sent all of it
inline constexpr Name link_down{"link-down"};      // a link of the route was off
inline constexpr Name reset{"connection-reset"};   // its stream was reset
inline constexpr Name buffer_full{"buffer-full"};  // a datagram found no room in a link's buffer
}  // namespace drop_reason

}  // namespace orrery
