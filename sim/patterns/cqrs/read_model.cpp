#include "patterns/cqrs/read_model.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "parts/calls/caller.h"
#include "parts/calls/spans.h"
#include "parts/consumer/consumer.h"
#include "parts/data/journal.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/events/topic_links.h"
#include "parts/kit/node_kind.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/event_path.h"

namespace orrery {

using namespace cqrs;

namespace {
constexpr Name kTooLate{"version-too-late"};
constexpr Name kWhich{"which-view"}, kLeaderHeartbeat{"heartbeat"};
constexpr Duration kLeaderHeartbeatEvery = Duration::seconds(1);
constexpr Bytes kWhichSize = 8;

constexpr Parameter kRows[] = {
    kSubscribesTo,
    {"projection.service_time", ParameterType::distribution, "100us", "0ns..1h",
     "Time that the read model takes to apply one change to its copy of the data",
     against(harms::kStale | harms::kBacklog, "<projection.service_time/4>")},
    {"projection.batch", ParameterType::integer, "100", "1..100000",
     "Maximum number of changes that the read model applies to its copy of the data in one write",
     against(harms::kStale | harms::kBacklog, "<projection.batch*4>")},
    {"projection.commit", ParameterType::choice, "with-view", "with-view|after-view|before-view",
     "When the read model saves its position in the change log. with-view: atomically with its data; after-view: after "
     "its data, so a crash can apply changes twice; before-view: before its data, so a crash can lose changes",
     against(harms::kLoss | harms::kRepeats, "with-view",
             "before-view: saves its position before its view[, so a crash can skip changes]|"
             "after-view: saves its view before its position[, so a crash can repeat changes]|"
             "with-view: saves view and position atomically")},
    {"projection.gaps", ParameterType::choice, "wait", "wait|skip|remember",
     "What the read model does at a gap in the change log, where a transaction has taken a sequence number but not yet "
     "committed. wait: stop until that transaction ends; skip: continue and miss that change; remember: continue and "
     "recheck the gap later",
     against(harms::kLoss, "wait",
             "skip: skips gaps in the log[, so it can miss a transaction that commits late]|"
             "wait: waits at gaps in the log[ for transactions that commit late]")},
    {"projection.gap_timeout", ParameterType::duration, "none", "1ms..8760h",
     "Time after which the read model stops looking for a sequence number that is missing from the change log. If "
     "unset, it never stops. Applies when projection.gaps is remember (Axon Framework: gapTimeout) or wait (Marten: "
     "StaleSequenceThreshold)",
     against(harms::kLoss | harms::kBacklog, "none|1s", "none: never gives up on a gap|gives up on a gap after {0}")},
    {"projection.gap_clock", ParameterType::choice, "reader", "reader|writer",
     "When the timeout for an event missing from the log (projection.gap_timeout) starts. reader: when the read model "
     "notices the gap; writer: when the transaction of the first event after the gap began",
     against(harms::kLoss, "reader",
             "writer: times a gap in the log from when a transaction began[, which leaves a slow commit less time]|"
             "reader: times a gap from when it sees it[, which gives a slow commit the whole timeout]")},
    {"projection.idempotent", ParameterType::boolean, "false", "",
     "Detect a change that is delivered twice by its version, or by its id if it has none, and drop it. With false, "
     "the change is applied again",
     against(harms::kRepeats, "true", "false: applies duplicates too|true: ignores duplicates by version")},
    {"projection.poison_key", ParameterType::integer, "none", "0..",
     "Key of an entity whose changes always fail to apply (poison events). If unset, no change fails"},
    {"projection.poison_rate", ParameterType::percent, "0%", "",
     "Percentage of keys whose changes always fail to apply (poison events)"},
    {"projection.restart_after", ParameterType::duration, "10s", "1ms..24h",
     "Delay before the read model is restarted after it exits because of `projection.on_failure: crash`"},
    {"projection.on_failure", ParameterType::choice, "block", "block|skip|dead-letter|crash",
     "What the read model does when it fails to apply a change. block: retry forever, blocking all later changes; "
     "skip: drop the change and continue; dead-letter: send it to projection.dead_letters_to and continue; crash: "
     "exit, and restart after projection.restart_after",
     against(harms::kLoss | harms::kStale | harms::kBacklog, "skip|block", "skip: skips poison events")},
    {"projection.max_attempts", ParameterType::integer, "none", "1..1000000",
     "Attempts to apply a failing change before the read model gives up and applies projection.on_failure. If "
     "unset, block retries forever, and the other actions follow the first attempt"},
    as_link(LinkType::dead_letters,
            {"projection.dead_letters_to", ParameterType::group_name, "none", "",
             "Broker group, or GROUP/TOPIC, that receives the changes given up by projection.on_failure: dead-letter"}),
    {"projection.retry_backoff", ParameterType::duration_range, "1s..1s", "1ms..10min",
     "Minimum and maximum delay (backoff) before the read model retries a change that failed"},
    {"partitioned", ParameterType::boolean, "false", "",
     "Divide the keys among the read model's instances. An instance that does not hold a queried key redirects the "
     "query to the instance that does"},
};
}  // namespace

const Parameters& ReadModel::parameters() {
  static const Parameters parameters = [] {
    std::vector<Parameter> all(std::begin(kRows), std::end(kRows));
    for (const Parameter& parameter : Service::parameters)
      if (!parameter.path.starts_with("data") && !parameter.path.starts_with("feed.") &&
          parameter.path != "publishes_to" && parameter.path != "deduplicate" && parameter.path != "remembers_undo" &&
          parameter.path != "durable_idempotency")
        all.push_back(parameter);
    return Parameters(std::move(all));
  }();
  return parameters;
}

const std::vector<Field>& ReadModel::fields() {
  static const std::vector<Field> fields = [] {
    std::vector<Field> all = Service::fields;
    all.insert(all.end(), {kBehind, kHoles});
    return all;
  }();
  return fields;
}

const std::vector<DomainEvent>& ReadModel::events() {
  static const std::vector<DomainEvent> events = [] {
    std::vector<DomainEvent> all = Service::events;
    all.insert(all.end(), {kProjected, kProjectedAnew, kRecovered, kFedBy, kResumed, kTooOld, kRebuildBegan,
                           kRebuildEnded, kSuperseded, pubsub::kMessageConfirmed});
    return consuming::events_with(all);
  }();
  return events;
}

const std::vector<std::string_view>& ReadModel::orders() {
  static const std::vector<std::string_view> orders = [] {
    std::vector<std::string_view> all = Service::orders;
    all.push_back(kRebuild.text());
    return all;
  }();
  return orders;
}

std::string ReadModel::contradiction(const ParameterValues& values) {
  const bool sets_backoff = values.duration_range("projection.retry_backoff") != FailurePolicy().backoff;
  const bool has_poison = values.has("projection.poison_key") || values.number("projection.poison_rate") > 0;
  if (!has_poison && (values.has("projection.max_attempts") || sets_backoff))
    return "projection.max_attempts and projection.retry_backoff require projection.poison_key or "
 "projection.poison_rate: no other change fails";
  if (values.has("election") && values.boolean("partitioned"))
    return "partitioned cannot be combined with election: the leader answers the queries of all keys";
  if (values.word("projection.on_failure") != "crash" &&
      values.duration("projection.restart_after") != FailurePolicy().restart_after)
    return "projection.restart_after requires projection.on_failure: crash";
  if (values.has("projection.dead_letters_to") != (values.word("projection.on_failure") == "dead-letter"))
    return "projection.on_failure: dead-letter and projection.dead_letters_to require each other";
  return Service::contradiction(values);
}

std::string ReadModel::misfit(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const GroupSpec& source = *event_source(values);
  const bool may_have_gaps = has_outbox_table(source) && !has_replication_slots(source);
  for (const std::string_view path : {"projection.gaps", "projection.gap_timeout", "projection.gap_clock"})
    if (!may_have_gaps && values.has(path) && values.text(path) != values.declared().find(path)->default_text)
      return fmt::format("{}: the changes of '{}' have no gaps; remove the setting", path, source.name);
  if (values.word("projection.gaps") == "remember" && has_independent_instances(source) &&
      !is_paired(values, group.nodes.size()))
    return fmt::format("projection.gaps: remember tracks one log, but '{}' has one per instance; use wait",
                       source.name);
  return topic_clash(group);
}

Projector::Rules ReadModel::rules(Context& ctx) const {
  using Checkpoint = Projector::Checkpoint;
  Projector::Rules rules;
  const std::string& checkpoint = values().word("projection.commit");
  rules.checkpoint = checkpoint == "with-view"    ? Checkpoint::with_view
                     : checkpoint == "after-view" ? Checkpoint::after_view
                                                  : Checkpoint::before_view;
  rules.batch = values().integer("projection.batch");
  rules.time = values().distribution("projection.service_time");
  rules.ignores_repeated = values().boolean("projection.idempotent");
  const FailurePolicy::Action action = FailurePolicy::action_of(values().word("projection.on_failure"));
  rules.failure = {action == FailurePolicy::Action::block ? 0 : 1, values().duration_range("projection.retry_backoff"),
                   action, values().duration("projection.restart_after")};
  if (values().has("projection.max_attempts")) rules.failure.attempts_max = values().integer("projection.max_attempts");
  if (values().has("projection.poison_key")) rules.failure.poison_key = values().integer("projection.poison_key");
  rules.failure.poison_rate = values().number("projection.poison_rate");
  using At = FeedHoles::Rule::At;
  const std::string& holes = values().word("projection.gaps");
  rules.holes.at = holes == "wait" ? At::wait : holes == "skip" ? At::skip : At::remember;
  if (values().has("projection.gap_timeout")) rules.holes.limit = values().duration("projection.gap_timeout");
  rules.holes.goes_by_event = values().word("projection.gap_clock") == "writer";
  if (values().boolean("partitioned"))
    rules.keys = {static_cast<std::int64_t>(ctx.peers().size()), static_cast<std::int64_t>(ctx.position())};
  return rules;
}

std::unique_ptr<Projector> ReadModel::make_projector(std::int32_t number) const {
  return std::make_unique<Projector>(rules_, number, *source_, source_topic(values()));
}

void ReadModel::on_start(Context& ctx) {
  source_ = source_of_instance(values(), ctx.peers().size(), ctx.position());
  const EventPath path(values(), ctx.peers().size());
  path.record_origins(ctx);
  rules_ = rules(ctx);
  rules_.merges_histories = path.merges_histories;
  rules_.records_messages = path.has_publishers;
  if (const Which* which = ctx.storage().read<Which>(kWhich)) which_ = *which;
  served_ = make_projector(which_.served);
  served_->serve(ctx, values());
  served_->start(ctx);
  if (which_.is_rebuilding) {
    rebuilt_ = make_projector(which_.served + 1);
    rebuilt_->start(ctx);
  } else {
    // A crash during a switch can leave the replaced view on disk. The next rebuild must not resume from it.
    Projector::erase_remains(ctx.storage(), which_.served + 1);
  }
  Service::on_start(ctx);
  settle(ctx);
}

void ReadModel::on_message(Context& ctx, const Envelope& envelope) {
  if (const auto* leads = envelope.as<ViewLeads>()) {
    if (leads->token >= leader_token_) std::tie(leader_, leader_token_) = std::pair(envelope.from(), leads->token);
  } else if (!served_->on_message(ctx, envelope) && !(rebuilt_ && rebuilt_->on_message(ctx, envelope))) {
    Service::on_message(ctx, envelope);
  }
  settle(ctx);
}

void ReadModel::on_timer(Context& ctx, TimerId timer) {
  const auto late =
      std::find_if(waiting_.begin(), waiting_.end(), [&](const Waiting& one) { return one.timer == timer; });
  if (late != waiting_.end()) {
    const std::uint32_t slot = late->slot;
    waiting_.erase(late);
    answer_too_old(ctx, slot);
  } else if (timer == heartbeat_) {
    announce_leadership(ctx);
  } else if (!served_->on_timer(ctx, timer) && !(rebuilt_ && rebuilt_->on_timer(ctx, timer))) {
    Service::on_timer(ctx, timer);
  }
  settle(ctx);
}

void ReadModel::announce_leadership(Context& ctx) {
  if (token() == 0) return;
  for (const NodeId peer : ctx.peers())
    if (peer != ctx.self()) ctx.send(peer, ViewLeads{token()});
  ctx.reset_timer(heartbeat_, kLeaderHeartbeat, kLeaderHeartbeatEvery);
}

void ReadModel::on_synced(Context& ctx, SyncId sync) {
  served_->on_synced(ctx, sync);
  if (rebuilt_) rebuilt_->on_synced(ctx, sync);
  settle(ctx);
}

void ReadModel::on_reset(Context& ctx, NodeId peer) {
  served_->on_reset(ctx, peer);
  if (rebuilt_) rebuilt_->on_reset(ctx, peer);
  Service::on_reset(ctx, peer);
}

// A batch that is half written is finished, so that no checkpoint order loses or repeats it.
bool ReadModel::has_drained() const {
  return Service::has_drained() && !served_->is_writing() && !(rebuilt_ && rebuilt_->is_writing());
}

void ReadModel::on_order(Context& ctx, const Order& order) {
  if (order.what != kRebuild) return Service::on_order(ctx, order);
  if (rebuilt_) return ctx.reject_order("it is already rebuilding its view");
  if (!can_replay(*source_)) return ctx.reject_order("its source cannot replay acknowledged messages");
  which_.is_rebuilding = true;
  ctx.storage().write(kWhich, which_, kWhichSize);
  rebuilt_ = make_projector(which_.served + 1);
  rebuilt_->start(ctx);
  ctx.record(kRebuildBegan);
  journal(ctx).rebuilds(ctx.self(), false);
}

void ReadModel::settle(Context& ctx) {
  if (rebuilt_ && has_caught_up(*rebuilt_, *served_)) {
    const std::int64_t replaced = served_->position();
    which_ = {which_.served + 1, false};
    ctx.storage().write(kWhich, which_, kWhichSize);
    served_->stop(ctx);
    served_ = std::move(rebuilt_);
    served_->serve(ctx, values());
    ctx.storage().sync();
    ctx.record(kRebuildEnded, {.position = served_->position(), .replaced_position = replaced});
    journal(ctx).rebuilds(ctx.self(), true);
  }
  std::erase_if(waiting_, [&](const Waiting& one) {
    if (!try_serve(ctx, one.slot)) return false;
    ctx.cancel_timer(one.timer);
    return true;
  });
  ctx.hold_events(served_->held() + (rebuilt_ ? rebuilt_->held() : 0));
  ctx.expose(kBehind, served_->behind());
  ctx.expose(kHoles, static_cast<std::int64_t>(served_->hole_count()));
}

void ReadModel::serve(Context& ctx, std::uint32_t slot) {
  Request& asked = request(slot);
  if (asked.operation.what != client_history::kGet) return answer(ctx, slot, AnswerStatus::rejected);
  if (!is_active()) {
    asked.result.redirect.node = leader_;
    return answer(ctx, slot, AnswerStatus::redirected);
  }
  if (const KeyShare keys = rules_.keys; !keys.has(asked.operation.key)) {
    const auto owner = static_cast<std::size_t>(KeyShare::group_of(asked.operation.key, keys.groups));
    asked.result.redirect.node = ctx.peers()[owner];
    return answer(ctx, slot, AnswerStatus::redirected);
  }
  if (try_serve(ctx, slot)) return;
  const Duration patience = Duration::nanoseconds(asked.operation.value);
  if (patience <= Duration()) return answer_too_old(ctx, slot);
  waiting_.push_back({slot, ctx.set_timer(kTooLate, patience)});
}

bool ReadModel::try_serve(Context& ctx, std::uint32_t slot) {
  Request& asked = request(slot);
  const View::Row row = served_->view().row(asked.operation.key);
  asked.result = {AnswerStatus::ok, row.value, row.version};
  if (!is_recent_enough(row, asked.operation)) return false;
  answer(ctx, slot, AnswerStatus::ok);
  return true;
}

bool ReadModel::is_recent_enough(const View::Row& row, const Operation& query) const {
  return row.version >= query.expected;
}

bool ReadModel::has_caught_up(const Projector& rebuilt, const Projector& served) const {
  const Positions& reached = rebuilt.positions();
  const Positions& needed = served.positions();
  for (std::size_t partition = 0; partition < needed.size(); ++partition)
    if (needed[partition] > (partition < reached.size() ? reached[partition] : 0)) return false;
  return rebuilt.position() > 0;
}

void ReadModel::answer_too_old(Context& ctx, std::uint32_t slot) {
  const Request& asked = request(slot);
  spans::record_reason(ctx, kTooOld, asked.from, asked.origin, asked.result.version);
  answer(ctx, slot, AnswerStatus::conflict);
}

bool ReadModel::audit(Context& ctx, Audit& audit) {
  served_->audit(ctx, audit);
  if (rebuilt_) rebuilt_->audit(ctx, audit);
  return Service::audit(ctx, audit);
}

}  // namespace orrery
