// The result of an import, and the words that all front ends show for it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "bridges/trace_import/fit/fit.h"
#include "bridges/trace_import/fit/notes.h"
#include "bridges/trace_import/fit/structure.h"
#include "run/launch.h"

namespace orrery::trace_import {

struct ImportReport {
  std::string scenario;   // the draft's text
  std::string file_name;  // proposed for it, without a folder
  std::int64_t traces = 0, spans = 0;
  std::string summary;
  std::vector<OperationFit> operations;
  std::vector<CallFit> calls;  // empty if the draft could not be run
  bool has_incident = false;   // in the traces that `calls` counts
  std::vector<LoadFit> other_loads;
  std::vector<ImportNote> notes;
  std::vector<Tally> tallies;
  std::optional<RunError> run_error;  // with it, the fit is unknown
};

inline constexpr std::string_view kFitLegend = "Each pair is recorded / simulated. Entry points come first.";

// The titles of the table's columns, and the cells of one row. The first cell is the name, and the last the verdict.
std::vector<std::string> fit_columns();
std::vector<std::string> fit_cells(const OperationFit& operation);
// The same for the table of calls.
std::vector<std::string> call_columns();
std::vector<std::string> call_cells(const CallFit& call);
// Whether the rate of some call differs. The report then begins with structure_sentence().
bool structure_differs(const ImportReport& report);
// How many rates agree with the spans, or which differ most. Empty if the draft could not be run.
std::string structure_sentence(const ImportReport& report);
// How many operations fit, and how well the other loads are predicted.
std::string fit_sentence(const ImportReport& report);

// docs/model/traces.md lists the keys.
nlohmann::ordered_json import_json(const ImportReport& report);

}  // namespace orrery::trace_import
