// Hands messages out to consumers, each of which answers what became of its message. A persistent subscription of
// KurrentDB and a subscription of Google Cloud Pub/Sub are both this.
//
//   waiting --handed out--> outstanding --acknowledged, or skipped--> done
//      ^                         |
//      |                         | deadline over, sent back, or its consumer gone
//      +-------- pause ----------+-------- failed too often, or refused for good --> parked
//
// It knows messages by their position in the log that holds them. Who owns it reads that log, sends what is handed out,
// and keeps what is parked (a parked stream, a dead-letter topic).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/core/parameters.h"
#include "base/core/ring.h"
#include "base/core/time.h"

namespace orrery {

struct DeliveryRules {
  // From the hand-out of a message to the consumer's answer; Duration::max(): no limit.
  Duration deadline = Duration::seconds(30);
  // After the n-th failure of a message it waits for low * 2^(n-1), at most high.
  DurationRange pause = {};
  // A message that has failed this often is parked; 0: never.
  std::int64_t failures_max = 0;
  // Messages of one key are handed out in the order of their positions, and to one consumer while any of them is
  // outstanding. A message that fails calls all later ones of its key back, also those acknowledged (Cloud Pub/Sub's
  // ordering keys). Where a message is parked the order has a gap.
  bool keeps_order = false;
  // An outstanding message can be answered by the receipt of its latest hand-out alone (Cloud Pub/Sub's exactly-once
  // delivery), not by that of an earlier one (KurrentDB, which goes by the event's id).
  bool is_exactly_once = true;
  // With `keeps_order`: a key has at most one outstanding message (Cloud Pub/Sub's ordered push).
  bool has_one_per_key = false;
  // Redeliveries come after the messages that wait for their first delivery, so a poison message cannot starve those.
  bool retries_last = false;
  // An acknowledgement also counts after its deadline, while the message waits for redelivery. With `keeps_order`, only
  // for the oldest message of a key.
  bool accepts_late_acks = false;
  // With `keeps_order` and `has_one_per_key`: the owner parks the later messages of a parked message's key too.
  bool parks_key = false;
};

class Delivery {
 public:
  // A consumer, as its owner numbers them.
  using Consumer = std::int64_t;
  // Names one hand-out in its consumer's answer: Cloud Pub/Sub's ack id.
  struct Receipt {
    std::int64_t message = 0, number = 0;
    friend constexpr bool operator==(Receipt, Receipt) = default;
  };
  struct Handout {
    Receipt receipt;
    Consumer consumer = 0;
    std::int64_t position = 0, key = 0;
    std::int64_t attempt = 1;  // 1 and the failures of the message so far
  };
  // What an answer, or its absence, leads to.
  enum class Fate : std::uint8_t {
    late,    // the answer changes nothing: its deadline is over, or another answer came first
    done,    // it is never handed out again
    again,   // it will be
    parked,  // it is not handed out until it is offered anew
  };
  enum class Refusal : std::uint8_t { retry, skip, park };
  // A hand-out that nobody answered.
  struct Unanswered {
    Handout handout;
    Fate fate = Fate::again;
  };

  // Receipts are numbered from `first` + 1 on. Who loses this object in a crash begins the next with a number above all
  // that the consumers may still hold.
  explicit Delivery(DeliveryRules rules, std::int64_t first = 0) : rules_(rules), offered_(first), handed_out_(first) {}

  // The consumer may have `capacity` (>= 0) outstanding messages; joining again changes it.
  void join(Consumer consumer, std::int64_t capacity);
  // What the consumer has outstanding counts as failed, in the order of positions.
  std::vector<Unanswered> leave(Consumer consumer, Instant now);
  // The consumer has reconnected. Its outstanding messages keep their deadlines and can still be acknowledged, but no
  // longer use its capacity, and leave() ignores them. Later messages of their keys wait. Returns their number.
  std::int64_t detach(Consumer consumer);

  // Positions rise from one call to the next.
  void offer(std::int64_t position, std::int64_t key);
  // Hands a parked message out anew, as if it had never failed. It comes after all others, and settled_to() ignores it.
  void offer_parked(std::int64_t position, std::int64_t key);
  // With `parks_key`, after a message of the key was parked: parks those that wait behind it. Gives their positions.
  std::vector<std::int64_t> park_waiting(std::int64_t key);

  // Ends messages before this position that no consumer has: they are too old to be handed out. Gives their positions.
  std::vector<std::int64_t> drop(std::int64_t before);

  // The next message for one of the consumers in turn, or for `only` that one; nothing where none is ready or nobody
  // has room. To be asked until there is nothing.
  std::optional<Handout> hand_out(Instant now, std::optional<Consumer> only = {});

  Fate acknowledge(Receipt receipt);
  Fate refuse(Receipt receipt, Refusal refusal, Instant now);
  // Moves the deadline of an outstanding message to `from_now` (> 0) after `now`; false where it is not outstanding any
  // more, or is again with another receipt.
  bool extend(Receipt receipt, Duration from_now, Instant now);

  // When expire() has something to do; Instant::max(): not before something else happens.
  Instant due() const { return due_.empty() ? Instant::max() : due_.begin()->first; }
  // Ends pauses and deadlines up to `now`.
  std::vector<Unanswered> expire(Instant now);

  // Every message before this position is done or parked: where to begin again after a crash.
  std::int64_t settled_to() const;
  // Messages that were offered and are neither done nor parked.
  std::int64_t backlog() const { return backlog_; }
  std::vector<std::int64_t> backlog_positions() const;
  std::int64_t outstanding() const;

 private:
  enum class State : std::uint8_t { waiting, paused, outstanding, done, parked };
  struct Message {
    std::int64_t position = 0, key = 0;
    std::int64_t failures = 0;
    std::int64_t latest = 0;  // hand-out
    Consumer consumer = 0;    // of that
    State state = State::waiting;
    bool was_parked = false;
    bool is_detached = false;  // see detach()
    Instant due;  // the end of its pause, or its deadline
  };
  // Messages that are handed out one after the other: those of a key where the order is kept, otherwise a single one.
  // None before `next` is waiting or paused.
  struct Lane {
    Ring<std::int64_t> messages;
    std::size_t next = 0;
  };
  struct Member {
    Consumer consumer = 0;
    std::int64_t capacity = 0, outstanding = 0;
  };

  void add(Message message);
  Lane& lane_of(std::int64_t number, const Message& message) {
    return lanes_[rules_.keeps_order ? message.key : number];
  }
  Member* find(Consumer consumer);
  // Whose turn it is among those that may have the message and have room.
  Member* receiver(const Lane& lane, std::optional<Consumer> only);
  Handout deliver(std::int64_t number, Member& to, Instant now);
  Handout handout_of(std::int64_t number) const;
  // The message that the receipt still stands for.
  Message* find_outstanding(Receipt receipt);
  bool is_late_ack_accepted(Receipt receipt);
  void set_state(std::int64_t number, State state, Instant due = Instant::max());
  Fate fail(std::int64_t number, bool is_final, Instant now);
  // Forgets what is over at the front of the message's lane, and makes its next one ready.
  void move_on(std::int64_t number);

  DeliveryRules rules_;
  std::map<std::int64_t, Message> messages_;        // by number, from 1 in the order in which they were offered
  std::map<std::int64_t, Lane> lanes_;              // by key, or by number
  std::set<std::int64_t> ready_;                    // numbers of those that can be handed out
  std::set<std::pair<Instant, std::int64_t>> due_;  // pauses and deadlines, with the number of the message
  std::vector<Member> members_;                     // in the order in which they joined
  std::size_t turn_ = 0;                            // the member that is asked first
  std::int64_t offered_, handed_out_;               // the numbers given last
  std::int64_t backlog_ = 0;
  std::int64_t last_delivered_ = 0;  // the number of that message; used only with `retries_last`
  std::int64_t end_ = 0;  // beyond every position offered
};

}  // namespace orrery
