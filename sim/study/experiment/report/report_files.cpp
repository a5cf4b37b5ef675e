#include "study/experiment/report/report_files.h"

#include <algorithm>
#include <utility>

#include <boost/algorithm/string/replace.hpp>

#include "base/output/digest.h"
#include "study/experiment/report/hdr_percentiles.h"
#include "study/experiment/report/report.h"
#include "study/experiment/storage/results_folder.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view kCommandOnPage = "<pre><code>orrery batch ";
// Each table of a report, and a part of its header.
constexpr std::pair<std::string_view, std::string_view> kReportTables[] = {
    {"summary.csv", "measure,unit,level,"},
    {"published.csv", "level,figure,published,here,"},
    {"comparisons.csv", "measure,unit,level,other,"},
    {kSeriesFile, ",begin_ns,end_ns,finite,"},
    {kHistogramsFile, ",low,high,count,cumulative"},
    {"limits.csv", "path,other_factors,"},
    {"target.csv", "level,met,within_noise,"},
    {"conditions.csv", "level,met,within_noise,"},
    {"conclusions.csv", ",unit,headline,text"},
    {"effects.csv", ",rank,term,factors,"},
    {"contrasts.csv", ",by_path,by_value,"},
    {"reversals.csv", ",lower_at,higher_at,"},
    {"tuning.csv", "result,level,options,"},
    {"finalists.csv", "rank,level,result,"},
    {"search.csv", "level,runs,result,"},
    {"drift.csv", ",change,change_low,"},
    {"runs.csv", ",seed,outcome,fingerprint"}};

bool is_chart_name(std::string_view name) {
  return name.starts_with("figure-") && name.ends_with(".svg") &&
         name.find_first_not_of("0123456789", name.find('-') + 1) == name.rfind('.');
}

bool is_hdr_name(std::string_view name) { return name.starts_with("histogram-") && name.ends_with(".hgrm"); }

// Reports of version 0.1.0, and copies without hidden files, have no manifest: recognise the page by its command, the
// charts by their copy on the page, and the tables by their header.
output::Manifest recognise_report(const fs::path& folder) {
  const std::string html = output::file_content(folder / kReportFile).value_or("");
  if (html.find(kCommandOnPage) == std::string::npos) return {};
  output::Manifest manifest{{kReportFile, output::digest_of(html)}};
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ignored)) {
    const std::string name = entry.path().filename().string();
    if (is_hdr_name(name)) {
      const std::string table = output::file_content(entry.path()).value_or("");
      if (table.ends_with(kHdrEnding)) manifest.emplace(name, output::digest_of(table));
    }
    if (!is_chart_name(name)) continue;
    const std::string chart = output::file_content(entry.path()).value_or("");
    if (chart.starts_with("<svg xmlns=") && html.find(chart) != std::string::npos)
      manifest.emplace(name, output::digest_of(chart));
  }
  for (const auto& [name, columns] : kReportTables) {
    const std::string table = output::file_content(folder / name).value_or("");
    if (table.find(columns) < table.find('\n')) manifest.emplace(name, output::digest_of(table));
  }
  return manifest;
}

}  // namespace

ReportFiles::ReportFiles(const fs::path& folder) : OutputFolder(folder, {.manifest_of = recognise_report}) {
  remove({}, [](std::string_view name) {
    return is_chart_name(name) || is_hdr_name(name) ||
           std::ranges::any_of(kReportTables, [&](auto table) { return table.first == name; });
  });
}

tl::expected<void, std::string> check_report_folder(const fs::path& folder) {
  return ReportFiles(folder).check({kReportFile, "summary.csv", "runs.csv"});
}

tl::expected<bool, std::string> withdraw_report_page(const fs::path& folder) {
  if (std::error_code ignored; !fs::exists(folder / kReportFile, ignored)) return false;
  output::OutputFolder files(folder, {.manifest_of = recognise_report});
  if (!files.check({kReportFile})) return false;
  const auto lock = FolderLock::take(folder);
  if (!lock) return false;
  files.remove({}, [](std::string_view name) { return name == kReportFile; });
  return files.commit().map([] { return true; });
}

tl::expected<void, std::string> withdraw_report_data(const fs::path& folder) {
  const auto lock = FolderLock::take(folder);
  return lock ? ReportFiles(folder).commit() : tl::expected<void, std::string>();
}

std::string reported_arguments(const fs::path& folder) {
  const std::string html = output::file_content(folder / kReportFile).value_or("");
  const std::size_t found = html.find(kCommandOnPage);
  if (found == std::string::npos) return {};
  const std::size_t begin = found + kCommandOnPage.size();
  std::string text = html.substr(begin, html.find('<', begin) - begin);
  for (const auto& [entity, character] :
       {std::pair{"&lt;", "<"}, {"&gt;", ">"}, {"&quot;", "\""}, {"&#39;", "'"}, {"&amp;", "&"}})
    boost::replace_all(text, entity, character);
  return text;
}

}  // namespace orrery::experiment
