#include "patterns/strangler_fig/facade.h"

#include <algorithm>
#include <bit>
#include <cmath>

#include <fmt/format.h>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/calls/reasons.h"
#include "parts/data/journal.h"
#include "parts/kit/client_records.h"
#include "parts/protocol/fence.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/stretched.h"
#include "parts/protocol/timer_key.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "patterns/strangler_fig/systems.h"

namespace orrery::strangler {

namespace {

constexpr Name kMapCell{"routes"};

constexpr std::string_view kCopyWays[] = {"beside", "next-waits", "in-line"};
CopyWay copy_way_named(std::string_view word) {
  return static_cast<CopyWay>(std::find(std::begin(kCopyWays), std::end(kCopyWays), word) - std::begin(kCopyWays));
}

constexpr std::string_view kDualWrites[] = {"none", "waited-for", "in-background"};
DualWrites dual_writes_named(std::string_view word) {
  return static_cast<DualWrites>(std::find(std::begin(kDualWrites), std::end(kDualWrites), word) -
                                 std::begin(kDualWrites));
}

Share share_of(double fraction) { return std::llround(fraction * static_cast<double>(kAll)); }

std::string contradiction_of_routes(const ParameterValues& values) {
  if (!has_limited_calls(values)) return {};
  const auto calls = values.calls();
  if (is_limited(calls.front()))
    return fmt::format("the legacy system '{}' gets every request that no route takes: remove its 'carries'",
                       calls.front().target);
  for (const Call& route : calls.subspan(1))
    if (!is_limited(route))
      return fmt::format("its routes go either all by key or all by operation: give the call to '{}' `carries` too",
                         route.target);
  const CallChoice choice(calls, Routing::own_rule);
  for (const CallChoice::Case& one : choice.cases())
    if (one.calls.size() > 2)
      return fmt::format("the routes '{}' and '{}' share an operation: remove it from the 'carries' of one",
                         calls[one.calls[1]].target, calls[one.calls[2]].target);
  if (values.has("captures") || values.word("dual_writes") != "none")
    return fmt::format(
        "{} moves the data of a route by key, but routes with `carries` share their keys: remove it and let both "
        "systems use one store, or route by key",
        values.has("captures") ? "captures" : "dual_writes");
  return {};
}

}  // namespace

const Parameters Facade::parameters{
    {"overhead", ParameterType::distribution, "200us", "0ns..24h",
     "Processing time that the facade adds to each request before forwarding it"},
    {"users.first", ParameterType::integer, "0", "0..1000000000",
     "Number of early-access users, such as staff, who are always among the first users routed to a new service. They "
     "have the lowest user ids"},
    {"users.together", ParameterType::integer, "1", "1..1000000000",
     "Number of users in each cohort, such as the employees of one customer. The facade routes a whole cohort to the "
     "same system, legacy or new"},
    {"translation.time", ParameterType::distribution, "0ns", "0ns..24h",
     "Time that the facade takes to convert a request from the legacy format to a new service's format (an "
     "anti-corruption layer)"},
    {"translation.wrong", ParameterType::percent, "0%", "",
     "Percentage of entities for which a new service returns incorrect responses. The same entities are affected "
     "throughout the run",
     against(harms::kWrong, "0%")},
    {"translation.wrong_above", ParameterType::size, "none", "1B..1GiB",
     "Request size above which a new service returns incorrect responses. If unset, request size causes no incorrect "
     "responses"},
    {"shadow.copies", ParameterType::choice, "beside", "beside|next-waits|in-line",
     "Whether users wait for shadow requests, the test copies sent to a new service. beside: nobody waits, as in "
     "Envoy; next-waits: the next request on the same connection waits, as in nginx; in-line: the original request "
     "waits, as in GitHub's Scientist library",
     against(harms::kRequests, "beside",
             "beside: never waits for a copy|next-waits: holds the next request until the copy is answered|"
             "in-line: holds each response until the copy is answered")},
    {"shadow.sample", ParameterType::percent, "100%", "",
     "Percentage of reads that the facade copies to a new service during the shadow stage. In this stage, users still "
     "get the legacy system's responses",
     against(harms::kStalls, "10%")},
    {"shadow.control", ParameterType::percent, "100%", "",
     "Of the reads copied to a new service for comparison, the percentage that the facade also sends to the legacy "
     "system twice. This measures how often two legacy responses differ"},
    {"shadow.max_in_flight", ParameterType::integer, "1024", "1..1000000",
     "Maximum number of unanswered shadow requests (test copies sent to a new service). At this limit, the facade "
     "sends no more copies"},
    {"shadow.largest", ParameterType::size, "none", "1B..1GiB",
     "Size of the largest request that the facade copies to a new service for comparison. If unset, there is no limit"},
    {"dual_writes", ParameterType::choice, "none", "none|waited-for|in-background",
     "Whether the facade sends each write to both the legacy and the new system during a migration. none: write to "
     "only one; waited-for: respond after both writes; in-background: respond after the first write. A failed second "
     "write is not repaired",
     against(harms::kLoss, "waited-for", "waited-for: writes to both systems, without a transaction")},
    {"noise", ParameterType::percent, "0%", "",
     "Probability that two correct responses to one request differ, for example in a timestamp"},
    as_link(LinkType::synced_by, {"captures", ParameterType::group_name, "none", "change-capture",
                                  "Group of change-capture nodes that copies data between the legacy system and the "
                                  "new services. If unset, users "
                                  "switch systems without waiting for their data to be copied"}),
    {"fencing", ParameterType::boolean, "true", "",
     "Attach the version number of the routing rule to each request (a fencing token), so that stores reject requests "
     "from a facade with an outdated rule. Applies only when `captures` is set",
     against(harms::kLoss, "true",
             "true: sends the epoch of its routes[, for the stores to reject outdated ones]|"
             "false: sends no epoch[, so with stale routes it can write to the wrong store]")},
    kAnswerSizeParameter,
};
const std::vector<Field> Facade::fields{
    kOpen, kMoved, calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone, calls::kProbesFailed};
const std::vector<DomainEvent> Facade::events = calls::events_with(
    {kRouteSet, kToOld, kToNew, kCopied, kControlCopied, kTooLargeToCopy, kShadowSkipped, kCompared, kNoiseCompared,
     kDelayedByShadow, kWronglyAnswered, kWaitsForMove, kEpochRefused, kHalfWritten, service::kErrorAnswered});
const std::vector<std::string_view> Facade::orders = calls::orders_with({});

std::unique_ptr<Node> Facade::make(const ParameterValues& values) { return std::make_unique<Facade>(values); }

std::string Facade::contradiction(const ParameterValues& values) {
  if (values.calls().size() < 2)
    return fmt::format(
        "a facade calls the legacy system first and then one new service per route, found {}: use calls: {{ OLD: {{ "
        "timeout: ... }}, NEW: {{ timeout: ... }} }}",
        values.calls().empty() ? "no call" : "one call");
  for (const Call& call : values.calls())
    if (call.policies.integer("times") != 1) return "a facade makes one call per request: remove 'times'";
  if (std::string text = contradiction_of_routes(values); !text.empty()) return text;
  return contradiction_of_calls(values.calls());
}

std::size_t Facade::keys_per_user(const ParameterValues& values) {
  return has_limited_calls(values) ? 1 : std::max<std::size_t>(2, values.calls().size()) - 1;
}

bool Translation::is_wrong(std::int64_t key, Bytes size) const {
  if (wrong_above && size > *wrong_above) return true;
  return wrong > 0 && is_among(murmur_hash2(fmt::format("input {}", key)), wrong);
}

Audience Facade::audience(const ParameterValues& values) {
  return {values.integer("users.first"), values.integer("users.together")};
}

Facade::Facade(const ParameterValues& values)
    : values_(values),
      overhead_(values.distribution("overhead")),
      translation_time_(values.distribution("translation.time")),
      translation_{
          share_of(values.number("translation.wrong")),
          values.has("translation.wrong_above") ? std::optional(values.size("translation.wrong_above")) : std::nullopt},
      audience_(audience(values)),
      copy_way_(copy_way_named(values.word("shadow.copies"))),
      dual_writes_(dual_writes_named(values.word("dual_writes"))),
      sample_(values.number("shadow.sample")),
      control_sample_(values.number("shadow.control")),
      noise_(values.number("noise")),
      copies_max_(values.integer("shadow.max_in_flight")),
      copied_size_max_(values.has("shadow.largest") ? std::optional(values.size("shadow.largest")) : std::nullopt),
      bears_epochs_(values.has("captures") && values.boolean("fencing")),
      is_through_calls_(migrates_through_calls(system_of(values).linked(values, "captures"))),
      routes_by_operation_(has_limited_calls(values)),
      choice_(values_.calls(), Routing::own_rule),
      keys_per_user_(static_cast<std::int64_t>(keys_per_user(values))),
      server_(MessageSize(values.distribution("answer_size"))),
      callers_(values_.calls(), *this) {
  map_ = RouteMap(routes() + 1);
  seen_.resize(routes());
  latest_.resize(routes() + 1);
  waiting_.resize(routes());
}

void Facade::on_start(Context& ctx) {
  callers_.start(ctx);
  for (const Call& call : values_.calls().subspan(1)) services_.push_back(ctx.group(call.target).front());
  services_.push_back(ctx.group(values_.calls().front().target).front());
  if (const auto* kept = ctx.storage().read<std::vector<Route>>(kMapCell)) adopt(ctx, *kept);
  if (!is_ignorant_) declare_mirrors(ctx);
  show(ctx);
}

// Without its map it cannot know what has moved.
void Facade::on_restart(Context& ctx) {
  is_ignorant_ = ctx.storage().read<std::vector<Route>>(kMapCell) == nullptr;
  on_start(ctx);
}

void Facade::on_message(Context& ctx, const Envelope& envelope) {
  const bool is_handled =
      server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, envelope.from(), call); }) ||
      callers_.on_message(ctx, envelope);
  if (!is_handled) match(envelope, [&](const RouteNews& news) { on_news(ctx, envelope.from(), news); });
  show(ctx);
}

void Facade::on_timer(Context& ctx, TimerId timer) {
  if (const auto ticket = timers_.take(table_key(timer))) {
    go_on(ctx, static_cast<std::uint32_t>(*ticket / kParts), static_cast<Part>(*ticket % kParts));
  } else {
    callers_.on_timer(ctx, timer);
  }
  show(ctx);
}

void Facade::on_reset(Context& ctx, NodeId peer) {
  callers_.on_reset(ctx, peer);
  show(ctx);
}

void Facade::on_order(Context& ctx, const Order& order) { callers_.on_order(ctx, order); }

void Facade::on_news(Context& ctx, NodeId from, const RouteNews& news) {
  controller_ = from;
  is_ignorant_ = false;
  adopt(ctx, *news.routes);
  report(ctx, from);
}

void Facade::report(Context& ctx, NodeId controller) {
  std::vector<RouteReport::Of> all(routes());
  for (std::size_t route = 0; route < routes(); ++route)
    all[route] = {services_[route], map_[route], std::exchange(seen_[route], {}), latest_[route]};
  const auto captures = values_.has("captures") ? ctx.group(values_.word("captures")) : std::span<const NodeId>();
  ctx.send(controller, RouteReport{std::make_shared<const std::vector<RouteReport::Of>>(std::move(all)), captures});
}

void Facade::adopt(Context& ctx, const std::vector<Route>& routes) {
  bool is_new = false;
  for (std::size_t route = 0; route < routes.size(); ++route) {
    if (!map_.adopt(route, routes[route])) continue;
    is_new = true;
    seen_[route] = {};
    const Route& now = map_[route];
    ctx.record(kRouteSet, services_[route], static_cast<std::int64_t>(now.step.stage), now.step.share, now.epoch);
  }
  if (!is_new) return;
  declare_mirrors(ctx);
  std::vector<Route> kept;
  for (std::size_t route = 0; route < routes.size(); ++route) kept.push_back(map_[route]);
  ctx.storage().write(kMapCell, std::move(kept), kDefaultWireSize);
  ctx.storage().sync();
  for (std::vector<std::uint32_t>& waiting : waiting_)
    for (const std::uint32_t slot : std::exchange(waiting, {})) pass(ctx, slot);
}

void Facade::declare_mirrors(Context& ctx) const {
  using enum Mirroring::State;
  const NodeId legacy = services_.back();
  for (std::size_t route = 0; route < routes(); ++route) {
    const Stage stage = map_[route].step.stage;
    const Mirroring::State state = dual_writes_ == DualWrites::none || values_.has("captures") ? apart
                                   : stage == Stage::legacy                                    ? only_first
                                   : stage == Stage::retired                                   ? only_second
                                                                                               : both;
    const KeyShare keys{static_cast<std::int64_t>(routes()), static_cast<std::int64_t>(route)};
    journal(ctx).mirrors(ctx.self(), {legacy, services_[route], keys, state});
  }
}

void Facade::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  if (is_ignorant_) {
    spans::blame(ctx, call.from, spans::kNoRoute);
    return answer(ctx, from, {call.from, AnswerStatus::rejected});
  }
  const std::uint32_t slot = requests_.acquire();
  Request& request = requests_[slot];
  request = Request();
  request.from = from;
  request.call = call;
  // The change capture repeats a write after its client has moved on. A replicated store that had discarded the
  // client's earlier results would ignore the copy.
  if (is_through_calls_ && call.origin.answered_to != kRedeliverable) request.call.origin.answered_to = 0;
  request.route = route_of(call.operation);
  ++open_;
  if (const auto busy = busy_.find(connection_of(request)); busy != busy_.end())
    busy->second.waiting.emplace_back(slot, ctx.clock());
  else
    take(ctx, slot);
}

std::size_t Facade::route_of(const Operation& operation) const {
  if (!routes_by_operation_) return static_cast<std::size_t>(static_cast<std::uint64_t>(operation.key) % routes());
  const std::size_t call = choice_.calls_for(operation.what).back();
  return call == 0 ? routes() : call - 1;
}

void Facade::take(Context& ctx, std::uint32_t slot) { begin(ctx, slot, kMain, stretched_draw(ctx, overhead_)); }

void Facade::pass(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  const Route& route = map_[request.route];
  const std::uint32_t user = audience_.hash_of(request.call.operation.key / keys_per_user_);
  if (must_wait(route, user) || route.epoch < latest_[request.route]) {
    request.has_waited = true;
    tell(ctx, kWaitsForMove, request, request.call.operation.key);
    waiting_[request.route].push_back(slot);
    return;
  }
  request.epoch = route.epoch;
  request.side = choose(route, user);
  request.passed = ctx.clock();
  const bool is_new = request.side == Side::new_system;
  tell(ctx, is_new ? kToNew : kToOld, request, request.call.operation.key);
  request.is_copied = !is_new && wants_copy(ctx, request);
  request.has_control = request.is_copied && ctx.random(kSampleDraws).chance(control_sample_);
  request.awaited = 1;
  if (wants_second(request))
    for (const std::size_t side : {std::size_t{0}, std::size_t{request.route} + 1})
      journal(ctx).will_write(ctx.group(values_.calls()[side].target).front(), request.call.origin);
  const bool copies_now = request.is_copied && copy_way() != CopyWay::in_line;
  if (copies_now) copy(ctx, slot);
  begin(ctx, slot, kMain, is_new ? stretched_draw(ctx, translation_time_) : Duration());
}

bool Facade::wants_copy(Context& ctx, const Request& request) {
  const ServiceCall& call = request.call;
  if (map_[request.route].step.stage != Stage::shadow || !may_copy(call.operation)) return false;
  ++seen_[request.route].by_size[std::bit_width(static_cast<std::uint64_t>(call.size))].served;
  if (!ctx.random(kSampleDraws).chance(sample_)) return false;
  if (copied_size_max_ && call.size > *copied_size_max_) {
    tell(ctx, kTooLargeToCopy, request, call.size);
    return false;
  }
  if (copies_ >= copies_max_) {
    tell(ctx, kShadowSkipped, request, copies_);
    return false;
  }
  return true;
}

void Facade::copy(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  ++copies_;
  request.awaited = static_cast<std::uint8_t>(request.awaited + (request.has_control ? 2 : 1));
  if (copy_way() == CopyWay::next_on_connection) ++busy_[connection_of(request)].copies;
  begin(ctx, slot, kCopy, stretched_draw(ctx, translation_time_));
  if (request.has_control) begin(ctx, slot, kControl, Duration());
}

// A call may end before Caller::call returns: the request stays open as long as another part of it is awaited.
void Facade::begin(Context& ctx, std::uint32_t slot, Part part, Duration after) {
  if (after == Duration()) return go_on(ctx, slot, part);
  timers_.set(table_key(ctx.set_work_timer(kOverheadSpent, after)), std::uint64_t{slot} * kParts + part);
}

// Nothing is awaited of a request that has not been passed on.
void Facade::go_on(Context& ctx, std::uint32_t slot, Part part) {
  requests_[slot].awaited == 0 ? pass(ctx, slot) : call_system(ctx, slot, part);
}

void Facade::call_system(Context& ctx, std::uint32_t slot, Part part) {
  const Request& request = requests_[slot];
  const ServiceCall& call = request.call;
  CallRequest made{call.origin, call.idempotency_key, call.operation, call.size, Duration::max()};
  if (part != kMain)
    made.need =
        part == kSecond && dual_writes_ != DualWrites::in_background ? Span::Need::optional : Span::Need::background;
  if (bears_epochs_ && (part == kMain || part == kSecond))
    made.operation.body = StoredValue::of(Fence{fence_of(request.route), request.epoch});
  // A dual write is the application's own work, which goes on when the caller has given up.
  if (dual_writes_ == DualWrites::none) made.left = time_until(call.from.awaited_until, ctx.clock());
  if (part != kSecond || dual_writes_ != DualWrites::in_background) made.deadline = call.deadline_left(ctx.clock());
  if (part != kMain) {
    made.idempotency_key = idempotency_key(call.idempotency_key, part);
    if (part != kSecond) tell(ctx, part == kCopy ? kCopied : kControlCopied, request, made.idempotency_key);
  }
  const bool is_new = goes_to_new(request, part);
  callers_[is_new ? request.route + 1 : 0].call(ctx, made, std::uint64_t{slot} * kParts + part);
}

void Facade::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& call) {
  const auto slot = static_cast<std::uint32_t>(ticket / kParts);
  const auto part = static_cast<Part>(ticket % kParts);
  Request& request = requests_[slot];
  CallEnd& ended = request.ends[part].emplace(call);
  if (part == kSecond && !call.is_ok) tell(ctx, kHalfWritten, request, request.call.operation.key);
  if (goes_to_new(request, part) && translation_.is_wrong(request.call.operation.key, request.call.size))
    ++ended.result.value;
  if (part == kMain) on_main_end(ctx, slot);
  if (--request.awaited == 0) end(ctx, slot);
}

// It learns from the refusal which epoch holds, and asks what that one says. Only a directly called service refuses in
// this way: the redirects of Raft and shards carry epochs of their own.
void Facade::on_redirect(Context& ctx, const CallRequest& request, NodeId, const Redirect& redirect) {
  std::int64_t& latest = latest_[route_of(request.operation)];
  if (!bears_epochs_ || is_through_calls_ || redirect.epoch <= latest) return;
  latest = redirect.epoch;
  if (controller_ != kNoNode) report(ctx, controller_);
}

void Facade::on_main_end(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  request.ended = ctx.clock();
  const CallEnd& call = *request.ends[kMain];
  // Through other nodes a refusal looks like any failure.
  const bool may_be_fenced = bears_epochs_ && is_through_calls_ && !call.is_ok && !call.is_conflict() &&
                             request.epoch < map_[request.route].epoch;
  request.is_outdated = may_be_fenced
                            ? !call.may_have_effect
                            : !call.is_ok && call.failure == Failure::refused && request.epoch < latest_[request.route];
  if (request.is_outdated) {
    if (copy_way() == CopyWay::in_line) request.is_copied = false;
    return tell(ctx, kEpochRefused, request, request.epoch);
  }
  if (request.side == Side::new_system) {
    if (!request.has_waited && !may_be_fenced) {
      RouteFigures& seen = seen_[request.route];
      // A business rule that refuses a command is no error, but an id that is already taken is one.
      const bool is_answered =
          call.is_ok || (call.is_conflict() && request.call.operation.what != client_history::kCreate);
      ++(is_answered ? seen.answered : seen.failed);
      seen.latency.add((ctx.clock() - request.passed).nanoseconds());
    }
    if (call.is_ok && translation_.is_wrong(request.call.operation.key, request.call.size))
      tell(ctx, kWronglyAnswered, request, 0);
  }
  const bool is_second = wants_second(request) && request.ends[kMain]->is_ok;
  if (is_second) ++request.awaited;
  if (request.is_copied && copy_way() == CopyWay::in_line)
    copy(ctx, slot);
  else if (!is_second || dual_writes_ == DualWrites::in_background)
    answer_user(ctx, slot);
  if (is_second) begin(ctx, slot, kSecond, Duration());
}

bool Facade::wants_second(const Request& request) const {
  const Stage stage = map_[request.route].step.stage;
  return dual_writes_ != DualWrites::none && stage != Stage::legacy && stage != Stage::retired &&
         is_write(request.call.operation.what);
}

void Facade::answer_user(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  const CallEnd& call = *request.ends[kMain];
  if (const Duration held = ctx.clock() - request.ended; request.is_copied && held > Duration())
    tell(ctx, kDelayedByShadow, request, held.nanoseconds());
  request.is_answered = true;
  const Result result = call.is_ok || call.is_conflict() ? call.result : AnswerStatus::failed;
  answer(ctx, request.from,
         {request.call.from, result, call.is_full || !call.is_ok, call.may_have_effect || request.may_have_effect});
}

void Facade::end(Context& ctx, std::uint32_t slot) {
  const Request request = requests_[slot];
  if (!request.is_answered && !request.is_outdated) answer_user(ctx, slot);
  if (!request.is_outdated) {
    requests_.release(slot);
    --open_;
  }
  if (request.is_copied) end_copy(ctx, request);
  if (!request.is_outdated) return;
  Request& again = requests_[slot] = Request();
  again.from = request.from;
  again.call = request.call;
  again.route = request.route;
  again.has_waited = true;
  again.may_have_effect = request.may_have_effect || request.ends[kMain]->may_have_effect;
  pass(ctx, slot);
}

void Facade::end_copy(Context& ctx, const Request& request) {
  --copies_;
  if (!request.is_outdated) compare(ctx, request);
  const auto busy = busy_.find(connection_of(request));
  if (busy == busy_.end() || --busy->second.copies > 0) return;
  const auto waiting = std::move(busy->second.waiting);
  busy_.erase(busy);
  for (const auto& [next, since] : waiting) {
    tell(ctx, kDelayedByShadow, requests_[next], (ctx.clock() - since).nanoseconds());
    take(ctx, next);
  }
}

void Facade::compare(Context& ctx, const Request& request) {
  RouteFigures& seen = seen_[request.route];
  const CallEnd& answered = *request.ends[kMain];
  const auto differ = [&](const CallEnd& other) {
    if (answered.is_ok != other.is_ok || (answered.is_ok && answered.result.value != other.result.value)) return true;
    return ctx.random(kNoiseDraws).chance(noise_);
  };
  // An error is an answer, silence is none.
  const auto is_silent = [](const CallEnd& end) { return !end.is_ok && !kErrorResponses.has(end.failure); };
  if (is_silent(answered) || is_silent(*request.ends[kCopy])) return;
  const bool is_different = differ(*request.ends[kCopy]);
  seen.raw.add(is_different);
  ++seen.by_size[std::bit_width(static_cast<std::uint64_t>(request.call.size))].compared;
  tell(ctx, kCompared, request, is_different ? 1 : 0);
  if (!request.has_control || is_silent(*request.ends[kControl])) return;
  const bool is_noisy = differ(*request.ends[kControl]);
  seen.noise.add(is_noisy);
  tell(ctx, kNoiseCompared, request, is_noisy ? 1 : 0);
}

Duration Facade::stretched_draw(Context& ctx, const Distribution& time) {
  return stretched(time.sample_duration(ctx.random(kOverheadDraws)), ctx.service_slowness());
}

void Facade::tell(Context& ctx, Name event, const Request& request, std::int64_t b) {
  ctx.record(event, services_[request.route], request.call.origin.operation, b, index(request.call.origin.client));
}

void Facade::show(Context& ctx) {
  ctx.expose(kOpen, open_);
  std::int64_t moved = 0;
  for (std::size_t route = 0; route < routes(); ++route) moved += map_[route].step.stage >= Stage::primary ? 1 : 0;
  ctx.expose(kMoved, moved);
}

bool Facade::audit(Context&, Audit& audit) {
  requests_.for_each_acquired([&](const Request& request) { audit.carries(request.call.origin); });
  if (is_ignorant_ || routes_by_operation_) return true;
  // During a move, either side may serve the key from now on.
  for (const Step Route::* step : {&Route::step, &Route::next})
    audit.routes([this, step](std::int64_t key) {
      const std::size_t route = route_of({.what = {}, .key = key});
      const std::uint32_t user = audience_.hash_of(key / keys_per_user_);
      return side_of(map_[route].*step, user) == Side::new_system ? route + 1 : 0;
    });
  return true;
}

}  // namespace orrery::strangler
