// Probability distributions over seconds, bytes or plain numbers, bit-identical on every processor: arithmetic, sqrt and
// SLEEF's `cinz` functions only, never libm or std:: distributions.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/core/random.h"
#include "base/core/time.h"

namespace orrery {

// What the samples of a distribution measure: seconds or bytes.
enum class SampleKind : std::uint8_t { duration, size };

class Distribution {
 public:
  struct Weighted;
  struct Point {
    double fraction, value;
  };

  Distribution();  // the constant 0
  static Distribution constant(double value);
  static Distribution uniform(double low, double high);  // [low, high)
  static Distribution exponential(double mean);
  static Distribution normal(double mean, double deviation);   // Box-Muller
  static Distribution lognormal(double median, double sigma);  // exp(normal(log(median), sigma))
  // The lognormal distribution whose quantile at `p` is `value`. Needs 0.5 < p < 1 and a value of at least the median.
  static Distribution lognormal_through(double median, double p, double value);
  static Distribution pareto(double scale, double shape);      // P(X > x) = (scale / x)^shape for x >= scale
  static Distribution empirical(std::vector<double> samples);  // each sample as likely as any other
  static Distribution mixture(std::vector<Weighted> parts);    // weights are relative, > 0
  static Distribution weibull(double scale, double shape);     // P(X > x) = exp(-(x / scale)^shape)
  static Distribution gamma(double scale, double shape);       // the mean is scale * shape
  // The quantile function is linear between the points. Their fractions rise from 0 to 1, and their values never fall.
  static Distribution percentiles(std::vector<Point> points);

  // Takes no draw for a constant, two for normal and lognormal, one for the others; a mixture one more than the part it
  // picks. Gamma takes one draw as the seed of a private stream.
  double sample(RandomStream& random) const;
  // A sample in seconds as a whole number of nanoseconds: what is below 0 becomes 0, and what is above 2^61 ns (73
  // years) becomes that, so that an Instant can be moved by it.
  Duration sample_duration(RandomStream& random) const;
  // Expected value; infinity where there is none (Pareto with shape <= 1). Of `sample`, not of `sample_duration`.
  double mean() const;
  // The p-quantile, 0 < p < 1, of `sample`: exact where there is a closed form, by bisection for a mixture.
  double quantile(double p) const;
  // No smaller value can be drawn; minus infinity for a normal distribution.
  double minimum() const;
  bool is_constant() const;

  struct Shape;

 private:
  explicit Distribution(std::shared_ptr<const Shape> shape);
  std::shared_ptr<const Shape> shape_;
};

struct Distribution::Weighted {
  double weight;
  Distribution of;
};

}  // namespace orrery
