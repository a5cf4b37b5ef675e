// The one rule that turns a share into text. A figure is rounded to the nearest at the decimals that its place shows.
// A share strictly between 0% and 100% never reads as either: it gets the decimals that tell it apart, such as "0.003%"
// or "99.6%". From 99.99% on, it reads "99.99%".
#pragma once

#include <string>

namespace orrery {

// `share` is a fraction, and can be negative or above 1. With exactly `decimals`, unless it needs more: "12.50%".
std::string rounded_percent(double share, int decimals = 0);
// Likewise, without zeros at the end of the decimals: "12.5%".
std::string trimmed_percent(double share, int decimals);

}  // namespace orrery
