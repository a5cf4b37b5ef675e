// The faults and chapters of a run, as the timeline names them.
#pragma once

#include <string>
#include <vector>

#include "view/marks.h"

namespace orrery::scene {

struct FaultBar {
  Instant from, to;   // equal for a fault without duration
  std::string label;  // "crash of server-2"
  std::string noun;   // "crash"
  std::string tip;
  RecordId event{};
  bool is_command = false;
};
// Those that begin no later than `seen`. Simultaneous strikes of one verb are one bar.
std::vector<FaultBar> fault_bars(const run_file::RunFile& file, const view::Marks& marks, Instant seen);

struct Chapter {
  Instant from;
  std::string name;
};
std::vector<Chapter> chapters_of(const run_file::RunFile& file, const view::Marks& marks, Instant seen);

// With a capital, unless it begins with the name of a node or group.
std::string sentence_case(const run_file::RunFile& file, std::string text);

}  // namespace orrery::scene
