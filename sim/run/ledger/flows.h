// A flow is a client's operation with all that it causes: the operations of services and consumers (its hops), the
// changes in stores and views, and what has gone wrong on the way. Recent and unsettled flows are kept.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

#include "base/core/ring.h"
#include "run/ledger/book.h"

namespace orrery::ledger {

// Numbers the changes and the beginnings and ends of flows in the order in which they happen, from 1.
using Sequence = std::int64_t;

// An event that a consumer is processing.
struct Trigger {
  std::uint32_t consumer = 0;
  std::int64_t key = 0, version = 0;
};

struct Hop {
  Write write;
  NodeId caller = kNoNode;
  NodeId target = kNoNode;  // of a client's operation: the client
  std::int64_t value = 0;
  std::int64_t identity = 0;                // equal for all attempts and redeliveries of one step
  std::int64_t times = 1;                   // how many hops may have this identity without any retry
  std::optional<std::size_t> request = {};  // the hop that a service is serving
  std::optional<Trigger> event = {};        // upstream of all requests
  std::int64_t position = 0;                // of the step in its handler
  IdempotencyKey effect = 0;
  // Digests of its way from the client. They are 0 before the first event.
  std::int64_t events = 0, subscriptions = 0;
  bool is_in_background = false;  // nobody waits for it, or for a request that it serves
  bool has_message = false;       // a broker has confirmed its message, or a reader has got it
};

// Hop::identity of a step's call. `request` is the identity of what a server serves, and `key` is that of the handler.
std::int64_t step_identity(const GroupSpec& caller, std::int64_t request, IdempotencyKey key, std::int64_t position);

struct Change {
  enum class Form : std::uint8_t { overwrite, increment, transition };  // the last: of an account or an order

  std::uint32_t account = 0;
  NodeId node = kNoNode;
  NameId what = kNoName;
  Form form = Form::overwrite;
  bool is_certain = true;    // false: a leaderless store has begun it
  bool is_repeated = false;  // its origin had this effect already
  std::int64_t key = 0, version = 0, value = 0;
  OperationNumber operation = 0;
  IdempotencyKey effect = 0;
  Lineage lineage = 0;
  Instant time = {};
  RecordId record = {};
  std::size_t hop = 0;
  Sequence sequence = 0;
  std::int64_t increment = 0;
};

// A reason why the flow may not have got past a group.
struct Obstacle {
  std::uint32_t account = 0;
  Anomaly anomaly = Anomaly::lost;
  friend auto operator<=>(const Obstacle&, const Obstacle&) = default;
};

struct Flow {
  static constexpr Sequence kNever = std::numeric_limits<Sequence>::max();

  // An ignored failure or a refused event. It counts once, and only if no other attempt has arrived.
  struct Omission {
    Obstacle obstacle;
    std::int64_t id = 0;
    Write write;
    Record act;
    bool is_in_background = false;
  };

  struct Refusal {
    const GroupSpec* target = nullptr;
    std::int64_t identity = 0;  // of the hop
  };

  // How often one chain of subscriptions has had an effect.
  struct Delivery {
    std::int64_t effect = 0, subscriptions = 0, count = 0;
    std::optional<KeyHistory::Place> place = {};  // the latest, in a store
  };

  // Of a flow that was dropped and goes on, as with a late redelivery, only the rest is known.
  bool is_partial() const { return begun == 0; }
  bool is_acknowledged() const { return acknowledged != kNever; }
  void add(const Obstacle& obstacle);
  // The hop has arrived at the account, and so have the requests that it serves.
  void arrive(std::size_t hop, std::uint32_t account);
  std::int64_t arrival_id(std::size_t hop, std::uint32_t account) const;

  Sequence begun = 0, acknowledged = kNever;
  bool has_undo = false;
  std::uint32_t holds = 0;  // background steps that point to it
  std::vector<Hop> hops;    // the client's operation first
  std::vector<Change> changes;
  std::vector<Obstacle> obstacles;      // sorted
  std::vector<std::uint32_t> intended;  // stores that a dual write is meant for
  std::vector<Omission> omissions;
  std::vector<Refusal> refusals;  // become obstacles when the flow is concluded
  std::vector<std::int64_t> arrivals;
  std::vector<Delivery> deliveries;
};

class Flows {
 public:
  struct Position {
    Flow* flow = nullptr;
    std::size_t hop = 0;

    Hop* operator->() const { return &flow->hops[hop]; }
  };

  explicit Flows(Book& book) : book_(book) {}

  Sequence next() { return ++sequence_; }
  void begin(const Record& invoked);
  // Directly after begin(): moves the operation into the flow of its cause.
  void join(const StepOperation& step);
  // Without a flow if there is none.
  Position find(const Origin& origin);
  // Begins a partial flow if there is none.
  Position at(const Origin& origin);
  // Removes the oldest flow, unless it is recent or unsettled. It is valid until another begins.
  Flow* take_old();

  template <class Visit>
  void for_each(Visit visit) {
    for (std::size_t at = 0; at < queue_.size(); ++at) visit(flows_[queue_[at]]);
  }

 private:
  static constexpr std::size_t kRecent = 2048;

  Position add(const Hop& first);
  void trace_way(const Position& cause, const StepOperation& step, Hop& hop) const;

  Book& book_;
  Slab<Flow, 64> flows_;
  Ring<std::uint32_t> queue_;      // slots, the oldest first
  FlatTable<Position> positions_;  // by origin
  Sequence sequence_ = 0;
};

}  // namespace orrery::ledger
