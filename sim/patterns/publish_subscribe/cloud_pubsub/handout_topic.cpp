#include "patterns/publish_subscribe/cloud_pubsub/handout_topic.h"

#include <algorithm>
#include <utility>

#include "base/core/log_compaction.h"
#include "parts/calls/endpoint_watch.h"
#include "parts/calls/expiry.h"
#include "parts/clients/client_events.h"
#include "parts/data/journal.h"
#include "parts/events/consumer_events.h"
#include "parts/events/event_reader.h"
#include "parts/events/lag_survey.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/reset_after.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"
#include "parts/pubsub/publishing.h"
#include "patterns/publish_subscribe/cloud_pubsub/lease_inbox.h"
#include "patterns/publish_subscribe/cloud_pubsub/subscription_filter.h"

namespace orrery {

using namespace pubsub;

namespace {

constexpr Name kTopicLog{"topic-log"};
constexpr Name kSubscriptions{"subscriptions"}, kNewSubscriptions{"new-subscriptions"};
constexpr Name kAcknowledgements{"acknowledgements"};
constexpr Name kDeadLetters{"dead-letters"};
constexpr Bytes kTableCellSize = 48, kAckSize = 24;  // on the disk
constexpr Name kHandoutsDue{"hand-outs-due"};

constexpr Bytes kSubscriptionSize = 72;  // on disk

}  // namespace

const Parameters HandoutTopic::parameters{
    reset_after_setting("15s"),
    pubsub::kDeduplicateCalls,
    {"disk.sync", ParameterType::distribution, "uniform 1ms..3ms", "0ms..1min",
     "Time to sync a published message to disk before the topic acknowledges it"},
    {"memory", ParameterType::integer, "0", "0..1000000000",
     "Number of waiting messages above which the topic blocks its publishers' connections (a memory alarm). With 0, "
     "there is no limit (RabbitMQ: vm_memory_high_watermark)"},
    kCheckpointOnStop,
};
const std::vector<Field> HandoutTopic::fields{kBacklog};
const std::vector<DomainEvent> HandoutTopic::events{kMessageStored,
                                                    kMessageQueued,
                                                    kMessageDelivered,
                                                    kAcknowledged,
                                                    kAcknowledgementKept,
                                                    kMessageRequeued,
                                                    consuming::kDeadLettered,
                                                    kExpired,
                                                    kSought,
                                                    kPushPaused,
                                                    kLeasesDetached,
                                                    kAlarmBegan,
                                                    kAlarmEnded,
                                                    kDeadLetterKept,
                                                    client::kRetried,
                                                    client::kGaveUp,
                                                    kMessageReceived,
                                                    kMessageConfirmed,
                                                    kMessageDiscarded,
                                                    kSubscriptionCreated,
                                                    kMessageFiltered,
                                                    service::kErrorAnswered};

std::unique_ptr<Node> HandoutTopic::make(const ParameterValues& values) {
  return std::make_unique<HandoutTopic>(values);
}

HandoutTopic::HandoutTopic(const ParameterValues& values)
    : memory_(values.integer("memory")),
      saves_on_stop_(values.boolean(kCheckpointOnStop.path)),
      deduplicates_(values.boolean(pubsub::kDeduplicateCalls.path)),
      readers_(system_of(values).linked_to(spec_of(values), LinkType::reads)) {}

void HandoutTopic::on_start(Context& ctx) {
  provision(ctx);
  end_handler(ctx);
}

void HandoutTopic::provision(Context& ctx) {
  for (const GroupSpec* reader : readers_) {
    if (reader->kind->name != "subscriber") continue;
    for (const NodeId node : reader->nodes) {
      const NodeId group = shares_work(*reader->kind, reader->values) ? reader->nodes.front() : node;
      if (node == group && reader->values.word("create_subscription") == "at-start")
        find_or_create(ctx, LeaseInbox::subscription_of(ctx, reader->values, group));
      if (subscriptions_.contains(group) && subscriptions_.at(group).settings.is_pushed)
        set_serving(subscriptions_.at(group), node, false);
    }
  }
}

// Each subscription resumes at its saved offset and skips durable acknowledgements. Subscribers renew their streams.
void HandoutTopic::on_restart(Context& ctx) {
  log_.recover(ctx.storage(), kTopicLog);
  for (const BatchPtr& batch : log_.batches_from(0)) add(*batch, kNoNode);
  KeptSubscriptions kept;
  if (const auto* all = ctx.storage().read<KeptSubscriptions>(kSubscriptions)) kept = *all;
  for (std::size_t at = ctx.storage().first(kNewSubscriptions); at < ctx.storage().length(kNewSubscriptions); ++at)
    kept.insert(ctx.storage().entry<NewSubscription>(kNewSubscriptions, at));
  std::map<NodeId, std::set<Offset>> acknowledged;
  for (std::size_t at = ctx.storage().first(kAcknowledgements); at < ctx.storage().length(kAcknowledgements); ++at) {
    const auto& entry = ctx.storage().entry<KeptAcknowledgement>(kAcknowledgements, at);
    if (entry.offset)
      acknowledged[entry.group].insert(*entry.offset);
    else if (kept.at(entry.group).seek_entry == at)
      acknowledged.erase(entry.group);
  }
  for (const auto& [group, one] : kept) {
    journal(ctx).subscription_saved(group, true);
    offer(ctx, group, subscriptions_.emplace(group, Subscription(one.settings, one.from, ctx.clock())).first->second,
          one.from, acknowledged[group]);
    subscriptions_.at(group).seek_entry = one.seek_entry;
    subscriptions_.at(group).first_parked = one.first_parked;
    backlogs_.insert(0);
    touch(group);
  }
  if (const auto* letters = ctx.storage().read<KeptDeadLetters>(kDeadLetters))
    for (const auto& [topic, messages] : *letters)
      dead_letters_.try_emplace(topic, topic).first->second.start(ctx, messages);
  provision(ctx);
  end_handler(ctx);
}

void HandoutTopic::add(const MessageBatch& batch, NodeId producer) {
  for (const StoredEvent& message : *batch.messages) messages_.push_back({message, batch.written, producer});
}

void HandoutTopic::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  for (auto& [topic, letters] : dead_letters_)
    if (letters.on_message(ctx, envelope)) return;
  server_.on_message(ctx, envelope, [&](const ServiceCall& call) {
    read(ctx, true, [this, from, call](Context& now) { on_request(now, from, call); });
  });
  match(
      envelope,  //
      [&](const Produce& produce) {
        if (has_alarm_) unread_batches_.push_back(produce.batch);
        read(ctx, true, [this, from, produce](Context& now) { on_produce(now, from, produce); });
      },
      [&](const AskMetadata& request) {
        const Leadership self{static_cast<BrokerPlace>(ctx.position()), 1, {}};
        ctx.send(from, Metadata{{{}, self}, request.requester});  // there is no transaction coordinator
      },
      [&](const Subscribe& subscribe) { on_subscribe(ctx, from, subscribe); },
      [&](const Acknowledge& acknowledge) {
        read(ctx, acknowledge.shares_connection,
             [this, from, acknowledge](Context& now) { on_acknowledge(now, from, acknowledge); });
      },
      [&](const Seek& seek) { on_seek(ctx, from, seek); });
  end_handler(ctx);
}

void HandoutTopic::read(Context& ctx, bool is_publishers, Reading reading) {
  if (has_alarm_ && is_publishers)
    unread_.push_back(std::move(reading));
  else
    reading(ctx);
}

void HandoutTopic::watch_memory(Context& ctx, std::int64_t backlog) {
  if (memory_ == 0 || has_alarm_ == (backlog > memory_)) return;
  has_alarm_ = !has_alarm_;
  ctx.record(has_alarm_ ? kAlarmBegan : kAlarmEnded, {.messages = backlog});
  unread_batches_.clear();
  for (const Reading& reading : has_alarm_ ? std::deque<Reading>() : std::exchange(unread_, {})) reading(ctx);
}

void HandoutTopic::on_timer(Context& ctx, TimerId timer) {
  for (auto& [topic, letters] : dead_letters_)
    if (letters.on_timer(ctx, timer)) return;
  if (timer != due_timer_) return;
  due_timer_ = {};
  for (auto due = dues_.begin(); due != dues_.end() && due->first <= ctx.clock(); ++due) {
    const NodeId group = due->second;
    Subscription& subscription = subscriptions_.at(group);
    for (const Delivery::Unanswered& one : subscription.delivery.expire(ctx.clock())) {
      spans::report_expiry(ctx, "ack_deadline", NodeId{static_cast<std::uint32_t>(one.handout.consumer)});
      settle(ctx, subscription, one.handout, one.fate, TakeBack::lease_ended);
    }
    drop_old(ctx, group, subscription);
    touch(group);
  }
  end_handler(ctx);
}

// A disconnected subscriber receives nothing until it renews its stream. Its leases last until their deadlines.
// A push is a request, so it fails with its connection.
void HandoutTopic::on_reset(Context& ctx, NodeId peer) {
  for (auto& [topic, letters] : dead_letters_) letters.on_reset(ctx, peer);
  for (auto& [group, subscription] : subscriptions_) {
    if (!subscription.capacities.contains(peer)) continue;
    if (subscription.settings.is_pushed) {
      const std::int64_t outstanding = subscription.delivery.outstanding();
      take_back(ctx, subscription, peer, TakeBack::connection_failed);
      set_serving(subscription, peer, false);
      if (subscription.endpoint.is_down() || subscription.delivery.outstanding() < outstanding) touch(group);
    } else {
      subscription.delivery.join(index(peer), 0);
    }
  }
  if (!touched_.empty()) end_handler(ctx);
}

void HandoutTopic::on_produce(Context& ctx, NodeId publisher, const Produce& produce) {
  if (ctx.is_stopping() || meets_outage(ctx, publisher, produce.batch))
    return ctx.send(publisher, Produced{produce.number, BrokerStatus::unavailable});
  PartitionLog::Appended appended = append(ctx, produce.batch);
  if (appended.status == AppendStatus::duplicate && !produce.batch.is_deduplicated) {
    MessageBatch copy = produce.batch;
    copy.producer = {};
    appended = append(ctx, copy);
  }
  if (appended.status != AppendStatus::ok && appended.status != AppendStatus::duplicate) {
    const bool is_gap = appended.status == AppendStatus::out_of_order_sequence;
    ctx.send(publisher, Produced{produce.number, is_gap ? BrokerStatus::out_of_order : BrokerStatus::fenced});
    return;
  }
  unsynced_.push_back({publisher, produce.number, appended.first, appended.last + 1, {}});
}

void HandoutTopic::on_request(Context& ctx, NodeId caller, const ServiceCall& call) {
  const std::optional<MessageBatch> batch = batch_of(call, deduplicates_);
  if (!batch) return server_.respond(ctx, caller, refuse(ctx, caller, call));
  const Offset offset = append(ctx, *batch).first;
  unsynced_.push_back({caller, 0, offset, offset + 1, {}, false, std::pair(call.from, *batch)});
}

PartitionLog::Appended HandoutTopic::append(Context& ctx, const MessageBatch& batch) {
  const PartitionLog::Appended appended = log_.append(batch, 1, ctx.clock());
  if (appended.status != AppendStatus::ok) return appended;
  const BatchPtr& stored = log_.batch(log_.batches() - 1);
  ctx.storage().append_shared(kTopicLog, stored, stored->size);
  return appended;
}

// One sync at a time: the next one covers the writes issued meanwhile.
void HandoutTopic::on_synced(Context& ctx, SyncId) {
  for (const NodeId group : std::exchange(unsaved_, {})) journal(ctx).subscription_saved(group, true);
  const std::vector<Unsynced> done(unsynced_.begin(), unsynced_.begin() + static_cast<std::ptrdiff_t>(syncing_));
  unsynced_.erase(unsynced_.begin(), unsynced_.begin() + static_cast<std::ptrdiff_t>(std::exchange(syncing_, 0)));
  const auto before = synced_end();
  for (const Unsynced& one : done) {
    if (one.to == kNoNode) continue;
    if (one.receipt) {
      const Origin& origin = message_at(one.first).event.origin;
      if (!one.is_void)
        ctx.record(kAcknowledgementKept, {.subscriber = one.to, .operation = origin.operation, .offset = one.first});
      ctx.send(one.to, Confirmed{*one.receipt, true});
      continue;
    }
    if (one.request)
      server_.respond(ctx, one.to, confirm(ctx, one.request->second, log_.message_at(one.first), one.request->first));
    else
      ctx.send(one.to, Produced{one.number, BrokerStatus::ok, one.first});
    for (const BatchPtr& batch : log_.batches_from(synced_end())) {
      if (batch->first >= one.end) break;
      add(*batch, one.to);
    }
  }
  for (Offset offset = before; offset < synced_end(); ++offset)
    record_stored(ctx, message_at(offset).producer, message_at(offset).event, 0, offset);
  for (auto& [group, subscription] : subscriptions_) {
    if (before == synced_end()) break;
    offer(ctx, group, subscription, before);
    touch(group);
  }
  if (log_.is_worth_compacting(needed_)) compact(ctx.storage());
  end_handler(ctx);
}

// Only a `subscriber` seeks or filters. Until it has subscribed, either can reach any message.
Offset HandoutTopic::oldest_needed() const {
  Offset oldest = synced_end();
  if (!log_.is_worth_compacting(oldest)) return 0;
  for (const auto& [group, subscription] : subscriptions_) oldest = std::min(oldest, subscription.settled_to());
  for (const GroupSpec* reader : readers_) {
    if (reader->kind->name != "subscriber") continue;
    const std::size_t count = shares_work(*reader->kind, reader->values) ? 1 : reader->nodes.size();
    for (const NodeId group : std::span(reader->nodes).first(count))
      oldest = std::min(oldest, subscriptions_.contains(group) ? subscriptions_.at(group).expired_to : 0);
  }
  return oldest;
}

void HandoutTopic::compact(Storage& storage) {
  const Offset end = synced_end();
  if (log_.compact(storage, kTopicLog, needed_).empty()) return;
  while (synced_end() > end) messages_.pop_front();
  auto& disk = dynamic_cast<CompactableStorage&>(storage);
  const std::size_t durable = disk.durable_length(kAcknowledgements);
  std::size_t first = disk.first(kAcknowledgements);
  while (first < durable && disk.entry<KeptAcknowledgement>(kAcknowledgements, first).offset < needed_) ++first;
  disk.compact(kAcknowledgements, first, {});
}

void HandoutTopic::offer(Context& ctx, NodeId group, Subscription& subscription, Offset from,
                         const std::set<Offset>& acknowledged) {
  for (auto offset = from; offset < synced_end(); ++offset) {
    if (acknowledged.contains(offset) || passes_by(offset) || filters_out(ctx, group, subscription, offset)) continue;
    const StoredEvent& message = message_at(offset).event;
    if (subscription.settings.rules.keeps_order)
      ctx.record(kMessageQueued,
                 {.subscriber = group, .operation = message.origin.operation, .key = message.key, .offset = offset});
    subscription.delivery.offer(offset, ordering_key(message));
  }
}

bool HandoutTopic::filters_out(Context& ctx, NodeId group, Subscription& subscription, Offset offset) const {
  const StoredEvent& message = message_at(offset).event;
  if (!subscription.settings.filter || subscription.settings.filter->matches(message)) return false;
  ctx.record(kMessageFiltered, {.subscriber = group, .operation = message.origin.operation, .offset = offset});
  journal(ctx).handled(group, message, Handling::filtered);
  subscription.filtered_to = offset + 1;
  return true;
}

// A new subscription receives the messages published from now on.
HandoutTopic::Subscription& HandoutTopic::find_or_create(Context& ctx, const Subscribe& subscribe) {
  const Settings settings{subscribe.rules,           subscribe.retention, subscribe.retains_acked,
                          subscribe.dead_letters_to, subscribe.is_pushed, subscribe.filter};
  const auto [found, is_first] = subscriptions_.try_emplace(subscribe.group, settings, synced_end(), ctx.clock());
  Subscription& subscription = found->second;
  if (is_first) {
    ctx.record(kSubscriptionCreated, {.subscriber = subscribe.group, .offset = subscription.begin});
    journal(ctx).subscribed(subscribe.group, 0);
    journal(ctx).subscription_saved(subscribe.group, false);
    unsaved_.push_back(subscribe.group);
    // Of the earlier messages, the subscription has missed only those that match.
    for (Offset offset = 0; subscribe.filter && offset < subscription.begin; ++offset)
      filters_out(ctx, subscribe.group, subscription, offset);
    backlogs_.insert(0);
    ctx.storage().append(kNewSubscriptions, NewSubscription{subscribe.group, {settings, subscription.begin}},
                         kSubscriptionSize);
  }
  touch(subscribe.group);
  return subscription;
}

void HandoutTopic::on_subscribe(Context& ctx, NodeId subscriber, const Subscribe& subscribe) {
  Subscription& subscription = find_or_create(ctx, subscribe);
  if (subscribe.is_pushed) {
    if (subscribe.is_new && subscribe.is_closed) take_back(ctx, subscription, subscriber, TakeBack::lease_ended);
    return set_serving(subscription, subscriber, subscribe.outstanding_max > 0);
  }
  if (subscribe.is_new && subscribe.rules.is_exactly_once && !subscribe.is_closed) {
    if (const std::int64_t leased = subscription.delivery.detach(index(subscriber)); leased > 0)
      ctx.record(kLeasesDetached, {.subscriber = subscriber, .messages = leased});
  } else if (subscribe.is_new) {
    take_back(ctx, subscription, subscriber, TakeBack::lease_ended);
  }
  const std::int64_t capacity = capacity_of(subscribe);
  subscription.capacities[subscriber] = capacity;
  subscription.delivery.join(index(subscriber), capacity);
}

void HandoutTopic::take_back(Context& ctx, Subscription& subscription, NodeId subscriber, TakeBack reason) {
  for (const Delivery::Unanswered& one : subscription.delivery.leave(index(subscriber), ctx.clock()))
    settle(ctx, subscription, one.handout, one.fate, reason);
}

void HandoutTopic::update_push_capacity(Subscription& subscription, NodeId instance) {
  subscription.capacities[instance] = subscription.endpoint.capacity(instance);
  subscription.delivery.join(index(instance), subscription.capacities[instance]);
}

void HandoutTopic::set_serving(Subscription& subscription, NodeId instance, bool is_serving) {
  const bool was_down = subscription.endpoint.is_down();
  subscription.endpoint.set_serving(instance, is_serving);
  update_push_capacity(subscription, instance);
  if (subscription.endpoint.is_down() == was_down) return;
  for (const auto& [node, capacity] : subscription.capacities) update_push_capacity(subscription, node);
}

// If none is listed, the first instance stands for the address, so that the failed pushes count as attempts.
bool HandoutTopic::follow_endpoints(const Context& ctx, Subscription& subscription) const {
  if (subscription.capacities.empty()) return true;
  const NodeId first = subscription.capacities.begin()->first;
  const auto reader = std::ranges::find_if(
      readers_, [&](const GroupSpec* one) { return std::ranges::binary_search(one->nodes, first); });
  if (reader == readers_.end() || ctx.endpoints((*reader)->name) == nullptr) return true;
  std::set<NodeId> unlisted;
  for (const auto& [node, capacity] : subscription.capacities)
    if (!is_listed_for(ctx, (*reader)->name, node)) unlisted.insert(node);
  const bool has_endpoint = unlisted.size() < subscription.capacities.size();
  if (!has_endpoint) unlisted.erase(first);
  if (subscription.endpoint.set_unlisted(unlisted))
    for (const auto& [node, capacity] : subscription.capacities) update_push_capacity(subscription, node);
  return has_endpoint;
}

void HandoutTopic::on_acknowledge(Context& ctx, NodeId subscriber, const Acknowledge& acknowledge) {
  const auto found = subscriptions_.find(acknowledge.group);
  if (found == subscriptions_.end() || forgets(ctx, subscriber, acknowledge)) return;
  Subscription& subscription = found->second;
  touch(acknowledge.group);
  Delivery& delivery = subscription.delivery;
  using Verdict = Acknowledge::Verdict;
  if (acknowledge.verdict == Verdict::extend) {
    delivery.extend(acknowledge.receipt, acknowledge.deadline, ctx.clock());
    return;
  }
  const Delivery::Fate fate =
      acknowledge.verdict == Verdict::ack
          ? delivery.acknowledge(acknowledge.receipt)
          : delivery.refuse(acknowledge.receipt,
                            acknowledge.verdict == Verdict::reject ? Delivery::Refusal::park : Delivery::Refusal::retry,
                            ctx.clock());
  settle(ctx, subscription, {acknowledge.receipt, index(subscriber), acknowledge.offset, 0, acknowledge.attempt}, fate,
         TakeBack::nack);
  if (!subscription.settings.rules.is_exactly_once || acknowledge.verdict != Verdict::ack) return;
  if (fate == Delivery::Fate::late) return ctx.send(subscriber, Confirmed{acknowledge.receipt, false});
  ctx.storage().append(kAcknowledgements, KeptAcknowledgement{acknowledge.group, acknowledge.offset}, kAckSize);
  unsynced_.push_back({subscriber, 0, acknowledge.offset, acknowledge.offset + 1, acknowledge.receipt});
}

// A seek ends every lease and resets the delivery attempts. It restores no message that the subscription has deleted.
void HandoutTopic::on_seek(Context& ctx, NodeId subscriber, const Seek& seek) {
  const auto found = subscriptions_.find(seek.group);
  if (found == subscriptions_.end()) return;
  Subscription& subscription = found->second;
  touch(seek.group);
  drop_old(ctx, seek.group, subscription);
  const Offset end = synced_end();
  const Offset first =
      std::max(first_since(ctx.clock() - std::min(seek.back, ctx.clock().since_start())), subscription.expired_to);
  std::set<Offset> deleted;
  if (!subscription.settings.retains_acked) {
    for (Offset offset = first; offset < end; ++offset) deleted.insert(deleted.end(), offset);
    for (const Offset offset : subscription.delivery.backlog_positions()) deleted.erase(offset);
  }
  for (const auto& [node, capacity] : subscription.capacities)
    for (const Delivery::Unanswered& one : subscription.delivery.leave(index(node), ctx.clock()))
      tell(ctx, one.handout, Delivery::Fate::again, TakeBack::lease_ended);
  subscription.delivery = Delivery(subscription.settings.rules, ctx.clock().nanoseconds());
  subscription.begin = first;
  while (deleted.contains(subscription.begin)) ++subscription.begin;
  for (const auto& [node, capacity] : subscription.capacities) subscription.delivery.join(index(node), capacity);
  ctx.record(kSought, {.subscriber = subscriber,
                       .messages = end - first - std::ssize(deleted),
                       .period = seek.back,
                       .deleted = std::ssize(deleted)});
  offer(ctx, seek.group, subscription, subscription.begin, deleted);
  if (subscription.settings.retains_acked) {
    std::erase_if(subscription.first_parked, [&](const auto& parked) { return parked.second >= first; });
    for (Unsynced& one : unsynced_) one.is_void = one.is_void || subscription.capacities.contains(one.to);
    subscription.seek_entry = ctx.storage().length(kAcknowledgements);
    ctx.storage().append(kAcknowledgements, KeptAcknowledgement{seek.group, std::nullopt}, kAckSize);
  }
  keep(ctx);
  unsynced_.emplace_back();
}

void HandoutTopic::settle(Context& ctx, Subscription& subscription, const Delivery::Handout& handout,
                          Delivery::Fate fate, TakeBack reason) {
  tell(ctx, handout, fate, reason);
  if (fate == Delivery::Fate::parked) {
    const StoredEvent& message = message_at(handout.position).event;
    const NodeId subscriber{static_cast<std::uint32_t>(handout.consumer)};
    const NodeId letters = subscription.settings.dead_letters_to;
    if (subscription.settings.rules.parks_key) subscription.first_parked.emplace(message.key, handout.position);
    if (letters != kNoNode) {
      dead_letters_to(ctx, letters).send(ctx, message);
      journal(ctx).published(subscriber, message, letters, {});
    } else {
      ctx.record(kMessageDiscarded,
                 {.subscriber = subscriber, .operation = message.origin.operation, .offset = handout.position});
    }
    journal(ctx).handled(subscriber, message, letters != kNoNode ? Handling::set_aside : Handling::discarded);
  }
  if (subscription.settings.is_pushed && fate != Delivery::Fate::late && handout.attempt > 0)
    pace_pushes(ctx, subscription, NodeId{static_cast<std::uint32_t>(handout.consumer)}, fate != Delivery::Fate::done);
}

void HandoutTopic::pace_pushes(Context& ctx, Subscription& subscription, NodeId subscriber, bool has_failed) {
  std::int64_t& capacity = subscription.capacities[subscriber];
  if (capacity == 0) return;  // other instances serve in its place
  subscription.endpoint.on_outcome(subscriber, has_failed);
  capacity = subscription.endpoint.capacity(subscriber);
  subscription.delivery.join(index(subscriber), capacity);
  if (const auto pause = subscription.backoff.on_outcome(has_failed, ctx.clock()))
    ctx.record(kPushPaused,
               {.subscriber = subscriber, .pause_ms = pause->nanoseconds() / Duration::milliseconds(1).nanoseconds()});
}

void HandoutTopic::tell_acknowledged(Context& ctx, NodeId subscriber, const Acknowledge& acknowledge) const {
  tell(ctx, {acknowledge.receipt, index(subscriber), acknowledge.offset, 0, acknowledge.attempt}, Delivery::Fate::done,
       TakeBack::nack);
}

void HandoutTopic::tell(Context& ctx, const Delivery::Handout& handout, Delivery::Fate fate, TakeBack reason) const {
  if (fate == Delivery::Fate::late) return;
  const Origin& origin = message_at(handout.position).event.origin;
  const NodeId subscriber{static_cast<std::uint32_t>(handout.consumer)};
  if (fate == Delivery::Fate::done) {
    ctx.record(kAcknowledged, {.subscriber = subscriber,
                               .operation = origin.operation,
                               .attempt = handout.attempt,
                               .offset = handout.position});
    return;
  }
  if (handout.attempt > 0)
    ctx.record(kMessageRequeued,
               {.subscriber = subscriber, .operation = origin.operation, .reason = reason, .offset = handout.position});
  if (fate == Delivery::Fate::parked)
    ctx.record(consuming::kDeadLettered, {.party = subscriber,
                                          .operation = origin.operation,
                                          .attempts = handout.attempt,
                                          .subject = handout.position});
}

void HandoutTopic::hand_out(Context& ctx, Subscription& subscription) {
  if (ctx.is_stopping() || subscription.backoff.is_paused(ctx.clock())) return;
  const bool has_endpoint = !subscription.settings.is_pushed || follow_endpoints(ctx, subscription);
  while (auto handout = subscription.delivery.hand_out(ctx.clock())) {
    const StoredEvent& message = message_at(handout->position).event;
    if (const auto first = subscription.first_parked.find(message.key);
        first != subscription.first_parked.end() && first->second <= handout->position) {
      const Delivery::Fate fate = subscription.delivery.refuse(handout->receipt, Delivery::Refusal::park, ctx.clock());
      handout->attempt = 0;
      settle(ctx, subscription, *handout, fate, TakeBack::nack);
      continue;
    }
    const NodeId subscriber{static_cast<std::uint32_t>(handout->consumer)};
    ctx.record(kMessageDelivered, {.subscriber = subscriber,
                                   .operation = message.origin.operation,
                                   .attempt = handout->attempt,
                                   .offset = handout->position});
    if (!has_endpoint) {
      const Delivery::Fate fate = subscription.delivery.refuse(handout->receipt, Delivery::Refusal::retry, ctx.clock());
      return settle(ctx, subscription, *handout, fate, TakeBack::no_endpoint);
    }
    ctx.send(subscriber, Deliver{handout->receipt, handout->attempt, handout->position, message});
  }
}

Offset HandoutTopic::first_since(Instant time) const {
  return log_.compacted_to() + (std::ranges::lower_bound(messages_, time, {}, &Message::published) - messages_.begin());
}

// An outstanding message is dropped only if it comes back unacknowledged.
void HandoutTopic::drop_old(Context& ctx, NodeId group, Subscription& subscription) {
  const Duration retention = subscription.settings.retention;
  if (retention > ctx.clock().since_start()) return;
  subscription.expired_to = first_since(ctx.clock() - retention + Duration::nanoseconds(1));
  for (const Offset offset : subscription.delivery.drop(subscription.expired_to)) {
    const Message& message = message_at(offset);
    ctx.record(kExpired, {.subscriber = group,
                          .operation = message.event.origin.operation,
                          .age = ctx.clock() - message.published,
                          .offset = offset});
  }
}

Instant HandoutTopic::due_of(Context& ctx, const Subscription& subscription) const {
  Instant due = subscription.delivery.due();
  if (subscription.backoff.is_paused(ctx.clock())) due = std::min(due, subscription.backoff.resumes());
  const Offset oldest = std::max(subscription.settled_to(), subscription.expired_to);
  const Duration retention = subscription.settings.retention;
  if (oldest >= synced_end() || retention >= Instant::max() - message_at(oldest).published) return due;
  return std::min(due, message_at(oldest).published + retention);
}

DeadLetters& HandoutTopic::dead_letters_to(Context& ctx, NodeId topic) {
  const auto [found, is_first] = dead_letters_.try_emplace(topic, topic);
  if (is_first) found->second.start(ctx, {});
  return found->second;
}

// Dead letters are written before the subscription offsets that skip them.
void HandoutTopic::keep(Context& ctx) {
  KeptDeadLetters letters;
  for (const auto& [topic, one] : dead_letters_) letters[topic] = one.unsent();
  if (!letters.empty()) ctx.storage().write(kDeadLetters, std::move(letters), kTableCellSize);
  KeptSubscriptions kept;
  for (const auto& [group, one] : subscriptions_)
    kept[group] = {one.settings, one.settled_to(), one.seek_entry, one.first_parked};
  ctx.storage().write(kSubscriptions, std::move(kept), kTableCellSize);
  ctx.storage().discard(kNewSubscriptions, ctx.storage().length(kNewSubscriptions));
}

std::int64_t HandoutTopic::longest_backlog() {
  for (const NodeId group : touched_) {
    Subscription& subscription = subscriptions_.at(group);
    backlogs_.erase(backlogs_.find(subscription.backlog));
    subscription.backlog = *backlogs_.insert(subscription.delivery.backlog());
  }
  return backlogs_.empty() ? 0 : *backlogs_.rbegin();
}

void HandoutTopic::end_handler(Context& ctx) {
  watch_memory(ctx, longest_backlog());
  for (const NodeId group : touched_) {
    Subscription& subscription = subscriptions_.at(group);
    drop_old(ctx, group, subscription);
    hand_out(ctx, subscription);
    dues_.erase({subscription.due, group});
    subscription.due = due_of(ctx, subscription);
    if (subscription.due != Instant::max()) dues_.insert({subscription.due, group});
  }
  ctx.expose(kBacklog, longest_backlog());
  // A stopping topic saves its offsets after each acknowledgement, to avoid redeliveries after the restart.
  if (ctx.is_stopping() && saves_on_stop_ && !touched_.empty()) keep(ctx);
  touched_.clear();
  if (syncing_ == 0 && !unsynced_.empty()) {
    keep(ctx);
    ctx.storage().sync();
    syncing_ = unsynced_.size();
    needed_ = oldest_needed();
  }
  if (dues_.empty())
    ctx.cancel_timer(std::exchange(due_timer_, {}));
  else
    ctx.reset_timer(due_timer_, kHandoutsDue, std::max(Duration(), dues_.begin()->first - ctx.clock()));
}

void HandoutTopic::report_lag(LagSurvey& survey) {
  if (const auto found = subscriptions_.find(survey.readers().nodes.front()); found != subscriptions_.end())
    survey.set_backlog(found->second.delivery.backlog());
}

bool HandoutTopic::audit(Context&, Audit& audit) {
  audit_inbound(audit);
  for (const MessageBatch& batch : unread_batches_)
    for (const StoredEvent& message : *batch.messages) audit.carries(message.origin);
  for (Offset offset = synced_end(); offset < log_.end(); ++offset) audit.carries(log_.message_at(offset).origin);
  for (const auto& [topic, letters] : dead_letters_)
    for (const StoredEvent& message : letters.unsent()) audit.carries(message.origin);
  for (const auto& [group, subscription] : subscriptions_)
    for (const Offset offset : subscription.delivery.backlog_positions())
      audit.offers_to(group, message_at(offset).event);
  return true;
}

}  // namespace orrery
