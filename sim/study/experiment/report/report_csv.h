// The CSV files of a report. New columns go at the end of a row, so that existing ones keep their positions.
#pragma once

#include "study/experiment/analysis/summary.h"
#include "study/experiment/report/report_files.h"

namespace orrery::experiment {

void add_csv_files(ReportFiles& files, const Experiment& experiment, const Summary& summary, const Store& store);

}  // namespace orrery::experiment
