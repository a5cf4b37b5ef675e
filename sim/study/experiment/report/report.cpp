#include "study/experiment/report/report.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "base/input/input_report.h"
#include "base/input/installation.h"
#include "base/text/safe_text.h"
#include "parts/kit/program_binding.h"
#include "study/experiment/analysis/capacity.h"
#include "study/experiment/analysis/effect_tables.h"
#include "study/experiment/analysis/wording/phrases.h"
#include "study/experiment/report/hdr_percentiles.h"
#include "study/experiment/report/report_charts.h"
#include "study/experiment/report/report_csv.h"
#include "study/experiment/report/runs_chart.h"
#include "study/experiment/report/tuning_charts.h"
#include "study/experiment/tuning/tuning_text.h"
#include "view/charts/svg.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

constexpr const char* kStyle = R"(
:root { --ground:#FAFAF8; --panel:#FFFFFF; --ink:#1F2430; --quiet:#6B7280; --line:#E3E5E8; --red:#B1230F; color-scheme:light dark; }
@media screen and (prefers-color-scheme:dark) {
  :root { --ground:#14171C; --panel:#1B1F26; --ink:#E6E8EB; --quiet:#9AA3AF; --line:#2B313A; --red:#FF7565; }
  [fill="#FFFFFF"] { fill:var(--panel); } [fill="#1F2430"] { fill:var(--ink); } [fill="#6B7280"] { fill:var(--quiet); }
  [stroke="#FFFFFF"] { stroke:var(--panel); } [stroke="#1F2430"] { stroke:var(--ink); } [stroke="#E3E5E8"] { stroke:var(--line); }
}
body { background:var(--ground); color:var(--ink); font:15px/1.55 Inter, Helvetica, Arial, sans-serif; margin:0; }
main { max-width:900px; overflow-wrap:anywhere; margin:0 auto; padding:40px 16px 64px; }
h1 { font-size:28px; line-height:1.25; margin:0 0 4px; font-weight:600; }
h2 { font-size:19px; margin:44px 0 4px; font-weight:600; } h2::first-letter { text-transform:uppercase; }
p { margin:8px 0; } .quiet, figcaption, th { color:var(--quiet); } .lead { font-size:18px; line-height:1.45; margin:18px 0 10px; }
figure, main > table, details, pre { background:var(--panel); border:1px solid var(--line); border-radius:12px; box-sizing:border-box; margin:14px 0; padding:10px 18px; }
details figure { border:0; margin:0; padding:0; }
figure svg { display:block; width:100%; height:auto; }
figcaption { font-size:13px; margin:4px 0; }
table { border-spacing:0; width:100%; font-size:13.5px; font-variant-numeric:tabular-nums; }
th { font-weight:500; overflow-wrap:break-word; vertical-align:bottom; text-align:right; padding:6px 0 6px 14px; }
td small { display:block; color:var(--quiet); }
td { text-align:right; vertical-align:top; white-space:nowrap; padding:6px 0 6px 14px; border-top:1px solid var(--line); }
th:first-child, td:first-child { text-align:left; padding-left:0; white-space:normal; min-width:10em; } td.words { text-align:left; white-space:normal; }
code { font:12.5px/1.5 "JetBrains Mono", ui-monospace, monospace; } pre { white-space:pre-wrap; } .off { color:var(--red); font-weight:600; }
details { font-size:13.5px; } summary { cursor:pointer; } summary::marker { color:var(--quiet); }
@media (max-width:860px) { table { display:block; overflow-x:auto; } h1 { font-size:22px; } .lead { font-size:16px; } main { padding-top:20px; } figure { padding-inline:8px; } }
@media print { body { background:#FFFFFF; } main { padding:0; } }
)";

std::string cell(const std::string& text) { return fmt::format("<td>{}</td>", xml_text(text)); }
std::string head(const std::string& text) { return fmt::format("<th>{}</th>", xml_text(text)); }
std::string paragraph(const std::string& text, const char* looks = "") {
  return text.empty() ? "" : fmt::format("<p{}>{}</p>\n", looks, xml_text(text));
}

// The second part of a cell goes below the first, in small type.
std::string html_table(const TextTable& rows) {
  if (rows.empty()) return {};
  std::string html = "<table><tr>";
  for (const std::string& text : rows.front()) html += head(text);
  for (const std::vector<std::string>& row : std::span(rows).subspan(1)) {
    html += "</tr>\n<tr>" + cell(row.front());
    for (const std::string_view text : std::span(row).subspan(1)) {
      const std::size_t split = text.find('\n');
      html +=
          fmt::format("<td>{}{}</td>", xml_text(text.substr(0, split)),
                      split == std::string_view::npos ? "" : "<small>" + xml_text(text.substr(split + 1)) + "</small>");
    }
  }
  return html + "</tr>\n</table>\n";
}

constexpr std::size_t kMaxOpenRows = 20;

std::string folded(const std::string& title, const std::string& html) {
  return fmt::format("<details><summary>{}</summary>{}</details>\n", xml_text(title), html);
}

// A long table is folded under its title.
std::string foldable_table(const std::string& title, const TextTable& rows) {
  if (rows.size() <= kMaxOpenRows + 1) return html_table(rows);
  return folded(fmt::format("{} ({} rows)", title, rows.size() - 1), html_table(rows));
}

// The failed requests and the damage, for the opening.
std::string findings_list(const Summary& summary) {
  std::string html;
  for (const std::string& phrase : summary.harms.tally().phrases(BatchHarms::kLevelsNamed))
    html += fmt::format("<li>{}</li>\n", xml_text(phrase));
  return html.empty() ? "" : "<p>Findings of the runs:</p>\n<ul>\n" + html + "</ul>\n";
}

// The same in full, level by level.
std::string findings_section(const Experiment& experiment, const Summary& summary) {
  TextTable table{{"finding", "runs", "worst seed"}};
  for (const std::vector<HarmTally::Entry>& levels : summary.harms.tally().harms())
    for (const HarmTally::Entry& one : levels)
      table.push_back({(experiment.levels.size() > 1 ? one.part + ": " : "") + one.harm_text(),
                       fmt::format("{} of {}", one.runs, one.part_runs), std::to_string(one.worst_seed)});
  return table.size() == 1 ? "" : "<h2>Failed requests and damage</h2>\n" + foldable_table("All findings", table);
}

// The answer to the target, and the first sentence about each of the first measures.
std::string conclusions_section(const Experiment& experiment, const Summary& summary) {
  constexpr std::size_t kMeasures = 4, kRanked = 10;
  const std::size_t measures = std::min(kMeasures, experiment.scalar_measures());
  std::string html = paragraph(target_text(experiment, summary), " class=\"lead\"");
  const std::vector<std::size_t> order = concluded_measures(experiment, summary);
  for (std::size_t i = 0; i < measures && experiment.find.empty(); ++i) {
    const MeasureConclusion conclusion = measure_conclusion(experiment, summary, order[i]);
    if (html.empty())
      html = paragraph(conclusion.headline, " class=\"lead\"") + paragraph(conclusion.details) +
             paragraph(conclusion.caveats);
    else
      html += paragraph(conclusion.brief());
  }
  html += findings_list(summary) + paragraph(caveats_text(experiment, summary));
  if (experiment.levels.size() > kMaxOpenRows && experiment.find.empty())
    html += paragraph(ranking_title(experiment, kRanked) + ":", " class=\"quiet\"") +
            html_table(ranking_table(experiment, summary, kRanked, measures));
  return html + foldable_table("The limit of each design", limit_table(experiment, summary)) +
         foldable_table("The target at each level", target_table(experiment, summary));
}

// With two levels, the table of levels already has the only pair.
std::string pairs_section(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  constexpr std::size_t kMaxLevelsListed = 20;
  if (experiment.levels.size() <= 2 || ranked_levels(summary.figures[measure]).empty()) return {};
  if (experiment.levels.size() > kMaxLevelsListed)
    return paragraph("The comparisons between pairs of levels are in comparisons.csv.", " class=\"quiet\"");
  return folded("All pairs of levels", html_table(pair_table(experiment, summary, measure)));
}

std::string published_section(const Experiment& experiment, const Summary& summary) {
  if (experiment.published.empty()) return {};
  std::string html = "<h2>Comparison with published values</h2>\n" + paragraph(experiment.source) + "<table><tr>" +
                     head("") + head("") + head("published") + head("simulated") + head("tolerance") + head("") +
                     "</tr>\n";
  for (const Compared& one : compare(experiment, summary)) {
    const ComparedText row = compared_text(experiment, one);
    html += "<tr>" + cell(row.level) + fmt::format("<td class=\"words\">{}</td>", xml_text(row.statistic)) +
            cell(row.published) + cell(row.simulated) + cell(row.tolerance) +
            fmt::format("<td class=\"{}\">{}</td></tr>\n", one.holds() ? "quiet" : "off", row.result);
    if (!one.published->because.empty())
      html +=
          fmt::format("<tr><td class=\"words quiet\" colspan=\"6\">{}</td></tr>\n", xml_text(one.published->because));
  }
  return html + "</table>\n";
}

std::string code(const std::string& text) { return fmt::format("<pre><code>{}</code></pre>\n", xml_text(text)); }

std::string figure_html(const ReportChart& chart, std::size_t number, const std::string& note = {}) {
  return fmt::format("<figure>{}<figcaption>Figure {}. {}</figcaption></figure>\n", chart_svg(chart.diagram), number,
                     xml_text(chart.caption + (note.empty() ? "" : " " + note)));
}

// `figure` is the number of figures so far.
std::string tuning_section(const Experiment& experiment, const Summary& summary, std::size_t& figure) {
  std::string html = paragraph(tuning_conclusion(experiment, summary), " class=\"lead\"");
  if (summary.tuning.finalists.empty()) return html;
  std::string options;
  std::size_t row = 0;
  for (const Finalist& one : summary.tuning.finalists) {
    const std::string line = code(options_line(experiment, one.level));
    if (one.result == Finalist::Result::winner) html += line;
    options += paragraph(fmt::format("{} {}", ++row, result_text(one.result))) + line;
  }
  for (const ReportChart& chart : tuning_charts(experiment, summary)) html += figure_html(chart, ++figure);
  return html + "<figure style=\"overflow-x:auto\">" + html_table(finalist_table(experiment, summary)) + "</figure>\n" +
         folded("The options of each finalist", options) + paragraph(tuning_effort_text(experiment, summary)) +
         findings_list(summary) + paragraph(caveats_text(experiment, summary));
}

// Of each level the run that is furthest from the others, beside the one in the middle; and what did not hold.
std::string runs_section(const fs::path& folder, const Experiment& experiment, const Summary& summary) {
  std::string html;
  for (std::size_t measure = 0; measure < experiment.scalar_measures(); ++measure)
    for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
      const LevelFigures& figures = summary.figures[measure][level];
      if (figures.outliers.empty()) continue;
      const MetricUnit unit = experiment.measures[measure].unit;
      const std::string& name = experiment.measures[measure].name;
      const Outlier& far = figures.outliers.front();
      html += fmt::format(
          "<details><summary>{}: {} of {} runs. The most extreme is seed {} with {}; the median is seed {} with "
          "{}</summary>{}</details>\n",
          xml_text(experiment.scalar_measures() > 1 ? fmt::format("{}, {}", experiment.levels[level].label(), name)
                                                    : experiment.levels[level].label()),
          figures.outliers.size(), figures.runs, far.seed, mean_text(unit, far.figure), figures.median_seed,
          mean_text(unit, figures.median.value),
          code(fmt::format("{} --trace outlier.orrery\n{} --trace median.orrery\norrery gui outlier.orrery "
                           "--compare median.orrery",
                           rerun_command(folder, experiment, level, far.seed),
                           rerun_command(folder, experiment, level, figures.median_seed))));
    }
  if (!html.empty() && experiment.levels.size() > kMaxOpenRows) html = folded("Levels with outliers", html);
  if (!html.empty())
    html =
        paragraph(
            "Some runs are outliers within their level. Expand a line for the commands that compare the most extreme "
            "run with the median run.") +
        html;
  constexpr std::size_t kShown = 5;
  const auto list = [&](const std::string& title, const std::vector<BrokenRun>& runs) {
    if (runs.empty()) return;
    html += paragraph(title);
    for (std::size_t i = 0; i < std::min(runs.size(), kShown); ++i)
      html += paragraph(fmt::format("{}, seed {}: {}", experiment.levels[runs[i].level].label(), runs[i].run.seed,
                                    runs[i].run.why),
                        " class=\"quiet\"") +
              code(rerun_command(folder, experiment, runs[i].level, runs[i].run.seed));
  };
  list("Aborted runs, for example:", summary.broken);
  list("Failed or undecided runs, for example:", summary.failed);
  if (const std::string line = summary.harms.names().accept_line(); !line.empty())
    html += paragraph("To tolerate their harm, put this line in the scenario:") + code(line);
  return html.empty() ? "" : "<h2>Runs to inspect</h2>\n" + html;
}

// The names of finalists are long and similar, so charts and tables refer to their rows instead.
std::optional<Experiment> with_numbered_finalists(const Experiment& experiment, const Summary& summary) {
  if (!experiment.is_tuned()) return std::nullopt;
  Experiment numbered = experiment;
  std::size_t row = 0;
  for (const Finalist& one : summary.tuning.finalists)
    numbered.levels[one.level].name = fmt::format("finalist {}", ++row);
  return numbered;
}

// A large batch shows only its first seeds and its outliers, so that the file stays small.
std::string runs_figure(const Experiment& experiment, const Summary& summary, const Store& store, std::size_t measure) {
  constexpr std::size_t kDots = 400, kSeedsMin = 5;
  const std::size_t seeds = std::max(kSeedsMin, kDots / experiment.levels.size());
  std::vector<std::vector<SeedFigure>> runs = stored_runs(experiment, store, measure);
  std::size_t omitted = 0;
  for (std::size_t level = 0; level < runs.size(); ++level) {
    if (runs[level].size() <= seeds) continue;
    const std::uint64_t last = runs[level][seeds - 1].seed;
    const std::vector<Outlier>& outliers = summary.figures[measure][level].outliers;
    omitted += std::erase_if(runs[level], [&](const SeedFigure& run) {
      return run.seed > last && std::ranges::find(outliers, run.seed, &Outlier::seed) == outliers.end();
    });
  }
  RunsChart chart(experiment.measures[measure].unit, runs_rows(experiment, summary, measure, runs));
  const std::string sample =
      omitted == 0 ? "" : fmt::format(" Only the first {} seeds and the outliers are drawn; a mean is of all runs.", seeds);
  return folded("Each run as a point",
                fmt::format("<figure>{}<figcaption>Point at a run for its seed. Rings mark outliers; a bar is the "
                            "mean's 95% confidence interval.{}</figcaption></figure>",
                            chart_svg(chart.draw_whole()), sample));
}

std::string measure_sections(const Experiment& experiment, const Summary& summary, const Store& store,
                             const std::vector<std::vector<ReportChart>>& charts, std::size_t figure) {
  const bool has_target = !experiment.target.empty();
  const std::size_t lead = concluded_measures(experiment, summary).front();
  std::string html;
  for (std::size_t measure = 0; measure < charts.size(); ++measure) {
    const Measure& own = experiment.measures[measure];
    html += fmt::format("<h2>{}</h2>\n", xml_text(wording::measure_title(own)));
    if (own.name != own.text)
      html += fmt::format("<p class=\"quiet\">Measured in each run: <code>{}</code></p>\n", xml_text(own.text));
    if (!experiment.is_tuned() && (measure != lead || has_target))
      html += paragraph(answer_text(experiment, summary, measure));
    const std::string left_out = left_out_text(experiment, summary, measure);
    for (const ReportChart& chart : charts[measure]) html += figure_html(chart, ++figure, left_out);
    html += runs_figure(experiment, summary, store, measure);
    html += foldable_table("The gaps between the designs", gap_table(experiment, summary, measure));
    html += foldable_table("Factors and interactions", term_table(experiment, summary, measure));
    html += foldable_table("Main effects", effect_table(experiment, summary, measure));
    html += foldable_table("All levels", level_table(experiment, summary, measure, true));
    html += pairs_section(experiment, summary, measure);
    html += foldable_table("Pooled percentiles", percentile_table(experiment, summary, measure));
  }
  return html;
}

// `labelled` is the experiment with the level names that the charts use.
std::string page(const fs::path& folder, const Experiment& experiment, const Experiment& labelled,
                 const Summary& summary, const Store& store, const std::vector<std::vector<ReportChart>>& charts,
                 const std::string& command) {
  std::string html = fmt::format(
      "<!DOCTYPE html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" "
      "content=\"width=device-width, "
      "initial-scale=1\">\n<title>{0}</title>\n<style>{1}</style>\n<main>\n<h1>{0}</h1>\n",
      xml_text(experiment.title), kStyle);
  html += paragraph(fmt::format("{}, {}, {}, Orrery {}", experiment.levels.front().scenario.name,
                                counted_noun(summary.runs, "run"), seeds_phrase(experiment.seeds),
                                experiment.recorded_by.empty() ? program_version() : experiment.recorded_by),
                    " class=\"quiet\"");
  const std::string missed = missed_values_text(experiment, summary);
  html += paragraph(missed, " class=\"lead off\"");
  html += paragraph(summary.harms.damage_text(), " class=\"lead off\"");
  std::size_t figure = 0;
  html +=
      experiment.is_tuned() ? tuning_section(experiment, summary, figure) : conclusions_section(experiment, summary);
  html += paragraph(aborted_text(experiment, summary), " class=\"off\"");
  html += paragraph(verdicts_text(experiment, summary) + ".",
                    summary.verdicts.all_pass() ? " class=\"quiet\"" : " class=\"off\"");
  html += paragraph(experiment.story);
  for (const std::string& note : experiment.notes) html += paragraph("Note: " + note + ".", " class=\"quiet\"");
  const std::string measures = measure_sections(labelled, summary, store, charts, figure);
  const std::string published = published_section(experiment, summary);
  html += missed.empty() ? measures + published : published + measures;
  html += findings_section(experiment, summary);
  html += runs_section(folder, experiment, summary);
  html += "<h2>Reproducing this report</h2>\n" + code(command);
  html += paragraph(
      "A run is determined by its scenario, settings and seed. Intervals are 95% confidence intervals: Student's t for "
      "means, order statistics for quantiles. All levels use the same seeds, so differences are paired by seed. Finite "
      "values are compared with a paired t-test, and the counts of \"never\" and of missing values with exact McNemar "
      "tests. The tests and intervals of all differences between levels are Bonferroni-corrected together. "
      "A difference that "
      "is not detected may still exist, up to the ends of its interval.",
      " class=\"quiet\"");
  if (!summary.effects.empty())
    html += paragraph(
        "The conclusions about factors have their own tests, which can detect more than those of all pairs: a "
        "repeated-measures analysis of variance (Greenhouse-Geisser), then paired contrasts, both with Holm's "
        "correction. They compare ratios of means, or differences for percentages and zeros. For ratios, an average "
        "over other factors is geometric. The intervals of gaps and main effects are not corrected.",
        " class=\"quiet\"");
  return html + "</main>\n</html>\n";
}

}  // namespace

std::string rerun_command(const fs::path& folder, const Experiment& experiment, std::size_t level, std::uint64_t seed) {
  return fmt::format(
      "orrery rerun {}{} --seed {}{}", shell_word(folder.string()), binding_options(), seed,
      experiment.levels.size() == 1 ? "" : fmt::format(" --level {}", shell_word(experiment.levels[level].name)));
}

tl::expected<void, std::string> write_report(const fs::path& folder, const Experiment& experiment,
                                             const Summary& summary, const Store& store, const std::string& command) {
  ReportFiles files(folder);
  const std::optional<Experiment> numbered = with_numbered_finalists(experiment, summary);
  const Experiment& labelled = numbered ? *numbered : experiment;
  std::vector<std::vector<ReportChart>> charts;
  std::size_t figure = 0;
  for (const ReportChart& chart : tuning_charts(experiment, summary))
    files.add(fmt::format("figure-{}.svg", ++figure), chart_svg(chart.diagram));
  for (std::size_t measure = 0; measure < experiment.scalar_measures(); ++measure)
    for (const ReportChart& chart : charts.emplace_back(charts_of(labelled, summary, store, measure)))
      files.add(fmt::format("figure-{}.svg", ++figure), chart_svg(chart.diagram));
  files.add(kReportFile, page(folder, experiment, labelled, summary, store, charts, command));
  add_csv_files(files, experiment, summary, store);
  std::size_t histogram = 0;
  for (const auto& [measure, levels] : summary.histograms) {
    ++histogram;
    for (std::size_t level = 0; level < levels.size(); ++level)
      files.add(fmt::format("histogram-{}-level-{}.hgrm", histogram, level + 1),
                hdr_percentiles(levels[level], experiment.measures[measure].unit));
  }
  return files.commit();
}

}  // namespace orrery::experiment
