// A recording shows a limit only if the load reached it. So any value is plausible that the normal load does not
// notice. The faults are tried at the lowest such value, where the limit matters most, and at one higher value. If a
// cell changes, bisection finds the value nearest to the assumed one that still changes it. Limits change one at a
// time, and every reported change is the result of a trial at exactly that value.
#include "study/weak_points/assumed.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "scenario/document/yaml_nodes.h"
#include "study/weak_points/limit_values.h"
#include "study/weak_points/wording.h"

namespace orrery::weak_points {

namespace {

// A recording would not show a change of an operation's mean wait by less than this share.
constexpr double kUnnoticedShare = 0.01;

explain::Assumptions ranked_for(const Cell& cell, const explain::Assumptions& all, const SystemGraph& system) {
  const std::vector<HarmedOperation>& operations = cell.effect.operations;
  findings::GroupSet clients, hit;
  for (const GroupSpec& group : system.groups()) {
    if (operations.empty() ? group.kind->has_operations
                           : std::ranges::count(operations, group.name, &HarmedOperation::client) > 0)
      clients.insert(&group);
    if (group.name == cell.target && cell.stress != Stress::zone_lost) hit.insert(&group);
  }
  return explain::ranked_by_path(all, system, clients, hit);
}

// That of the first headline, or else the one with the worst outcome; nullptr if no fault did harm.
const Cell* leading_cell(const Report& report) {
  if (const auto headlines = headlines_of(report); !headlines.empty()) return &report.cells[headlines.front().cell];
  const Cell* worst = nullptr;
  for (const Cell& cell : report.cells)
    if (!cell.effect.is_harmless() && (worst == nullptr || cell.effect.severity() < worst->effect.severity()))
      worst = &cell;
  return worst;
}

bool is_unnoticed(const Tallies& usual, const Tallies& tallies) {
  return std::ranges::all_of(usual, [&](const auto& entry) {
    const auto& [key, before] = entry;
    const auto after = tallies.find(key);
    return after != tallies.end() && after->second.failed <= before.failed &&
           std::abs(after->second.wait_seconds - before.wait_seconds) <= kUnnoticedShare * before.wait_seconds;
  });
}

bool is_weak_point(const Cell& cell) { return cell.surprise != Surprise::none; }

bool has_changed(const Cell& before, const Cell& after) {
  return after.state == Cell::State::done && !after.is_undecided() && is_weak_point(before) != is_weak_point(after);
}

// The trials of one limit.
class LimitInquiry {
 public:
  LimitInquiry(const Report& report, AssumedLimit& limit, LimitValues values, const LimitTrials& trials)
      : report_(report), limit_(limit), values_(std::move(values)), trials_(trials) {}

  void drop_noticed_values(const Tallies& usual) {
    std::vector<std::string>& lower = values_.lower;
    lower.erase(lower.begin(), std::ranges::partition_point(lower, [&](const std::string& value) {
                  const std::optional<Tallies> tallies = trials_.without_faults({{limit_.path, value}});
                  return !tallies || !is_unnoticed(usual, *tallies);
                }));
  }

  // Requests pile up most in a hang and in the surge, and a slowdown reaches a time limit. A weak point may rest on any
  // limit on its path.
  std::vector<std::size_t> cells_where(bool is_promising, const SystemGraph& system) const {
    std::vector<std::size_t> cells;
    for (std::size_t i = 0; i < report_.cells.size(); ++i) {
      const Cell& cell = report_.cells[i];
      const bool strains_limit = cell.stress == Stress::hung || cell.stress == Stress::surge ||
                                 (cell.stress == Stress::slow && values_.is_time) || is_weak_point(cell);
      const bool is_on_path = ranked_for(cell, {{limit_.path, limit_.value, {}}}, system).front().is_on_path;
      if (cell.has_result() && (strains_limit && is_on_path) == is_promising) cells.push_back(i);
    }
    return cells;
  }

  // Returns false if a trial could not be finished.
  bool try_cells(std::span<const std::size_t> cells) {
    const bool has_tried_lower = values_.lower.empty() || try_values(values_.lower, cells);
    return (!values_.higher || try_values({&*values_.higher, 1}, cells)) && has_tried_lower;
  }

 private:
  bool has_change(bool adds_weak_point) const {
    return std::ranges::count(limit_.changes, adds_weak_point, &LimitChange::adds_weak_point) > 0;
  }

  // The first of the values is the farthest from the assumed one.
  bool try_values(std::span<const std::string> values, std::span<const std::size_t> cells) {
    if (cells.empty()) return true;
    const std::vector<Cell> results = trials_.with_faults({{limit_.path, values.front()}}, cells);
    if (results.empty()) return false;
    for (const bool adds : {true, false}) {
      // The report would lead with the same cell if it had only the changed weak points.
      Report changed;
      for (std::size_t i = 0; i < cells.size(); ++i) {
        const Cell& before = report_.cells[cells[i]];
        const bool counts = has_changed(before, results[i]) && is_weak_point(results[i]) == adds;
        changed.cells.push_back(!counts ? Cell() : adds ? results[i] : before);
      }
      const std::vector<Headline> headlines = headlines_of(changed);
      if (headlines.empty() || has_change(adds)) continue;
      const std::size_t first = headlines.front().cell;
      limit_.changes.push_back(nearest({cells[first], values.front(), results[first]}, values.subspan(1)));
    }
    return true;
  }

  // The light must stay the same too. Otherwise the result would often be a single failed request.
  LimitChange nearest(LimitChange change, std::span<const std::string> nearer) const {
    while (!nearer.empty()) {
      const std::size_t middle = nearer.size() / 2;
      const std::vector<Cell> results = trials_.with_faults({{limit_.path, nearer[middle]}}, {&change.cell, 1});
      const bool is_same = !results.empty() && has_changed(report_.cells[change.cell], results.front()) &&
                           results.front().surprise == change.result.surprise &&
                           results.front().effect.light() == change.result.effect.light();
      if (is_same) change = {change.cell, nearer[middle], results.front()};
      nearer = is_same ? nearer.subspan(middle + 1) : nearer.first(middle);
    }
    return change;
  }

  const Report& report_;
  AssumedLimit& limit_;
  LimitValues values_;
  const LimitTrials& trials_;
};

}  // namespace

void add_assumptions(Report& report, const Scenario& scenario) {
  report.assumed = explain::assumptions_of(scenario);
  if (report.assumed.empty()) return;
  const YamlNode root = parse_map(scenario.source).value_or(empty_map());
  for (const explain::Assumption& one : report.assumed)
    if (limit_values(scenario, root, one)) report.limits.push_back({one.path, one.value});
  const SystemGraph& system = system_of(scenario.groups.front().values);
  for (Cell& cell : report.cells) cell.assumed = explain::assumed_path_note(ranked_for(cell, report.assumed, system));
  const Cell* leading = leading_cell(report);
  if (leading != nullptr) report.assumed = ranked_for(*leading, report.assumed, system);
  report.notes.push_back(
      explain::assumptions_note(report.assumed, leading != nullptr ? fmt::format("\"{}\"", title_of(*leading)) : ""));
}

// Every limit meets its promising faults before any limit meets the others, in case the runs do not suffice for all.
void try_assumed_limits(Report& report, const Scenario& scenario, const Tallies& usual, const LimitTrials& trials) {
  const SystemGraph& system = system_of(scenario.groups.front().values);
  const YamlNode root = parse_map(scenario.source).value_or(empty_map());
  std::vector<LimitInquiry> inquiries;
  std::vector<bool> has_tried_promising;
  for (AssumedLimit& limit : report.limits) {
    if (!trials.may_continue()) return;
    const std::optional<LimitValues> values = limit_values(scenario, root, {limit.path, limit.value, {}});
    ORRERY_CHECK(values.has_value(), "an assumed limit to have other values");
    LimitInquiry& inquiry = inquiries.emplace_back(report, limit, *values, trials);
    inquiry.drop_noticed_values(usual);
    has_tried_promising.push_back(inquiry.try_cells(inquiry.cells_where(true, system)));
    limit.is_settled = !limit.changes.empty();
  }
  for (std::size_t i = 0; i < inquiries.size() && trials.may_continue(); ++i) {
    AssumedLimit& limit = report.limits[i];
    if (limit.is_settled) continue;
    const bool has_tried_others = inquiries[i].try_cells(inquiries[i].cells_where(false, system));
    limit.is_settled = !limit.changes.empty() || (has_tried_promising[i] && has_tried_others);
  }
}

}  // namespace orrery::weak_points
