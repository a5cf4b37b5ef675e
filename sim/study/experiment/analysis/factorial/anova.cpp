#include "study/experiment/analysis/factorial/anova.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace orrery::experiment::factorial {

namespace {

double dot(const Row& a, const Row& b) { return std::inner_product(a.begin(), a.end(), b.begin(), 0.0); }

double mean_square(const Grid& grid) {
  double sum = 0;
  for (const Row& row : grid.rows) sum += dot(row, row);
  return sum / static_cast<double>(grid.rows.size() * grid.seeds());
}

// The position of a level in the grid that is averaged over a factor.
std::size_t merged_level(const Grid& grid, std::size_t level, std::size_t factor) {
  const std::size_t stride = grid.stride(factor);
  return level / (stride * grid.sizes[factor]) * stride + level % stride;
}

void add_multiple(Row& sum, const Row& row, double weight) {
  for (std::size_t seed = 0; seed < sum.size(); ++seed) sum[seed] += weight * row[seed];
}

Grid averaged_over(const Grid& grid, std::size_t factor) {
  Grid means{grid.sizes, std::vector(grid.rows.size() / grid.sizes[factor], Row(grid.seeds()))};
  means.sizes[factor] = 1;
  for (std::size_t level = 0; level < grid.rows.size(); ++level)
    add_multiple(means.rows[merged_level(grid, level, factor)], grid.rows[level],
                 1 / static_cast<double>(grid.sizes[factor]));
  return means;
}

// The part of each seed's values that belongs to a term: averaged over the other factors, and centred along its own.
Grid projection(Grid grid, const std::vector<std::size_t>& factors) {
  for (const std::size_t factor : grid.varied_factors())
    if (std::ranges::count(factors, factor) == 0) grid = averaged_over(grid, factor);
  for (const std::size_t factor : factors) {
    const Grid means = averaged_over(grid, factor);
    for (std::size_t level = 0; level < grid.rows.size(); ++level)
      add_multiple(grid.rows[level], means.rows[merged_level(grid, level, factor)], -1);
  }
  return grid;
}

// Returns the mean that it subtracts.
double centre(Row& row) {
  const double mean = average(row);
  for (double& value : row) value -= mean;
  return mean;
}

// trace(S)^2 / trace(S^2) for the covariance S of the rows. The transpose gives the same, so the smaller one is used.
double effective_df(std::vector<Row> residuals) {
  if (residuals.size() > residuals.front().size()) {
    std::vector<Row> transposed(residuals.front().size());
    for (const Row& row : residuals)
      for (std::size_t seed = 0; seed < row.size(); ++seed) transposed[seed].push_back(row[seed]);
    residuals = std::move(transposed);
  }
  double trace = 0, squares = 0;
  for (const Row& a : residuals) {
    trace += dot(a, a);
    for (const Row& b : residuals) squares += std::pow(dot(a, b), 2);
  }
  return trace * trace / squares;
}

std::vector<std::vector<std::size_t>> factor_sets(const Grid& grid) {
  constexpr std::size_t kMaxOrder = 3;
  std::vector<std::vector<std::size_t>> sets{{}};
  for (const std::size_t factor : grid.varied_factors())
    for (std::vector<std::size_t> set : std::vector(sets)) {
      set.push_back(factor);
      if (set.size() <= kMaxOrder) sets.push_back(std::move(set));
    }
  sets.erase(sets.begin());
  return sets;
}

class TermTester {
 public:
  TermTester(const Grid& grid, Scale scale)
      : values_{grid.sizes}, means_{grid.sizes}, is_constant_(std::ranges::all_of(grid.rows, is_constant)) {
    Row means;
    for (const Row& row : grid.rows) {
      values_.rows.push_back(pseudo_values(row, scale));
      means.push_back(scaled_mean(row, scale));
      means_.rows.push_back({means.back()});
    }
    centre(means);
    variance_ = dot(means, means) / static_cast<double>(means.size());
    rounding_ = 1e-24 * mean_square(values_);
  }

  Term test(const std::vector<std::size_t>& factors) const {
    Term term{.factors = factors, .df = 1};
    const auto other_seeds = static_cast<double>(values_.seeds() - 1);
    for (const std::size_t factor : factors) term.df *= static_cast<double>(values_.sizes[factor] - 1);
    term.df_error = term.df * other_seeds;
    if (const double part = mean_square(projection(means_, factors)); part > rounding_) term.share = part / variance_;
    if (other_seeds == 0) return term;

    Grid residuals = projection(values_, factors);
    double effect = 0;
    for (Row& row : residuals.rows) effect += std::pow(centre(row), 2) / static_cast<double>(residuals.rows.size());
    if (const double error = mean_square(residuals); error > rounding_) {
      const double df = effective_df(std::move(residuals.rows)), f = other_seeds * effect / error;
      term.f = f;
      term.epsilon = df / term.df;
      term.p = f_test(f, df, df * other_seeds);
    } else if (effect <= rounding_) {
      term.result = LevelComparison::Result::identical;
    } else if (is_constant_) {
      term.result = LevelComparison::Result::constant;
    } else if (values_.seeds() >= kMinEqualDifferences) {
      term.p = 0;
    }
    return term;
  }

 private:
  Grid values_, means_;
  bool is_constant_;
  double variance_ = 0;  // between the means
  double rounding_ = 0;  // mean squares up to this are rounding errors
};

void judge_family(std::span<Term> family, double error_share, std::size_t seeds) {
  std::vector<double> p_values;
  for (const Term& term : family) p_values.push_back(term.p.value_or(1));
  p_values = holm_adjusted(p_values, family.size());
  for (std::size_t i = 0; i < family.size(); ++i) {
    Term& term = family[i];
    if (!term.p) continue;
    term.p_adjusted = std::min(1.0, p_values[i] / error_share);
    if (term.p_adjusted < 1 - kConfidence)
      term.result = LevelComparison::Result::significant;
    else if (seeds >= kEnoughSeeds)
      term.result = LevelComparison::Result::not_detected;
  }
}

}  // namespace

std::vector<Term> anova(const Grid& grid, Scale scale, double error_share) {
  const TermTester tester(grid, scale);
  std::vector<Term> terms, interactions;
  for (const auto& factors : factor_sets(grid))
    (factors.size() == 1 ? terms : interactions).push_back(tester.test(factors));
  judge_family(terms, interactions.empty() ? error_share : error_share / 2, grid.seeds());
  judge_family(interactions, error_share / 2, grid.seeds());
  terms.insert(terms.end(), interactions.begin(), interactions.end());
  std::ranges::stable_sort(terms, std::greater(), &Term::share);
  return terms;
}

}  // namespace orrery::experiment::factorial
