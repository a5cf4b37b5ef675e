#include "experiment/report.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <memory>

#include <fmt/format.h>

#include "experiment/chart.h"
#include "experiment/plan.h"
#include "run_file/output_aliases.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

constexpr const char* kStyle = R"(
body { background:#FAFAF8; color:#1F2430; font:15px/1.55 Inter, Helvetica, Arial, sans-serif; margin:0; }
main { max-width:760px; margin:0 auto; padding:40px 20px 64px; }
h1 { font-size:26px; line-height:1.25; margin:0 0 4px; font-weight:650; letter-spacing:-0.01em; }
h2 { font-size:16px; margin:40px 0 6px; font-weight:650; }
p { margin:8px 0; } .quiet, figcaption, th { color:#6B7280; } .lead { font-size:17px; line-height:1.5; margin:18px 0 6px; }
figure { margin:14px 0 18px; } figure svg { display:block; width:100%; height:auto; border:1px solid #E3E5E8; border-radius:6px; }
figcaption { font-size:13px; margin-top:8px; }
table { border-collapse:collapse; width:100%; font-size:13.5px; font-variant-numeric:tabular-nums; margin:10px 0; }
th { font-weight:500; text-align:right; padding:4px 0 4px 14px; border-bottom:1px solid #1F2430; }
td { text-align:right; white-space:nowrap; padding:4px 0 4px 14px; border-bottom:1px solid #E3E5E8; }
th:first-child, td:first-child { text-align:left; padding-left:0; } td.words { text-align:left; white-space:normal; }
code { font:12.5px/1.5 "JetBrains Mono", ui-monospace, monospace; } pre { background:#FFFFFF; border:1px solid #E3E5E8;
  border-radius:6px; padding:10px 12px; overflow-x:auto; margin:8px 0; } .off { color:#A84A00; font-weight:600; }
details { border-bottom:1px solid #E3E5E8; padding:5px 0; font-size:13.5px; } summary { cursor:pointer; }
@media print { body { background:#FFFFFF; } main { padding:0; } }
)";

std::string cell(const std::string& text) { return fmt::format("<td>{}</td>", escaped(text)); }
std::string head(const std::string& text) { return fmt::format("<th>{}</th>", escaped(text)); }
std::string paragraph(const std::string& text, const char* looks = "") {
  return text.empty() ? "" : fmt::format("<p{}>{}</p>\n", looks, escaped(text));
}

// The factor's values as numbers with one unit, where there is one factor and it has such.
struct NumericFactor {
  std::vector<double> values;
  std::string unit;
};
std::optional<NumericFactor> numeric_factor(const Experiment& experiment) {
  if (experiment.paths.size() != 1) return std::nullopt;
  NumericFactor factor;
  std::string before;
  for (const Level& level : experiment.levels) {
    const auto quantity = read_quantity(level.values.front());
    if (!quantity || quantity->number.empty()) return std::nullopt;
    const std::string shape = fmt::format("{}#{}", quantity->before, quantity->unit);
    if (!before.empty() && shape != before) return std::nullopt;
    before = shape;
    factor.unit = quantity->unit;
    factor.values.push_back(std::strtod(std::string(quantity->number).c_str(), nullptr));
  }
  return std::is_sorted(factor.values.begin(), factor.values.end()) ? std::optional(factor) : std::nullopt;
}

// A published quantile lies on the curve of its level, at its share of the runs.
std::optional<double> share_of_statistic(const std::string& statistic) {
  if (statistic == "p50") return 0.5;
  if (statistic == "p90") return 0.9;
  if (statistic == "p99") return 0.99;
  if (statistic == "min") return 0;
  if (statistic == "max") return 1;
  return std::nullopt;
}

std::string spread_svg(const Experiment& experiment, const Store& store, std::size_t measure) {
  constexpr std::size_t kCurvesMost = 7;
  if (experiment.levels.size() > kCurvesMost) return {};
  SpreadChart chart{experiment.measures[measure].name, experiment.measures[measure].unit, {}};
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    SpreadCurve& curve = chart.curves.emplace_back(SpreadCurve{experiment.levels[level].label(), {}, {}});
    for (const SeedFigure& one : store.figures(level, measure, experiment.seeds)) curve.sorted.push_back(one.figure);
    std::sort(curve.sorted.begin(), curve.sorted.end());
    for (const Published& published : experiment.published)
      if (const auto share = share_of_statistic(published.statistic);
          share && published.is_point() && published.level == level && published.measure == measure)
        curve.marks.push_back({published.value, *share});
  }
  return svg_of(chart);
}

std::string means_svg(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  MeansChart chart{experiment.measures[measure].name, {}, {}, experiment.measures[measure].unit, {}};
  const auto factor = numeric_factor(experiment);
  if (factor) {
    chart.factor = experiment.paths.front();
    chart.factor_unit = factor->unit;
  }
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const LevelFigures& figures = summary.figures[measure][level];
    if (figures.runs == 0) continue;
    LevelMean& mean = chart.levels.emplace_back();
    mean.name = experiment.levels[level].label();
    mean.mean = figures.mean;
    if (factor) mean.at = factor->values[level];
    for (const Published& published : experiment.published)
      if (published.statistic == "mean" && published.is_point() && published.level == level &&
          published.measure == measure)
        mean.published = published.value;
  }
  return svg_of(chart);
}

std::string measure_table(const Experiment& experiment, const Summary& summary, std::size_t measure) {
  const MetricUnit unit = experiment.measures[measure].unit;
  std::string table = "<table><tr>" + head("") + head("mean") + head("95% interval") + head("median") + head("p90") +
                      head("p99") + head("runs");
  if (experiment.levels.size() > 1) table += head("difference from " + experiment.levels.front().name);
  table += "</tr>\n";
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    const LevelFigures& figures = summary.figures[measure][level];
    table += "<tr>" + cell(experiment.levels[level].label());
    if (figures.runs == 0) {
      table += cell("-") + "</tr>\n";
      continue;
    }
    table += cell(mean_text(unit, figures.mean.value)) + cell(interval_text(unit, figures.mean.interval)) +
             cell(mean_text(unit, figures.median.value)) + cell(mean_text(unit, figures.p90.value)) +
             cell(mean_text(unit, figures.p99.value)) + cell(fmt::format("{}", figures.runs));
    if (figures.difference)
      table += cell(fmt::format("{} ({})", mean_text(unit, figures.difference->value, true),
                                interval_text(unit, figures.difference->interval, true)));
    else if (experiment.levels.size() > 1)
      table += cell("");
    table += "</tr>\n";
  }
  return table + "</table>\n";
}

std::string published_section(const Experiment& experiment, const Summary& summary) {
  if (experiment.published.empty()) return {};
  std::string html = "<h2>Comparison with published values</h2>\n" + paragraph(experiment.source) + "<table><tr>" +
                     head("") + head("") + head("published") + head("simulated") + head("tolerance") + head("") +
                     "</tr>\n";
  for (const Compared& one : compare(experiment, summary)) {
    const ComparedText row = compared_text(experiment, one);
    html += "<tr>" + cell(row.level) + fmt::format("<td class=\"words\">{}</td>", escaped(row.statistic)) +
            cell(row.published) + cell(row.simulated) + cell(row.tolerance) +
            fmt::format("<td class=\"{}\">{}</td></tr>\n", one.holds() ? "quiet" : "off", row.result);
    if (!one.published->because.empty())
      html +=
          fmt::format("<tr><td class=\"words quiet\" colspan=\"6\">{}</td></tr>\n", escaped(one.published->because));
  }
  return html + "</table>\n";
}

std::string code(const std::string& text) { return fmt::format("<pre><code>{}</code></pre>\n", escaped(text)); }

// Of each level the run that is furthest from the others, beside the one in the middle; and what did not hold.
std::string runs_section(const fs::path& folder, const Experiment& experiment, const Summary& summary) {
  std::string html;
  for (std::size_t measure = 0; measure < experiment.measures.size(); ++measure)
    for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
      const LevelFigures& figures = summary.figures[measure][level];
      if (figures.outliers.empty()) continue;
      const auto& [asked, unit, is_quotient, name] = experiment.measures[measure];
      const Outlier& far = figures.outliers.front();
      html += fmt::format(
          "<details><summary>{}: {} of {} runs. The most extreme is seed {} with {}; the median is seed {} with "
          "{}</summary>{}</details>\n",
          escaped(experiment.measures.size() > 1 ? fmt::format("{}, {}", experiment.levels[level].label(), name)
                                                 : experiment.levels[level].label()),
          figures.outliers.size(), figures.runs, far.seed, mean_text(unit, far.figure), figures.median_seed,
          mean_text(unit, figures.median.value),
          code(fmt::format("{} --trace outlier.orrery\n{} --trace median.orrery\norrery gui outlier.orrery "
                           "--compare median.orrery",
                           rerun_command(folder, experiment, level, far.seed),
                           rerun_command(folder, experiment, level, figures.median_seed))));
    }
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
  list(fmt::format("{} runs were aborted and have no measurements, for example:", summary.broken.size()),
       summary.broken);
  if (experiment.is_judged)
    list("Runs with a failed or undecided expectation or invariant, for example:", summary.failed);
  return html.empty() ? "" : "<h2>Runs to inspect</h2>\n" + html;
}

// Diamonds are drawn by one path of its own shape.
bool has_marks(const std::string& chart) { return chart.find("l4.5 4.5l-4.5 4.5") != std::string::npos; }

std::string page(const fs::path& folder, const Experiment& experiment, const Summary& summary,
                 const std::vector<std::string>& charts, const std::string& command) {
  std::string html = fmt::format(
      "<!DOCTYPE html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" "
      "content=\"width=device-width, "
      "initial-scale=1\">\n<title>{0}</title>\n<style>{1}</style>\n<main>\n<h1>{0}</h1>\n",
      escaped(experiment.title), kStyle);
  html += paragraph(fmt::format("{}, {} runs, seeds {}", experiment.levels.front().scenario.name, summary.runs,
                                seeds_text(experiment.seeds)),
                    " class=\"quiet\"");
  html += paragraph(answer_text(experiment, summary, 0), " class=\"lead\"");
  html += paragraph(experiment.story);
  std::size_t figure = 0;
  for (std::size_t measure = 0; measure < experiment.measures.size(); ++measure) {
    const auto& [asked, unit, is_quotient, name] = experiment.measures[measure];
    html += fmt::format("<h2>{}</h2>\n", escaped(name));
    if (name != asked)
      html += fmt::format("<p class=\"quiet\">Measured in each run: <code>{}</code></p>\n", escaped(asked));
    if (measure > 0) html += paragraph(answer_text(experiment, summary, measure));
    const char* captions[] = {"The mean of each level with its 95% confidence interval.",
                              "Cumulative distribution: the fraction of runs at or below each value."};
    for (std::size_t kind = 0; kind < 2; ++kind)
      if (const std::string& chart = charts[2 * measure + kind]; !chart.empty())
        html += fmt::format("<figure>{}<figcaption>Figure {}. {}{}</figcaption></figure>\n", chart, ++figure,
                            captions[kind], has_marks(chart) ? " Diamonds mark published values." : "");
    html += measure_table(experiment, summary, measure);
  }
  html += published_section(experiment, summary);
  html += runs_section(folder, experiment, summary);
  html += "<h2>Reproducing this report</h2>\n" + code(command);
  html += paragraph(
      "A run is determined by its scenario, settings and seed. Intervals are 95% confidence intervals: Student's t for "
      "means, order statistics for quantiles. All levels use the same seeds, so differences are paired by seed. The "
      "intervals of the differences in a table are Bonferroni-corrected.",
      " class=\"quiet\"");
  return html + "</main>\n</html>\n";
}

// RFC 4180, section 2.
std::string csv_field(std::string_view text) {
  if (text.find_first_of(",\"\r\n") == std::string_view::npos) return std::string(text);
  std::string quoted = "\"";
  for (const char c : text) quoted += c == '"' ? std::string("\"\"") : std::string(1, c);
  return quoted + '"';
}

std::string csv_head(const Experiment& experiment) {
  std::string text = "level";
  for (const std::string& path : experiment.paths) text += "," + csv_field(path);
  return text;
}
std::string csv_level(const Level& level) {
  std::string text = csv_field(level.name);
  for (const std::string& value : level.values) text += "," + csv_field(value);
  return text;
}

std::string summary_csv(const Experiment& experiment, const Summary& summary) {
  std::string text = "measure,unit," + csv_head(experiment) +
                     ",runs,mean,mean_low,mean_high,p50,p50_low,p50_high,p90,p90_low,p90_high,p99,min,max,difference,"
                     "difference_low,difference_high\n";
  // Six digits are more than the intervals leave, and the same on every machine.
  const auto ends = [](const std::optional<Interval>& interval) {
    return interval ? fmt::format(",{:.6g},{:.6g}", interval->low, interval->high) : std::string(",,");
  };
  const auto estimate = [&](const Estimate& one) { return fmt::format(",{:.6g}{}", one.value, ends(one.interval)); };
  for (std::size_t measure = 0; measure < experiment.measures.size(); ++measure)
    for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
      const LevelFigures& figures = summary.figures[measure][level];
      text += fmt::format("{},{},{},{}", csv_field(experiment.measures[measure].text),
                          base_unit_text(experiment.measures[measure].unit), csv_level(experiment.levels[level]),
                          figures.runs);
      if (figures.runs > 0)
        text += estimate(figures.mean) + estimate(figures.median) + estimate(figures.p90) +
                fmt::format(",{:.6g},{:.6g},{:.6g}", figures.p99.value, figures.least, figures.most) +
                (figures.difference ? estimate(*figures.difference) : std::string(",,,"));
      text += "\n";
    }
  return text;
}

// In words, as results/published.md has them.
std::string published_csv(const Experiment& experiment, const Summary& summary) {
  std::string text = "level,figure,published,here,tolerance,holds,because\n";
  for (const Compared& one : compare(experiment, summary)) {
    const ComparedText row = compared_text(experiment, one);
    text += fmt::format("{},{},{},{},{},{},{}\n", csv_field(experiment.levels[one.published->level].name),
                        csv_field(row.statistic), csv_field(row.published), csv_field(row.simulated),
                        csv_field(row.tolerance), one.holds() ? "yes" : "no", csv_field(one.published->because));
  }
  return text;
}

// Written beside the file of that name first, which it then replaces.
class NewFile {
 public:
  explicit NewFile(fs::path path) : path_(std::move(path)), file_(std::fopen(partial().c_str(), "wb")) {}
  void write(std::string_view text) {
    is_whole_ = is_whole_ && file_ && std::fwrite(text.data(), 1, text.size(), file_.get()) == text.size();
  }
  tl::expected<void, std::string> finish() {
    const bool is_closed = file_ && std::fclose(file_.release()) == 0;
    std::error_code error;
    if (is_whole_ && is_closed) fs::rename(partial(), path_, error);
    if (is_whole_ && is_closed && !error) return {};
    fs::remove(partial(), error);
    return tl::unexpected(fmt::format("{} cannot be written", path_.string()));
  }

 private:
  struct Close {
    void operator()(std::FILE* file) const { std::fclose(file); }
  };
  fs::path partial() const { return fs::path(path_) += ".part"; }

  fs::path path_;
  std::unique_ptr<std::FILE, Close> file_;
  bool is_whole_ = true;
};

tl::expected<void, std::string> write_file(const fs::path& path, std::string_view text) {
  NewFile file(path);
  file.write(text);
  return file.finish();
}

// A row for each run, one level after the other.
tl::expected<void, std::string> write_runs(const fs::path& path, const Experiment& experiment, const Store& store) {
  NewFile file(path);
  CsvAliases aliased("runs.csv");
  std::string line = csv_head(experiment) + ",seed,outcome,fingerprint";
  for (const Measure& measure : experiment.measures) line += "," + csv_field(measure.text);
  file.write(aliased(line + "\n"));
  for (std::size_t level = 0; level < experiment.levels.size(); ++level) {
    std::vector<std::vector<SeedFigure>> figures;
    for (std::size_t measure = 0; measure < experiment.measures.size(); ++measure)
      figures.push_back(store.figures(level, measure, experiment.seeds));
    std::vector<std::size_t> at(figures.size());
    const std::string name = csv_level(experiment.levels[level]);
    for (const KeptRun& run : store.runs(level, experiment.seeds)) {
      line = fmt::format("{},{},{},{}", name, run.seed, outcome_text(run.outcome), run.fingerprint);
      for (std::size_t i = 0; i < figures.size(); ++i) {
        const bool has = at[i] < figures[i].size() && figures[i][at[i]].seed == run.seed;
        line += has ? fmt::format(",{}", figures[i][at[i]++].figure) : std::string(",");
      }
      file.write(aliased(line + "\n"));
    }
  }
  return file.finish();
}

}  // namespace

std::string shell_word(const std::string& word) {
  constexpr std::string_view kPlain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./=,:%+-";
  if (!word.empty() && word.find_first_not_of(kPlain) == std::string::npos) return word;
  std::string quoted = "'";
  for (const char c : word) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return quoted + "'";
}

std::string rerun_command(const fs::path& folder, const Experiment& experiment, std::size_t level, std::uint64_t seed) {
  return fmt::format(
      "orrery rerun {} --seed {}{}", shell_word(folder.string()), seed,
      experiment.levels.size() == 1 ? "" : fmt::format(" --level {}", shell_word(experiment.levels[level].name)));
}

tl::expected<void, std::string> write_report(const fs::path& folder, const Experiment& experiment,
                                             const Summary& summary, const Store& store, const std::string& command) {
  std::vector<std::string> charts;
  for (std::size_t measure = 0; measure < experiment.measures.size(); ++measure) {
    charts.push_back(means_svg(experiment, summary, measure));
    charts.push_back(spread_svg(experiment, store, measure));
  }
  std::size_t figure = 0;
  for (const std::string& chart : charts)
    if (!chart.empty())
      if (auto written = write_file(folder / fmt::format("figure-{}.svg", ++figure), chart); !written) return written;
  return write_file(folder / kReportFile, page(folder, experiment, summary, charts, command))
      .and_then([&] {
        return write_file(folder / "summary.csv", CsvAliases("summary.csv")(summary_csv(experiment, summary)));
      })
      .and_then([&] {
        return experiment.published.empty()
                   ? tl::expected<void, std::string>()
                   : write_file(folder / "published.csv",
                                CsvAliases("published.csv")(published_csv(experiment, summary)));
      })
      .and_then([&] { return write_runs(folder / "runs.csv", experiment, store); });
}

}  // namespace orrery::experiment
