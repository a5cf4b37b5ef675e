#include "patterns/event_sourcing/subscription.h"

#include <algorithm>
#include <utility>

#include "parts/data/journal.h"
#include "parts/events/consumer_events.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/events/failure_policy.h"

namespace orrery::event_sourcing {

std::vector<Parameter> subscription_parameters() {
  Parameter sequenced = FailurePolicy::kSequenced;
  sequenced.path = "delivery.sequenced_dead_letters";
  return {
      {"delivery.deadline", ParameterType::duration, "30s", "1ms..24h",
       "Time that a handler has to acknowledge an event before it is redelivered (KurrentDB: messageTimeout)",
       against(harms::kRepeats | harms::kBacklog, "<delivery.deadline*4>|<delivery.deadline/4>")},
      {"delivery.keep_alive", ParameterType::duration, "10s", "2s..24h",
       "Silence after which the store pings a handler. After as long again, it drops the handler and redelivers its "
       "events (KurrentDB: KeepAliveInterval and KeepAliveTimeout)"},
      {"delivery.max_attempts", ParameterType::integer, "11", "1..1000001",
       "Maximum deliveries of an event, including the first, before it is moved to the parked (dead-letter) list "
       "(KurrentDB: maxRetryCount + 1)",
       against(harms::kBacklog, "3", "1000000: retries a failing event for ever|parks an event after {0} attempts")},
      {"delivery.retry_backoff", ParameterType::duration_range, "0ms..0ms", "0ms..24h",
       "Initial and maximum delay before an event is redelivered; the delay doubles with each attempt"},
      {"delivery.ordering", ParameterType::boolean, "false", "",
       "Deliver each entity's events in order: an event waits until handlers have finished with the earlier events of "
       "the same entity",
       against(harms::kWrong, "true", "true: delivers one event of a stream at a time")},
      sequenced,
      {"delivery.buffer", ParameterType::integer, "500", "1..1000000",
       "Maximum number of events that the store buffers in memory for delivery to one group of event handlers"},
      {"delivery.late_answers", ParameterType::choice, "ignored", "ignored|obeyed",
       "What the store does when an event handler responds after delivery.deadline. ignored: discard the response; "
       "obeyed: act on it, which can put the same event in the dead-letter list twice",
       against(harms::kRepeats | harms::kBacklog, "ignored|obeyed",
               "obeyed: accepts late responses|ignores late responses")},
      {"delivery.checkpoint_events", ParameterType::integer, "1000", "1..1000000",
       "Number of events that a handler group processes before the store saves the group's position in the log (a "
       "checkpoint), regardless of time. A restart of the store redelivers the events after the checkpoint (KurrentDB: "
       "maxCheckPointCount)"},
      {"delivery.checkpoint_after", ParameterType::duration, "2s", "1ms..24h",
       "Time since the previous checkpoint after which the store saves the next, if the group has processed at least "
       "checkpoint_min_events events (KurrentDB: checkPointAfter)",
       against(harms::kRepeats, "500ms",
               "24h: saves checkpoints only by count[, which light traffic is slow to reach]|"
               "also checkpoints after {0}[, and restarts from there]")},
      {"delivery.checkpoint_min_events", ParameterType::integer, "10", "1..1000000",
       "Minimum number of processed events for a checkpoint after checkpoint_after. With 1, time alone suffices "
       "(KurrentDB: minCheckPointCount)"},
  };
}

SubscriptionRules::SubscriptionRules(const ParameterValues& values) {
  delivery.deadline = values.duration("delivery.deadline");
  delivery.pause = values.duration_range("delivery.retry_backoff");
  delivery.failures_max = values.integer("delivery.max_attempts");
  delivery.keeps_order = values.boolean("delivery.ordering");
  delivery.parks_key = delivery.has_one_per_key = values.boolean("delivery.sequenced_dead_letters");
  buffered_max = values.integer("delivery.buffer");
  checkpoint_events = values.integer("delivery.checkpoint_events");
  checkpoint_min_events = values.integer("delivery.checkpoint_min_events");
  checkpoint_after = values.duration("delivery.checkpoint_after");
  keep_alive = values.duration("delivery.keep_alive");
  obeys_late_answers = values.word("delivery.late_answers") == "obeyed";
  delivery.is_exactly_once = !obeys_late_answers;
}

Subscription::Subscription(std::int64_t id, const SubscriptionRules& rules, Instant now)
    : group_{static_cast<std::uint32_t>(id)},
      cell_("subscription-" + std::to_string(id)),
      rules_(rules),
      delivery_(rules.delivery, now.nanoseconds()) {}

void Subscription::on_subscribe(Context& ctx, NodeId from, const Subscribe& subscribe, const EventLog& log,
                                std::int64_t end) {
  if (next_ < 0) {
    const Kept* kept = ctx.storage().read<Kept>(cell());
    next_ = kept != nullptr ? kept->position : subscribe.begins_now ? end : 0;
    if (kept != nullptr) parked_ = kept->parked;
    if (rules_.delivery.parks_key)
      for (const Parked& event : parked_) last_parked_[event.key] = event.position;
    written_to_ = next_;
    written_at_ = ctx.clock();
    // Otherwise a restart before the first checkpoint would start at the new end of the log, and skip events.
    if (kept == nullptr && subscribe.begins_now) write(ctx);
    if (subscribe.begins_now) journal(ctx).subscribed(group_, 0);
    ctx.record(kSubscriptionBegan, {.handler = from, .position = next_, .backlog = end - next_});
  }
  if (subscribe.is_first) leave(ctx, from);
  handlers_[from] = {ctx.clock() + rules_.keep_alive};
  delivery_.join(index(from), subscribe.room);
  go_on(ctx, log, end);
}

void Subscription::on_answer(Context& ctx, NodeId from, const EventAnswered& answer) {
  using Verdict = EventAnswered::Verdict;
  constexpr Delivery::Refusal kRefusals[] = {Delivery::Refusal::skip, Delivery::Refusal::retry, Delivery::Refusal::skip,
                                             Delivery::Refusal::park};
  const Delivery::Fate fate =
      answer.verdict == Verdict::done
          ? delivery_.acknowledge(answer.receipt)
          : delivery_.refuse(answer.receipt, kRefusals[static_cast<std::size_t>(answer.verdict)], ctx.clock());
  if (fate == Delivery::Fate::late) {
    if (!rules_.obeys_late_answers || answer.verdict != Verdict::park)
      return ctx.record(kAnswerLate, {.handler = from, .position = answer.position});
  } else if (fate == Delivery::Fate::again) {
    return ctx.record(kEventRetried, {.handler = from, .position = answer.position, .attempt = answer.attempt + 1});
  } else if (fate == Delivery::Fate::done) {
    return;
  }
  park(ctx, from, {answer.position, answer.key}, answer.attempt);
}

void Subscription::go_on(Context& ctx, const EventLog& log, std::int64_t end) {
  if (next_ < 0) return;
  log_ = &log;
  check_keep_alives(ctx);
  std::int64_t missed = 0;
  for (; next_ < end && delivery_.backlog() < rules_.buffered_max; ++next_)
    if (const StoredEvent* event = log.at(next_); event == nullptr)
      ++missed;
    else if (last_parked_.contains(event->key))
      park_behind(ctx, {next_, event->key});
    else
      delivery_.offer(next_, event->key);
  while (const auto handout = ctx.is_stopping() ? std::nullopt : delivery_.hand_out(ctx.clock())) {
    const StoredEvent* event = log.at(handout->position);
    if (event == nullptr) {
      delivery_.acknowledge(handout->receipt);  // removed since it was read
      ++missed;
      continue;
    }
    const NodeId to{static_cast<std::uint32_t>(handout->consumer)};
    ctx.send(to, EventHandedOut{handout->receipt, handout->position, handout->attempt, end, *event});
  }
  if (missed > 0) ctx.record(kEventsMissed, {.handler = group_, .events = missed});
  Instant due = delivery_.due();
  if (awaits_answers())
    for (const auto& [handler, keep_alive] : handlers_) due = std::min(due, keep_alive.due);
  if (due != Instant::max())
    ctx.reset_timer(due_, kDeliveryDue, std::max(Duration(), due - ctx.clock()));
  else
    ctx.cancel_timer(due_);
  checkpoint_if_due(ctx);
}

// A handler's repeated Subscribe stands for its response to the ping.
void Subscription::check_keep_alives(Context& ctx) {
  for (auto next = handlers_.begin(); next != handlers_.end();) {
    auto& [handler, keep_alive] = *next++;
    if (keep_alive.due > ctx.clock()) continue;
    if (keep_alive.is_pinged)
      leave(ctx, handler);
    else
      keep_alive = {ctx.clock() + rules_.keep_alive, true};
  }
}

void Subscription::expire(Context& ctx) {
  for (const Delivery::Unanswered& unanswered : delivery_.expire(ctx.clock())) tell(ctx, unanswered);
}

bool Subscription::on_timer(Context& ctx, TimerId timer) {
  if (timer == checkpoint_due_) {
    checkpoint_due_ = {};
    checkpoint_if_due(ctx);
    return true;
  }
  if (timer != due_) return false;
  expire(ctx);
  return true;
}

void Subscription::leave(Context& ctx, NodeId handler) {
  for (const Delivery::Unanswered& unanswered : delivery_.leave(index(handler), ctx.clock())) tell(ctx, unanswered);
  handlers_.erase(handler);
}

void Subscription::replay_parked() {
  for (const Parked& event : parked_) delivery_.offer_parked(event.position, event.key);
  replayed_.insert(replayed_.end(), parked_.begin(), parked_.end());
  parked_.clear();
  last_parked_.clear();
}

void Subscription::tell(Context& ctx, const Delivery::Unanswered& unanswered) {
  const Delivery::Handout& handout = unanswered.handout;
  const NodeId handler{static_cast<std::uint32_t>(handout.consumer)};
  if (unanswered.fate == Delivery::Fate::parked)
    park(ctx, handler, {handout.position, handout.key}, handout.attempt);
  else
    ctx.record(kEventRetried, {.handler = handler, .position = handout.position, .attempt = handout.attempt + 1});
}

void Subscription::park(Context& ctx, NodeId handler, Parked event, std::int64_t attempts) {
  parked_.push_back(event);
  note_parked(ctx, handler, event.position, attempts);
  if (rules_.delivery.parks_key) {
    last_parked_[event.key] = event.position;
    for (const std::int64_t later : delivery_.park_waiting(event.key)) park_behind(ctx, {later, event.key});
  }
  write(ctx);
}

// The next checkpoint saves it. After a restart, the key's events up to its last parked one are already done or parked.
void Subscription::park_behind(Context& ctx, Parked event) {
  if (event.position <= last_parked_.at(event.key)) return;
  last_parked_[event.key] = event.position;
  parked_.push_back(event);
  note_parked(ctx, group_, event.position, 0);
}

void Subscription::note_parked(Context& ctx, NodeId handler, std::int64_t position, std::int64_t attempts) const {
  const StoredEvent* event = log_ != nullptr ? log_->at(position) : nullptr;
  ctx.record(consuming::kDeadLettered, {.party = handler,
                                        .operation = event != nullptr ? event->origin.operation : 0,
                                        .attempts = attempts,
                                        .subject = position});
}

void Subscription::write(Context& ctx) {
  written_to_ = handled_to();
  written_at_ = ctx.clock();
  ctx.cancel_timer(std::exchange(checkpoint_due_, {}));
  constexpr Bytes kParkedSize = 16;
  if (!replayed_.empty()) {
    std::vector<std::int64_t> backlog = delivery_.backlog_positions();
    std::ranges::sort(backlog);
    std::erase_if(replayed_, [&](const Parked& event) { return !std::ranges::binary_search(backlog, event.position); });
  }
  Kept kept{written_to_, replayed_};
  kept.parked.insert(kept.parked.end(), parked_.begin(), parked_.end());
  const Bytes size = kParkedSize * (std::ssize(kept.parked) + 1);
  ctx.storage().write(cell(), std::move(kept), size);
  ctx.storage().sync();
}

void Subscription::checkpoint_if_due(Context& ctx) {
  // Otherwise a restart after a replay would block the replayed keys again.
  if (rules_.delivery.parks_key && !replayed_.empty() && delivery_.backlog() == 0) return write(ctx);
  const std::int64_t processed = handled_to() - written_to_;
  if (processed >= rules_.checkpoint_events) return write(ctx);
  if (processed < rules_.checkpoint_min_events) return;
  const Duration wait = written_at_ + rules_.checkpoint_after - ctx.clock();
  if (wait <= Duration()) return write(ctx);
  if (checkpoint_due_ == TimerId{}) checkpoint_due_ = ctx.set_timer(kCheckpointDue, wait);
}

void Subscription::audit(Audit& audit, const EventLog& log, const EventNumbers& numbers) const {
  audit.resumes(group_, 0, numbers.number_of(next_), {});
  for (const std::int64_t position : delivery_.backlog_positions())
    if (const StoredEvent* event = log.at(position)) audit.offers_to(group_, *event);
  for (const Parked& parked : parked_)
    if (const StoredEvent* event = log.at(parked.position)) audit.parks(group_, *event);
}

}  // namespace orrery::event_sourcing
