// Counts of wrong data that the patterns' models find and that no metric gives over time.
#pragma once

#include <functional>
#include <vector>

#include "parts/kit/measure.h"
#include "view/cards/content_reader.h"

namespace orrery::scene {

struct Damage {
  const Metric* metric;
  std::function<std::int64_t(RecordId)> count_at;
  std::string view = {};  // the group, if the count includes changes that it has missed
};

// Reads the whole run. The result refers to the system. Its table is in patterns/event_cards.cpp.
std::vector<Damage> damage_of(const run_file::RunFile& file, const SystemGraph& system);

}  // namespace orrery::scene
