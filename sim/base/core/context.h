// The only way in which protocol code reaches the world. A Context is valid for the node whose handler it was given to,
// and only while that handler runs.
#pragma once

#include <concepts>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/core/ids.h"
#include "base/core/load_sample.h"
#include "base/core/message.h"
#include "base/core/name.h"
#include "base/core/observed.h"
#include "base/core/random.h"
#include "base/core/record.h"
#include "base/core/storage.h"
#include "base/core/time.h"

namespace orrery {

class CallLog;        // base/core/call_log.h
class Journal;        // parts/data/journal.h
struct EndpointList;  // base/core/endpoint_list.h

// stream: ordered and reliable like TCP: retransmits what is lost, stalls over a partition, is reset after a timeout.
// datagram: each message on its own like UDP: may be lost, duplicated, reordered.
// transfer: a large message on a connection of its own. Like a datagram it can fail as a whole, but once it has begun
// its lost segments are retransmitted, and it waits rather than overflow a buffer.
enum class Transport : std::uint8_t { stream, datagram, transfer };

// What a node can be asked to do besides passing messages; carried out on SimGrid's resources.
enum class Work : std::uint8_t { compute, disk_read, disk_write };

// The outcome of a client operation, as in Jepsen's histories.
enum class Outcome : std::uint8_t { ok, failed, info };

// How a peer's machine answers the first segment of a TCP connection. Its kernel does so, even for a paused process.
struct ConnectReply {
  Duration round_trip = {};  // max(): no reply comes
  bool is_refused = false;
};

// The state of a caller's connections to a server with a limit.
struct ConnectionGrant {
  std::int64_t change = 0;  // opened, or closed if negative
  std::int64_t total = 0;   // open at the server, from all callers
  std::int64_t refused = 0;
};

// Why a node has lost its stream to a peer.
enum class ResetCause : std::uint8_t {
  closed,   // the peer's process has ended
  refusal,  // the peer's machine has no such process
  reboot,   // the peer's machine has restarted after a crash
  timeout,  // nothing got through for too long
};

class Context {
 public:
  virtual ~Context() = default;

  virtual NodeId self() const = 0;
  // The instances of a group of the scenario, in order; empty where there is no such group. They stay as they are, so
  // that a node may keep the span.
  virtual std::span<const NodeId> group(std::string_view name) const = 0;
  // The instances of the node's own group, itself included.
  virtual std::span<const NodeId> peers() const = 0;
  // The node's place among them, from 0: the ids of a group's instances follow one another.
  std::size_t position() const { return index(self()) - index(peers().front()); }
  // The zone or region in which a node runs; empty on a platform file. Valid for the whole run.
  virtual std::string_view zone(NodeId /*node*/) const { return {}; }
  // The instances of a group to which callers may send. nullptr if the group has no supervisor. Valid for the whole run.
  virtual const EndpointList* endpoints(std::string_view /*group*/) const { return nullptr; }

  // The node's own monotonic clock: starts at 0 with the run, drifts, never jumps.
  virtual Instant clock() const = 0;
  // The node's wall clock: the monotonic one plus a skew that may jump.
  virtual Instant wall_clock() const = 0;

  template <class M>
  requires Message<std::remove_cvref_t<M>>
  void send(NodeId to, M&& message, Transport transport = Transport::stream) {
    const Bytes size = orrery::wire_size(message);
    send_payload(to, Payload::make(payloads(), std::forward<M>(message)), size, transport);
  }

  // A message that is to be sent to several nodes: made once.
  struct Parcel {
    Payload payload;
    Bytes size = 0;
  };
  template <class M>
  requires Message<std::remove_cvref_t<M>> Parcel pack(M&& message) {
    const Bytes size = orrery::wire_size(message);
    return {Payload::make(payloads(), std::forward<M>(message)), size};
  }
  void send(NodeId to, const Parcel& parcel, Transport transport = Transport::stream) {
    send_payload(to, parcel.payload, parcel.size, transport);
  }

  // The reply to a connection request that is sent now. The node must not act on silence before it has waited for it.
  virtual ConnectReply try_connect(NodeId /*peer*/) { return {}; }
  virtual bool limits_connections(NodeId /*server*/) const { return false; }
  // Opens or closes connections to such a server until one of this node's pools has `wanted`. A server that is down or
  // unreachable neither grants nor refuses any.
  virtual ConnectionGrant hold_connections(NodeId /*server*/, std::int64_t /*pool*/, std::int64_t /*wanted*/) {
    return {};
  }

  // Fires once, `after` (>= 0) by the node's own clock. Cancelled by a crash. Of one node, timers due at one instant
  // fire in the order in which they were set.
  virtual TimerId set_timer(Name what, Duration after) = 0;
  // A timer for the end of work that takes `time` by itself. It fires later if the work has to wait for a processor.
  // Cancelling it ends the work. It must not be given to reset_timer.
  virtual TimerId set_work_timer(Name what, Duration time) { return set_timer(what, time); }
  // Sets the timer anew if it is pending, otherwise a new one in its place.
  virtual void reset_timer(TimerId& timer, Name what, Duration after) = 0;
  // Does nothing for a timer that is not pending.
  virtual void cancel_timer(TimerId timer) = 0;

  // The node's stream of random numbers for one purpose.
  virtual RandomStream& random(Name purpose) = 0;
  // For draws that must be the same at every node and after a restart.
  virtual std::uint64_t seed() const { return 0; }
  virtual Storage& storage() = 0;
  // Starts heavy work: `amount` in flop (compute) or bytes (disk). Node::on_work_done tells when.
  virtual WorkId start(Work work, double amount) = 0;
  // By how much faults stretch the node's service times; 1 when nothing does.
  virtual double service_slowness() const { return 1; }
  // The share of requests that faults let the node answer with an error, 0 to 1; 0 when nothing does.
  virtual double outage() const { return 0; }
  virtual int outage_status() const { return 500; }  // the HTTP status of those errors
  // By how much faults raise the load that the node offers; 1 when nothing does.
  virtual double load() const { return 1; }

  // Whether a graceful shutdown is in progress.
  virtual bool is_stopping() const { return false; }
  // Valid in Node::on_reset.
  virtual ResetCause reset_cause() const { return ResetCause::closed; }
  // In Node::on_reset: the peer refused the connection, so none of the lost messages reached it.
  bool was_refused() const { return reset_cause() == ResetCause::refusal; }
  // In Node::on_order: the admin command cannot take effect. The story reports the reason: "it is not the leader".
  virtual void reject_order(std::string_view /*reason*/) {}

  // The process exits with an error when this handler returns. Its supervisor starts it again after the delay, unless a
  // fault takes the node down in the meantime.
  virtual void exit_with_error(Duration /*restart_after*/) {}

  // Shows the value of a field; a Record is made when it changed.
  virtual void expose(const Field& field, std::int64_t value) = 0;
  void expose(const Field& field, Name value) { expose(field, intern(value)); }
  void expose(const Field& field, NodeId value) { expose(field, static_cast<std::int64_t>(index(value))); }
  template <std::same_as<bool> Bool>  // and nothing that would only convert to it
  void expose(const Field& field, Bool value) {
    expose(field, static_cast<std::int64_t>(value));
  }
  void expose(const Field& field, Duration value) { expose(field, value.nanoseconds()); }

  template <class Fields>
  void record(const EventOf<Fields>& event, const std::type_identity_t<Fields>& fields = {}) {
    const RecordWords words = fields.words();
    record(event.name, static_cast<NodeId>(words[0]), words[1], words[2], words[3]);
  }
  // For an event whose fields are not declared, such as one that a user's program names.
  virtual void record(Name event, NodeId peer, std::int64_t a = 0, std::int64_t b = 0, std::int64_t c = 0) = 0;

  virtual void report_load(const LoadSample& /*sample*/) {}
  // How many events a consumer has in memory: those that it has received and not finished.
  virtual void hold_events(std::int64_t /*count*/) {}

  // nullptr if nobody accounts for the writes of this run.
  virtual Journal* journal() const { return nullptr; }
  // nullptr unless a sink reads the spans of this run.
  CallLog* call_log() const { return call_log_; }

  // A client operation begins; its number names it when it completes. `key` and `value` are the operation's own. An
  // operation that is open when its node crashes is never completed: for whoever reads the history the Record of the
  // crash ends it, as `info` would.
  virtual std::int64_t invoke(Name operation, std::int64_t key, std::int64_t value) = 0;
  // The same for a client with several targets. `target`, a node of the called group, is the Record's peer.
  virtual std::int64_t invoke_on(NodeId /*target*/, Name operation, std::int64_t key, std::int64_t value) {
    return invoke(operation, key, value);
  }
  // `version`: of the entity that was read or written, as the answer says (parts/protocol/operation.h).
  virtual void complete(std::int64_t operation_number, Outcome outcome, std::int64_t value = 0,
                        std::int64_t version = 0) = 0;

 protected:
  virtual PayloadPool& payloads() = 0;
  virtual void send_payload(NodeId to, Payload payload, Bytes size, Transport transport) = 0;
  virtual std::int64_t intern(Name value) = 0;

  CallLog* call_log_ = nullptr;
};

}  // namespace orrery
