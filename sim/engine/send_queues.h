// How messages share links. Each pair of nodes has a queue for each transport, which sends in order, and a link is
// shared fairly between the queues that use it. SendQueue::Method lists the three ways in which that is computed.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/context.h"
#include "engine/links.h"
#include "engine/peer_table.h"

namespace orrery {

// What the conditions in force make of the route from one node to another.
struct Passage {
  bool is_blocked = false;
  double loss = 0;                       // of a segment
  std::map<std::string, double> limits;  // bytes per second, by the name of the link that stands for each
};

// A message has left its queue.
struct Departure {
  std::uint32_t letter = 0;
  std::optional<Instant> sent;  // its last byte; nothing if it did not use a queue or was blocked
  double unsent = 0;            // the share of it that a blocked route kept back
  double loss = 0;              // of a segment, on average over what was sent
};

struct SendQueue {
  enum class Method : std::uint8_t {
    idle,
    turns,  // deficit round robin by segments (Shreedhar and Varghese, 1996)
    alone,  // a whole message at the route's bandwidth, until another sender interrupts it
    flow,   // by SimGrid: a large message, and any other that shares a link with a flow
  };
  struct Entry {
    std::uint32_t letter = 0;
    std::uint64_t order = 0;
    double bytes = 0, left = 0;
    double lost = 0;  // the bytes that are expected to be
    double since = 0;
    std::optional<LinkIndex> buffer;          // where it takes up room
    double reserved = 0, reserved_until = 0;  // the bytes of it that the current turn sends, and by when
  };

  std::uint32_t index = 0;
  NodeId from = kNoNode, to = kNoNode;
  HostIndex from_host{}, to_host{};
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
};

class SendQueues {
 public:
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual HostIndex host_of(NodeId node) const = 0;
    virtual Passage passage(NodeId from, NodeId to) const = 0;
    // Must not add to a queue or clear one.
    virtual void depart(const Departure& departure) = 0;
  };

  SendQueues(Owner& owner, Links& links, Platform& platform, Fabric& fabric, Bytes buffer, Bytes largest_without_flow)
      : owner_(owner),
        links_(links),
        platform_(platform),
        fabric_(fabric),
        buffer_(static_cast<double>(buffer)),
        largest_without_flow_(static_cast<double>(largest_without_flow)) {}

  SendQueue* find(NodeId from, NodeId to, Transport transport);
  SendQueue& open(NodeId from, NodeId to, Transport transport);
  std::deque<SendQueue>& all() { return queues_; }

  // A queue sends the lowest `order` first. False if the message may be dropped and the buffer is full.
  bool add(SendQueue& queue, std::uint32_t letter, std::uint64_t order, double bytes, bool may_drop);
  // Returns the letters, which do not depart.
  std::vector<std::uint32_t> clear(SendQueue& queue);
  // The conditions or the platform have changed. What is under way continues under the new ones.
  void reroute();

  void on_event(const Event& event);
  void on_rate(ActivityId activity, double bytes_per_second);
  // False if the activity is no flow.
  bool on_activity_done(ActivityId activity, bool done);

 private:
  using Method = SendQueue::Method;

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
  void divide_limits(const SendQueue& queue);
  void find_bottleneck(SendQueue& queue);
  void set_rate(SendQueue& queue, double rate);
  // Ends a transfer or a turn where it stands.
  void interrupt(SendQueue& queue);
  void finish_first(SendQueue& queue, double time);
  SendQueue::Entry take_first(SendQueue& queue);
  void wake_at(SendQueue& queue, double time);

  Owner& owner_;
  Links& links_;
  Platform& platform_;
  Fabric& fabric_;
  const double buffer_, largest_without_flow_;
  std::deque<SendQueue> queues_;
  std::vector<std::array<PeerTable, 3>> by_sender_;  // and by transport
  std::map<ActivityId, SendQueue*> activities_;      // nullptr once cancelled
};

}  // namespace orrery
