// Comparisons between levels and their wording, on constructed samples.
#include <cmath>

#include <catch2/catch.hpp>

#include "base/core/random.h"
#include "study/experiment/analysis/summary.h"

using namespace orrery;
using namespace orrery::experiment;

namespace {

using LevelSamples = std::vector<std::vector<double>>;  // by level and seed

std::vector<LevelFigures> analysed(const LevelSamples& samples) {
  std::vector<std::vector<SeedFigure>> levels(samples.size());
  for (std::size_t level = 0; level < samples.size(); ++level)
    for (std::size_t seed = 0; seed < samples[level].size(); ++seed)
      levels[level].push_back({seed, samples[level][seed]});
  return figures_of(levels);
}

std::string conclusion_of(const LevelSamples& samples, const std::string& name = "x") {
  Experiment experiment;
  experiment.measures.push_back({"x", MetricUnit::count, false, name});
  experiment.levels.resize(samples.size());
  for (std::size_t i = 0; i < samples.size(); ++i)
    experiment.levels[i].name = std::string(1, static_cast<char>('A' + i));
  Summary summary;
  summary.figures.push_back(analysed(samples));
  return answer_text(experiment, summary, 0);
}

}  // namespace

TEST_CASE("the sign test gives the binomial tail probabilities") {
  CHECK(sign_test(8, 0) == Approx(2.0 / 256));
  CHECK(sign_test(2, 8) == Approx(2.0 * (1 + 10 + 45) / 1024));
  CHECK(sign_test(3, 3) == 1);
}

TEST_CASE("among equal levels, some pair is significant in at most 5% of all batches") {
  RandomStream random(1, "test", "noise");
  constexpr int kBatches = 400;
  int false_alarms = 0;
  for (int batch = 0; batch < kBatches; ++batch) {
    LevelSamples samples(5, std::vector<double>(12));
    for (std::vector<double>& level : samples)
      for (double& value : level) value = random.uniform() + random.uniform();
    false_alarms += std::ranges::any_of(analysed(samples), [](const LevelFigures& level) {
      return std::ranges::any_of(level.comparisons, &LevelComparison::differs);
    });
  }
  // Without the correction it would be about 29%.
  CHECK(false_alarms > 0);
  CHECK(false_alarms < 0.075 * kBatches);
}

TEST_CASE("never counts as a difference once there are enough seeds") {
  const auto at = [](std::size_t seeds) {
    return conclusion_of({std::vector<double>(seeds, INFINITY), std::vector<double>(seeds, 113)});
  };
  CHECK_THAT(at(8),
             Catch::Contains("significantly more frequent with A") && Catch::Contains("8 of 8 runs with A; 0 of 8"));
  CHECK_THAT(at(3), Catch::Matchers::StartsWith("Too few runs") && Catch::Contains("3 of 3 runs with A"));
}

TEST_CASE("a conclusion about a plural count speaks of its number") {
  const auto about = [](const std::string& name) { return conclusion_of({{1, 5, 3}, {1, 5, 3}}, name); };
  CHECK_THAT(about("messages"), Catch::Matchers::StartsWith("The number of messages is"));
  CHECK_THAT(about("max events behind of page"), Catch::Matchers::StartsWith("The max number of events behind of"));
  CHECK_THAT(about("lag of orders"), Catch::Matchers::StartsWith("The lag of orders is"));
}

TEST_CASE("a conclusion tells too few runs from no detected difference and from equal values") {
  CHECK_THAT(conclusion_of({{1}, {9}}), Catch::Matchers::StartsWith("Too few runs"));
  CHECK_THAT(conclusion_of({{1, 5, 3}, {4, 2, 6}}), Catch::Matchers::StartsWith("Too few runs"));
  CHECK_THAT(conclusion_of({{3, 5}, {4, 6}}), Catch::Matchers::StartsWith("Too few runs"));
  CHECK_THAT(conclusion_of({{1, 5, 3, 4, 2, 6, 1, 5, 3, 4}, {4, 2, 6, 1, 5, 3, 4, 2, 6, 1}}),
             Catch::Matchers::StartsWith("No difference in the x was detected"));
  CHECK_THAT(conclusion_of({{1, 5, 3}, {1, 5, 3}}), Catch::Contains("identical"));
  CHECK_THAT(conclusion_of({{0.1, 0.1, 0.1}, {0.3, 0.3, 0.3}}),
             Catch::Contains("Every seed gave the same value") && !Catch::Contains("95%"));
}

TEST_CASE("with many levels the number of comparisons grows linearly, and the extremes are compared") {
  LevelSamples samples;
  samples.reserve(300);
  for (int level = 0; level < 300; ++level) samples.push_back({level + 0.01 * (level % 3), level + 1.0, level + 2.0});
  std::swap(samples[0], samples[150]);
  const std::vector<LevelFigures> levels = analysed(samples);
  std::size_t pairs = 0;
  for (const LevelFigures& level : levels) pairs += level.comparisons.size();
  CHECK(pairs < 4 * levels.size());
  CHECK(std::ranges::count(levels.back().comparisons, 150u, &LevelComparison::other) == 1);
}

TEST_CASE("digits follow the interval, and only everything reads as 100%") {
  CHECK(estimate_text(MetricUnit::duration, {171.234e6, Interval{166e6, 176.468e6}}) == "171.2 ms");
  CHECK(estimate_text(MetricUnit::count, {1234.5678, Interval{1234.5, 1234.6356}}) == "1234.568");
  CHECK(estimate_text(MetricUnit::count, {12.3456, Interval{-20, 44}}) == "12");
  CHECK(mean_text(MetricUnit::percent, 0.9996) == "99.96%");
  CHECK(mean_text(MetricUnit::percent, 1) == "100%");
  CHECK(mean_text(MetricUnit::percent, -0.396, true) == "-39.6 points");
}
