#include "run/run_file/closing.h"

#include <algorithm>
#include <filesystem>

#include "base/core/recoverable_checks.h"
#include "run/comparisons.h"
#include "run/outline.h"
#include "scenario/loader.h"

namespace orrery::run_file {

std::optional<Scenario> scenario_of(const RunFile& file) {
  const Head& head = file.head();
  ScenarioText text;
  text.text = head.source;
  text.shown_name = head.scenario;
  text.name = head.scenario;
  text.path = head.path;
  text.directory = std::filesystem::path(head.path).parent_path().string();
  LoadOptions options;
  options.variant = head.variant;
  options.overrides = head.overrides;
  auto scenario = load_scenario_text(text, options);
  if (!scenario) return std::nullopt;
  // In a damaged file the text may describe another system.
  const auto& nodes = file.info().nodes;
  if (!nodes.empty() && nodes.size() != scenario->placements.size()) return std::nullopt;
  return *std::move(scenario);
}

namespace {

// A run that was made beside other variants has places for their figures, too.
std::optional<RunResult> result_alone(const RunFile& file, const Sentence& sentence) {
  auto result = file.result();
  if (!result || result->told.size() != sentence.figures.size()) return result;
  std::vector<MetricFinding> own;
  for (std::size_t i = 0; i < sentence.figures.size(); ++i)
    if (sentence.figures[i].variant == result->variant) own.push_back(result->told[i]);
  if (!own.empty()) result->told = std::move(own);
  return result;
}

}  // namespace

std::string closing_sentence(const RunFile& file, const Scenario& scenario, std::span<const RunFile> others) try {
  const RecoverableChecks recoverable;
  const auto result = result_alone(file, scenario.result);
  if (!result) return {};
  if (std::string found = findings_instead_of(scenario.result, *result);
      !found.empty() || scenario.result.texts.empty())
    return found;
  std::vector<RunResult> all{*result};
  const auto origin_of = [](const RunFile& run) {
    return std::tie(run.head().source, run.head().seed, run.head().overrides);
  };
  std::vector<Scenario> variants{scenario};
  for (const RunFile& other : others) {
    if (origin_of(other) != origin_of(file)) continue;
    auto its = result_alone(other, scenario.result);
    auto variant = scenario_of(other);
    if (!its || !variant) continue;
    all.push_back(*std::move(its));
    variants.push_back(*std::move(variant));
  }
  if (all_held(find_comparisons(variants, all)))
    if (std::string joined = joined_sentence_text(scenario.result, all); !joined.empty()) return joined;
  const Outline outline = outline_of({&scenario, 1});
  const bool is_of_this =
      std::ranges::equal(outline.sentence.figures, result->told, {}, &Expectation::subject, &MetricFinding::name);
  return is_of_this ? sentence_text(outline.sentence, {&*result, 1}, true, outline.faults) : "";
} catch (const FailedCheck&) {
  return {};  // the stored result does not belong to the stored scenario
}

}  // namespace orrery::run_file
