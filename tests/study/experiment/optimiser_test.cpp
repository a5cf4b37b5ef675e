// The search for the best settings, on functions instead of scenarios.
#include "study/experiment/tuning/optimiser.h"

#include <map>
#include <set>

#include <catch2/catch.hpp>

#include "study/experiment/synthetic_problem.h"
#include "support/suite.h"

namespace orrery::experiment::tuning {

namespace {

// Also checks what every search promises to its evaluator.
struct RecordedSearch {
  RecordedSearch(
      const Problem& problem, const std::function<Score(const Point&, std::size_t seed)>& score,
      const std::function<bool(const Point&)>& is_valid = [](const Point&) { return true; }) {
    std::size_t runs = 0;
    const auto check = [&](const Point& point) {
      REQUIRE(seeds.emplace(point, 0).second);
      REQUIRE(std::ranges::equal(point, problem.space, std::less(), {}, &Axis::size));
      return is_valid(point);
    };
    const auto run = [&](const std::vector<Point>& points, std::size_t begin, std::size_t end) {
      Scores scores;
      for (const Point& point : points) {
        REQUIRE(is_valid(point));
        REQUIRE(std::exchange(seeds.at(point), end) == begin);
        scores.emplace_back();
        for (std::size_t seed = begin; seed < end; ++seed, ++runs) scores.back().push_back(score(point, seed));
      }
      return scores;
    };
    result = optimise(problem, {check, run}).value();
    CHECK(runs + result.finalists.size() * result.fresh_seeds <= problem.budget);
    CHECK(result.fresh_seeds <= problem.fresh_seeds);
    if (runs > 0) CHECK(result.fresh_seeds >= std::min<std::size_t>(2, problem.fresh_seeds));
  }

  std::map<Point, std::size_t> seeds;  // how many each point got
  Shortlist result;
};

double distance_from(const Point& point, double centre) {
  double sum = 0;
  for (const std::size_t position : point) sum += std::fabs(static_cast<double>(position) - centre);
  return sum;
}

using Order = std::vector<std::size_t>;
Order order_of(const Scores& scores) { return rank_candidates({scores.begin(), scores.end()}); }

}  // namespace

TEST_CASE("a sample covers each axis evenly") {
  RandomStream random(1, 1);
  std::set<std::size_t> hundreds;
  std::size_t ones = 0;
  for (const Point& point : sample_points({{1000}, {2}}, 10, random)) {
    hundreds.insert(point[0] / 100);
    ones += point[1];
  }
  CHECK(hundreds.size() == 10);
  CHECK(ones == 5);
}

TEST_CASE("the best, the safest and the nearest miss take turns in a ranking") {
  const auto runs = [](double loss, double a, double b) { return std::vector<Score>{{{loss}, {a}}, {{loss}, {b}}}; };
  const Scores scores{{{{0}, {-1}}, {.is_usable = false}},
                      runs(9, 0.1, 0.1),
                      runs(3, -0.3, 0.1),
                      runs(1, 0.2, 0.2),
                      runs(5, -0.1, -0.1),
                      runs(2, -0.3, 0.1)};
  CHECK(order_of(scores) == Order{5, 4, 3, 2, 1, 0});
}

TEST_CASE("a front is ranked from its ends, and before what it dominates") {
  Scores scores;
  for (const Losses losses : {Losses{6, 6}, {1, 9}, {5, 5}, {10, 0}, {0, 10}}) scores.push_back({Score{losses}});
  CHECK(order_of(scores) == Order{4, 3, 2, 1, 0});
}

TEST_CASE("any search keeps its budget and is repeatable (sampled)") {
  for (std::uint64_t seed = 1; seed <= test::last_seed(100); ++seed) {
    CAPTURE(seed);
    RandomStream random(seed, 0);
    Problem problem{Space(1 + random.below(8)), 1 + random.below(2), kMinBudget + random.below(3 * seed),
                    1 + random.below(30), seed};
    for (Axis& axis : problem.space) axis = {1 + random.below(6), random.chance(0.5)};
    const auto score = [&](const Point& point, std::size_t run) {
      RandomStream noise(run, static_cast<std::uint64_t>(distance_from(point, 0)));
      return Score{
          {noise.uniform(), problem.objectives > 1 ? noise.uniform() : 0}, {noise.uniform() - 0.5}, noise.chance(0.9)};
    };
    const auto is_valid = [](const Point& point) { return point[0] != 1; };
    const RecordedSearch first(problem, score, is_valid), second(problem, score, is_valid);
    CHECK(first.seeds == second.seeds);
    CHECK(first.result.finalists == second.result.finalists);
    CHECK_FALSE(first.result.finalists.empty());
  }
}

TEST_CASE("a search descends in a huge space, and drops most points after one seed") {
  const RecordedSearch search({Space(5, {10'000}), 1, 1000, 10},
                              [](const Point& point, std::size_t) { return Score{{distance_from(point, 3000)}}; });
  CHECK(distance_from(search.result.finalists.at(0), 3000) < 1000);  // a random point is 14,500 away
  const auto dropped = std::ranges::count_if(search.seeds, [](const auto& one) { return one.second == 1; });
  CHECK(2 * dropped > std::ssize(search.seeds));
}

TEST_CASE("one lucky seed does not make a leader") {
  const RecordedSearch search({{{20}}, 1, 100, 10}, [](const Point& point, std::size_t seed) {
    return Score{{point[0] == 9 && seed == 0 ? -1 : distance_from(point, 7)}};
  });
  CHECK(search.seeds.at({9}) > 1);
  CHECK(search.result.finalists.at(0) == Point{7});
}

TEST_CASE("a search ends if nothing is valid, or if its evaluator fails") {
  const Problem problem{Space(5, {1000})};
  CHECK(RecordedSearch(problem, {}, [](const Point&) { return false; }).result.finalists.empty());
  const auto fail = [](const auto&...) { return tl::unexpected<std::string>("disk full"); };
  CHECK(optimise(problem, {[](const Point&) { return true; }, fail}).error() == "disk full");
}

// The search's constants were chosen on problems below 1000. The option -s prints the counts.
TEST_CASE("a tenth of the runs solves most random problems (swept)", "[slow]") {
  constexpr std::size_t kGridSeeds = 5;
  const std::uint64_t has_bound = GENERATE(0, 1), count = test::last_seed(250);
  std::uint64_t search = 0, grid = 0, random = 0;
  for (std::uint64_t i = 0; i < count; ++i) {
    const SyntheticProblem problem(1000 + 2 * i + has_bound);
    search += problem.is_solved_by_search(kGridSeeds);
    grid += problem.is_solved_by_grid(kGridSeeds, 1);
    random += problem.is_solved_by_grid(kGridSeeds, 0.1);
  }
  CAPTURE(has_bound, count, search, grid, random);
  CHECK(search >= count * 3 / 4);
  CHECK(search >= 2 * random);
}

}  // namespace orrery::experiment::tuning
