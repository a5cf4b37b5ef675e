#include "study/weak_points/wording.h"

#include <algorithm>
#include <map>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/input/input_report.h"
#include "base/text/percent.h"
#include "parts/kit/captions.h"
#include "run/findings/text.h"
#include "study/weak_points/gate.h"
#include "study/weak_points/judgement.h"

namespace orrery::weak_points {

namespace {

constexpr std::size_t kOperationsNamed = 3;
constexpr std::int64_t kFewRequests = 3;

std::string span_text(Duration time) {
  return short_figure(MetricUnit::duration, static_cast<double>(time.nanoseconds()));
}

std::string share_text(double share) { return share < 0.01 ? "<1%" : rounded_percent(std::min(share, 1.0)); }

std::string brief_list(const std::vector<std::string>& names, std::string_view others) {
  if (names.size() == 1) return names.front();
  if (names.size() <= kOperationsNamed)
    return fmt::format("{} and {}", fmt::join(names.begin(), names.end() - 1, ", "), names.back());
  return fmt::format("{} and {} other {}", names.front(), names.size() - 1, others);
}

// "order requests from buyer"
std::string requests_text(const std::vector<HarmedOperation>& operations) {
  std::vector<std::string> names, clients;
  for (const HarmedOperation& one : operations) {
    if (std::ranges::count(names, one.name) == 0) names.push_back(one.name);
    if (std::ranges::count(clients, one.client) == 0) clients.push_back(one.client);
  }
  const std::string from = brief_list(clients, "clients");
  if (names.size() == 1 && names.front() == "request") return "requests from " + from;
  return fmt::format("{} requests from {}", brief_list(names, "kinds of"), from);
}

Duration longest_wait(const std::vector<HarmedOperation>& operations) {
  Duration longest;
  for (const HarmedOperation& one : operations) longest = std::max(longest, one.longest);
  return longest;
}

bool has_failures(const std::vector<HarmedOperation>& operations) {
  return std::ranges::any_of(operations, &HarmedOperation::fails);
}

std::string fate_text(std::vector<HarmedOperation> operations) {
  if (!has_failures(operations))
    return fmt::format("{} waited up to {}", requests_text(operations), span_text(longest_wait(operations)));
  std::erase_if(operations, [](const HarmedOperation& one) { return !one.fails; });
  double sent = 0, failed = 0;
  for (const HarmedOperation& one : operations) {
    sent += static_cast<double>(one.sent);
    failed += static_cast<double>(one.failed);
  }
  if (failed == 0) return requests_text(operations) + " failed afterwards";
  return fmt::format("{} {} failed", failed == sent ? "all" : share_text(failed / sent) + " of",
                     requests_text(operations));
}

std::string event_text(const Cell& cell) {
  static_assert(kSurge == 2);
  switch (cell.stress) {
    case Stress::crashed:
      return cell.instances == 1 ? cell.target + " crashed"
                                 : fmt::format("one of the {} instances of {} crashed", cell.instances, cell.target);
    case Stress::down: return cell.target + " was down";
    case Stress::slow: return fmt::format("{} was {} times slower", cell.target, kSlowdown);
    case Stress::hung: return cell.target + " hung";
    case Stress::zone_lost: return fmt::format("zone {} was lost", cell.target);
    case Stress::surge: return "the load doubled";
    case Stress::rollout: return fmt::format("a healthy version of {} was rolled out", cell.target);
    case Stress::bad_version: return fmt::format("a broken version of {} was rolled out", cell.target);
    case Stress::failing:
      return fmt::format("one of the {} instances of {} returned errors", cell.instances, cell.target);
    case Stress::leader_cut_off: return fmt::format("the leader of {} was cut off from its peers", cell.target);
    case Stress::leader_paused: return fmt::format("the leader of {} was paused", cell.target);
    case Stress::power_lost: return fmt::format("all instances of {} crashed together", cell.target);
    case Stress::killed:
      return fmt::format("{}{} was killed in the middle of a write", cell.instances > 1 ? "an instance of " : "",
                         cell.target);
  }
  return {};
}

std::string contrast_text(const Cell& cell) {
  const std::string target = cell.stress == Stress::zone_lost ? "that zone" : cell.target;
  switch (cell.surprise) {
    case Surprise::unrelated_fails:
    case Surprise::unrelated_waits: return ", although they never call " + target;
    case Surprise::optional_fails: return fmt::format(", although {} is optional for them", target);
    case Surprise::redundancy_fails:
      return cell.stress == Stress::zone_lost ? ", although every group that they need also runs elsewhere" : "";
    default: return {};
  }
}

// Those that only waited. If there are none, those that failed have waited too.
std::vector<HarmedOperation> late_operations(const Effect& effect) {
  std::vector<HarmedOperation> late = effect.operations;
  std::erase_if(late, [](const HarmedOperation& one) { return !one.is_slower; });
  if (!std::ranges::all_of(late, &HarmedOperation::fails))
    std::erase_if(late, [](const HarmedOperation& one) { return one.fails; });
  for (HarmedOperation& one : late) one.fails = false;
  return late;
}

std::string effect_label(const Effect& effect, Cost cost) {
  switch (cost) {
    case Cost::damaged: return "data damaged";
    case Cost::failed:
      return has_failures(effect.operations) && effect.failed_share > 0 ? share_text(effect.failed_share) + " fail"
                                                                        : cost_figure(effect.outcome, cost) + " fail";
    case Cost::job_runs: return counted_noun(static_cast<std::size_t>(effect.outcome[cost]), "bad job run");
    case Cost::late: return "waits " + span_text(longest_wait(late_operations(effect)));
    case Cost::behind: return "backlog";
    case Cost::leadership: return "no single leader";
    case Cost::unavailable: return "stays down";
    default: return std::string(cost_name(cost));
  }
}

// The requests of the cell's operations, where it has them, or else the words of the finding.
std::string cost_clause(const Effect& effect, const Effect::Added& added) {
  if (added.cost == Cost::failed && has_failures(effect.operations)) return fate_text(effect.operations);
  return added.cost == Cost::late ? fate_text(late_operations(effect)) : added.text;
}

// The sentence on the costs other than the one that has been told.
std::string other_costs_text(const Effect& effect, std::optional<Cost> told) {
  std::vector<std::string> clauses;
  for (const Effect::Added& added : effect.costs)
    if (added.cost != told) clauses.push_back(cost_clause(effect, added));
  return clauses.empty() ? "" : fmt::format(" {}, {}.", told ? "Also" : "In all", fmt::join(clauses, ", and "));
}

// The plainer fault comes first: one that needs no aim, and a hang before the crash of a single instance.
auto rank_of(const Cell& cell) {
  return std::tuple(cell.stress >= Stress::failing, cell.stress == Stress::crashed && cell.instances == 1,
                    cell.surprise == Surprise::damage && cell.stress != Stress::crashed);
}

// At least half as bad.
bool is_comparable(const Cell& cell, const Cell& worst) {
  const auto [gravity, cost, level] = cell.effect.severity();
  const auto [worst_gravity, worst_cost, worst_level] = worst.effect.severity();
  return gravity == worst_gravity && cost == worst_cost && 2 * level <= worst_level;
}

bool survives_outage(const Report& report, const Cell& cell) {
  return cell.stress < Stress::zone_lost && std::ranges::any_of(
                                                report.cells,
                                                [&](const Cell& other) {
                                                  return other.target == cell.target && other.stress == Stress::down &&
                                                         other.has_result() && !other.effect.has(Cost::damaged) &&
                                                         other.effect.outcome[Cost::failed] == 0;
                                                });
}

std::string limit_name(const AssumedLimit& limit) {
  return limit.path.substr(limit.path.starts_with("system.") ? limit.path.find('.') + 1 : 0);
}

}  // namespace

std::string column_title(Stress stress) {
  if (stress == Stress::slow) return fmt::format("{}× slower", kSlowdown);
  return stress == Stress::crashed ? "One crashed" : stress == Stress::down ? "All down" : "Hung";
}

std::string row_title(const Cell& cell) {
  if (cell.stress == Stress::surge) return "load doubled";
  if (cell.stress == Stress::failing) return cell.target + " one failing";
  if (cell.stress == Stress::leader_cut_off) return cell.target + " leader cut off";
  if (cell.stress == Stress::leader_paused) return cell.target + " leader paused";
  if (cell.stress == Stress::killed) return cell.target + " killed mid-write";
  if (cell.stress == Stress::power_lost) return cell.target + " lost power";
  if (is_rollout(cell.stress)) return cell.target + (cell.stress == Stress::rollout ? " rollout" : " bad version");
  return cell.stress == Stress::zone_lost ? fmt::format("zone {} lost", cell.target) : cell.target;
}

std::string title_of(const Cell& cell) {
  constexpr std::array kStates{"crashed", "down", "slow", "hung"};
  if (cell.stress >= Stress::zone_lost) return row_title(cell);
  return fmt::format("{}{} {}", cell.stress == Stress::crashed && cell.instances > 1 ? "one " : "", cell.target,
                     kStates.at(static_cast<std::size_t>(cell.stress)));
}

std::vector<std::string> labels_of(const Cell& cell, bool is_healthy) {
  if (!cell.has_result()) return {cell.state == Cell::State::waiting ? "…" : "not tried"};
  std::vector<std::string> labels;
  if (cell.surprise == Surprise::no_recovery) labels.emplace_back("no recovery");
  for (const Effect::Added& added : cell.effect.costs) labels.push_back(effect_label(cell.effect, added.cost));
  if (labels.empty()) labels.emplace_back(cell.is_undecided() ? "undecided" : is_healthy ? "ok" : "no worse");
  if (cell.surprise != Surprise::none) labels.front().insert(0, "! ");
  if (cell.state == Cell::State::provisional) labels.back() += "?";
  return labels;
}

std::string label_of(const Cell& cell, bool is_healthy) {
  return fmt::to_string(fmt::join(labels_of(cell, is_healthy), ", "));
}

std::string sentence_of(const Cell& cell) {
  if (cell.state == Cell::State::waiting) return "This fault has not been tried yet.";
  if (cell.state == Cell::State::skipped) return fmt::format("This fault could not be tried: {}.", cell.why_skipped);
  const Effect& effect = cell.effect;
  const std::string when = "When " + event_text(cell);
  if (cell.is_undecided())
    return when + ", too few requests met the fault to judge it. Try a higher load on that path.";
  if (effect.is_harmless()) return when + ", nothing got clearly worse.";
  if (cell.surprise == Surprise::no_recovery)
    return fmt::format("{}, the system had not recovered {} after that ended: {}.{}", when,
                       span_text(cell.timing.aftermath), effect.lasting_harm,
                       effect.costs.size() > 1 ? other_costs_text(effect, std::nullopt) : "");
  const std::vector<HarmedOperation> behind = operations_behind(cell, cell.surprise);
  const Cost told = behind.empty() ? effect.costs[0].cost : has_failures(behind) ? Cost::failed : Cost::late;
  return fmt::format("{}, {}{}.{}", when, behind.empty() ? cost_clause(effect, effect.costs[0]) : fate_text(behind),
                     contrast_text(cell), other_costs_text(effect, told));
}

std::vector<std::string> details_of(const Cell& cell) {
  if (!cell.has_result()) return {};
  const Effect& effect = cell.effect;
  std::vector<std::string> details;
  if (!effect.why.empty()) details.push_back(effect.why);
  for (const HarmedOperation& one : effect.operations)
    details.push_back(one.fails && one.failed > 0
                          ? fmt::format("{} of {} {} failed.", one.failed, one.sent, requests_text({one}))
                          : fmt::format("Some {}.", fate_text({one})));
  if (!cell.aim.empty()) details.push_back(cell.aim);
  const std::string recovery =
      effect.is_harmless() ? ""
      : !effect.recovery   ? fmt::format(", and the harm still went on {} later", span_text(cell.timing.aftermath))
      : *effect.recovery == Duration() ? ", and service was normal afterwards"
                                       : fmt::format(", and service was normal {} later", span_text(*effect.recovery));
  const std::string_view period = cell.stress == Stress::rollout       ? "The rollout was given"
                                  : cell.stress == Stress::bad_version ? "The version was rolled back after"
                                                                       : "The fault lasted";
  details.push_back(fmt::format("{} {}{}.{}", period, span_text(cell.timing.fault), recovery,
                                effect.outcome[Cost::damaged] == 0 ? " No data was damaged." : ""));
  if (!cell.assumed.empty()) details.push_back(cell.assumed);
  return details;
}

std::string aim_text(const trials::Moment& moment, std::size_t tried) {
  return fmt::format("The fault began just after {} {}.{}", moment.node, moment.after,
                     tried > 1 ? fmt::format(" Of the {} moments that were tried, none did more damage.", tried) : "");
}

std::vector<const Cell*> worst_first(const Report& report) {
  std::vector<const Cell*> cells;
  cells.reserve(report.cells.size());
  for (const Cell& cell : report.cells) cells.push_back(&cell);
  std::ranges::stable_sort(cells, {}, [](const Cell* cell) { return cell->effect.severity(); });
  return cells;
}

std::vector<Headline> headlines_of(const Report& report) {
  std::vector<std::vector<const Cell*>> alike;
  std::map<std::tuple<std::string, Surprise, std::string, bool>, std::size_t> positions;
  for (const Cell* cell : worst_first(report)) {
    if (cell->surprise == Surprise::none) continue;
    const auto [known, is_new] =
        positions.try_emplace({cell->stress >= Stress::failing ? cell->target : row_title(*cell), cell->surprise,
                               accept_line(cell->effect.damage), is_accepted(*cell, report)},
                              alike.size());
    if (is_new) alike.emplace_back();
    if (std::vector<const Cell*>& cells = alike[known->second]; is_new || is_comparable(*cell, *cells.front()))
      cells.push_back(cell);
  }
  std::vector<Headline> headlines;
  for (const std::vector<const Cell*>& cells : alike) {
    const Cell* cell = std::ranges::min(cells, {}, [](const Cell* one) { return rank_of(*one); });
    Headline& headline =
        headlines.emplace_back(Headline{static_cast<std::size_t>(cell - report.cells.data()), sentence_of(*cell)});
    if (cell->effect.has(Cost::failed) && survives_outage(report, *cell))
      headline.text += fmt::format(" With {} down, nothing failed.", cell->target);
    if (is_accepted(*cell, report)) headline.text += " The scenario accepts this.";
  }
  std::ranges::stable_sort(headlines, {},
                           [&](const Headline& one) { return report.cells[one.cell].effect.severity(); });
  return headlines;
}

std::string summary_of(const Report& report) {
  std::size_t surprising = 0, implied = 0, harmless = 0, undecided = 0;
  for (const Cell& cell : report.cells)
    if (cell.is_undecided())
      ++undecided;
    else if (cell.has_result())
      ++(cell.surprise != Surprise::none ? surprising : cell.effect.is_harmless() ? harmless : implied);
  const std::size_t tried = surprising + implied + harmless + undecided;
  return fmt::format("{} {}{}: {} did unexpected harm, {} did what the call graph implies, {} did no harm{}.",
                     report.is_cut_short ? "Stopped after" : "Tried",
                     tried < report.cells.size() ? fmt::format("{} of ", tried) : "",
                     counted_noun(report.cells.size(), "fault"), surprising, implied, harmless,
                     undecided > 0 ? fmt::format(", {} met too few requests to judge", undecided) : "");
}

std::string answer_of(const Report& report) {
  if (report.is_cut_short) return "The search was interrupted, so it may have missed weak points.";
  if (std::ranges::any_of(report.cells, [](const Cell& cell) { return cell.state < Cell::State::done; }))
    return "Some faults have not been judged yet.";
  std::vector<std::string> deciding, sentences;
  for (const AssumedLimit& limit : report.limits)
    if (!limit.changes.empty()) deciding.push_back(limit_name(limit));
  const auto open = static_cast<std::size_t>(std::ranges::count(report.limits, false, &AssumedLimit::is_settled));
  const bool has_weak_point = !headlines_of(report).empty();
  if (!deciding.empty())
    sentences.push_back(fmt::format(
        "{} on {}: {}.", has_weak_point ? "This answer depends" : "No weak point was found, but that depends",
        counted_noun(deciding.size(), "assumed limit"), brief_list(deciding, "limits")));
  else if (!has_weak_point)
    sentences.emplace_back("No fault that was tried did more harm than the call graph implies.");
  if (deciding.empty() && open < report.limits.size())
    sentences.push_back(fmt::format("Other values of {} did not change this answer.",
                                    counted_noun(report.limits.size() - open, "assumed limit")));
  if (open > 0)
    sentences.push_back(
        fmt::format("The search ended before it had tried {} with every fault.",
                    counted_noun(open, open < report.limits.size() ? "more assumed limit" : "assumed limit")));
  return fmt::to_string(fmt::join(sentences, " "));
}

std::string title_of(const AssumedLimit& limit, const LimitChange& change) {
  return fmt::format("{}, if {} is {}", title_of(change.result), limit_name(limit), change.value);
}

std::string sentence_of(const AssumedLimit& limit, const LimitChange& change) {
  return fmt::format(
      "If {} is {} instead of {}, \"{}\" {}. {}", limit_name(limit), change.value, limit.value, title_of(change.result),
      change.adds_weak_point() ? "becomes a weak point" : "is no longer a weak point", sentence_of(change.result));
}

std::string trouble_note(const Observation& baseline) {
  for (const Cost cost : kCosts)
    if (const RunFinding* finding = cost < Cost::degraded ? finding_about(cost, baseline) : nullptr)
      return fmt::format("Even without a fault, {}. A fault counts only if it makes things worse.",
                         harm_text(*finding));
  return {};
}

std::string coverage_note(const Observation& baseline) {
  if (baseline.tallies.empty())
    return "No client sends requests, so only data, invariants, leaders, jobs and backlogs are judged.";
  std::vector<HarmedOperation> rare;
  for (const auto& [key, tally] : baseline.tallies)
    if (tally.sent < kFewRequests) rare.push_back({key.first, key.second});
  return rare.empty() ? "" : fmt::format("Most runs have too few {} to judge them.", requests_text(rare));
}

}  // namespace orrery::weak_points
