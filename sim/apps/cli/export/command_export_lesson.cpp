// `orrery export` of a lesson or a course.
#include <algorithm>
#include <filesystem>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apps/cli/common/console.h"
#include "apps/cli/dispatch/named_output.h"
#include "apps/cli/documents/lesson_commands.h"
#include "apps/cli/export/exports.h"
#include "apps/cli/inspect/run_queries.h"
#include "base/core/value_text.h"
#include "base/output/output_folder.h"
#include "base/text/words.h"
#include "bridges/export/lesson_gift.h"
#include "teaching/lesson/prepare.h"
#include "teaching/page/lesson_page.h"

namespace orrery::cli {

namespace {

using output::OutputFile;
using output::OutputFolder;
using Lessons = std::vector<lesson::Entry>;

ExitCode finished_export(const tl::expected<void, std::string>& written) {
  return written ? ExitCode::held : refuse("export", written.error());
}

// The pages of a course, and the files of --to runs.
bool resembles_lesson_export(std::string_view content) {
  const auto has = [&](std::string_view part) { return content.find(part) != std::string_view::npos; };
  return (content.starts_with("<!DOCTYPE html>\n<html lang=\"en\">\n<meta charset") &&
          has("What the pages of a course share")) ||
         (content.starts_with("SQLite format 3") && content.size() > 72 && content.substr(68, 4) == "Orry") ||
         (content.starts_with("{\n \"") && has("\n \"runs\": [") && has("\n \"steps\": ["));
}

ExitCode export_lesson_runs(const lesson::Entry& entry, std::uint64_t seed, OutputFolder& folder) {
  const auto prepared = prepare_lesson(entry, seed);
  if (!prepared) return refuse_text(prepared.error());
  for (const lesson::Run& run : prepared->lesson.runs)
    folder.copy(run.file, std::filesystem::path(prepared->folder) / run.file);
  folder.add(lesson::kPreparedFile,
             lesson::json_of(prepared->lesson).dump(1, ' ', false, nlohmann::json::error_handler_t::replace));
  return finished_export(folder.commit());
}

// Also adds the lesson's terms to `place`. Nothing after an error has been printed.
std::optional<std::string> page_of_lesson(CoursePage& place, const CoursePage* next, std::uint64_t seed) {
  const auto prepared = prepare_lesson(place.entry, seed);
  if (!prepared) {
    complain_text(prepared.error());
    return std::nullopt;
  }
  place.terms = prepared->lesson.terms;
  auto html = lesson_page(prepared->lesson, prepared->folder, place, next);
  if (!html) {
    complain(html.error(), "export");
    return std::nullopt;
  }
  if (html->size() >= kLessonPageBytes)
    complain(fmt::format("note: the page of {} has {:.1f} MB even without playback; split the lesson", place.entry.name,
                         static_cast<double>(html->size()) / 1e6),
             "export");
  return *std::move(html);
}

ExitCode export_lesson_page(const lesson::Entry& entry, std::uint64_t seed, OutputFile& file) {
  CoursePage place{entry};
  const auto html = page_of_lesson(place, nullptr, seed);
  if (!html) return ExitCode::bad_input;
  file.write(*html);
  return finished_export(file.finish());
}

ExitCode export_course(const Lessons& lessons, std::uint64_t seed, OutputFolder& folder) {
  std::vector<CoursePage> pages = course_pages(lessons);
  std::vector<std::string> names{kCourseGlossary, kCourseIndex};
  for (const CoursePage& page : pages) names.push_back(page.file);
  if (const auto checked = folder.check(names); !checked) return refuse("export", checked.error());
  for (std::size_t i = 0; i < pages.size(); ++i) {
    const auto html = page_of_lesson(pages[i], i + 1 < pages.size() ? &pages[i + 1] : nullptr, seed);
    if (!html) return ExitCode::bad_input;
    folder.add(pages[i].file, *html);
  }
  folder.add(kCourseGlossary, course_glossary(pages));
  folder.add(kCourseIndex, course_index(pages));
  return finished_export(folder.commit());
}

// The lesson at each seed at which its stops occur and its claims hold. Empty after an error has been printed.
std::vector<lesson::Lesson> instances_of(const lesson::Entry& entry, const experiment::Seeds& seeds) {
  std::vector<lesson::Lesson> instances;
  std::vector<std::uint64_t> failed;
  std::string first_errors;
  for (std::uint64_t i = 0; i < seeds.count(); ++i) {
    if (auto prepared = prepare_lesson(entry, seeds[i])) {
      instances.push_back(std::move(prepared->lesson));
    } else {
      if (failed.empty()) first_errors = prepared.error();
      failed.push_back(seeds[i]);
    }
  }
  if (instances.empty())
    complain_text(first_errors);
  else if (!failed.empty())
    complain(fmt::format("note: {0} does not hold at these seeds, which are left out: {1}; see `orrery validate {0} "
                         "--seeds {2}`",
                         entry.name, fmt::join(failed, ", "), failed.front()),
             "export");
  return instances;
}

ExitCode export_gift(const Lessons& lessons, const experiment::Seeds& seeds, OutputFile& file) {
  std::string text;
  std::set<std::string> categories;
  for (const lesson::Entry& entry : lessons) {
    const std::vector<lesson::Lesson> instances = instances_of(entry, seeds);
    if (instances.empty()) return ExitCode::bad_input;
    std::string category = entry.title;
    for (int number = 2; !categories.insert(category).second; ++number)
      category = fmt::format("{} ({})", entry.title, number);
    const Gift gift = lesson_gift(instances, category);
    for (const std::string& reason : gift.left_out) complain(fmt::format("note: {}:{}", entry.path, reason), "export");
    if (gift.questions > 0) text += gift.text;
  }
  if (text.empty()) return refuse("export", "there is no question to export: --to gift writes a lesson's `ask` steps");
  file.write(text);
  return finished_export(file.finish());
}

// Empty if the options fit together.
std::string mistake_in_lesson_export(const ExportOptions& options, std::uint64_t seeds, bool is_course) {
  constexpr std::uint64_t kMostSeeds = 1'000;
  const std::vector<std::string_view> formats{"html", "gift", "runs"};
  if (has_run_options(options)) return "a lesson takes only --to, -o, --seed and --seeds";
  if (!options.more_runs.empty()) return "name one lesson, or a folder of lessons";
  if (std::ranges::count(formats, options.to) == 0)
    return fmt::format("--to needs {} for a lesson, found {}{}", one_of(formats), in_quotes(options.to),
                       suggestion(options.to, formats));
  if (options.to == "gift")
    return seeds > kMostSeeds ? fmt::format("--to gift takes at most {} seeds", kMostSeeds) : "";
  if (seeds > 1) return fmt::format("--to {} takes one seed; only --to gift takes several", options.to);
  if (options.to == "runs" && is_course) return "--to runs takes one lesson, not a folder of lessons";
  if (options.output.empty() && (is_course || options.to == "runs"))
    return "this export writes several files: name a folder for them with -o";
  return {};
}

}  // namespace

bool has_run_options(const ExportOptions& options) {
  return !options.variant.empty() || !options.set.empty() || !options.call.empty() || !options.since.empty() ||
         !options.until.empty() || options.all_variants;
}

ExitCode export_lessons(const ExportOptions& options) {
  const experiment::Seeds range = experiment::read_seeds(options.seeds).value_or(experiment::Seeds());
  const auto named = lessons_named(options.scenario, "export");
  if (!named) return refuse_text(named.error());
  const Lessons& lessons = *named;
  const bool is_course = lesson::is_course(options.scenario);
  if (const std::string mistake = mistake_in_lesson_export(options, range.count(), is_course); !mistake.empty())
    return refuse("export", mistake);
  const std::uint64_t seed = range[0];
  return reading("export", options.scenario, [&] {
    if (export_rule(options) == Writes::folder) {
      OutputFolder folder(options.output, {.resembles = resembles_lesson_export});
      if (const auto checked = folder.check(); !checked)
        return refuse("export", fmt::format("this export writes a folder, but {}", checked.error()));
      return is_course ? export_course(lessons, seed, folder) : export_lesson_runs(lessons.front(), seed, folder);
    }
    auto file = open_output("-o", options.output);
    if (!file) return refuse("export", file.error());
    return options.to == "gift" ? export_gift(lessons, range, *file) : export_lesson_page(lessons.front(), seed, *file);
  });
}

}  // namespace orrery::cli
