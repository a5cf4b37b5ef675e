#include "study/experiment/search.h"

#include <algorithm>
#include <set>

#include "study/experiment/analysis/capacity.h"
#include "study/experiment/planning/values.h"

namespace orrery::experiment {

namespace {

std::optional<NumericValues> numbers_of(const Factor& factor) {
  std::vector<std::string> values;
  values.reserve(factor.rows.size());
  for (const std::vector<std::string>& row : factor.rows) values.push_back(row.front());
  return numeric_values(values, factor.paths.front());
}

// The first numeric factor with the most values. The error is a phrase.
tl::expected<std::size_t, std::string> searched_factor(const Question& question) {
  if (question.target.empty()) return tl::unexpected<std::string>("find needs a target");
  if (!question.baseline.empty() || !question.published.empty())
    return tl::unexpected<std::string>("find chooses the levels, so it takes no baseline and no published values");
  const auto searched = std::ranges::max_element(
      question.vary, {}, [](const Factor& factor) { return numbers_of(factor) ? factor.rows.size() : 0; });
  const auto numeric = searched == question.vary.end() ? std::nullopt : numbers_of(*searched);
  if (!numeric || numeric->numbers.size() < 2 || !std::ranges::is_sorted(numeric->numbers))
    return tl::unexpected<std::string>("find needs rising numbers to search, such as '100/s to 500/s by 1/s'");
  return static_cast<std::size_t>(searched - question.vary.begin());
}

}  // namespace

tl::expected<Question, std::string> search_levels(Question question, const LevelRunner& run) {
  const auto searched = searched_factor(question);
  if (!searched) return tl::unexpected("orrery batch: " + searched.error() + "\n");
  question.searched = *searched;
  Factor& factor = question.vary[*searched];
  const std::vector<std::vector<std::string>> rows = factor.rows;
  std::set<std::size_t> chosen{0, rows.size() - 1};
  for (std::size_t known = 0; known < chosen.size();) {
    const std::vector<std::size_t> tried(chosen.begin(), chosen.end());
    known = tried.size();
    factor.rows.clear();
    for (const std::size_t row : tried) factor.rows.push_back(rows[row]);
    auto experiment = plan(question);
    const auto summary = experiment ? run(*experiment) : tl::unexpected(experiment.error());
    if (!summary) return tl::unexpected(summary.error());
    const auto position = [&](std::size_t step) { return question.find == "largest" ? step : known - 1 - step; };
    for (const TargetLimit& design : limits_of(*experiment, *summary))
      for (const Attainment least : {Attainment::met, Attainment::surely_met, Attainment::missed}) {
        std::size_t step = 0;
        while (step < known && attainment_of(*experiment, *summary, design.levels.at(position(step))) >= least) ++step;
        if (step > 0 && step < known) chosen.insert((tried[position(step - 1)] + tried[position(step)]) / 2);
      }
  }
  return question;
}

}  // namespace orrery::experiment
