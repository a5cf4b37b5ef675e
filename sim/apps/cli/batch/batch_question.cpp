#include "apps/cli/batch/batch_question.h"

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/kit/program_binding.h"
#include "scenario/loader.h"
#include "study/experiment/planning/experiment_file.h"
#include "study/experiment/report/report.h"

namespace orrery::cli {

namespace {

bool has_objective(const BatchOptions& options) { return !options.minimise.empty() || !options.maximise.empty(); }

// Objectives on the command line replace the file's, and whatever else in it refers to its levels.
tl::expected<experiment::Question, std::string> with_objectives(experiment::Question question,
                                                                const BatchOptions& options) {
  if (has_objective(options)) {
    question.objectives.clear();
    question.published.clear();
    question.baseline = options.baseline;
    question.find = options.find;
  }
  for (const std::string& one : options.minimise) question.objectives.push_back({one, false});
  for (const std::string& one : options.maximise) question.objectives.push_back({one, true});
  if (!question.objectives.empty() && (!options.part.empty() || !options.merge.empty()))
    return tl::unexpected<std::string>(
        "orrery batch: an objective cannot be combined with --part or --merge, because each round of the search "
        "depends on the one before; use --launcher slurm\n");
  if (options.budget.empty()) return question;
  question.budget = read_integer(options.budget).value_or(0);
  if (question.budget >= experiment::kMinBudget && question.budget <= experiment::kMaxBudget) return question;
  return tl::unexpected(fmt::format("orrery batch: --budget: expected a number of runs from {} to {}, found {}\n",
                                    experiment::kMinBudget, experiment::kMaxBudget, in_quotes(options.budget)));
}

}  // namespace

tl::expected<experiment::Question, std::string> question_of(const BatchOptions& options) {
  experiment::Question question;
  if (const std::string file = experiment::find_experiment(options.experiment); !file.empty()) {
    auto read = experiment::read_experiment(file, has_objective(options));
    if (!read) return read;
    question = *std::move(read);
  } else {
    question.scenario = options.experiment;
    question.seeds = {1, 100};
  }
  question.as = options.as;
  if (!options.variant.empty()) question.variant = options.variant;
  if (!options.baseline.empty() || !options.vary.empty()) question.baseline = options.baseline;
  if (!options.every.empty()) question.every = options.every;
  if (!options.measures.empty()) question.measures = options.measures;
  if (!options.histograms.empty()) question.histograms = options.histograms;
  if (auto seeds = experiment::read_seeds(options.seeds)) question.seeds = *std::move(seeds);
  // What was published is for the levels that the file has.
  if (!options.measures.empty() || !options.vary.empty()) question.published.clear();
  if (!options.vary.empty()) question.vary.clear();
  for (const std::string& one : options.set) {
    auto change = parse_override(one);
    if (!change) return tl::unexpected(change.error().str());
    question.set.push_back(*std::move(change));
  }
  for (const std::string& one : options.vary) {
    auto factor = experiment::read_factor(one, question);
    if (!factor) return tl::unexpected(fmt::format("orrery batch: --vary: {}\n", factor.error()));
    question.vary.push_back(*std::move(factor));
  }
  if (!options.find.empty()) question.find = options.find;
  if (!options.target.empty()) question.target.clear();
  for (const std::string& one : options.target) {
    auto condition = experiment::read_condition(one);
    if (!condition) return tl::unexpected(condition.error());
    question.target.push_back(*std::move(condition));
  }
  return with_objectives(std::move(question), options);
}

std::string arguments_text(const BatchOptions& options) {
  std::string text = "batch " + experiment::shell_word(options.experiment);
  const auto add = [&](const char* option, const std::string& value) {
    if (!value.empty()) text += fmt::format(" {} {}", option, experiment::shell_word(value));
  };
  add("--as", options.as);
  add("--variant", options.variant);
  for (const std::string& one : options.set) add("--set", one);
  for (const std::string& one : options.vary) add("--vary", one);
  for (const std::string& one : options.measures) add("--measure", one);
  for (const std::string& one : options.histograms) add("--histogram", one);
  for (const std::string& one : options.target) add("--target", one);
  for (const std::string& one : options.minimise) add("--minimise", one);
  for (const std::string& one : options.maximise) add("--maximise", one);
  add("--budget", options.budget);
  add("--find", options.find);
  add("--every", options.every);
  add("--baseline", options.baseline);
  add("--seeds", options.seeds);
  if (options.requires_target) text += " --require-target";
  return text + binding_options();
}

}  // namespace orrery::cli
