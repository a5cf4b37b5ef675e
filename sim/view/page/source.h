// A run that is written into a page, with what several parts of the page read from it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "run/run_file/exported_run.h"
#include "scenario/scenario.h"
#include "view/hidden.h"
#include "view/marks.h"

namespace orrery::page {

struct Source {
  explicit Source(const ExportedRun& exported);

  // The index of an event among those exported; negative before the first.
  std::int64_t position(RecordId event) const;
  // How many exported events have happened once this one has.
  std::int64_t count_after(RecordId event) const { return position(event) + 1; }
  RecordId before_first() const { return RecordId{static_cast<std::uint64_t>(run.first) - 1}; }
  std::int64_t count() const { return count_after(run.last); }
  // A long run has sentences only for the causes of its narrated events.
  bool is_long() const;

  ExportedRun run;
  const run_file::RunFile& file;
  std::optional<Scenario> scenario;  // absent if this version cannot read the stored text
  Show show;
  view::Hidden hidden;
  view::Marks marks;
  std::vector<run_file::Note> notes;
  Instant begin, end;
  bool is_part_of_long_run = false;
};

}  // namespace orrery::page
