#include "study/weak_points/gate.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/input/input_report.h"
#include "base/text/quoted.h"
#include "scenario/document/yaml_nodes.h"
#include "study/weak_points/wording.h"

namespace orrery::weak_points {

namespace {

// Unlike the title, it does not depend on the number of instances.
HarmName name_for(const Cell& cell, bool has_damage) {
  return {SevereHarm::weak_point, title_of({cell.target, cell.stress, 1}) + (has_damage ? " with damage" : "")};
}

// Of the item in the file; none if an option has set it.
Place place_of(const HarmName& name, const YamlNode& node) {
  if (node.is_text() && read_harm_name(node.text) == name) return node.place;
  for (const YamlNode& item : node.items)
    if (const Place place = place_of(name, item); place.line > 0) return place;
  for (const YamlEntry& entry : node.entries)
    if (const Place place = place_of(name, entry.value); place.line > 0) return place;
  return {};
}

GateItem item_without_faults(const Report& report) {
  GateItem item{"the system works without faults"};
  if (!report.harms_without_faults) return {item.name, Verdict::undecided, "The run without faults gave no result."};
  item.needs = *report.harms_without_faults;
  if (item.needs.empty()) return item;
  std::vector<std::string> names;
  names.reserve(item.needs.size());
  for (const HarmName& name : item.needs) names.push_back(name.text());
  item.verdict = Verdict::failed;
  item.text = fmt::format("Even without a fault, the system has {}.", fmt::join(names, ", "));
  return item;
}

GateItem item_of(const Cell& cell, const Report& report) {
  GateItem item{name_for(cell, false).subject, Verdict::held, sentence_of(cell), &cell};
  if (cell.state == Cell::State::skipped) {
    item.verdict = cell.has_no_baseline ? Verdict::undecided : Verdict::unchecked;
  } else if (cell.state != Cell::State::done) {
    item.verdict = Verdict::undecided;
  } else if (is_accepted(cell, report)) {
    item.verdict = Verdict::unchecked;
    item.text = "Accepted. " + item.text;
  } else if (cell.surprise != Surprise::none || cell.is_undecided()) {
    item.verdict = cell.is_undecided() ? Verdict::undecided : Verdict::failed;
    item.needs = {name_of(cell)};
  }
  return item;
}

std::string gate_summary(const Gate& gate, const Report& report) {
  const auto cells = [&](const auto& counts) {
    return static_cast<std::size_t>(
        std::ranges::count_if(gate.items, [&](const GateItem& one) { return one.cell != nullptr && counts(one); }));
  };
  const std::size_t failed = cells([](const GateItem& one) { return one.verdict == Verdict::failed; });
  const std::size_t open = cells([](const GateItem& one) { return one.verdict == Verdict::undecided; });
  const std::size_t accepted = cells([&](const GateItem& one) { return is_accepted(*one.cell, report); });
  std::vector<std::string> parts;
  if (gate.items.front().verdict == Verdict::failed) parts.emplace_back("the system has harm without any fault");
  if (failed > 0) parts.push_back(counted_noun(failed, "weak point") + " not accepted");
  if (report.is_cut_short) parts.emplace_back("the search was interrupted");
  if (open > 0) parts.push_back(counted_noun(open, "fault") + " not judged");
  if (parts.empty()) parts.emplace_back(gate.verdict == Verdict::held ? "no new weak point" : "not all was judged");
  if (accepted > 0) parts.push_back(fmt::format("{} accepted", accepted));
  return fmt::format("{}: {}", verdict_text(gate.verdict), fmt::join(parts, ", "));
}

}  // namespace

HarmName name_of(const Cell& cell) { return name_for(cell, !cell.effect.unaccepted_damage.empty()); }

bool is_accepted(const Cell& cell, const Report& report) {
  if (cell.surprise == Surprise::none && !cell.is_undecided()) return false;
  return (cell.surprise == Surprise::damage && cell.effect.unaccepted_damage.empty()) ||
         std::ranges::count(report.accepted, name_of(cell)) > 0 ||
         std::ranges::count(report.accepted, name_for(cell, true)) > 0;
}

std::string acceptance_error(const ScenarioText& text, const Scenario& scenario, std::span<const Probe> probes) {
  std::vector<std::string> names;
  for (const bool has_damage : {false, true})
    for (const Probe& probe : probes) names.push_back(name_for(probe.cell, has_damage).subject);
  Reporter reporter;
  reporter.add_source(text.shown_name, text.text);
  for (const HarmName& name : scenario.accepted) {
    if (name.harm != SevereHarm::weak_point || std::ranges::count(names, name.subject) > 0) continue;
    const std::vector<std::string_view> known(names.begin(), names.end());
    const std::string nearest = did_you_mean(name.subject, known);
    reporter.error(
        place_of(name, parse_map(text.text).value_or(empty_map())),
        fmt::format("accept: {} names no fault that weak-points tries on this system", in_quotes(name.text())),
        nearest.empty() ? "`orrery weak-points --check` prints the names of the weak points" : nearest);
  }
  return reporter.errors().str();
}

Gate gate_of(const Report& report) {
  Gate gate{{item_without_faults(report)}};
  for (const Cell* cell : worst_first(report)) gate.items.push_back(item_of(*cell, report));
  const bool is_tried = std::ranges::any_of(report.cells, &Cell::has_result);
  // Without a cell, the run without faults is no evidence.
  if (!is_tried) gate.items.push_back({"some fault is tried", Verdict::undecided, "No fault could be tried."});
  gate.verdict = report.is_cut_short ? Verdict::undecided : Verdict::held;
  std::vector<HarmName> all = report.accepted;
  for (const GateItem& item : gate.items) {
    gate.verdict = combined(gate.verdict, item.verdict);
    all.insert(all.end(), item.needs.begin(), item.needs.end());
  }
  if (all.size() > report.accepted.size()) gate.accept_line = accept_line(all);
  gate.summary = gate_summary(gate, report);
  return gate;
}

}  // namespace orrery::weak_points
