// The messages between a topic and its subscribers, after Google Cloud Pub/Sub's streaming pull.
#pragma once

#include <cstdint>

#include "base/core/message.h"
#include "parts/data/delivery.h"
#include "parts/pubsub/message_batch.h"

namespace orrery::pubsub {

struct SubscriptionFilter;

// Opens or renews the stream of one subscriber; it creates the subscription if that does not exist. With push delivery
// there is no stream, and it only says whether the instance is serving: `outstanding_max` is above 0.
struct Subscribe {
  static constexpr Name name{"Subscribe"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  NodeId group = kNoNode;  // the first node of the subscribers that share the messages
  DeliveryRules rules;
  std::int64_t outstanding_max = 0;
  Duration retention = Duration::max();
  bool retains_acked = true;         // a seek can replay acknowledged messages
  NodeId dead_letters_to = kNoNode;  // kNoNode: dead letters are discarded
  bool is_pushed = false;            // the topic sets the delivery rate
  bool is_new = false;               // a new stream: deliveries on the previous one may be lost
  bool is_closed = false;            // with `is_new`: the subscriber returns every message that it holds
  std::shared_ptr<const SubscriptionFilter> filter = {};  // nullptr: every message
  void describe(Description& out) const { out.add("outstanding_max", outstanding_max); }
};

struct Deliver {
  static constexpr Name name{"Deliver"};
  static constexpr MessageLook look = MessageLook::bulk;
  static constexpr bool needs_live_peer = true;
  Delivery::Receipt receipt;
  std::int64_t attempt = 1;
  Offset offset = 0;
  StoredEvent event;
  void describe(Description& out) const {
    out.add("message", event.origin.operation);
    out.add("attempt", attempt);
  }
};

struct Acknowledge {
  static constexpr Name name{"Acknowledge"};
  static constexpr MessageLook look = MessageLook::reply;
  enum class Verdict : std::uint8_t { ack, nack, extend, reject };  // reject: dead-letter it at once
  NodeId group = kNoNode;
  Delivery::Receipt receipt;
  Offset offset = 0;  // of the message
  std::int64_t attempt = 1;
  Verdict verdict = Verdict::ack;
  Duration deadline = {};          // of extend: from now on
  bool shares_connection = false;  // with a publisher
  void describe(Description& out) const {
    constexpr std::string_view kVerdicts[] = {"ack", "nack", "extend", "reject"};
    out.add("verdict", kVerdicts[static_cast<std::size_t>(verdict)]);
  }
};

// With exactly-once delivery, the response to an acknowledgement, sent once that is durable.
struct Confirmed {
  static constexpr Name name{"Confirmed"};
  static constexpr MessageLook look = MessageLook::reply;
  Delivery::Receipt receipt;
  bool is_ok = true;  // false: the receipt is no longer valid
  void describe(Description& out) const { out.add("ok", is_ok); }
};

// Moves a subscription to the messages published `back` ago, as far as it retains them.
struct Seek {
  static constexpr Name name{"Seek"};
  NodeId group = kNoNode;
  Duration back;
  void describe(Description&) const {}
};

}  // namespace orrery::pubsub
