// The part of a run that a page or an export writes.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "run/run_file/run_file.h"

namespace orrery {

struct ExportedRun {
  const run_file::RunFile& file;
  RecordId first{1};
  RecordId last{};
  std::int64_t most_events = INT64_MAX;  // about so many are stored in a page
};

using TextOutput = std::function<void(std::string_view text)>;

// Every event of the exported part, in order.
void for_each_event(const ExportedRun& run, const std::function<void(const run_file::Event&)>& visit);

}  // namespace orrery
