#include "study/experiment/tuning/optimiser.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "base/core/check.h"

namespace orrery::experiment::tuning {

namespace {

constexpr std::size_t kStages = 3;
constexpr std::size_t kSeedGrowth = 2;  // from one stage to the next
constexpr std::size_t kMaxFirstSeeds = 16;
constexpr std::size_t kPointsPerAxis = 60;  // a larger budget buys more seeds, not more points
constexpr std::size_t kMaxRoundPoints = 500;
constexpr std::size_t kSampleDivisor = 4, kRoundDivisor = 20;  // of the runs, for the new points of a round
constexpr double kNextLeaderChance = 0.5;
constexpr std::size_t kMaxInvalid = 5000;  // then the search tries nothing new

// How the budget is divided.
struct Allocation {
  std::size_t finalists = 0;
  std::size_t search_runs = 0;
  std::size_t first_seeds = 0;                      // of a new point
  std::size_t sample_points = 0, round_points = 0;  // new in the first round, and in each later one
};

Allocation allocate(const Problem& problem) {
  const bool has_front = problem.objectives > 1;
  const std::size_t reserve = problem.budget / (has_front ? 3 : 4);
  const auto balanced = static_cast<std::size_t>(std::sqrt(static_cast<double>(reserve * problem.objectives) / 2));
  Allocation out;
  out.finalists = std::clamp<std::size_t>(balanced, 2, has_front ? 10 : 6);
  out.search_runs = problem.budget - out.finalists * std::min(reserve / out.finalists, problem.fresh_seeds);
  const auto points = static_cast<std::size_t>(
      std::min(combinations_of(problem.space), static_cast<double>(kPointsPerAxis * problem.space.size())));
  out.first_seeds = std::clamp<std::size_t>(out.search_runs / (2 * points), 1, kMaxFirstSeeds);
  const std::size_t affordable = out.search_runs / out.first_seeds;
  out.sample_points = std::clamp<std::size_t>(affordable / kSampleDivisor, 5, kMaxRoundPoints);
  out.round_points = std::clamp<std::size_t>(affordable / kRoundDivisor, 3, kMaxRoundPoints);
  return out;
}

class Optimiser {
 public:
  Optimiser(const Problem& problem, const Evaluator& evaluator)
      : problem_(problem),
        evaluator_(evaluator),
        allocation_(allocate(problem)),
        random_(problem.seed, "tuning", "search") {}

  tl::expected<Shortlist, std::string> run() {
    for (std::size_t wanted = allocation_.sample_points;; wanted = allocation_.round_points) {
      // Half of the remaining runs are kept for the later stages of the new points.
      const std::size_t count = std::min(wanted, runs_left() / (2 * allocation_.first_seeds));
      if (count == 0) break;
      const Indices added = add_points(count);
      const bool is_last_round = added.empty();  // a small space ends before the budget does
      for (std::size_t stage = 0; stage < kStages; ++stage)
        if (const auto done = run_stage(stage, stage == 0 ? added : promoted_to(stage, is_last_round)); !done)
          return tl::unexpected(done.error());
      if (is_last_round) break;
    }
    return shortlist();
  }

 private:
  struct Candidate {
    Point point;
    std::vector<Score> runs = {};  // by seed
  };
  using Indices = std::vector<std::size_t>;  // into candidates_

  std::size_t runs_left() const { return allocation_.search_runs - runs_; }
  std::size_t seeds_at(std::size_t stage) const {
    return stage == 0 ? allocation_.first_seeds : kSeedGrowth * seeds_at(stage - 1);
  }

  // The candidates that have reached the stage, judged by its seeds only.
  Indices ranked_at(std::size_t stage) const {
    Indices members;
    std::vector<std::span<const Score>> runs;
    for (std::size_t i = 0; i < candidates_.size(); ++i) {
      if (candidates_[i].runs.size() < seeds_at(stage)) continue;
      members.push_back(i);
      runs.emplace_back(candidates_[i].runs.data(), seeds_at(stage));
    }
    Indices ranked = rank_candidates(runs);
    for (std::size_t& position : ranked) position = members[position];
    return ranked;
  }

  // A candidate with an unusable run cannot win, so it gives way to the others, whatever stage it has reached.
  Indices usable_first(Indices ranked, std::size_t count) const {
    std::ranges::stable_partition(
        ranked, [&](std::size_t i) { return std::ranges::all_of(candidates_[i].runs, &Score::is_usable); });
    ranked.resize(std::min(ranked.size(), count));
    return ranked;
  }

  // Early leaders are soon replaced, so the number of places grows as the budget is spent. In the end, the last stage
  // has one for each finalist.
  Indices promoted_to(std::size_t stage, bool is_last_round) const {
    const std::size_t most = allocation_.finalists * (kStages - stage);
    const std::size_t places = is_last_round ? most : most * runs_ / allocation_.search_runs;
    Indices best = usable_first(ranked_at(stage - 1), places);
    std::erase_if(best, [&](std::size_t i) { return candidates_[i].runs.size() >= seeds_at(stage); });
    return best;
  }

  // The best of the last stage come first.
  std::vector<Point> leaders(std::size_t count) const {
    Indices ranked;
    for (std::size_t stage = kStages; stage-- > 0;)
      for (const std::size_t i : ranked_at(stage))
        if (candidates_[i].runs.size() == seeds_at(stage)) ranked.push_back(i);
    std::vector<Point> points;
    for (const std::size_t i : usable_first(ranked, count)) points.push_back(candidates_[i].point);
    return points;
  }

  // With one objective, each leader is less likely than the one before. A front is extended everywhere.
  std::size_t draw_rank(std::size_t count) {
    std::size_t rank = problem_.objectives > 1 ? random_.below(allocation_.finalists) : 0;
    while (random_.chance(kNextLeaderChance)) ++rank;
    return rank % count;
  }

  // Adds untried, valid points near the leaders. If there are too few of those, it samples the whole space.
  Indices add_points(std::size_t count) {
    constexpr std::size_t kStepsPerPoint = 30;
    Indices added;
    const auto offer = [&](const Point& point) {
      if (added.size() == count || seen_.size() - candidates_.size() == kMaxInvalid) return;
      if (!seen_.insert(point).second || !evaluator_.is_valid(point)) return;
      added.push_back(candidates_.size());
      candidates_.push_back({point});
    };
    const bool has_lead = std::ranges::any_of(candidates_, [](const auto& one) { return one.runs.front().is_usable; });
    const std::vector<Point> best = leaders(2 * allocation_.finalists);
    for (std::size_t i = 0; has_lead && added.size() < count && i < kStepsPerPoint * count; ++i)
      offer(step_from(problem_.space, best[draw_rank(best.size())], random_));
    for (std::size_t drawn = 0; added.size() < count && drawn < kMaxInvalid; drawn += count)
      for (const Point& point : sample_points(problem_.space, count, random_)) offer(point);
    return added;
  }

  // Runs as many of the entrants as the budget allows.
  tl::expected<void, std::string> run_stage(std::size_t stage, Indices entrants) {
    const std::size_t begin = stage == 0 ? 0 : seeds_at(stage - 1), end = seeds_at(stage);
    ORRERY_CHECK(end <= kMaxSearchSeeds, "a seed that is reserved for the search");
    entrants.resize(std::min(entrants.size(), runs_left() / (end - begin)));
    if (entrants.empty()) return {};
    std::vector<Point> points;
    points.reserve(entrants.size());
    for (const std::size_t i : entrants) points.push_back(candidates_[i].point);
    const auto scores = evaluator_.run(points, begin, end);
    if (!scores) return tl::unexpected(scores.error());
    ORRERY_CHECK(scores->size() == points.size(), "scores for each point");
    for (std::size_t i = 0; i < entrants.size(); ++i) {
      std::vector<Score>& runs = candidates_[entrants[i]].runs;
      runs.insert(runs.end(), (*scores)[i].begin(), (*scores)[i].end());
      ORRERY_CHECK(runs.size() == end, "a score for each seed");
    }
    runs_ += points.size() * (end - begin);
    return {};
  }

  Shortlist shortlist() const {
    Shortlist out{leaders(allocation_.finalists)};
    if (!out.finalists.empty())
      out.fresh_seeds = std::min(problem_.fresh_seeds, (problem_.budget - runs_) / out.finalists.size());
    return out;
  }

  const Problem& problem_;
  const Evaluator& evaluator_;
  const Allocation allocation_;
  RandomStream random_;
  std::vector<Candidate> candidates_;
  std::set<Point> seen_;  // the candidates and the invalid points
  std::size_t runs_ = 0;
};

}  // namespace

tl::expected<Shortlist, std::string> optimise(const Problem& problem, const Evaluator& evaluator) {
  ORRERY_CHECK(!problem.space.empty(), "a space with an axis");
  ORRERY_CHECK(problem.budget >= kMinBudget, "a budget that allows a search and a confirmation");
  return Optimiser(problem, evaluator).run();
}

}  // namespace orrery::experiment::tuning
