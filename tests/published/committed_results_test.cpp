// Keeps the files in results/ consistent with the program and the experiment files.
#include <algorithm>
#include <filesystem>
#include <map>
#include <regex>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/algorithm/string/replace.hpp>
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "base/text/json.h"
#include "published/measurement.h"
#include "study/experiment/planning/experiment_file.h"
#include "study/experiment/report/report_files.h"
#include "support/command.h"
#include "support/golden_text.h"
#include "support/suite.h"
#include "support/temporary_folder.h"

namespace orrery::published {

namespace {

const std::filesystem::path kResults = ORRERY_SOURCE_DIR "/results";

std::vector<std::string> read_csv_row(std::istream& input) {
  std::string row;
  REQUIRE(std::getline(input, row));
  std::vector<std::string> fields(1);
  bool is_quoted = false;
  for (const char c : row) {
    if (c == '"')
      is_quoted = !is_quoted;
    else if (c == ',' && !is_quoted)
      fields.emplace_back();
    else
      fields.back() += c;
  }
  return fields;
}

using CsvRecord = std::map<std::string, std::string>;

std::vector<CsvRecord> read_csv(const std::filesystem::path& path) {
  std::istringstream csv(test::file_text(path));
  const auto header = read_csv_row(csv);
  std::vector<CsvRecord> records;
  while (csv.peek() != EOF) {
    const auto row = read_csv_row(csv);
    records.emplace_back();
    for (std::size_t i = 0; i < header.size(); ++i) records.back()[header[i]] = row.at(i);
  }
  return records;
}

// Each level's figure for the measure and statistic of the first published value.
nlohmann::ordered_json recorded_levels(const experiment::Experiment& planned) {
  const experiment::Published& first = planned.published.at(0);
  const experiment::Measure& measure = planned.measures[first.measure];
  auto rows = read_csv(kResults / planned.name / "summary.csv");
  std::erase_if(rows, [&](const CsvRecord& row) { return row.at("measure") != measure.text; });
  REQUIRE(rows.size() == planned.levels.size());
  const auto figure = [&](std::size_t level) { return std::stod(rows[level].at(first.statistic)); };
  nlohmann::ordered_json levels;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    std::string name = planned.levels[i].label();
    if (name.find_first_not_of("0123456789") == std::string::npos)
      name = fmt::format("{} {}", planned.factors.at(0).name, name);
    levels.push_back({{"name", name}, {"simulated", {figure(i), experiment::mean_text(measure.unit, figure(i))}}});
  }
  for (const experiment::Published& one : planned.published)
    if (one.measure == first.measure && one.statistic == first.statistic)
      levels[one.level]["published"] = {one.value * (one.baseline ? figure(*one.baseline) : 1),
                                        compared_text(planned, {&one, {}}).published};
  return levels;
}

// See view/recorded_batches.h.
std::string recorded_batch(const std::string& name) {
  const auto planned = load_experiment(name).value();
  nlohmann::ordered_json table;
  int met = 0;
  for (const CsvRecord& row : read_csv(kResults / planned.name / "published.csv")) {
    const bool is_met = row.at("holds") == "yes";
    met += is_met ? 1 : 0;
    const experiment::Published& value = planned.published.at(table.size());
    table.push_back({planned.levels[value.level].label(), row.at("figure"), row.at("published"), row.at("here"),
                     row.at("tolerance"), is_met ? "met" : "missed: " + value.because});
  }
  const experiment::Published& first = planned.published.at(0);
  return dump_json({{"name", name},
                    {"measure", fmt::format("{} ({})", planned.measures[first.measure].name, first.statistic)},
                    {"outcome", fmt::format("Published values met: {} of {}", met, table.size())},
                    {"levels", recorded_levels(planned)},
                    {"table", table}});
}

// A tuning study has no published values.
std::vector<std::string> published_experiments() {
  std::vector<std::string> names = experiment::experiment_names();
  std::erase_if(names, [](const std::string& name) { return load_experiment(name).value().is_tuned(); });
  return names;
}

// The report names the commit that wrote it.
std::string without_version(const std::string& text) {
  return std::regex_replace(text, std::regex(", Orrery [^<]*</p>"), "</p>");
}

}  // namespace

// This also pins the known misses of election-timeouts, which no tolerance guards.
TEST_CASE("rerunning a committed result gives the same files (swept)") {
  const std::string name = GENERATE(from_range(test::sample(std::array{"breaker-trip", "election-timeouts"}, 2)));
  const test::TemporaryFolder folder;
  REQUIRE(test::run_command(ORRERY_PROGRAM, {"batch", "experiments/" + name, "--out", folder.path()}).exit_code == 0);
  for (const char* file : {"summary.csv", "published.csv", "report.html"}) {
    // The report's rerun commands contain the output folder.
    const std::string text =
        boost::replace_all_copy(test::file_text(folder.file(file)), folder.path().string(), "results/" + name);
    CHECK(without_version(text) == without_version(test::file_text(kResults / name / file)));
  }
}

TEST_CASE("a batch may replace each committed report, because none was edited") {
  for (const auto& folder : std::filesystem::directory_iterator(kResults)) {
    if (!std::filesystem::exists(folder.path() / "published.csv")) continue;
    INFO(folder.path());
    CHECK(experiment::check_report_folder(folder.path()).has_value());
  }
}

TEST_CASE("the table of published values matches the experiment files and the committed results", "[slow]") {
  std::string table =
      "# Published and simulated values\n\n"
      "Generated from the committed results. Each report names its source; see also "
      "[Validation](../docs/look-up/accuracy.md).\n\n"
      "| Experiment | Level | Statistic | Published | Simulated | Tolerance | Result |\n"
      "|---|---|---|---:|---:|---:|---|\n";
  for (const std::string& name : published_experiments()) {
    INFO("regenerate with: orrery batch " << name);
    const auto planned = load_experiment(name).value();
    std::istringstream csv(test::file_text(kResults / planned.name / "published.csv"));
    const auto header = read_csv_row(csv);
    for (const experiment::Published& value : planned.published) {
      const auto declared = compared_text(planned, {&value, {}});
      const auto row = read_csv_row(csv);
      const auto field = [&](std::string_view column) {
        return row.at(static_cast<std::size_t>(std::ranges::find(header, column) - header.begin()));
      };
      CHECK(field("figure") == declared.statistic);
      CHECK(field("published") == declared.published);
      CHECK(field("tolerance") == declared.tolerance);
      const bool is_met = field("holds") == "yes";
      CHECK(is_met == value.because.empty());  // every miss is explained, and no explanation is stale
      table += fmt::format("| [{0}]({0}/report.html) | {1} | {2} | {3} | {4} | {5} | {6} |\n", planned.name,
                           declared.level, declared.statistic, declared.published, field("here"), declared.tolerance,
                           is_met ? "met" : "**missed**: " + value.because);
    }
  }
  test::check_golden_text(kResults / "published.md", table);
}

TEST_CASE("the start screens' table of published values matches the committed results", "[slow]") {
  std::vector<std::string> batches;
  std::ranges::transform(published_experiments(), std::back_inserter(batches), recorded_batch);
  test::check_golden_text(ORRERY_SOURCE_DIR "/scenarios/results.json",
                          fmt::format("[\n{}\n]\n", fmt::join(batches, ",\n")));
}

}  // namespace orrery::published
