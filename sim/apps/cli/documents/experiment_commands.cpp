// What `describe` and `validate` do with experiments.
#include <span>

#include <fmt/format.h>

#include "apps/cli/batch/batch_text.h"
#include "apps/cli/documents/documents.h"
#include "run/terminal.h"
#include "study/experiment/planning/experiment_file.h"
#include "study/experiment/planning/plan.h"

namespace orrery::cli {

ExitCode describe_experiment(const std::string& name, const std::string& file) {
  const auto question = experiment::read_experiment(file);
  const auto planned = question ? experiment::plan(*question) : tl::unexpected(question.error());
  if (!planned) {
    complain_text(planned.error());
    return ExitCode::bad_input;
  }
  print(fmt::format("{}: an experiment\n  {}\n\n{}\nFile      {}\nScenario  {}\nSeeds     {}\n", name, planned->title,
                    wrapped(planned->story, page().width, "  "), file, planned->levels.front().scenario.name,
                    experiment::seeds_text(planned->seeds)));
  if (planned->is_tuned()) {
    print(fmt::format("Budget    {} runs for {:.12g} combinations\n\nSettings\n  {}\n\nObjectives\n",
                      planned->tuning.budget, planned->tuning.combinations, fmt::join(planned->paths, "\n  ")));
    for (const auto& one : planned->tuning.objectives) print(fmt::format("  {} {}\n", one.direction(), one.text));
  } else {
    print("\nLevels\n");
    for (const experiment::Level& level : planned->levels) print(fmt::format("  {}\n", level.name));
  }
  print("\nMeasured in every run\n");
  for (const experiment::Measure& measure : std::span(planned->measures).first(planned->scalar_measures()))
    print(fmt::format("  {}{}\n", measure.text, measure.name == measure.text ? "" : ": " + measure.name));
  for (const experiment::TimeSeries& series : planned->series)
    print(
        fmt::format("  {} over time, in {} windows\n", planned->measures[series.measure].name, series.windows.size()));
  if (planned->baseline != 0) print(fmt::format("\nBaseline  {}\n", planned->levels[planned->baseline].name));
  if (!planned->source.empty())
    print(fmt::format("\nSource of the published figures\n{}", wrapped(planned->source, page().width, "  ")));
  return ExitCode::held;
}

Validation validate_experiment(const std::string& name, const std::string& file) {
  const auto experiment = experiment::read_experiment(file).and_then(experiment::plan);
  if (!experiment) return {name, ExitCode::bad_input, experiment.error()};
  return {name, ExitCode::held, level_warnings(*experiment), "runs",
          experiment->is_tuned() ? experiment->tuning.budget : experiment->levels.size() * experiment->seeds.count()};
}

}  // namespace orrery::cli
