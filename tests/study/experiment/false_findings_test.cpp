// Measures the rates of false findings that README.md quotes.
#include <array>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "support/suite.h"
#include "synthetic_study.h"

namespace {

using orrery::RandomStream;
using FactorEffects = orrery::experiment::factorial::Effects;
using orrery::test::standard_normal;

// Each has the same mean at every load, which runs from 0 to 4.
struct NoiseModel {
  const char* name;
  double (*draw)(RandomStream& random, double load);
};

double unit_lognormal(RandomStream& random, double sigma) {
  return std::exp(sigma * standard_normal(random) - sigma * sigma / 2);
}

constexpr NoiseModel kNoiseModels[] = {
    {"normal", [](RandomStream& random, double) { return 1 + 0.1 * standard_normal(random); }},
    {"unequal",
     [](RandomStream& random, double load) { return 1 + 0.003 * std::pow(3, load) * standard_normal(random); }},
    {"skewed", [](RandomStream& random, double) { return unit_lognormal(random, 1); }},
    {"skewed and unequal",
     [](RandomStream& random, double load) { return unit_lognormal(random, std::pow(2, load - 4)); }},
    {"gaps", [](RandomStream& random, double) -> double {
       if (random.chance(0.1)) return random.chance(0.5) ? NAN : INFINITY;
       return unit_lognormal(random, 0.3);
     }}};

// With `load`, each step of the load doubles the mean. With `design`, one variant is also better at the first load.
enum class RealEffect : std::uint8_t { none, load, design };

FactorEffects effects_of_noise(RandomStream& random, const NoiseModel& noise, RealEffect real) {
  const bool has_effects = real != RealEffect::none;
  const auto varied = orrery::test::random_factors(random, has_effects ? 2 + random.next() % 2 : 1 + random.next() % 3);
  std::vector<double> shared(std::array{3U, 5U, 10U, 20U}[random.next() % 4]);
  for (double& value : shared) value = unit_lognormal(random, 0.1);
  const orrery::test::SyntheticStudy study(varied, shared.size(), [&](const auto& at, std::size_t seed) {
    const auto load = static_cast<double>(at[0]);
    const double mean =
        has_effects ? std::pow(2, load) * (real == RealEffect::design && at[0] + at[1] == 0 ? 0.2 : 1) : 1;
    return mean * shared[seed] * noise.draw(random, load);
  });
  return study.effects();
}

bool has_detected_term(const FactorEffects& effects, bool is_interaction) {
  return std::ranges::any_of(effects.terms, [&](const auto& term) {
    return term.is_detected() && (term.factors.size() > 1) == is_interaction;
  });
}

// A negligible finding counts too, because the data files have it.
bool is_found(const FactorEffects& effects, std::size_t factor) {
  return effects.matters(factor) || effects.is_negligible(factor);
}

bool has_reversal(const FactorEffects& effects) {
  return std::ranges::any_of(effects.factors, [&](std::size_t factor) { return effects.reverses(factor); });
}

}  // namespace

TEST_CASE("false findings about factors are rare under any noise (swept)", "[slow]") {
  constexpr double kErrorRate = 0.05;
  const int studies = orrery::test::is_quick_suite() ? 60 : 2000;
  for (const NoiseModel& noise : kNoiseModels) {
    RandomStream random(1, "test", noise.name);
    double main = 0, interaction = 0, reversal = 0, any = 0, beside_load = 0, beside_effect = 0;
    const auto count = [&](double& percent, bool is_hit) { percent += is_hit ? 100.0 / studies : 0; };
    for (int study = 0; study < studies; ++study) {
      const FactorEffects effects = effects_of_noise(random, noise, RealEffect::none);
      count(main, has_detected_term(effects, false));
      count(interaction, has_detected_term(effects, true));
      count(reversal, has_reversal(effects));
      count(any, std::ranges::any_of(effects.factors, [&](std::size_t factor) { return is_found(effects, factor); }));
      count(beside_effect, has_reversal(effects_of_noise(random, noise, RealEffect::design)));
      count(beside_load, is_found(effects_of_noise(random, noise, RealEffect::load), 1));
    }
    fmt::print(
        "{}: main effect {:.1f}%, interaction {:.1f}%, reversal {:.1f}%, any {:.1f}%, design beside the load {:.1f}%, "
        "reversal beside an effect "
        "{:.1f}%\n",
        noise.name, main, interaction, reversal, any, beside_load, beside_effect);
    CHECK(std::max({any, beside_load, beside_effect}) / 100 < kErrorRate + 2 * std::sqrt(kErrorRate / studies));
  }
}
