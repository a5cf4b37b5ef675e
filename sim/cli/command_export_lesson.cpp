// `orrery export` of a lesson or a course.
#include <filesystem>

#include <fmt/format.h>

#include "cli/lesson_commands.h"
#include "cli/output_file.h"
#include "core/value_text.h"

namespace orrery::cli {

namespace {

ExitCode export_lesson_runs(const lesson::Entry& entry, std::uint64_t seed, const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  const auto prepared = prepare_lesson(entry, seed);
  if (!prepared) return ExitCode::bad_input;
  std::error_code error;
  fs::create_directories(folder, error);
  for (const lesson::Run& run : prepared->lesson.runs)
    if (!error)
      fs::copy_file(fs::path(prepared->folder) / run.file, folder / run.file, fs::copy_options::overwrite_existing,
                    error);
  if (error) return refuse("export", fmt::format("cannot write to {}: {}", folder.string(), error.message()));
  auto file = OutputFile::open((folder / lesson::kPreparedFile).string(), entry.path);
  if (!file) return refuse("export", file.error());
  file->write(lesson::json_of(prepared->lesson).dump(1, ' ', false, nlohmann::json::error_handler_t::replace));
  const auto finished = file->finish();
  return finished ? ExitCode::held : refuse("export", finished.error());
}

}  // namespace

ExitCode export_lessons(const ExportOptions& options, const std::string& seeds) {
  if (!options.variant.empty() || !options.set.empty() || !options.call.empty() || !options.since.empty() ||
      !options.until.empty() || !options.more_runs.empty() || options.all_variants)
    return refuse("export", "a lesson takes only --to, -o, --seed and --seeds");
  const std::vector<lesson::Entry> entries = lessons_named(options.scenario, "export");
  if (entries.empty()) return ExitCode::bad_input;
  const experiment::Seeds range = experiment::read_seeds(seeds).value_or(experiment::Seeds());
  if (options.to != "runs") return refuse("export", fmt::format("--to needs runs, found {}", in_quotes(options.to)));
  if (lesson::is_course(options.scenario) || range.count() != 1 || options.output.empty())
    return refuse("export", "--to runs needs one lesson, one seed and -o FOLDER");
  return export_lesson_runs(entries.front(), range[0], options.output);
}

}  // namespace orrery::cli
