// How long a user waits for the scene after injecting a fault. Both results are seconds of real time.
#pragma once

namespace orrery::bench {

// The variant `sale` of composed/shop, as `orrery run` prints it.
double shop_without_window();
// From crashing a node at 30% of that run until the window has painted the new run at that time.
double crash_in_shop();

}  // namespace orrery::bench
