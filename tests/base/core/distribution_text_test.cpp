#include <string>

#include <catch2/catch.hpp>

#include "base/core/value_text.h"

using namespace orrery;

namespace {

std::string error_of(const Read<Distribution>& read) { return read ? "no error" : read.error().text; }

}  // namespace

TEST_CASE("each shape is read with its keys, in any order") {
  CHECK(read_distribution("5ms")->mean() == 0.005);
  CHECK(read_distribution("uniform 1ms..3ms")->mean() == Approx(0.002));
  CHECK(read_distribution("exponential mean=5ms")->mean() == 0.005);
  CHECK(read_distribution("normal mean=5ms deviation=1ms")->quantile(0.5) == 0.005);
  CHECK(read_distribution("normal deviation=1ms  mean=5ms")->quantile(0.5) == 0.005);
  CHECK(read_distribution("lognormal median=5ms sigma=0.3")->quantile(0.5) == 0.005);
  CHECK(read_distribution("pareto scale=0.2ms shape=10")->minimum() == 0.0002);
}

TEST_CASE("percentiles are joined by straight lines, and end at the outermost points") {
  const Distribution full = read_distribution("percentiles max=31s p99.5=20s p90=5s p50=2s min=1s").value();
  CHECK(full.quantile(0.25) == Approx(1.5));
  CHECK(full.quantile(0.995) == Approx(20));
  CHECK(full.mean() == Approx(0.5 * 1.5 + 0.4 * 3.5 + 0.095 * 12.5 + 0.005 * 25.5));
  const Distribution open = read_distribution("percentiles p50=2kB p90=4kB", {}, SampleKind::size).value();
  CHECK(open.minimum() == 2000);
  CHECK(open.quantile(0.999) == 4000);
  // Half of this mixture is uniform from 0 to 4, a quarter is exactly 1, and a quarter is uniform from 1 to 3.
  const MixturePart parts[] = {{"50%", "uniform 0s..4s"}, {"50%", "percentiles p50=1s max=3s"}};
  CHECK(read_mixture(parts)->quantile(0.2) == Approx(1));
  CHECK(read_mixture(parts)->quantile(0.625) == Approx(2));
}

TEST_CASE("percentiles that contradict each other are refused") {
  CHECK(error_of(read_distribution("percentiles p50=2ms p9=3ms")) == "p50: must not be below p9=3ms, found '2ms'");
  CHECK(error_of(read_distribution("percentiles max=2ms p100=3ms")).starts_with("p100: it is the same percentile"));
  CHECK(error_of(read_distribution("percentiles p50=2ms p999=3ms")).starts_with("p999: expected a percentile"));
  CHECK(error_of(read_distribution("percentiles p50=2ms")).starts_with("expected percentiles with at least two"));
}

TEST_CASE("what is wrong with a distribution is said") {
  CHECK(error_of(read_distribution("")) ==
        "expected a distribution such as 5ms, uniform 1ms..3ms or exponential mean=5ms, found '' (it is empty)");
  CHECK(error_of(read_distribution("exponental mean=5ms")) ==
        "expected a duration or one of uniform, exponential, normal, lognormal, pareto, weibull, gamma, percentiles, "
        "empirical, found 'exponental' "
        "(did you mean 'exponential'?)");
  CHECK(error_of(read_distribution("exponential mean=5")) ==
        "mean: expected a duration such as 150ms, found '5' (a unit is missing: ns, us, ms, s, min, h)");
  CHECK(error_of(read_distribution("exponential median=5ms")) ==
        "expected exponential with mean=, found 'median' (did you mean 'mean'?)");
  CHECK(error_of(read_distribution("exponential")) == "expected exponential with mean=, mean= is missing");
  CHECK(error_of(read_distribution("exponential 5ms")) ==
        "expected exponential with mean=, found '5ms' (not of the form key=value)");
  CHECK(error_of(read_distribution("exponential mean=5ms mean=6ms")) ==
        "expected exponential with mean=, found 'mean=6ms' (mean is given twice)");
  CHECK(error_of(read_distribution("exponential mean=0ms")) == "mean: must be above 0, found '0ms'");
  CHECK(error_of(read_distribution("pareto scale=1ms shape=0")) == "shape: must be above 0, found '0'");
  CHECK(error_of(read_distribution("lognormal median=5ms sigma=-1")) == "sigma: must not be negative, found '-1'");
  CHECK(error_of(read_distribution("uniform 3ms..1ms")) ==
        "expected a duration range such as 150ms..300ms, found '3ms..1ms' (the lower bound exceeds the upper bound)");
  CHECK(error_of(read_distribution("uniform 1ms 3ms")) ==
        "expected uniform with one range, as in uniform 1ms..3ms, found 'uniform 1ms 3ms'");
  CHECK(error_of(read_distribution("-5ms")) == "must not be negative, found '-5ms'");
  CHECK_FALSE(read_distribution("5ms 6ms").has_value());
}

TEST_CASE("a value that names a file is refused if the caller passes no reader") {
  CHECK(error_of(read_distribution("empirical file=x.csv")) == "expected a value that names no file, found 'x.csv'");
}

TEST_CASE("a mixture's weights add up to 100%") {
  const MixturePart common{"90%", "5ms"}, rare{"10%", "exponential mean=15ms"};
  const MixturePart good[] = {common, rare};
  CHECK(read_mixture(good)->mean() == Approx(0.006));
  const MixturePart thirds[] = {{"33.3%", "1ms"}, {"33.3%", "1ms"}, {"33.4%", "1ms"}};
  CHECK(read_mixture(thirds).has_value());
  const MixturePart little[] = {common};
  CHECK(error_of(read_mixture(little)) == "expected weights that add up to 100%, found 90%");
  const MixturePart nothing[] = {common, rare, {"0%", "1ms"}};
  CHECK(error_of(read_mixture(nothing)) == "weight: must be above 0%, found '0%'");
  const MixturePart wrong[] = {common, {"10%", "soon"}};
  CHECK(error_of(read_mixture(wrong)).starts_with("of: expected a duration or one of "));
  CHECK_FALSE(read_mixture({}).has_value());
}
