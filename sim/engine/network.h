// How messages travel: their delay on the platform's routes, what link conditions do to them, and the two transports.
//
// A message that is lost or meets a partition leaves its Record when it would have arrived. A partition stops what is
// sent into it and what is still on its way when it begins. send_queues.h says how messages share links.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "base/core/context.h"
#include "base/core/flat_table.h"
#include "base/core/life_cycle.h"
#include "base/core/message.h"
#include "base/core/network_spec.h"
#include "base/core/random.h"
#include "base/core/record.h"
#include "base/core/slab.h"
#include "engine/conditions.h"
#include "engine/fabric.h"
#include "engine/peer_table.h"
#include "engine/platform.h"
#include "engine/saturation.h"
#include "engine/send_queues.h"
#include "engine/stream_caveats.h"
#include "engine/world.h"

namespace orrery {

// A message on its way.
struct Letter {
  static constexpr std::uint32_t kNone = 0xffffffffu;

  Payload payload;
  NodeId from = kNoNode, to = kNoNode;
  Bytes size = 0;
  Instant sent;
  RecordId cause = kNoCause;
  std::uint64_t number = 0;           // 1, 2, 3 ... over the whole run
  std::uint64_t draw = 0;             // how many the sender had sent before: the count that network draws go by
  std::uint32_t addressee_epoch = 0;  // how often the addressee had crashed
  std::uint32_t sender_epoch = 0;     // how often the sender's machine had lost power
  std::uint32_t connection = 0;       // of a stream
  std::uint32_t generation = 0;       // of that connection when the message was sent
  std::uint32_t next = kNone;         // the open letter that was sent over that connection after this one
  std::uint32_t previous = kNone;     // the one before it; meaningless for the first
  std::uint32_t round = 0;            // rises when a part of it gets through, or it is resent before a timeout
  std::uint32_t timer = 0;            // the version of its pending retransmission event, or 0
  Transport transport = Transport::stream;
  // The others are notices without payload: the addressee's connection to the sender is broken (network_resets.cpp).
  enum class Kind : std::uint8_t { message, reset, refusal } kind = Kind::message;
  // Of a stream: held back by its sender, under way, or arrived and waiting for what was sent before it.
  enum class Stage : std::uint8_t { held, under_way, arrived } stage = Stage::under_way;
  const Name* doom = nullptr;  // why it will not arrive (drop_reason); null: it will
  Bytes missing = 0;           // what its next or current transmission has to carry
  Instant queued;              // for that transmission
  Duration grace;              // Links::Admission
  Duration lost_time;          // in retransmission timeouts since any of it got through
  // Which of the stream's TCP connections it is on. A separate one borrows a queue when it first needs it.
  TcpConnectionId connection_id = kSharedConnection;
  SendQueue* borrowed_queue = nullptr;
  bool may_overtake = false;  // on a separate connection: is_behind_gap() is known to be false
};

// Where letters end that do not arrive, and what the network must know of the nodes.
class NetworkClient {
 public:
  virtual ~NetworkClient() = default;
  virtual void drop(const Letter& letter, Name reason) = 0;
  // The stream from `node` to `peer` was given up; `cause` is that of the first message it could not deliver.
  virtual void reset(NodeId node, NodeId peer, RecordId cause) = 0;
  virtual void on_saturation(const std::string& link, NodeId from, NodeId to, double utilisation) = 0;
  virtual RecordId cause() const = 0;  // of what happens now
  virtual HostIndex host_of(NodeId node) const = 0;
  virtual const std::string& name_of(NodeId node) const = 0;
};

class Network final : SendQueues::Owner {
 public:
  // Of a connection. The last three are broken: the addressee has given it up, and the sender does not know yet.
  enum class State : std::uint8_t { closed, open, reset, refused, forgotten };  // forgotten: in a reboot
  // However near the peer is, so that a node that reconnects at once cannot stop the clock.
  static constexpr Duration kLeastRefusalTime = Duration::milliseconds(1);

  Network(NetworkClient& client, Platform& platform, Fabric& fabric, RecordLog& log, const WorldConfig& config);

  void send(NodeId from, NodeId to, Payload payload, Bytes size, Transport transport, RecordId cause);

  // Which letter is to be handed to its addressee now that the one in `slot` has come to the end of its way; or
  // Letter::kNone. After it the next_arrival() is to be handed over, until there is none.
  std::uint32_t arrival(std::uint32_t slot);
  // Takes back the letter in `slot`, an arrival that was handed over.
  std::uint32_t next_arrival(std::uint32_t slot) {
    const Letter& letter = letters_[slot];
    const bool may_be_more = letter.transport == Transport::stream && connections_[letter.connection].may_have_arrived;
    const std::uint32_t next = may_be_more ? first_arrived(letter.connection) : Letter::kNone;
    release(slot);
    return next;
  }
  // The payload of an arrival may be taken.
  Letter& letter(std::uint32_t slot) { return letters_[slot]; }
  const Slab<Letter>& letters() const { return letters_; }
  void on_stream_event(const Event& event);
  // False if the retransmission event is outdated. Otherwise its letter is due for arrival().
  bool expire_timer(const Event& event);
  // Whichever end gives up first resets a silent stream.
  Duration reset_after(NodeId from, NodeId to) const override;
  const StreamCaveats& caveats() const { return caveats_; }
  void watch_links();
  SendQueues& queues() { return queues_; }
  const Links& links() const { return links_; }

  // The process is gone. Queued messages to it are dropped, and so is what it was still trying to send unless it
  // drained.
  void on_end(NodeId node, life_cycle::End end);
  // The machine of a node that is down fails too. It sends nothing more, and refuses no more connections.
  void silence(NodeId node);
  void hold_back(NodeId node) { presence_[index(node)] = Presence::refusing; }
  // Before a process that was down or held back sends anything.
  void on_start(NodeId node);
  ConnectReply try_connect(NodeId from, NodeId to, RandomStream& random) const;
  bool can_connect(NodeId from, NodeId to) const;  // `to` runs, and neither direction is cut
  // Of a stream: it arrived on a connection that its addressee does not have.
  bool is_stale(const Letter& letter) const { return connections_[letter.connection].state >= State::reset; }
  // The message finds no process, or is stale: the sender gets a reset if the machine is up.
  void bounce(const Letter& letter);
  bool is_silent(NodeId node) const { return presence_[index(node)] == Presence::silent; }
  // Ends the connection of a letter that a silent machine has not acknowledged, unless it has ended already.
  void time_out(std::uint32_t connection, std::uint32_t generation, RecordId cause);
  // The sender learns late that its connection has timed out. What it has sent since is lost with that connection.
  void accept_timeout(NodeId from, NodeId to);
  // Closes the connection that a notice is about, if it is still broken. Returns the state that it had.
  State accept_notice(const Letter& notice);

  // After a change, the queues must be rerouted.
  Conditions& conditions() { return conditions_; }
  const Conditions& conditions() const { return conditions_; }
  void meet_under_way(ConditionId condition, bool is_ending);
  // Multiplies the delay of every message to and from the node.
  void set_slowness(NodeId node, double factor);
  std::int64_t slowed_messages(NodeId node) const { return slowed_messages_[index(node)]; }

 private:
  // A stream from one node to another: delivers in the order of sending, holds what it cannot send. Every message of a
  // stream reads it: it is one line of the caches. The separate connections of the two nodes stall and break with it,
  // but each has its own order, queue and window.
  struct alignas(64) Connection {
    NodeId from, to;
    std::uint32_t generation = 0;  // a reset starts the next one
    std::uint32_t retry_version = 0;
    bool stalled = false;
    State state = State::closed;
    bool is_notified = false;                    // it is broken, and the notice is on its way
    bool has_separate : 1 = false;               // it has carried a letter of a separate connection
    bool may_have_arrived : 1 = false;           // false: no open letter has the stage `arrived`
    std::uint32_t next_inbound = Letter::kNone;  // another connection with the same addressee
    Instant stalled_since;
    Duration backoff;
    // Letters that are not yet delivered, in the order of sending: each names the next.
    std::uint32_t first_open = Letter::kNone;
    std::uint32_t last_open = Letter::kNone;
    // What a letter of the size that was last sent takes on the quiet network.
    Bytes known_size = -1;
    Duration known_travel;
  };
  static_assert(sizeof(Connection) == 64);
  struct alignas(64) Sender {
    std::uint64_t name_hash = 0;
    std::uint64_t sent = 0;
    HostIndex host{};
    std::uint32_t first_inbound = Letter::kNone;
    std::uint32_t epoch = 0;  // how often its machine has lost power
    double slowness = 1;
    PeerTable connections;
  };
  // What the conditions in force make of one transmission.
  struct Treatment {
    bool cut = false, link_off = false, lost = false, duplicated = false;
    Duration extra, duplicate_extra;
    double bandwidth = 0;  // 0: no limit
  };
  struct Backoff {
    std::uint32_t timeouts;
    Duration next;
  };
  // The segments that one transmission has lost.
  struct Losses {
    double count = 0;
    double followers = 0;     // segments that were sent after the last lost one
    bool has_last = false;    // the last segment is among them
    bool is_blocked = false;  // the route loses everything
  };
  enum class Lane : std::uint8_t;
  enum class Presence : std::uint8_t { running, silent, refusing };

  RandomStream draws(const Letter& letter, std::uint64_t condition, Lane lane, std::uint32_t attempt) const;
  Treatment treat(const Letter& letter, std::uint32_t attempt) const;
  bool is_quiet() const { return !conditions_.any() && !any_slow_ && !platform_.is_loaded(); }
  HostIndex host_of(NodeId node) const override { return senders_[index(node)].host; }
  double slowness(NodeId from, NodeId to) const;
  Platform::Route route(NodeId from, NodeId to) const;
  Passage passage(NodeId from, NodeId to) const override;
  // Without other traffic.
  Duration travel_time(const Letter& letter, Bytes bytes, double bandwidth_limit = 0) const;

  void meet_slowness(NodeId from, NodeId to) const;

  // transmit() on the quiet network: the path of almost every message.
  [[gnu::always_inline]] void send_quietly(std::uint32_t slot, const Letter& letter, Duration travel) {
    if (letter.size <= largest_plain_ && links_.try_spare(host_of(letter.from), host_of(letter.to),
                                                          static_cast<double>(std::max<Bytes>(1, letter.size))))
      fabric_.schedule(fabric_.now() + travel, EventType::message, slot);
    else if (admit(slot, false, 0))
      depart_quietly(slot, travel);
  }
  void transmit(std::uint32_t slot);
  SendQueue* find_queue(const Letter& letter);
  SendQueue& open_queue(Letter& letter);
  // True if the letter is sent at once. Otherwise it is queued.
  bool admit(std::uint32_t slot, bool is_limited, double loss);
  void depart_quietly(std::uint32_t slot, Duration travel);
  void depart(const Departure& departure) override;
  Instant arrival_time(const Departure& departure, double bandwidth_limit) const;
  Losses lost_segments(const Letter& letter, Lane lane, std::uint32_t attempt, double segments, double loss) const;
  Losses losses_of(const Departure& departure, std::uint32_t attempt, bool is_last_lost) const;
  double lose_from_piece(SendQueue& queue, std::uint32_t slot, double bytes, double loss) override;
  Backoff backoff_after(Duration lost_time) const;
  void arrive_at(std::uint32_t slot, Instant when);

  Duration round_trip(NodeId from, NodeId to) const override;
  void on_paused(SendQueue& queue, double length) override;
  // Tells the sender the fate of bytes that it has just sent.
  void acknowledge(SendQueue& queue, double delivered, double lost, bool is_in_window);
  // Schedules the retransmission of what the letter is missing.
  void recover(std::uint32_t slot, const Losses& losses, bool has_progressed);
  // More than one segment is in flight, so a fast retransmit or a probe can precede the timeout.
  void hasten(SendQueue& queue, SendQueue::TailLoss& loss);
  void await_repair(std::uint32_t slot, Instant when);
  Duration begin_timeout(Letter& letter) const;
  // Replaces the letter's pending retransmission event, if it has one.
  void set_timer(std::uint32_t slot, Duration wait);
  void give_up(std::uint32_t slot) override;

  std::uint32_t connection_between(NodeId from, NodeId to);
  void stall(std::uint32_t connection);
  void schedule_retry(std::uint32_t connection);
  void send_held(std::uint32_t connection);
  std::uint32_t first_arrived(std::uint32_t connection);
  // An earlier open letter must be delivered before this one.
  bool is_behind_gap(const Connection& connection, std::uint32_t slot) const;
  // Counts a letter of a separate connection in or out. Returns how many that connection has now.
  std::int32_t count_separate(const Letter& letter, std::int32_t change);
  void remove_open(Connection& connection, std::uint32_t slot);
  void append_open(Connection& connection, std::uint32_t slot);
  // The connection's first open letter, which is open no more.
  std::uint32_t take_first_open(Connection& connection);
  void reset_connection(std::uint32_t connection);
  void break_off(std::uint32_t connection, Name reason);
  void drop(std::uint32_t slot, Name reason);
  void open(std::uint32_t connection);
  void close_outbound(std::uint32_t connection, bool keeps_sending);
  void abandon(SendQueue& queue, const Name& reason);
  // Its sender has lost power since. What is on the wire can still arrive, but nobody retransmits it.
  bool is_orphan(const Letter& letter) const { return letter.sender_epoch != senders_[index(letter.from)].epoch; }
  void drop_orphans_from(std::uint32_t slot);
  void break_inbound(NodeId node, State broken);
  // Sends the notice about a connection, if it is broken and none is on its way.
  void notify(std::uint32_t connection);
  Connection& subject_of(const Letter& notice);
  void release(std::uint32_t slot) {
    Letter& letter = letters_[slot];
    letter.payload.reset();
    if (letter.kind != Letter::Kind::message) --notice_count_;
    if (letter.connection_id != kSharedConnection) count_separate(letter, -1);
    if (letter.borrowed_queue != nullptr) queues_.give_back(*std::exchange(letter.borrowed_queue, nullptr));
    letters_.release(slot);
  }

  NetworkClient& client_;
  Platform& platform_;
  Fabric& fabric_;
  const StreamSpec stream_;
  const std::vector<NodeConfig>& nodes_;
  const Bytes largest_without_flow_;
  // Up to this size, a message on the quiet network needs neither a flow nor a congestion window. It is negative while
  // a retransmission is pending, because any later message can hasten that.
  Bytes largest_plain_;
  const std::uint64_t seed_;
  Conditions conditions_;
  std::vector<Sender> senders_;
  std::vector<std::uint32_t> crashes_;  // of each node: apart, for every message asks it of its addressee
  std::vector<Presence> presence_;
  mutable std::vector<std::int64_t> slowed_messages_;  // by node; no decision depends on them
  std::vector<Connection> connections_;
  Slab<Letter> letters_;
  // These spare most letters the search for a gap, which would be quadratic in the backlog of an overloaded link.
  FlatTable<std::int32_t> separate_letters_;  // by a hash of the connection
  std::int64_t notice_count_ = 0;
  Links links_;
  SendQueues queues_;
  SaturationWatch saturation_;
  bool is_watching_ = false;
  std::uint64_t number_ = 0;
  bool any_slow_ = false;
  std::uint32_t last_timer_ = 0, pending_timers_ = 0;
  StreamCaveats caveats_;
};

}  // namespace orrery
