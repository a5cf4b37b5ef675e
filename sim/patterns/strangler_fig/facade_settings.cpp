// The settings of a facade, what must hold between them, and how it reads them.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "parts/calls/call_events.h"
#include "parts/calls/policies.h"
#include "parts/protocol/service_events.h"
#include "patterns/strangler_fig/facade.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "patterns/strangler_fig/systems.h"

namespace orrery::strangler {

namespace {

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

}  // namespace orrery::strangler
