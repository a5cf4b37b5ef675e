// Random tuning problems of five settings, whose true means are known.
#pragma once

#include <algorithm>
#include <cmath>
#include <limits>
#include <vector>

#include "study/experiment/tuning/optimiser.h"

namespace orrery::experiment::tuning {

// The response is the lower of two rotated bowls, plus a random effect of each value. Runs have 2% to 20% of noise, of
// which half the variance is shared by all points at a seed. A tenth of the points are invalid.
// An even number minimises the response. An odd number minimises a linear cost, with a bound on the response.
class SyntheticProblem {
 public:
  static constexpr std::size_t kAxes = 5;

  explicit SyntheticProblem(std::uint64_t number) : number_(number) {
    RandomStream random(number, "problem", "shape");
    for (std::size_t axis = 0; axis < kAxes; ++axis) space_.push_back({3 + random.below(4), random.chance(0.8)});
    noise_ = 0.02 + 0.18 * random.uniform();
    responses_.assign(static_cast<std::size_t>(combinations_of(space_)), kNone);
    for (const double floor : {1.0, 1.2}) add_bowl(floor, random);
    costs_.assign(responses_.size(), 1);
    for (std::size_t axis = 0; axis < kAxes; ++axis) add_effects(axis, random);
    for (double& response : responses_)
      if (random.chance(0.1)) response = kNone;
    std::vector<double> sorted = responses_;
    std::ranges::sort(sorted);
    if (has_bound()) bound_ = sorted[sorted.size() * (5 + random.below(30)) / 100];
  }

  bool has_bound() const { return number_ % 2 == 1; }

  // Whether a search with a tenth of the runs of a grid ends within 5% of the true optimum, and of the bound.
  bool is_solved_by_search(std::size_t grid_seeds) const {
    const auto run = [&](const std::vector<Point>& points, std::size_t begin, std::size_t end) {
      Scores scores(points.size());
      for (std::size_t i = 0; i < points.size(); ++i)
        for (std::size_t seed = begin; seed < end; ++seed) scores[i].push_back(score(index_of(points[i]), seed));
      return scores;
    };
    const auto is_valid = [&](const Point& point) { return responses_[index_of(point)] < kNone; };
    const Shortlist list =
        optimise({space_, 1, responses_.size() * grid_seeds / 10, 100, number_}, {is_valid, run}).value();
    std::vector<std::size_t> finalists;
    finalists.reserve(list.finalists.size());
    for (const Point& point : list.finalists) finalists.push_back(index_of(point));
    return is_near_optimum(winner_of(finalists, list.fresh_seeds));
  }

  // The same for the best of a random share of the grid.
  bool is_solved_by_grid(std::size_t grid_seeds, double share) const {
    RandomStream random(number_, "problem", "share");
    std::vector<std::size_t> points;
    for (std::size_t i = 0; i < responses_.size(); ++i)
      if (responses_[i] < kNone && random.chance(share)) points.push_back(i);
    return is_near_optimum(winner_of(points, grid_seeds));
  }

 private:
  static constexpr double kNone = std::numeric_limits<double>::infinity();

  std::size_t index_of(const Point& point) const {
    std::size_t index = 0;
    for (std::size_t axis = kAxes; axis-- > 0;) index = index * space_[axis].size + point[axis];
    return index;
  }
  std::size_t position_of(std::size_t index, std::size_t axis) const {
    for (std::size_t i = 0; i < axis; ++i) index /= space_[i].size;
    return index % space_[axis].size;
  }
  double fraction_of(std::size_t index, std::size_t axis) const {
    return static_cast<double>(position_of(index, axis)) / static_cast<double>(space_[axis].size - 1);
  }

  void add_bowl(double floor, RandomStream& random) {
    std::vector<double> centre(kAxes), weights(kAxes * kAxes);
    for (double& one : centre) one = random.uniform();
    for (double& one : weights) one = 3 * random.uniform() - 1.5;
    for (std::size_t i = 0; i < responses_.size(); ++i) {
      double height = floor;
      for (std::size_t row = 0; row < kAxes; ++row) {
        double along = 0;
        for (std::size_t axis = 0; axis < kAxes; ++axis)
          along += weights[row * kAxes + axis] * (fraction_of(i, axis) - centre[axis]);
        height += along * along;
      }
      responses_[i] = std::min(responses_[i], height);
    }
  }

  void add_effects(std::size_t axis, RandomStream& random) {
    std::vector<double> effects(space_[axis].size);
    for (double& one : effects) one = random.uniform() * (space_[axis].is_ordered ? 0.1 : 1);
    const double price = random.uniform();
    for (std::size_t i = 0; i < responses_.size(); ++i) {
      responses_[i] += effects[position_of(i, axis)];
      costs_[i] += price * fraction_of(i, axis);
    }
  }

  Score score(std::size_t index, std::size_t seed) const {
    const auto draw = [&](std::uint64_t stream) { return RandomStream(number_ * 1000 + seed, stream).uniform() - 0.5; };
    const double response = responses_[index] * (1 + noise_ * std::sqrt(6.0) * (draw(0) + draw(index + 1)));
    return has_bound() ? Score{{costs_[index]}, {response / bound_ - 1}} : Score{{response}, {0}};
  }

  std::size_t winner_of(const std::vector<std::size_t>& points, std::size_t seeds) const {
    return std::ranges::min(points, {}, [&](std::size_t index) {
      double excess = 0, loss = 0;
      for (std::size_t seed = 0; seed < seeds; ++seed) {
        const Score run = score(index, kMaxSearchSeeds + seed);
        excess += run.excesses[0];
        loss += run.losses[0];
      }
      return std::pair(std::max(excess, 0.0), loss);
    });
  }

  bool is_near_optimum(std::size_t index) const {
    const std::vector<double>& losses = has_bound() ? costs_ : responses_;
    for (std::size_t i = 0; i < losses.size(); ++i)
      if (responses_[i] <= bound_ && 1.05 * losses[i] < losses[index]) return false;
    return responses_[index] <= 1.05 * bound_;
  }

  std::uint64_t number_;
  Space space_;
  double noise_ = 0, bound_ = kNone;
  std::vector<double> responses_, costs_;  // by index; an invalid point has no response
};

}  // namespace orrery::experiment::tuning
