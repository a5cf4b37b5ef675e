#include "apps/cli/common/file_kind.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <utility>

#include <fmt/format.h>

#include "base/text/shell_word.h"
#include "base/text/text_encoding.h"
#include "bridges/trace_import/catalog.h"
#include "run/run_file/format.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_tree.h"
#include "scenario/library.h"
#include "study/experiment/catalog.h"
#include "teaching/exercise/catalog.h"
#include "teaching/lesson/catalog.h"

namespace orrery::cli {

namespace {

struct KindText {
  FileKind kind;
  std::string_view what;
  std::string_view use;  // {0} is the name
};

constexpr KindText kKindTexts[] = {
    {FileKind::scenario, "a scenario", "`orrery run {0}` runs it, and --trace FILE records a run file"},
    {FileKind::experiment, "an experiment", "`orrery batch {0}` runs it"},
    {FileKind::lesson, "a lesson", "`orrery gui {0}` opens it"},
    {FileKind::course, "a folder of lessons", "`orrery export {0} --to html -o FOLDER` writes its pages"},
    {FileKind::course_file, "a course file", "`orrery export {0} --to site -o FOLDER` writes its site"},
    {FileKind::exercise, "an exercise", "`orrery exercise {0}` prints its task, and `orrery grade` grades a solution"},
    {FileKind::challenge, "a challenge", "`orrery gui {0}` opens it, and `orrery grade {0} DESIGN` grades a design"},
    {FileKind::solutions, "the solutions of a challenge", "`orrery validate CHALLENGE` checks them"},
    {FileKind::run_file, "a run file", "`orrery log {0}` prints it, and `orrery gui {0}` plays it"},
    {FileKind::results, "the results of a batch", "`orrery rerun {0}` repeats a run, and `orrery gui {0}` shows them"},
    {FileKind::program, "a Python program",
     "`orrery run SCENARIO --program GROUP={0}` runs it, and `orrery grade EXERCISE {0}` grades it"},
    {FileKind::table, "a table or log",
     "a scenario for `orrery run` can read it with `trace file={0}` or `empirical file={0}`"},
    {FileKind::platform, "a SimGrid platform", "a scenario for `orrery run` can name it under `network`"},
    {FileKind::traces, "a trace file", "`orrery import {0} -o FILE` drafts a scenario from it"},
};

const KindText& kind_text(FileKind kind) { return *std::ranges::find(kKindTexts, kind, &KindText::kind); }

// SQLite's file format, section 1.3.
FileKind kind_of_database(std::string_view head) {
  std::uint32_t id = 0;
  for (const unsigned char byte : head.substr(68, 4)) id = id << 8U | byte;
  if (std::cmp_equal(id, run_file::kApplicationId)) return FileKind::run_file;
  return std::cmp_equal(id, experiment::kApplicationId) ? FileKind::results : FileKind::unknown;
}

FileKind kind_of_file(const std::string& name) {
  std::string head(1024, '\0');
  std::ifstream(name, std::ios::binary).read(head.data(), std::ssize(head));
  if (head.starts_with("SQLite format 3")) return kind_of_database(head);
  if (name.ends_with(".py")) return FileKind::program;
  if (name.ends_with(experiment::kFileEnding)) return FileKind::experiment;
  if (trace_import::is_trace_file(name)) return FileKind::traces;
  const std::string text = read_text_file(name).value_or("");
  if (has_top_key(text, "orrery")) return FileKind::scenario;
  if (has_top_key(text, "orrery-course")) return FileKind::course_file;
  if (has_top_key(text, "orrery-exercise")) return FileKind::exercise;
  if (has_top_key(text, "orrery-challenge")) return FileKind::challenge;
  if (name.ends_with(".solutions.yaml")) return FileKind::solutions;
  if (!lesson::find_lessons(name).empty()) return FileKind::lesson;
  if (!experiment::find_experiment(name).empty()) return FileKind::experiment;
  if (head.starts_with('<') && head.find("<platform") != std::string::npos) return FileKind::platform;
  for (const std::string_view ending : {".csv", ".tsv", ".jtl", ".log"})
    if (name.ends_with(ending)) return FileKind::table;
  return FileKind::unknown;
}

}  // namespace

FileKind kind_of(const std::string& name) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  if (fs::is_regular_file(name, ignored)) return kind_of_file(name);
  if (name.empty() || name == "-" || fs::is_other(name, ignored)) return FileKind::unknown;
  // A name of the library comes before a folder.
  if (find_scenario(name)) return FileKind::scenario;
  if (trace_import::trace_file_path(name) != name) return FileKind::traces;
  if (!experiment::find_experiment(name).empty()) return FileKind::experiment;
  if (fs::exists(fs::path(name) / experiment::kResultsFile, ignored)) return FileKind::results;
  // A bare name such as "sharding" is also a pattern's.
  if (fs::exists(
          name.starts_with("exercises/") ? exercise::exercise_file(name) : fs::path(name) / exercise::kExerciseFile,
          ignored))
    return FileKind::exercise;
  if (const fs::path file = exercise::exercise_file(name); file.filename() != exercise::kExerciseFile)
    return FileKind::challenge;
  if (!lesson::find_lessons(name).empty()) return lesson::is_course(name) ? FileKind::course : FileKind::lesson;
  return FileKind::unknown;
}

std::string wrong_kind_error(const std::string& name, const std::vector<FileKind>& accepted) {
  const FileKind kind = kind_of(name);
  if (kind == FileKind::unknown || std::ranges::count(accepted, kind) > 0) return {};
  std::vector<std::string_view> needed;
  needed.reserve(accepted.size());
  for (const FileKind one : accepted) needed.push_back(kind_text(one).what);
  return fmt::format("{} is {}, not {}; {}", name, kind_text(kind).what, one_of(needed),
                     fmt::format(fmt::runtime(kind_text(kind).use), shell_word(name)));
}

}  // namespace orrery::cli
