#include "parts/server/starting_state.h"

#include <deque>

namespace orrery {

void add_starting_state(NodeKind& kind) {
  std::vector<Parameter> list(kind.parameters->begin(), kind.parameters->end());
  if (kind.uses.service_time) {
    list.push_back({"cold_start", ParameterType::section, "none", "",
                    "Makes an instance slow after a restart or a late start. Those that start with the run are warm",
                    against(harms::kStalls, "none")});
    list.push_back({"cold_start.factor", ParameterType::number, "5", "1..1000",
                    "Multiplier of a new instance's processing times. It falls linearly to 1"});
    list.push_back({"cold_start.for", ParameterType::duration, "10s", "1us..24h",
                    "Time from an instance's start until it runs at full speed"});
  }
  if (has_table(kind) && kind.parameters->find("data") != nullptr) {
    list.push_back({"initial_balance", ParameterType::integer, "0", "0..1000000000000",
                    "Balance of every account when the run starts, such as each item's stock. It makes no event"});
    kind.conditions.push_back({"initial_balance", "data: accounts"});
  }
  static std::deque<Parameters> extended;
  kind.parameters = &extended.emplace_back(std::move(list));
}

}  // namespace orrery
