// A run's findings, as the window and the pages list them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "run/fault_names.h"
#include "run/result.h"

namespace orrery::view {

struct ListedFinding {
  RunFinding finding = {};
  std::string text = {}, suspicion = {};  // the headline, and the sentence of mechanism
  std::optional<Instant> begin = {};
};

std::vector<ListedFinding> listed_findings(const RunResult& result, const FaultNames& faults);

}  // namespace orrery::view
