#include "patterns/cqrs/relay.h"

#include <utility>

#include "patterns/cqrs/cqrs_events.h"
#include "services/clients/client_events.h"
#include "services/protocol/stretched.h"

namespace orrery {

using namespace cqrs;

namespace {

constexpr Name kRelaying{"relaying"}, kPollDue{"outbox-due"}, kSaveDue{"position-due"}, kConfirmDue{"confirm-due"};
constexpr Name kRelayDraws{"relay-time"};
constexpr Name kPositionCell{"relay-position"};
constexpr Duration kFeedWait = Duration::milliseconds(500), kPatience = Duration::seconds(2);

constexpr Parameter kRelayRows[] = {
    {"follows", ParameterType::group_name, "", "service|event-store",
     "Group whose changes the relay publishes: an event store, or a service that stores data (its `data` setting)"},
    {"publishes_to", ParameterType::group_name, "", "broker|topic",
     "Broker or topic group that the relay publishes to"},
    {"reads", ParameterType::choice, "outbox", "outbox|capture",
     "How the relay finds changes to publish. outbox: poll the store's table of unsent messages; capture: read the "
     "store's log as it grows (change data capture)"},
    {"shares", ParameterType::choice, "entities", "entities|messages|nothing",
     "How several relays divide the work. entities: each owns a subset of the keys; messages: each locks the next "
     "unsent batch; nothing: every relay publishes every change"},
    {"time", ParameterType::distribution, "100us", "0ns..1h",
     "Time that the relay spends processing each change before publishing it"},
    {"batch", ParameterType::integer, "100", "1..100000",
     "Maximum number of changes that the relay fetches from the store in one request (Debezium: max.batch.size)"},
    {"poll", ParameterType::duration, "100ms", "1ms..24h",
     "Interval at which the relay asks the store for unsent messages. Applies only when `reads` is outbox"},
    {"lock", ParameterType::duration, "30s", "1ms..24h",
     "Time for which a relay locks a batch of unsent messages. After this time, another relay may take the batch. "
     "Applies only when `shares` is messages"},
    {"save_every", ParameterType::duration, "1s", "1ms..24h",
     "Interval at which the relay saves its position in the store's log, to resume there after a restart. Applies only "
     "when `reads` is capture (Kafka Connect: offset.flush.interval.ms)"},
    {"confirm_every", ParameterType::duration, "none", "1ms..24h",
     "Interval at which the relay tells the store which log entries it no longer needs, so that the store can delete "
     "them. Applies only when `reads` is capture. If unset, the relay never tells the store"},
    {"confirms", ParameterType::choice, "saved", "saved|published",
     "How much of the store's log the relay allows to be deleted. saved: up to the relay's last saved position; "
     "published: up to the last published change, although a restarted relay may need those entries again. Applies "
     "only when `reads` is capture"},
};

}  // namespace

const Parameters& Relay::parameters() {
  static const Parameters parameters = [] {
    std::vector<Parameter> all(std::begin(kRelayRows), std::end(kRelayRows));
    all.insert(all.end(), pubsub::Producer::parameters().begin(), pubsub::Producer::parameters().end());
    return Parameters(std::move(all));
  }();
  return parameters;
}

const std::vector<DomainEvent> Relay::events{kRelayBegan,   kRelayed,         kReadConfirmed,
                                             kPositionGone, client::kRetried, client::kGaveUp};

std::string Relay::contradiction(const ParameterValues& values) {
  if (values.word("reads") == "capture" && values.word("shares") == "messages")
    return "shares: messages requires reads: outbox; with reads: capture, use entities or nothing";
  return {};
}

Relay::Relay(const ParameterValues& values)
    : values_(values),
      captures_(values.word("reads") == "capture"),
      confirms_what_is_saved_(values.word("confirms") == "saved"),
      producer_(values, Duration::max(), *this),
      reader_(values.integer("batch"), kFeedWait) {}

void Relay::on_start(Context& ctx) {
  const auto stores = ctx.group(values_.word("follows"));
  const auto topic = ctx.group(values_.word("publishes_to"));
  store_ = stores[ctx.position() % stores.size()];
  if (values_.word("shares") == "entities")
    keys_ = {static_cast<std::int64_t>(ctx.peers().size()), static_cast<std::int64_t>(ctx.position())};
  ctx.record(kRelayBegan, store_, index(topic.front()));
  producer_.start(ctx, topic);
  if (!captures_) return ask_for_unsent(ctx);
  if (const auto* position = ctx.storage().read<std::int64_t>(kPositionCell)) saved_ = *position;
  reader_.start(ctx, store_, saved_);
  save_due_ = ctx.set_timer(kSaveDue, values_.duration("save_every"));
  if (values_.has("confirm_every")) confirm_due_ = ctx.set_timer(kConfirmDue, values_.duration("confirm_every"));
}

void Relay::on_message(Context& ctx, const Envelope& envelope) {
  if (producer_.on_message(ctx, envelope)) return;
  match(
      envelope, [&](const Unsent& unsent) { on_unsent(ctx, unsent); },
      [&](const Fetched& fetched) { on_fetched(ctx, envelope.from(), fetched); });
}

void Relay::on_timer(Context& ctx, TimerId timer) {
  if (timer == working_) {
    working_ = {};
    const Change change = std::move(waiting_.front());
    waiting_.pop_front();
    being_published_[change.event.origin.operation].push_back(change.position);
    producer_.publish(ctx, change.event);
    take_up(ctx);
  } else if (timer == polling_) {
    ask_for_unsent(ctx);
  } else if (timer == save_due_) {
    save_position(ctx);
  } else if (timer == confirm_due_) {
    confirm(ctx);
  } else if (!producer_.on_timer(ctx, timer)) {
    reader_.on_timer(ctx, timer);
  }
}

void Relay::on_reset(Context& ctx, NodeId peer) { producer_.on_reset(ctx, peer); }

// A store that is down gives no answer, and is asked again.
void Relay::ask_for_unsent(Context& ctx) {
  polling_ = ctx.set_timer(kPollDue, values_.duration("poll"));
  if (!batch_.empty() || (is_asking_ && ctx.clock() - asked_ < kPatience)) return;
  is_asking_ = true;
  asked_ = ctx.clock();
  const bool locks = values_.word("shares") == "messages";
  ctx.send(store_, TakeUnsent{asked_.nanoseconds(), values_.integer("batch"), keys_,
                              locks ? values_.duration("lock") : Duration()});
}

void Relay::on_unsent(Context& ctx, const Unsent& unsent) {
  if (!is_asking_ || unsent.number != asked_.nanoseconds()) return;
  is_asking_ = false;
  batch_ = unsent.positions;
  for (std::size_t i = 0; i < unsent.events.size(); ++i) take(ctx, unsent.positions[i], unsent.events[i]);
}

// Where the store has deleted what it needs it asks again, and again in vain.
void Relay::on_fetched(Context& ctx, NodeId from, const Fetched& fetched) {
  if (fetched.from != reader_.position()) return;
  if (fetched.first > fetched.from) return ctx.record(kPositionGone, store_, fetched.from, fetched.first);
  if (!reader_.on_fetched(ctx, from, fetched)) return;
  for (std::size_t i = 0; i < fetched.events->size(); ++i)
    if (keys_.has((*fetched.events)[i].key)) take(ctx, fetched.places[i].position, (*fetched.events)[i]);
}

void Relay::take(Context& ctx, std::int64_t position, const StoredEvent& event) {
  open_[position] = event;
  waiting_.push_back({position, event});
  if (waiting_.size() == 1) take_up(ctx);
}

void Relay::take_up(Context& ctx) {
  if (waiting_.empty() || working_ != TimerId{}) return;
  const Duration time = values_.distribution("time").sample_duration(ctx.random(kRelayDraws));
  working_ = ctx.set_timer(kRelaying, stretched(time, ctx.service_slowness()));
}

void Relay::on_published(Context& ctx, OperationNumber operation, Outcome outcome) {
  const auto positions = being_published_.find(operation);
  const std::int64_t position = positions->second.front();
  positions->second.pop_front();
  if (positions->second.empty()) being_published_.erase(positions);
  const auto change = open_.find(position);
  if (outcome != Outcome::ok) return take(ctx, position, StoredEvent(change->second));
  ctx.record(kRelayed, store_, position, change->second.key, change->second.version);
  open_.erase(change);
  if (open_.empty() && !batch_.empty()) end_batch(ctx);
}

void Relay::end_batch(Context& ctx) {
  const bool is_full = static_cast<std::int64_t>(batch_.size()) == values_.integer("batch");
  ctx.send(store_, MarkSent{std::exchange(batch_, {})});
  if (!is_full) return;
  ctx.cancel_timer(polling_);
  ask_for_unsent(ctx);
}

void Relay::save_position(Context& ctx) {
  save_due_ = ctx.set_timer(kSaveDue, values_.duration("save_every"));
  const std::int64_t position = relayed_to();
  if (position == (saving_.empty() ? saved_ : saving_.back().position)) return;
  ctx.storage().write(kPositionCell, position);
  saving_.push_back({ctx.storage().sync(), position});
}

void Relay::on_synced(Context&, SyncId) {
  saved_ = saving_.front().position;
  saving_.pop_front();
}

void Relay::confirm(Context& ctx) {
  confirm_due_ = ctx.set_timer(kConfirmDue, values_.duration("confirm_every"));
  const std::int64_t position = confirms_what_is_saved_ ? saved_ : relayed_to();
  ctx.send(store_, ConfirmRead{position});
  ctx.record(kReadConfirmed, store_, position, saved_);
}

}  // namespace orrery
