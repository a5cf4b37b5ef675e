#include "patterns/strangler_fig/migration.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/data/log_capture.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

namespace {

Guards guards_of(const ParameterValues& values) {
  Guards guards;
  guards.requests = values.integer("guards.requests");
  if (values.word("guards.silence") == "bad") guards.without_traffic = Verdict::bad;
  guards.comparisons = values.integer("guards.comparisons");
  guards.coverage = values.number("guards.coverage");
  guards.errors = values.number("guards.errors");
  if (values.has("guards.latency")) guards.latency = values.duration("guards.latency");
  guards.differences = {values.number("guards.differences.relative"), values.number("guards.differences.absolute"),
                        values.number("guards.differences.tolerated")};
  if (values.word("guards.on_breach") == "wait") guards.on_breach = Verdict::undecided;
  return guards;
}

}  // namespace

const Parameters Migration::parameters{
    {"facades", ParameterType::group_name, "facade", "facade",
     "Group of facades (routing proxies) whose traffic this controller moves from the legacy system to new services"},
    {"plan", ParameterType::text, "shadow, 1%, 10%, 50%, primary, retired", kCommaSeparated,
     "Steps by which traffic moves to each new service, in order. legacy: old system only; shadow: reads are also "
     "copied to the new service; a percentage: that share of users goes to the new service (canary); primary: all "
     "users go to the new service, with the legacy system on standby; retired: the legacy system is no longer used"},
    {"interval", ParameterType::duration, "1s", "1ms..24h",
     "Interval at which the controller collects metrics from the facades and checks how each new service is performing "
     "(analysis.interval in the Flagger rollout tool)"},
    {"max_concurrent", ParameterType::integer, "1", "1..1000",
     "Maximum number of new services that the controller rolls out at the same time. Rollouts start in the order of "
     "the facade's `calls` list"},
    {"cutover_timeout", ParameterType::duration, "1s", "1ms..24h",
     "Maximum time that requests are paused while users switch between the legacy and new systems (a cutover). If the "
     "two systems' data is not in sync by then, the switch is postponed"},
    {"cutover_max_backlog", ParameterType::integer, "none", "0..1000000000",
     "Users move to a new service only after its backfill, and while the change capture has at most this many changes "
     "left to copy. Until then no request is paused. If unset, a cutover begins regardless. Rollbacks never wait",
     against(harms::kRequests, "10", "cuts over only when the copy is within {0} changes")},
    {"retry_after", ParameterType::duration, "none", "1ms..8760h",
     "Time that the controller waits after a rollback before it tries the new service again. If unset, it waits for a "
     "release-route admin command"},
    {"force_rollback", ParameterType::boolean, "false", "",
     "During a rollback, return users to the legacy system even if its data has not caught up within cutover_timeout. "
     "Users may then not see their recent writes"},
    {"together", ParameterType::boolean, "false", "",
     "When one new service fails its checks and is rolled back, move the traffic of all other new services back to the "
     "legacy system too",
     described_as("true: moves and rolls back all routes together|false: moves one route at a time")},
    {"guards.good", ParameterType::integer, "3", "1..1000000",
     "Number of periodic checks, such as of the error rate, that a new service must pass before its rollout advances "
     "one step"},
    {"guards.bad", ParameterType::integer, "1", "1..1000000",
     "Number of periodic checks that a new service must fail for its traffic to return to the legacy system "
     "(analysis.threshold in the Flagger rollout tool)"},
    {"guards.requests", ParameterType::integer, "50", "1..1000000000",
     "Minimum number of user requests to a new service before the controller judges its error rate and latency",
     described_as("needs a sample of {0} for a verdict")},
    {"guards.silence", ParameterType::choice, "undecided", "undecided|bad",
     "Result of the controller's periodic check when a new service is open to users but has had no requests, or a "
     "metric guard has no data. "
     "undecided: keep waiting; bad: the check fails"},
    {"guards.comparisons", ParameterType::integer, "500", "1..1000000000",
     "Minimum number of a new service's responses that must be compared with the legacy system's before the controller "
     "judges whether the two systems agree"},
    {"guards.coverage", ParameterType::percent, "0%", "",
     "Minimum percentage of reads whose legacy and new responses must be compared before the rollout advances. It "
     "applies separately to each range of request sizes, such as 1 to 2 KiB. With 0%, there is no minimum",
     described_as("0%: does not check the coverage[, so users can get untested responses]|"
                  "needs {0} of each request size compared")},
    {"guards.errors", ParameterType::percent, "1%", "",
     "Highest error rate at which a new service that serves users still passes the controller's periodic check"},
    {"guards.latency", ParameterType::duration, "none", "1us..24h",
     "Highest 99th-percentile latency at which a new service that serves users still passes the controller's periodic "
     "check. If unset, latency is not checked"},
    {kMetricGuardsSetting, ParameterType::text, "none", kCommaSeparated,
     "Bounds on any metrics, separated by commas, such as `max replication_lag of db <= 500ms, success_rate of user >= "
     "99%`. A rollout starts and advances only while all of them hold"},
    {"guards.window", ParameterType::duration, "none", "1ms..24h",
     "Period before each check over which guards.metrics are computed. If unset, it equals `interval`"},
    {"guards.on_breach", ParameterType::choice, "fail", "fail|wait",
     "What a metric outside its bound does to a rollout. fail: the check fails, which leads to a rollback after "
     "guards.bad such checks; wait: the rollout stays at its step until the metric recovers"},
    {"guards.differences.relative", ParameterType::percent, "20%", "",
     "Limit on (M - N) / (M + N). M is how often new and legacy responses differ, and N is how often two legacy "
     "responses differ. A new service fails the comparison only if it exceeds both this limit and "
     "guards.differences.absolute"},
    {"guards.differences.absolute", ParameterType::percent, "0.03%", "",
     "Limit on M - N. M is how often new and legacy responses differ, and N is how often two legacy responses differ. "
     "A new service fails the comparison only if it exceeds both this limit and guards.differences.relative"},
    {"guards.differences.tolerated", ParameterType::percent, "1%", "",
     "A new service passes the response comparison once its mismatch rate, minus noise, is below this value with "
     "statistical confidence. Noise is how often two legacy responses to the same request differ"},
};
const std::vector<Field> Migration::fields{kProgress};
const std::vector<DomainEvent> Migration::events{kShadowed, kSplit,        kSwitched,     kRetired,     kRolledBack,
                                                 kJudged,   kHandoverLate, kGuardChanged, kCutoverWaits};
const std::vector<std::string_view> Migration::orders{kSetRoute.text(), kReleaseRoute.text()};

std::unique_ptr<Node> Migration::make(const ParameterValues& values) { return std::make_unique<Migration>(values); }

std::string Migration::contradiction(const ParameterValues& values) {
  const bool tunes_metrics = values.has("guards.window") || values.word("guards.on_breach") != "fail";
  if (tunes_metrics && values.word(kMetricGuardsSetting) == "none")
    return "guards.window and guards.on_breach require guards.metrics";
  const auto plan = read_plan(values.word("plan"));
  return plan ? "" : "plan: " + plan.error();
}

Migration::Migration(const ParameterValues& values)
    : facades_(values.word("facades")),
      plan_(read_plan(values.word("plan")).value()),
      interval_(values.duration("interval")),
      at_once_(static_cast<std::size_t>(values.integer("max_concurrent"))),
      is_together_(values.boolean("together")),
      is_forced_(values.boolean("force_rollback")),
      retry_after_(values.has("retry_after") ? std::optional(values.duration("retry_after")) : std::nullopt),
      patience_(values.duration("cutover_timeout")),
      backlog_max_(values.has("cutover_max_backlog") ? std::optional(values.integer("cutover_max_backlog"))
                                                     : std::nullopt),
      guards_(guards_of(values)),
      watch_(values.integer("guards.good"), values.integer("guards.bad")),
      metrics_window_(values.has("guards.window") ? values.duration("guards.window") : interval_) {}

void Migration::on_start(Context& ctx) {
  tell_facades(ctx);
  interval_over_ = ctx.set_timer(kInterval, interval_);
  show(ctx);
}

void Migration::on_message(Context& ctx, const Envelope& envelope) {
  match(
      envelope, [&](const RouteReport& report) { on_report(ctx, envelope.from(), report); },
      [&](const Backfilled& backfilled) { backfilled_ = std::max(backfilled_, backfilled.routes); },
      [&](const BacklogReport& report) { on_backlog(ctx, report); },
      [&](const Drained& drained) {
        // A response to the process before a crash. The drain is repeated once the facades have reported.
        if (!is_informed(ctx)) return;
        Moving& moving = routes_.at(drained.route);
        if (moving.route.next != moving.route.step && moving.route.epoch == drained.epoch)
          end_handover(ctx, moving, moving.route.next);
      });
  show(ctx);
}

void Migration::on_timer(Context& ctx, TimerId timer) {
  if (timer != interval_over_) {
    for (Moving& moving : routes_)
      if (moving.handover == timer) on_handover_late(ctx, moving);
    return show(ctx);
  }
  for (Moving& moving : routes_) {
    // A facade that has not reported may already have the next epoch, with another route.
    if (!is_informed(ctx) || moving.route.next != moving.route.step) continue;
    if (moving.proposed) await_copy(ctx, moving);
    if (const auto again = std::exchange(moving.put_off, {}))
      set(ctx, moving, *again, moving.reason, true);
    else if (moving.route.is_held && moving.reason != Reason::by_hand && retry_after_ &&
             ctx.clock() - moving.since >= *retry_after_)
      set(ctx, moving, moving.route.step, Reason::none, false);
  }
  std::size_t under_way = 0;
  for (Moving& moving : routes_) {
    if (!is_informed(ctx) || moving.route.is_held || is_finished(moving)) continue;
    moving.proposed.reset();  // this check decides anew
    if (under_way == 0) check_metrics(ctx);
    if (under_way++ < at_once_) look_at(ctx, moving);
  }
  tell_facades(ctx);
  interval_over_ = ctx.set_timer(kInterval, interval_);
  show(ctx);
}

void Migration::on_order(Context& ctx, const Order& order) {
  if (!is_informed(ctx)) return ctx.reject_order("it has not heard from every facade since it started");
  if (std::ranges::count(routes_, order.peer, &Moving::service) == 0)
    return ctx.reject_order("its facades have no such route");
  for (Moving& moving : routes_) {
    if (moving.service != order.peer) continue;
    if (order.what == kReleaseRoute)
      set(ctx, moving, moving.route.next, Reason::by_hand, false);
    else
      set(ctx, moving, Step::from_number(order.value), Reason::by_hand, true);
  }
  show(ctx);
}

void Migration::tell_facades(Context& ctx) {
  const auto parcel = ctx.pack(news());
  for (const NodeId facade : ctx.group(facades_)) ctx.send(facade, parcel);
  for (const NodeId capture : captures_) ctx.send(capture, parcel);
}

RouteNews Migration::news() const {
  std::vector<Route> routes;
  for (const Moving& moving : routes_) routes.push_back(moving.route);
  return {std::make_shared<const std::vector<Route>>(std::move(routes))};
}

void Migration::on_report(Context& ctx, NodeId facade, const RouteReport& report) {
  if (std::exchange(captures_, report.captures).empty()) send_to_replicas(ctx, captures_, news());
  heard_.insert(facade);
  routes_.resize(report.routes->size(), Moving(watch_));
  bool is_behind = false;
  for (std::size_t i = 0; i < routes_.size(); ++i) {
    const RouteReport::Of& of = (*report.routes)[i];
    Moving& moving = routes_[i];
    moving.service = of.service;
    if (of.route.epoch > moving.route.epoch) moving.route = of.route;
    // The process before a crash raised a store's fence with an epoch that reached no facade. Requests wait for it.
    if (of.fence > moving.route.epoch && is_informed(ctx)) {
      moving.route.epoch = of.fence + 1;
      ctx.cancel_timer(std::exchange(moving.handover, {}));
    }
    if (of.route.epoch == moving.route.epoch)
      moving.seen += of.seen;
    else
      is_behind = true;
  }
  if (is_behind) ctx.send(facade, news());
  // What it was about to do before a crash.
  for (std::size_t i = 0; i < routes_.size() && is_informed(ctx); ++i)
    if (routes_[i].route.next != routes_[i].route.step && routes_[i].handover == TimerId{}) drain(ctx, i);
}

bool Migration::is_informed(Context& ctx) const { return heard_.size() == ctx.group(facades_).size(); }

void Migration::check_metrics(Context& ctx) {
  if (metrics_ == nullptr) return;
  const std::vector<MetricGuards::State> states = metrics_->check(metrics_window_);
  metric_states_.resize(states.size(), MetricGuards::State::held);
  for (std::size_t i = 0; i < states.size(); ++i)
    if (std::exchange(metric_states_[i], states[i]) != states[i])
      ctx.record(kGuardChanged, {.guard = i + 1, .state = states[i]});
}

// A metric of the new service has no data before the first step, so only a breach delays that step.
void Migration::look_at(Context& ctx, Moving& moving) {
  if (moving.route.next != moving.route.step) return;
  const Stage stage = moving.route.step.stage;
  const bool has_data = captures_.empty() || static_cast<std::size_t>(&moving - routes_.data()) < backfilled_;
  const bool is_breached = std::ranges::count(metric_states_, MetricGuards::State::breached) > 0;
  if (stage == Stage::legacy) return has_data && !is_breached ? move_on(ctx, moving) : void();
  const Judgement judged = with_metrics(judge(stage, moving.seen, guards_), metric_states_, guards_);
  const std::int64_t based_on =
      stage == Stage::shadow ? moving.seen.raw.compared : moving.seen.answered + moving.seen.failed;
  ctx.record(kJudged,
             {.service = moving.service, .verdict = judged.verdict, .reason = judged.reason, .responses = based_on});
  if (judged.verdict != Verdict::undecided && stage != Stage::shadow) moving.seen = {};
  switch (moving.watch.on_verdict(judged.verdict)) {
    case Advice::wait: return;
    case Advice::go_on: return move_on(ctx, moving);
    case Advice::go_back: break;
  }
  for (Moving& other : routes_)
    if (&other == &moving || (is_together_ && other.route.step.stage != Stage::legacy))
      set(ctx, other, Step::at(Stage::legacy), &other == &moving ? judged.reason : Reason::together, true);
}

void Migration::move_on(Context& ctx, Moving& moving) {
  if (const auto next = next_step(plan_, moving.route.step)) set(ctx, moving, *next, Reason::none, false);
}

// Where users change sides and there are data, their requests wait until both sides are alike.
void Migration::set(Context& ctx, Moving& moving, const Step& step, Reason reason, bool is_held) {
  moving.reason = reason;
  moving.put_off.reset();
  moving.proposed.reset();
  moving.route.is_held = is_held;
  if (captures_.empty() || step.share == moving.route.step.share) return end_handover(ctx, moving, step);
  const auto route = static_cast<std::size_t>(&moving - routes_.data());
  const bool begins_cutover = step > moving.route.step && moving.route.next == moving.route.step;
  if (!backlog_max_ || !begins_cutover) return begin_handover(ctx, moving, step);
  if (reason != Reason::none) moving.put_off = step;  // a step of the plan needs another passed check instead
  if (route >= backfilled_) return await_copy(ctx, moving);
  moving.proposed = step;
  send_to_replicas(ctx, captures_, BacklogQuery{ctx.clock(), patience_});
}

// If the report took longer than cutover_timeout, it is outdated, and a cutover would not finish in time either.
void Migration::on_backlog(Context& ctx, const BacklogReport& report) {
  if (ctx.clock() - report.asked > patience_) return;
  for (Moving& moving : routes_)
    if (const auto step = std::exchange(moving.proposed, {}))
      report.backlog <= backlog_max_ ? begin_handover(ctx, moving, *step) : await_copy(ctx, moving);
}

void Migration::await_copy(Context& ctx, Moving& moving) {
  if (!std::exchange(moving.awaits_copy, true)) ctx.record(kCutoverWaits, {.service = moving.service});
}

void Migration::begin_handover(Context& ctx, Moving& moving, Step step) {
  moving.put_off.reset();
  moving.route.next = step;
  ++moving.route.epoch;
  tell_facades(ctx);
  drain(ctx, static_cast<std::size_t>(&moving - routes_.data()));
}

void Migration::drain(Context& ctx, std::size_t route) {
  Moving& moving = routes_[route];
  ctx.reset_timer(moving.handover, kHandoverOver, patience_);
  send_to_replicas(ctx, captures_, Drain{route, moving.route.epoch, moving.route.step.share, moving.route.next.share});
}

void Migration::end_handover(Context& ctx, Moving& moving, const Step& step) {
  ctx.cancel_timer(moving.handover);
  moving.handover = TimerId{};
  moving.awaits_copy = false;
  if (step != moving.route.step) tell_step(ctx, moving, step);
  moving.route.step = moving.route.next = step;
  ++moving.route.epoch;
  moving.since = ctx.clock();
  moving.seen = {};
  moving.watch = watch_;
  tell_facades(ctx);
}

// Of what is retired the old system lacks all that has happened since: it stands by again, until that is made up for.
void Migration::on_handover_late(Context& ctx, Moving& moving) {
  const Step now = moving.route.step, next = moving.route.next;
  const bool goes_back = is_forced_ && next < now;
  ctx.record(kHandoverLate, {.service = moving.service, .is_forced = goes_back});
  if (goes_back) return end_handover(ctx, moving, next);
  end_handover(ctx, moving, next < now && now.stage == Stage::retired ? Step::at(Stage::primary) : now);
  if (moving.reason == Reason::none)
    moving.route.is_held = false;
  else
    moving.put_off = next;
}

void Migration::tell_step(Context& ctx, const Moving& moving, const Step& step) {
  constexpr const EventOf<RouteMoved>* kAfterLegacy[] = {&kShadowed, &kSplit, &kSwitched, &kRetired};
  const std::int64_t percent = std::max<Share>(1, step.share / 100);
  if (step.stage == Stage::legacy)
    return ctx.record(kRolledBack, {.service = moving.service, .percent = percent, .reason = moving.reason});
  ctx.record(*kAfterLegacy[static_cast<std::size_t>(step.stage) - 1],
             {.service = moving.service, .percent = percent, .share = step.share});
}

void Migration::show(Context& ctx) {
  const bool is_moving = routes_.empty() || std::any_of(routes_.begin(), routes_.end(), [&](const Moving& moving) {
                           return !moving.route.is_held && !is_finished(moving);
                         });
  const bool is_all =
      std::all_of(routes_.begin(), routes_.end(), [&](const Moving& moving) { return is_finished(moving); });
  ctx.expose(kProgress, is_moving ? kMoving.name : is_all ? kFinished.name : kHeld.name);
}

}  // namespace orrery::strangler
