// An outcome in words and in JSON.
#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "parts/kit/captions.h"
#include "run/outcome.h"

namespace orrery {

namespace {

// `one` and `several` follow the figure.
struct CostWords {
  std::string_view name, label, none, one, several;
};
constexpr std::array<CostWords, kCosts.size()> kCostWords{{
    {"damaged", "Errors in data", "no data was damaged", "data error occurred", "data errors occurred"},
    {"failed", "Failed requests", "no request failed", "request failed", "requests failed"},
    {"job_runs", "Job runs that went wrong", "no job run went wrong", "job run went wrong", "job runs went wrong"},
    {"late", "Late requests", "no request was late", "request was late", "requests were late"},
    {"behind", "Backlog", "no group fell behind", "group fell behind", "groups fell behind"},
    {"leadership", "Long outages of leaders", "no group lacked its leader", "", "passed without exactly one leader"},
    {"unavailable", "Groups unable to work", "every group could work", "group was unable to work",
     "groups were unable to work"},
    {"degraded", "Degraded answers", "no answer was degraded", "of answers were degraded", "of answers were degraded"},
    {"declined", "Declined requests", "no request was declined", "request was declined", "requests were declined"},
}};

const CostWords& words_of_cost(Cost cost) { return kCostWords.at(static_cast<std::size_t>(cost)); }

// A backlog is told by its longest lag, or else by its most severe finding. nullptr for any other cost.
const CostPart* told_backlog(const RunOutcome& outcome, Cost cost) {
  const auto first = std::ranges::find(outcome.parts, Cost::behind, &CostPart::cost);
  if (cost != Cost::behind || first == outcome.parts.end()) return nullptr;
  return outcome.longest_lag() != nullptr ? outcome.longest_lag() : &*first;
}

}  // namespace

std::string_view cost_name(Cost cost) { return words_of_cost(cost).name; }

std::string_view cost_label(Cost cost) { return words_of_cost(cost).label; }

std::string_view cost_tag(Cost cost) {
  switch (cost) {
    case Cost::damaged: return "data errors";
    case Cost::job_runs: return "bad job runs";
    case Cost::behind: return "backlog";
    case Cost::leadership: return "without one leader";
    default: return cost_name(cost);
  }
}

std::string_view light_name(Light light) {
  constexpr std::array<std::string_view, 3> kNames{"green", "amber", "red"};
  return kNames.at(static_cast<std::size_t>(light));
}

std::string cost_figure(const RunOutcome& outcome, Cost cost) {
  if (const CostPart* backlog = told_backlog(outcome, cost)) return short_figure(backlog->unit, backlog->amount);
  const MetricUnit unit = cost == Cost::degraded     ? MetricUnit::percent
                          : cost == Cost::leadership ? MetricUnit::duration
                                                     : MetricUnit::count;
  return short_figure(unit, outcome[cost]);
}

std::string cost_text(const RunOutcome& outcome, Cost cost) {
  const CostWords& words = words_of_cost(cost);
  if (outcome[cost] == 0) return std::string(words.none);
  if (const CostPart* backlog = told_backlog(outcome, cost)) return backlog->text;
  // A single harm has words of its own, if it has the same figure.
  for (const CostPart& part : outcome.parts)
    if (part.cost == cost && part.amount == outcome[cost] && !part.text.empty() && cost != Cost::degraded)
      return part.text;
  return fmt::format("{} {}", cost_figure(outcome, cost), outcome[cost] == 1 ? words.one : words.several);
}

std::string workers_figure(double capacity) {
  return is_unlimited(static_cast<std::int64_t>(capacity)) ? "unlimited" : short_figure(MetricUnit::count, capacity);
}

nlohmann::ordered_json to_json(const RunOutcome& outcome) {
  nlohmann::ordered_json json{{"requests", outcome.requests}};
  for (const Cost cost : kCosts) json[std::string(cost_name(cost))] = outcome[cost];
  // The released key includes the job runs.
  json["failed"] = outcome[Cost::failed] + outcome[Cost::job_runs];
  json["capacity"] = outcome.capacity;
  return json;
}

}  // namespace orrery
