// How messages share links. Each pair of nodes has a queue for each transport, which sends in order. A message on a
// separate connection has a queue to itself. A link is shared fairly between the queues that use it, and
// SendQueue::Method lists the three ways in which that is computed.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "base/core/context.h"
#include "engine/congestion_window.h"
#include "engine/fair_shares.h"
#include "engine/links.h"
#include "engine/peer_table.h"

namespace orrery {

// What the conditions in force make of the route from one node to another.
struct Passage {
  bool is_blocked = false;
  double loss = 0;                       // of a segment
  std::map<std::string, double> limits;  // bytes per second, by the name of the link that stands for each
};

// So many segments must follow a lost one to cause a fast retransmit (RFC 5681).
inline constexpr double kDuplicateAcks = 3;

// Within a data centre, slow start delays a message only slightly.
inline constexpr double kLocalRoundTrip = 1e6;

// Without loss, a message that fits into the initial window is neither held back nor counted.
inline bool has_window(Transport transport, double bytes, double loss) {
  return transport != Transport::datagram && (loss > 0 || bytes > kInitialWindowBytes);
}

// A message has left its queue.
struct Departure {
  std::uint32_t letter = 0;
  std::optional<Instant> sent;  // its last byte; nothing if it did not use a queue or was blocked
  double unsent = 0;            // the share of it that a blocked route kept back
  double loss = 0;              // of a segment, on average over what was sent
  double settled = 0;           // the share of it that earlier pieces have delivered
  bool is_coalesced = false;    // it has waited for the window, and so shares segments with its neighbours
  Instant repair_at = {};       // of the last loss in an earlier piece
};

struct SendQueue {
  enum class Method : std::uint8_t {
    idle,
    paused,  // until its congestion window opens; it is not among the senders of its links
    turns,   // deficit round robin by segments (Shreedhar and Varghese, 1996)
    alone,   // a whole message at the route's bandwidth, until another sender interrupts it
    flow,    // by SimGrid or FairShares: a large message, and any other that shares a link with a flow
  };
  struct Entry {
    std::uint32_t letter = 0;
    std::uint64_t order = 0;
    double bytes = 0;
    double held = 0, left = 0;            // the unsent bytes that the window holds back, and those that it has released
    double piece = 0;                     // the size of the last release
    double settled = 0;                   // the bytes that earlier pieces have delivered
    double lost = 0;                      // the bytes that are expected to be
    double since = 0, paused_before = 0;  // when it was added, and the queue's `paused_time` then
    Instant repair_at = {};               // as in Departure
    bool is_resent = false, is_split = false;
    std::optional<LinkIndex> buffer = {};     // where it takes up room
    double reserved = 0, reserved_until = 0;  // the bytes of it that the current turn sends, and by when
  };
  // A letter with a lost segment that too few others have followed for a fast retransmit.
  struct TailLoss {
    std::uint32_t letter = 0, timer = 0;
    Instant due;
    double followers = 0;
  };

  explicit SendQueue(const StreamSpec& stream) : window(stream) {}

  std::uint32_t index = 0;
  Transport transport = Transport::stream;
  NodeId from = kNoNode, to = kNoNode;
  HostIndex from_host{}, to_host{};
  TcpConnectionId connection = kSharedConnection;  // that it serves now
  std::deque<Entry> entries;

  bool is_routed = false;
  Passage passage;
  std::vector<LinkIndex> links;
  double byte_time = 0;  // on the narrowest
  std::optional<LinkIndex> bottleneck;

  Method method = Method::idle;
  std::uint32_t version = 0;        // of its pending event
  double credit = 0;                // bytes that it may still reserve
  double rate = 0, rate_since = 0;  // bytes a nanosecond, alone or as a flow
  double turn_wait = 0;             // of a flow
  double paced_until = 0;           // when the current turn would end without other senders
  double last_sent = 0;
  std::optional<ActivityId> activity;
  bool is_in_crowd = false;

  CongestionWindow window;
  std::optional<double> round_trip;  // cached by SendQueues::round_trip()
  std::vector<TailLoss> tail_losses;
  std::uint32_t pieces = 0;                  // sent so far; it keys their random draws
  double paused_since = 0, paused_time = 0;  // the latter is the total of the pauses that have ended
  double shared_wait = 0;                    // the part of it with more messages than connections
};

class SendQueues {
 public:
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual HostIndex host_of(NodeId node) const = 0;
    virtual Passage passage(NodeId from, NodeId to) const = 0;
    virtual Duration round_trip(NodeId from, NodeId to) const = 0;
    virtual Duration reset_after(NodeId from, NodeId to) const = 0;
    // The rest must not add to a queue or clear one.
    virtual void depart(const Departure& departure) = 0;
    // A piece other than the letter's last was sent. Returns how many of its bytes are lost.
    virtual double lose_from_piece(SendQueue& queue, std::uint32_t letter, double bytes, double loss) = 0;
    virtual void on_paused(SendQueue& queue, double length) = 0;
    // The letter has left its queue, because its connection has timed out.
    virtual void give_up(std::uint32_t letter) = 0;
  };

  // With more flows, SimGrid is too slow.
  static constexpr std::size_t kCrowd = 64;

  SendQueues(Owner& owner, Links& links, Platform& platform, Fabric& fabric, const StreamSpec& stream, Bytes buffer,
             Bytes largest_without_flow)
      : owner_(owner),
        links_(links),
        platform_(platform),
        fabric_(fabric),
        stream_(stream),
        separate_stream_(without_parallel_connections(stream)),
        buffer_(static_cast<double>(buffer)),
        largest_without_flow_(static_cast<double>(largest_without_flow)) {}

  SendQueue* find(NodeId from, NodeId to, Transport transport);
  SendQueue& open(NodeId from, NodeId to, Transport transport);
  std::deque<SendQueue>& all() { return queues_; }
  // A separate connection needs a queue only while it has a message. Between messages, only its window is stored.
  SendQueue& borrow(NodeId from, NodeId to, TcpConnectionId connection);
  void give_back(SendQueue& queue);  // it must be empty
  // Of all separate connections from and to the node.
  void forget_windows(NodeId node);

  // A queue sends the lowest `order` first. False if the message is a datagram and the buffer is full.
  bool add(SendQueue& queue, std::uint32_t letter, std::uint64_t order, double bytes, bool is_resent);
  // Returns the letters, which do not depart. The next message has a new congestion window.
  std::vector<std::uint32_t> clear(SendQueue& queue);
  // The conditions or the platform have changed. What is under way continues under the new ones.
  void reroute();

  // In nanoseconds, without queueing.
  double round_trip(SendQueue& queue);
  // From now until the fast retransmit of a segment after which so many others have been sent.
  double repair_time(SendQueue& queue, double followers);
  // How many of these bytes the congestion window lets pass now.
  double allowance(SendQueue& queue, double bytes, bool is_resent);
  void reset_window(SendQueue& queue);
  // Call it before a new message asks for its allowance. Applies slow start after idle, if that is on.
  void resume(SendQueue& queue, double bytes);

  void on_event(const Event& event);
  void on_rate(ActivityId activity, double bytes_per_second);
  // False if the activity is no flow.
  bool on_activity_done(ActivityId activity, bool done);

 private:
  using Method = SendQueue::Method;
  static constexpr std::uint32_t kCrowdSlot = 0xffffffffu;  // in an event, instead of the index of a queue
  // By how many bytes a window can outgrow its route before a router's buffer would overflow.
  static constexpr double kWindowHeadroom = 256 * 1024;

  static StreamSpec without_parallel_connections(StreamSpec stream);
  SendQueue& make_queue(NodeId from, NodeId to, Transport transport);
  void route(SendQueue& queue);
  void join(SendQueue& queue);
  void leave(SendQueue& queue);
  // Chooses how to send the first entry.
  void advance(SendQueue& queue);
  bool needs_flow(const SendQueue& queue);
  double free_at(const SendQueue& queue);
  void take_turn(SendQueue& queue);
  // Adds as much of the entry to the turn as fits. True if that is all of it.
  bool reserve(SendQueue& queue, SendQueue::Entry& entry);
  void begin_flow(SendQueue& queue);
  void end_flow(SendQueue& queue, bool is_sent);
  void cancel_activity(SendQueue& queue);
  void divide_limits(const SendQueue& queue);
  void find_bottleneck(SendQueue& queue);
  void set_rate(SendQueue& queue, double rate);
  // Ends a transfer, a turn or a pause where it stands.
  void interrupt(SendQueue& queue);
  void finish_first(SendQueue& queue, double time);
  SendQueue::Entry take_first(SendQueue& queue);
  void wake_at(SendQueue& queue, double time);

  // Asks the window for the entry's next piece, if it needs one. False if it must wait.
  bool release(SendQueue& queue, SendQueue::Entry& entry);
  void take_back_releases(SendQueue& queue);
  void finish_piece(SendQueue& queue);
  void pause(SendQueue& queue);
  void end_pause(SendQueue& queue);

  bool is_crowded(const SendQueue& newcomer) const;
  void take_over_flows();
  void join_crowd(SendQueue& queue);
  // Returns the bytes that the flow has sent.
  double leave_crowd(SendQueue& queue);
  void wake_crowd_at(double time);
  void on_crowd_event();

  Owner& owner_;
  Links& links_;
  Platform& platform_;
  Fabric& fabric_;
  const StreamSpec& stream_;
  const StreamSpec separate_stream_;
  const double buffer_, largest_without_flow_;
  std::deque<SendQueue> queues_;
  std::vector<std::array<PeerTable, 3>> by_sender_;  // and by transport
  std::map<ActivityId, SendQueue*> activities_;      // nullptr once cancelled
  std::map<std::pair<NodeId, NodeId>, std::vector<SendQueue*>> spare_queues_;
  std::map<std::tuple<NodeId, NodeId, TcpConnectionId>, CongestionWindow> stored_windows_;
  FairShares crowd_;
  std::uint32_t crowd_version_ = 0;  // of its pending event
};

}  // namespace orrery
