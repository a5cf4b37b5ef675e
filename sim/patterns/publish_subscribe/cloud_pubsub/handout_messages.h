// What a topic that hands messages out and its subscribers say to one another, after Google Cloud Pub/Sub's streaming
// pull.
#pragma once

#include <cstdint>

#include "core/message.h"
#include "patterns/publish_subscribe/message_batch.h"
#include "services/data/delivery.h"

namespace orrery::pubsub {

struct SubscriptionFilter;

// Opens or renews the stream of one subscriber; the first of a group makes the subscription.
struct Subscribe {
  static constexpr Name name{"Subscribe"};
  static constexpr MessageLook look = MessageLook::keep_alive;
  NodeId group = kNoNode;  // the first node of the subscribers that share the messages
  DeliveryRules rules;
  std::int64_t outstanding_max = 0;
  Duration retention = Duration::max();
  NodeId dead_letters_to = kNoNode;  // the topic for what has failed too often; kNoNode: it is put aside
  bool is_pushed = false;            // the topic decides how much it sends at a time
  bool is_new = false;               // it has begun anew: what it had is lost
  std::shared_ptr<const SubscriptionFilter> filter = {};  // nullptr: every message
  void describe(Description& out) const { out.add("outstanding_max", outstanding_max); }
};

struct Deliver {
  static constexpr Name name{"Deliver"};
  static constexpr MessageLook look = MessageLook::bulk;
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
  Offset offset = 0;  // of the message, and which attempt it was
  std::int64_t attempt = 1;
  Verdict verdict = Verdict::ack;
  Duration deadline = {};          // of extend: from now on
  bool shares_connection = false;  // with what its sender publishes
  void describe(Description& out) const {
    constexpr std::string_view kVerdicts[] = {"ack", "nack", "extend", "reject"};
    out.add("verdict", kVerdicts[static_cast<std::size_t>(verdict)]);
  }
};

// To an acknowledgement of a subscription with exactly-once delivery: only now is it sure.
struct Confirmed {
  static constexpr Name name{"Confirmed"};
  static constexpr MessageLook look = MessageLook::reply;
  Delivery::Receipt receipt;
  bool is_ok = true;  // false: it came too late, and the message comes again
  void describe(Description& out) const { out.add("ok", is_ok); }
};

// Where a subscription goes on: at what was published `back` ago, whether it was acknowledged since or not.
struct Seek {
  static constexpr Name name{"Seek"};
  NodeId group = kNoNode;
  Duration back;
  void describe(Description&) const {}
};

}  // namespace orrery::pubsub
