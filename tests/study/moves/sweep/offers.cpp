// Usage: orrery_offers [--run] FILE...
// Prints a line of JSON for each offer in each variant of the scenarios, with what is wrong with it.
// With --run, the values come from a run without faults, and each offer also runs without faults at another seed.
#include <algorithm>
#include <iostream>

#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "base/text/words.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/language/settings.h"
#include "study/moves/catalogue.h"

namespace orrery::moves {

namespace {

void list_values(const ParameterValues& values, const std::string& place, std::vector<std::string>& lines) {
  for (const Parameter& setting : values.declared())
    if (values.has(setting.path))
      lines.push_back(fmt::format("{} {}: {}", place, setting.path, values.text(setting.path)));
  for (const Call& call : values.calls())
    list_values(call.policies, fmt::format("{} -> {}", place, call.target), lines);
}

std::vector<std::string> meaning_of(const Scenario& scenario) {
  const YamlNode root = tree_of(scenario);
  std::vector<std::string> lines;
  for (const Group& group : scenario.groups) {
    list_values(group.values, fmt::format("{} {} {}", group.count, group.kind->name, group.name), lines);
    if (const YamlNode* steps = node_at_keys(root, {"system", group.name, "handles"}))
      lines.push_back(flow_text(*steps));
  }
  for (const Scenario::Placement& placement : scenario.placements) lines.push_back(placement.host);
  for (const HostSpec& host : scenario.platform.hosts) lines.push_back(host.zone);
  for (const Fault& fault : scenario.faults) list_values(fault.options, fault.id, lines);
  return lines;
}

std::string load_problem(const Scenario& before, const tl::expected<Scenario, Diagnostics>& after) {
  if (!after) return "error: " + after.error().front().text;
  // A change may reword an old warning, for example one that lists what a nemesis cannot inject.
  if (after->warnings.size() <= before.warnings.size()) return {};
  for (const Diagnostic& warning : after->warnings)
    if (std::ranges::count(before.warnings, warning.text, &Diagnostic::text) == 0) return "warning: " + warning.text;
  return {};
}

std::string text_problem(ScenarioText source, const Scenario& before, const Scenario& after) {
  const EditedText edited = editing::with_overrides(source, {after.variant, after.overrides});
  if (!edited) return "no text: " + edited.error();
  for (const std::string_view line : parts_between(source.text, "\n"))
    if (const std::size_t at = line.find("# "); at != line.npos && edited->find(line.substr(at)) == line.npos)
      return fmt::format("lost comment: {}", line.substr(at));
  source.text = *edited;
  const bool has_variants = edited->find("\nvariants:") != edited->npos;
  const auto written = load_scenario_text(source, {has_variants ? after.variant : "", {}});
  if (const std::string problem = load_problem(before, written); !problem.empty()) return "text has " + problem;
  return meaning_of(*written) == meaning_of(after) ? "" : "the text differs from the overrides";
}

tl::expected<RunResult, RunError> healthy_run(Scenario scenario, std::uint64_t seed) {
  scenario.faults.clear();
  scenario.nemesis.reset();
  scenario.expectations.clear();
  return launch([&] {
    Outline outline;
    outline.sentence.figures = figure_probes(scenario);
    RunRequest request;
    request.seed = seed;
    request.outline = &outline;
    return run_scenario(scenario, request);
  });
}

// The lowest success rate of any client, or why the run broke off.
nlohmann::json healthy_success(const Scenario& scenario) {
  const auto result = healthy_run(scenario, scenario.seed + 1);
  if (!result) return result.error().text;
  double lowest = 1;
  for (const MetricFinding& metric : result->metrics)
    if (metric.name == "success_rate") lowest = std::min(lowest, metric.figure.value_or(1));
  return lowest;
}

void print_offers(const ScenarioText& source, const Scenario& scenario, bool runs) {
  const ParsedScenario parsed(source);
  const Figures figures = runs ? figures_of(scenario, healthy_run(scenario, scenario.seed).value()) : Figures();
  const nlohmann::json success = runs ? healthy_success(scenario) : nullptr;
  for (const Offer& offer : offers_for(scenario, figures)) {
    const auto changed = parsed.load({scenario.variant, offer.overrides});
    std::string problem = load_problem(scenario, changed);
    if (problem.empty() && meaning_of(*changed) == meaning_of(scenario)) problem = "it changes nothing";
    if (problem.empty()) problem = text_problem(source, scenario, *changed);
    nlohmann::json line{{"file", source.path},    {"variant", scenario.variant},  {"move", offer.move->id},
                        {"detail", offer.detail}, {"overrides", offer.overrides}, {"problem", problem}};
    if (runs && changed) line["success"] = {success, healthy_success(*changed)};
    std::cout << line << '\n' << std::flush;
  }
}

}  // namespace

}  // namespace orrery::moves

int main(int count, char** arguments) try {
  const bool runs = count > 1 && std::string_view(arguments[1]) == "--run";
  for (int at = runs ? 2 : 1; at < count; ++at) {
    const orrery::ScenarioText source = orrery::read_scenario_text(arguments[at]).value();
    const auto variants = orrery::ParsedScenario(source).load_each();
    for (const orrery::Scenario& scenario : variants.value()) orrery::moves::print_offers(source, scenario, runs);
  }
} catch (const std::exception& error) {
  std::cerr << "a scenario does not load or run: " << error.what() << '\n';
  return 2;
}
