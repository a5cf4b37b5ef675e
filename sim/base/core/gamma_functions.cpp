#include "base/core/gamma_functions.h"

#include <sleef.h>

#include <algorithm>
#include <cmath>

namespace orrery {

// P(a, x) = x^a e^-x / Gamma(a + 1) * (1 + x / (a + 1) + x^2 / ((a + 1)(a + 2)) + ...). All terms are positive.
double gamma_cdf(double shape, double x) {
  if (x <= 0.0) return 0.0;
  // The tail beyond this point is below e^-40, which is less than the precision of a double.
  if (x > shape + 9.0 * std::sqrt(shape) + 40.0) return 1.0;
  double sum = 1.0, term = 1.0;
  for (int n = 1; term > sum * 0x1p-54; ++n) {
    term *= x / (shape + n);
    sum += term;
  }
  const double log_factor = shape * Sleef_cinz_logd1_u10purec(x) - x - Sleef_cinz_lgammad1_u10purec(shape + 1.0);
  return std::min(1.0, sum * Sleef_cinz_expd1_u10purec(log_factor));
}

double gamma_quantile(double shape, double p) {
  double low = 0.0, high = shape;
  while (gamma_cdf(shape, high) < p) high *= 2.0;
  for (;;) {
    const double middle = low + 0.5 * (high - low);
    if (middle <= low || middle >= high) return high;
    (gamma_cdf(shape, middle) < p ? low : high) = middle;
  }
}

}  // namespace orrery
