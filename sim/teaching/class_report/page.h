// The class report as one HTML page. It has no script, and loads no other file.
#pragma once

#include <string>

#include "teaching/class_report/answer_tally.h"
#include "teaching/class_report/summary.h"

namespace orrery::class_report {

// The summary must be one for the same form.
std::string report_page(const exercise::Exercise& exercise, const Summary& summary, const AnswerTally& answers,
                        Form form);

// Where the page expects that of a run, relative to itself. A design's run has no text of its student, so both forms
// share it.
std::string run_page_name(const exercise::Exercise& exercise, const std::string& id, Form form);

}  // namespace orrery::class_report
