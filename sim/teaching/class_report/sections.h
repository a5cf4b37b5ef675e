// The sections of the page, as HTML. Each is empty if it has nothing to show.
#pragma once

#include "teaching/class_report/bar_chart.h"
#include "teaching/class_report/page.h"

namespace orrery::class_report {

struct Report {
  const exercise::Exercise& exercise;
  const Summary& summary;
  Form form;

  // "design" or "program".
  std::string_view noun() const { return exercise.challenge ? "design" : "program"; }
};

// Only for the named form.
std::string name_of(const Student& student);
// A series for each Result, in its order. A failure of a whole submission and of a stage have different names.
std::vector<BarSeries> result_series(const std::string& passed, const std::string& failed);

// Says what the percentages of a chart refer to.
std::string total_remark(std::size_t graded);

// In failure_sections.cpp.
std::string misconceptions_section(const Report& report);
std::string failures_section(const Report& report);
// In design_sections.cpp.
std::string parts_section(const Report& report);
std::string prices_section(const Report& report);
// "Circuit breaker, Retry ×2"; empty unless the design's parts are recorded.
std::string parts_text(const Student& student);
// The values of the challenge's open settings; empty if it has none.
std::string settings_text(const Report& report, const Student& student);
// In lesson_sections.cpp.
std::string lessons_section(const AnswerTally& answers);

}  // namespace orrery::class_report
