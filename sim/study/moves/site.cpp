#include "study/moves/site.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"

namespace orrery::moves {

namespace {

constexpr std::int64_t kRoundCountMax = 1'000'000;

std::int64_t next_round_count(std::int64_t count) {
  std::int64_t power = 1;
  while (power * 10 <= count) power *= 10;
  return count + (count >= 6 * power ? 2 * power : count < 2 * power && power > 1 ? power / 2 : power);
}

// With the quantile 0, these give the mean.
double seconds_at(const Distribution& time, double quantile) {
  return quantile > 0 ? time.quantile(quantile) : std::min(time.mean(), time.quantile(0.9999));
}

// An upper estimate of the time that the step waits for delays.
double delay_seconds(const steps::Step& step, double quantile) {
  if (!step.is_awaited) return 0;
  double seconds = step.delay ? seconds_at(*step.delay, quantile) : 0;
  for (const steps::Step& part : step.steps) {
    const double own = delay_seconds(part, quantile);
    seconds = step.type == steps::Step::Type::one_of ? std::max(seconds, own) : seconds + own;
  }
  return seconds * static_cast<double>(step.times_max);
}

double delay_seconds(const GroupSpec& group, double quantile) {
  double seconds = 0;
  if (const auto& handlers = group.values.handlers())
    for (const steps::Handler& handler : *handlers)
      seconds = std::max(seconds, delay_seconds(handler.before_commit, quantile));
  return seconds;
}

// The longest usual `delay` of a call to the target, which the target's own latency does not include.
Duration transit_time(const GroupSpec& target) {
  double seconds = 0;
  for (const Link* call : calls_to(target))
    for (const steps::Handler& handler : call->from->handlers)
      steps::for_each_call(handler, [&](const steps::Step& step, std::int64_t, bool) {
        if (step.delay && &call->from->links[step.call] == call)
          seconds = std::max(seconds, step.delay->quantile(0.9999));
      });
  return Duration::from_seconds(seconds);
}

// Of the group's slowest service time.
double own_seconds(const GroupSpec& group, double quantile) {
  const auto figure = [&](const Distribution& time) { return seconds_at(time, quantile); };
  double seconds = group.values.has("service_time") ? figure(group.values.distribution("service_time")) : 0;
  for (const steps::Handler& handler : group.handlers)
    if (handler.service_time) seconds = std::max(seconds, figure(*handler.service_time));
  return seconds;
}

Duration estimated_latency(const GroupSpec& group, double quantile) {
  constexpr double kHopSeconds = 0.001, kCommitSeconds = 0.005, kLongestSeconds = 86'400;
  double seconds = 0;
  for (const Reach& reach : group.reach)
    seconds += static_cast<double>(reach.requests_max) *
               (own_seconds(*reach.group, quantile) + delay_seconds(*reach.group, quantile) +
                (executes_operations(*reach.group) ? kCommitSeconds : kHopSeconds));
  return Duration::from_seconds(std::min(seconds, kLongestSeconds));
}

double estimated_rate(const GroupSpec& group) {
  constexpr double kUnknownRate = 100;
  double rate = 0;
  for (const GroupSpec& source : system_of(group.values).groups()) {
    const Reach* reach = find_reach(source, group);
    if (reach == nullptr || !source.values.has("arrivals")) continue;
    const ParameterValues& arrivals = *source.values.form("arrivals").arguments;
    rate += (arrivals.has("rate") ? arrivals.number("rate") : kUnknownRate) *
            static_cast<double>(static_cast<std::int64_t>(source.count()) * reach->requests_max);
  }
  return rate > 0 ? rate : kUnknownRate;
}

}  // namespace

std::int64_t rounded_up(double count) {
  std::int64_t round = 1;
  while (round < kRoundCountMax && static_cast<double>(round) < count) round = next_round_count(round);
  return round;
}

std::int64_t rounded_down(double count) {
  std::int64_t round = 1;
  while (round < kRoundCountMax && static_cast<double>(next_round_count(round)) <= count)
    round = next_round_count(round);
  return round;
}

Duration rounded_up(Duration time) {
  const Duration unit = time > Duration::seconds(10) ? Duration::seconds(1) : Duration::milliseconds(1);
  return std::min(unit * rounded_up(static_cast<double>(time.nanoseconds()) / static_cast<double>(unit.nanoseconds())),
                  Duration::seconds(86'400));
}

std::string time_text(Duration time) { return in_prose(duration_text(time)); }

GroupFigures figures_at(const Site& site, const GroupSpec& group) {
  const auto measured = site.figures.find(group.name);
  GroupFigures figures = measured != site.figures.end() ? measured->second : GroupFigures();
  if (figures.rate == 0) figures.rate = estimated_rate(group);
  if (figures.p99 > Duration()) return figures;
  // The factors leave room for queueing, which the settings do not tell.
  figures.mean = estimated_latency(group, 0);
  figures.p90 = 2 * estimated_latency(group, 0.9);
  figures.p99 = 3 * estimated_latency(group, 0.99);
  figures.longest = 2 * figures.p99;
  return figures;
}

double rate_on(const Site& site, const Link& call) {
  double rate = figures_at(site, *call.to).rate;
  if (!call.from->kind->consumer)
    rate = std::min(rate,
                    figures_at(site, *call.from).rate * static_cast<double>(reach_over(call, *call.to).requests_max));
  return rate / static_cast<double>(call.from->count());
}

Duration worker_time(const Site& site, const GroupSpec& group) {
  const GroupFigures figures = figures_at(site, group);
  double seconds = own_seconds(group, 0);
  if (is_on(group.values, "hold_worker"))
    for (const Link& link : group.links)
      if (link.call != nullptr)
        seconds += figures_at(site, *link.to).mean.seconds() * rate_on(site, link) *
                   static_cast<double>(group.count()) / figures.rate;
  return std::max(std::min(Duration::from_seconds(seconds), figures.mean), Duration::microseconds(1));
}

bool has_worker_limit(const GroupSpec& group) {
  return group.values.has("workers") && !is_unlimited(group.values.integer("workers"));
}

Duration timeout_for(const Site& site, const GroupSpec& target) {
  const GroupFigures figures = figures_at(site, target);
  return rounded_up(std::max({2 * figures.p99, figures.longest * 3 / 2, Duration::milliseconds(20)}) +
                    transit_time(target));
}

std::vector<const Link*> calls_towards(const GroupSpec& target) {
  std::vector<const Link*> calls;
  for (const GroupSpec& caller : system_of(target.values).groups())
    for (const Link& link : caller.links)
      if (link.call != nullptr && find_reach(*link.to, target) != nullptr) calls.push_back(&link);
  return calls;
}

std::vector<const Link*> calls_to(const GroupSpec& target) {
  std::vector<const Link*> calls = calls_towards(target);
  std::erase_if(calls, [&](const Link* call) { return call->to != &target; });
  return calls;
}

Duration patience_for(const GroupSpec& target) {
  Duration patience = Duration::max();
  for (const Link* call : calls_towards(target))
    patience = std::min(patience, call->call->policies.duration("timeout"));
  return patience;
}

bool takes_policies(const Link& call) {
  return has_all_policies(*call.from->kind) && routing_of(*call.from) != Routing::internal;
}

std::string path_of(const Site& site, std::string_view key) {
  return site.call != nullptr ? fmt::format("system.{}.calls.{}.{}", site.group.name, site.call->to->name, key)
                              : fmt::format("system.{}.{}", site.group.name, key);
}

std::string place_text(const Site& site) {
  return site.call != nullptr ? fmt::format("on {} → {}", site.group.name, site.call->to->name)
                              : "at " + site.group.name;
}

}  // namespace orrery::moves
