// The effects of factors and their wording, on studies with a known result.
#include <catch2/catch.hpp>

#include "study/experiment/analysis/effect_rows.h"
#include "study/experiment/analysis/effect_tables.h"
#include "support/suite.h"
#include "synthetic_study.h"

using namespace orrery;
using namespace orrery::experiment;
using test::SyntheticStudy;

namespace {

// A curve for each variant, over the loads 100/s, 200/s and so on. The noise is too small to change a printed digit.
SyntheticStudy study_of_curves(const std::vector<std::vector<double>>& curves) {
  RandomStream random(1, "test", "curves");
  return {{"system.user.arrivals.rate=100/s to " + std::to_string(curves.front().size()) + "00/s by 100/s",
           "variant=" + std::string("a,b,c").substr(0, 2 * curves.size() - 1)},
          10,
          [&](const auto& at, std::size_t) { return curves[at[1]][at[0]] * (1 + 1e-5 * random.uniform()); }};
}

std::string headline_of_values(const std::string& values, const std::vector<double>& costs) {
  return SyntheticStudy({"system.server.pool=" + values}, 10, [&](const auto& at, std::size_t) { return costs[at[0]]; })
      .headline();
}

}  // namespace

TEST_CASE("the headline says how the gap between designs changes with the load") {
  CHECK(study_of_curves({{10, 20, 100}, {8, 10, 20}}).headline() ==
        "The cost depends most on rate (on average 80% lower with 100/s than with 300/s), and is lower with “b” than "
        "with “a” at every rate: the gap grows from 20% at 100/s to 80% at 300/s.");
  CHECK(study_of_curves({{10, 11}, {2, 2.2}}).headline() ==
        "The cost is lower with “b” than with “a” at every rate: the gap stays at 80%.");
  CHECK_THAT(study_of_curves({{2, 10, 80}, {10, 20, 100}}).headline(),
             Catch::Contains("lower with “a”") && Catch::Contains("shrinks from 80% at 100/s to 20% at 300/s"));
  CHECK_THAT(study_of_curves({{10, 20, 100}, {8, 4, 70}}).headline(),
             Catch::Contains("to 80% at 200/s, then shrinks to 30% at 300/s"));
  const SyntheticStudy three = study_of_curves({{10, 20, 100}, {8, 10, 20}, {6, 7, 12}});
  CHECK_THAT(measure_conclusion(three.plan, three.summary(), 0).text(),
             Catch::Contains("lower with “c” than with “a”") && Catch::Contains("lead over “b” grows from 25%"));
  CHECK_THAT(study_of_curves({{10, 20, 100}, {10, 20, 100}}).headline(), Catch::Contains("shows no effect of variant"));
}

TEST_CASE("a constant ratio is no interaction") {
  const SyntheticStudy study = study_of_curves({{10, 20, 100}, {5, 10, 50}});
  CHECK_THAT(study.headline(), Catch::Contains("the gap stays at 50%"));
  CHECK(study.effects().share({0, 1}) == 0);
}

TEST_CASE("the headline says where designs cross") {
  CHECK_THAT(
      study_of_curves({{10, 20, 40}, {5, 16, 50}}).headline(),
      Catch::Matchers::EndsWith("is 50% lower with “b” than with “a” at rate 100/s, but 25% higher at 300/s; the two "
                                "cross near 250/s (between 200/s and 300/s)."));
  CHECK_THAT(study_of_curves({{10, 20, 40}, {5, 16, 50}, {3, 18, 90}}).headline(),
             Catch::Contains("lowest with “c” at rate 100/s, with “b” at 200/s and with “a” at 300/s"));
  CHECK_THAT(study_of_curves({{10, 20, 40}, {5, 16, INFINITY}}).headline(),
             Catch::Contains("but more often \"never\" at 300/s; the two cross between 200/s and 300/s"));
}

TEST_CASE("the headline of one factor names an optimum, a trend or a winner") {
  CHECK_THAT(headline_of_values("8,1,2,4", {20, 40, 15, 10}),
             Catch::Contains("lowest inside the range, at pool 4") && Catch::Contains("75% lower than with 1"));
  CHECK_THAT(headline_of_values("1,2,4", {INFINITY, 5, 10}), Catch::Contains("lowest inside the range, at pool 2"));
  CHECK_THAT(headline_of_values("1,2,4", {3, 9, 4}), Catch::Contains("highest inside the range, at pool 2"));
  CHECK_THAT(headline_of_values("1,2,3,4", {50, 14, 11, 10}),
             Catch::Contains("falls by 80%") && Catch::Contains("90% of the change occurs between 1 and 2"));
  CHECK_THAT(headline_of_values("v1,v2,v3", {20, 10, 40}), Catch::Contains("lowest with pool v2"));
}

TEST_CASE("a negligible gap is neither a lead nor a reversal, but the data files keep it") {
  const SyntheticStudy study = study_of_curves({{10, 20}, {9.99, 20.02}});
  CHECK_THAT(study.headline(), Catch::Matchers::EndsWith("and is practically the same for all values of variant."));
  CHECK(term_table(study.plan, study.summary(), 0).at(2).back() == kNegligibleText);
  nlohmann::ordered_json tables;
  add_effect_rows(tables, study.plan, study.summary());
  CHECK(tables["reversals"].size() == 1);
}

TEST_CASE("a percentage is negligible only beside its distance to 0% and to 100%") {
  CHECK(are_practically_equal(0.65331, 0.65531, true));
  CHECK_FALSE(are_practically_equal(0.999, 0.9999, true));
  CHECK(are_practically_equal(0.999, 0.9999, false));
  CHECK_FALSE(are_practically_equal(0, 1e-9, false));
}

TEST_CASE("without a good direction, no design leads and the levels keep their order") {
  SyntheticStudy study = study_of_curves({{10, 11}, {2, 2.2}, {5, 5.5}});
  study.plan.measures[0].text = "instances";
  CHECK_THAT(study.headline(), Catch::Contains("depends most on variant") && Catch::Contains("it ranges from 2"));
  CHECK(best_levels(study.plan.measures[0], study.summary().figures[0]) == std::vector<std::size_t>{0, 1, 2, 3, 4, 5});
  CHECK(ranking_title(study.plan, 3) == "The first 3 of 6 levels");
}

TEST_CASE("a small main effect is found among thousands of pairs, and effects are ranked by size") {
  RandomStream random(1, "test", "power");
  const SyntheticStudy study({"system.s.a=1,2,3", "system.s.b=1,2,3", "system.s.c=1,2,3", "system.s.d=1,2,3"}, 6,
                             [&](const auto& at, std::size_t) {
                               return std::exp(0.05 * at[0] + 0.2 * at[2] + 0.1 * test::standard_normal(random));
                             });
  CHECK_THAT(answer_text(study.plan, study.summary(), 0), Catch::Contains("depends most on c") &&
                                                              Catch::Contains("then on a") &&
                                                              Catch::Contains("confirm no effect of"));
}

TEST_CASE("the analysis of variance drops the load or the seed that has gaps") {
  SyntheticStudy study = study_of_curves({{10, 20, 40}, {5, 16, NAN}});
  study.grid.rows[0][3] = INFINITY;
  CHECK(study.effects().levels == 4);
  CHECK(study.effects().seeds == 9);
  CHECK(study.effects().breakdown(1, 0).contrast(1, 0, 1).seeds == 10);
}

TEST_CASE("Holm's adjustment steps down and keeps the order") {
  CHECK(holm_adjusted(std::vector{0.25, 0.0625, 0.1875}, 3) == std::vector{0.375, 0.1875, 0.375});
}

TEST_CASE("any mixture of values, zeros and gaps has a conclusion with finite numbers (swept)", "[slow]") {
  for (std::uint64_t seed = 1; seed <= test::last_seed(1000); ++seed) {
    RandomStream random(seed, "test", "mixture");
    std::vector<std::string> varied = test::random_factors(random, 1 + seed % 3);
    if (varied.size() < 3 && random.chance(0.2)) varied.back() += ",6 to 18 by 1";
    const double odd = random.uniform() * random.uniform(), noise = static_cast<double>(random.next() % 3);
    const auto or_odd = [&](double value, double chance) {
      constexpr double kOdd[] = {0, -1, NAN, INFINITY};
      return random.chance(chance) ? kOdd[random.next() % 4] : value;
    };
    double mean = 0;
    const SyntheticStudy study(varied, 1 + random.next() % 12, [&](const auto&, std::size_t run) {
      if (run == 0) mean = or_odd(static_cast<double>(1 + random.next() % 5), odd);
      return or_odd(mean * (1 + noise * random.uniform()), noise * odd / 8);
    });
    const Summary summary = study.summary();
    nlohmann::ordered_json tables;
    add_effect_rows(tables, study.plan, summary);
    std::string text = tables["conclusions"][0]["text"];
    for (const auto table : {term_table, effect_table, gap_table})
      for (const auto& row : table(study.plan, summary, 0))
        for (const std::string& cell : row) text += "|" + cell;
    CAPTURE(seed);
    REQUIRE_THAT(
        text, !Catch::Contains("nan") && !Catch::Contains("inf") && !Catch::Contains("  ") && !Catch::Contains(" :"));
  }
}

TEST_CASE("a design is called lowest only where its mean is the lowest (sampled)") {
  int named = 0;
  for (std::uint64_t seed = 1; seed <= test::last_seed(300); ++seed) {
    RandomStream random(seed, "test", "leaders");
    double mean = 0;
    const SyntheticStudy study({"system.user.arrivals.rate=0,1,2,3", "variant=a,b,c"}, 6,
                               [&](const auto&, std::size_t run) {
                                 if (run == 0) mean = 1 + random.uniform();
                                 return mean + 0.4 * random.uniform();
                               });
    const std::string headline = study.headline();
    const std::size_t begin = headline.find("is lowest");
    if (begin == std::string::npos) continue;
    CAPTURE(seed, headline);
    std::ptrdiff_t design = 0;
    // Each digit is a load, and belongs to the design that was named before it.
    for (std::size_t at = begin; at < std::min(headline.size(), headline.find(';')); ++at) {
      if (headline.substr(at + 1).starts_with("”")) design = headline[at] - 'a';
      if (headline[at] < '0' || headline[at] > '3') continue;
      const auto rows = std::span(study.grid.rows).subspan(3 * static_cast<std::size_t>(headline[at] - '0'), 3);
      CHECK(std::ranges::min_element(rows, {}, factorial::average) - rows.begin() == design);
      ++named;
    }
  }
  CHECK(named > 20);
}
