// Shipped scenarios that the user has left with injected faults. Nobody is asked to save these, so Continue offers
// them.
#pragma once

#include <cstdint>
#include <vector>

#include <QString>

namespace orrery::gui {

struct KeptRun {
  QString scenario, variant;
  std::uint64_t seed = 1;
  QString text;
  QString name = {};   // "With two crashes"
  QString title = {};  // of the scenario
};

// It replaces an earlier run of the same scenario, and is named by its changes.
void keepRun(KeptRun run);
// The latest first.
std::vector<KeptRun> keptRuns();

}  // namespace orrery::gui
