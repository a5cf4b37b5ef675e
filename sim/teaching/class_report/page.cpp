#include "teaching/class_report/page.h"

#include <algorithm>

#include "base/input/input_report.h"
#include "teaching/class_report/html.h"
#include "teaching/class_report/sections.h"
#include "teaching/exercise/grade_folder.h"

namespace orrery::class_report {

namespace {

// The text grows with the window, like that of the charts, so the page suits a projector.
constexpr std::string_view kPageHead = R"(<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
html { font: clamp(15px, 1.3vw, 26px)/1.45 Inter, Helvetica, Arial, sans-serif; color: #1F2430; background: #FFF; }
body { max-width: 56rem; margin: 0 auto; padding: 1.5rem 1rem 4rem; overflow-wrap: anywhere; }
h1 { font-size: 1.9rem; margin: 0; }
h2 { font-size: 1.4rem; margin: 2.2rem 0 .5rem; }
h3 { font-size: 1.1rem; margin: 1.5rem 0 .4rem; }
h3 small { display: block; font-size: .85rem; font-weight: 400; color: #555C68; }
h4 { font-size: 1rem; margin: 1.2rem 0 0; }
p, ul, details { margin: .3rem 0; }
ul { padding-left: 1.1rem; }
a { color: #0062A0; }
svg { display: block; width: 100%; height: auto; margin: .6rem 0; }
pre { white-space: pre-wrap; font-size: .8rem; background: #F4F5F7; padding: .6rem; margin: .3rem 0; }
summary { cursor: pointer; }
.quiet, .names, summary { color: #555C68; }
.names, summary { font-size: .85rem; }
article { display: grid; grid-template-columns: 5rem minmax(0, 1fr); gap: .8rem; padding: .9rem 0; border-top: 1px solid #E3E5E8; }
article h3 { margin: .8rem 0 .2rem; }
article h3:first-child { margin-top: 0; }
article, .question, svg { break-inside: avoid; }
.count { text-align: center; font-size: .85rem; color: #555C68; }
.count b { display: block; font-size: 2rem; line-height: 1.1; color: #E32D14; }
.wide { overflow-x: auto; }
table { border-collapse: collapse; width: 100%; margin: .5rem 0; font-size: .9rem; overflow-wrap: normal; }
th { font-size: .8rem; font-weight: 400; color: #555C68; vertical-align: bottom; }
th, td { padding: .25rem .5rem; border-bottom: 1px solid #E3E5E8; }
th:first-child { text-align: left; }
#submissions td:first-child { min-width: 11rem; }
th:first-child, td:first-child { padding-left: 0; }
.number, .passed, .failed { text-align: center; white-space: nowrap; }
article .number { width: 7rem; }
.passed { color: #0062A0; }
.failed { color: #A63D06; background: #FCEDE4; font-weight: 600; }
</style>
)";

std::string overview(const Report& report) {
  const std::vector<Student>& students = report.summary.students;
  std::string text = counted_noun(students.size(), "submission") + ".";
  for (const auto& [result, phrase] : {std::pair{Result::passed, "Passed all stages"},
                                       {Result::failed, "Failed a stage"},
                                       {Result::not_allowed, "Not allowed"},
                                       {Result::ungraded, "Without a grade"}})
    if (const auto count = std::ranges::count(students, result, &Student::result);
        count > 0 || result == Result::passed)
      text += fmt::format(" {}: {}.", phrase, count);
  std::vector<std::int64_t> points;
  std::size_t unlike = 0;
  for (const Student& student : students) {
    if (student.points) points.push_back(*student.points);
    if (!exercise::cell_in(student.row, "warning").empty()) ++unlike;
  }
  std::ranges::sort(points);
  if (!points.empty())
    text += fmt::format(" Median: {} points.",
                        static_cast<double>(points[(points.size() - 1) / 2] + points[points.size() / 2]) / 2);
  const std::string warning =
      fmt::format("Graded with other stages, other seeds or another version of Orrery than the latest: {}.",
                  counted_noun(unlike, "submission"));
  return text_element("p", text) + (unlike > 0 ? remark(warning) : "");
}

std::string stages_section(const Report& report) {
  BarChart chart{"Pass rate of each stage", result_series("passed", "failed")};
  for (std::size_t stage = 0; stage < report.exercise.stages.size(); ++stage) {
    std::vector<std::size_t> counts(chart.series.size());
    for (const Student& student : report.summary.students) ++counts[static_cast<std::size_t>(student.stages[stage])];
    const std::size_t graded = report.summary.students.size() - counts.back();
    // A stage that was added later has no result in the older rows.
    const std::string share = graded == report.summary.graded ? percent_text(counts.front(), graded)
                                                              : fmt::format("{} of {}", counts.front(), graded);
    chart.bars.push_back({report.exercise.stages[stage].title, counts, share});
  }
  return section("stages", chart.title, total_remark(report.summary.graded) + svg_of(chart));
}

std::string student_row(const Report& report, const Student& student) {
  std::string row = text_element("td", name_of(student));
  if (student.result == Result::ungraded) {
    const std::string why = fmt::format("No grade ({}): {}", exercise::cell_in(student.row, "status"),
                                        exercise::cell_in(student.row, "first_failure"));
    return row + fmt::format(R"(<td class="quiet" colspan="{}">{}</td>)",
                             student.stages.size() + (report.exercise.challenge ? 3 : 1), xml_text(why));
  }
  row += text_element("td", exercise::cell_in(student.row, "points"), "number");
  for (const Result result : student.stages)
    row += result == Result::passed   ? text_element("td", "pass", "passed")
           : result == Result::failed ? text_element("td", "fail", "failed")
                                      : text_element("td", "–", "number");
  if (!report.exercise.challenge) return row;
  const std::string settings = settings_text(report, student);
  return row + text_element("td", exercise::cell_in(student.row, "price"), "number") +
         text_element("td", (student.result == Result::not_allowed ? "Not allowed. Recognised parts: " : "") +
                                parts_text(student) + (settings.empty() ? "" : ". " + settings));
}

std::string students_section(const Report& report) {
  if (report.form == Form::anonymous) return {};
  std::vector<std::string> headings{"Submission", "Points"}, rows;
  for (const exercise::Stage& stage : report.exercise.stages) headings.push_back(stage.title);
  if (report.exercise.challenge) headings.insert(headings.end(), {"Price", "Design"});
  rows.reserve(report.summary.students.size());
  for (const Student& student : report.summary.students) rows.push_back(student_row(report, student));
  return section("submissions", "Submissions", table(headings, rows));
}

}  // namespace

std::string name_of(const Student& student) {
  const std::string name = exercise::cell_in(student.row, "student"), id = exercise::cell_in(student.row, "student_id");
  if (name.empty() || id.empty())
    return name.empty() && id.empty() ? exercise::cell_in(student.row, "submission") : name + id;
  return fmt::format("{} ({})", name, id);
}

std::vector<BarSeries> result_series(const std::string& passed, const std::string& failed) {
  return {
      {passed, kGoodColor}, {failed, kBadColor}, {"not allowed", kRefusedColor}, {"without a grade", kNeutralColor}};
}

std::string total_remark(std::size_t graded) {
  return remark(fmt::format("100% is {}.", counted_noun(graded, "graded submission")));
}

std::string run_page_name(const exercise::Exercise& exercise, const std::string& id, Form form) {
  const bool hides_text = form == Form::anonymous && !exercise.challenge;
  return fmt::format("{}/{}.html", hides_text ? exercise::kAnonymousRunsFolder : exercise::kExampleRunsFolder, id);
}

std::string report_page(const exercise::Exercise& exercise, const Summary& summary, const AnswerTally& answers,
                        Form form) {
  const Report report{exercise, summary, form};
  std::string page(kPageHead);
  page += text_element("title", "Class report: " + exercise.title);
  page += remark(form == Form::named ? "Class report, with the students' names" : "Class report");
  page += text_element("h1", exercise.title) + overview(report);
  for (const auto part : {stages_section, misconceptions_section, failures_section, parts_section, prices_section})
    page += part(report);
  return page + lessons_section(answers) + students_section(report) + "</html>\n";
}

}  // namespace orrery::class_report
