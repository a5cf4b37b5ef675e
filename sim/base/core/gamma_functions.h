// The gamma distribution with scale 1. Boost.Math has these functions, but its results depend on the C library.
#pragma once

namespace orrery {

// The regularised lower incomplete gamma function P(shape, x), for shape > 0.
double gamma_cdf(double shape, double x);
// Its inverse, for 0 < p < 1.
double gamma_quantile(double shape, double p);

}  // namespace orrery
