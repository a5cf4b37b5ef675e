#include "exercise/exercise.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "core/value_text.h"
#include "kit/program_binding.h"
#include "scenario/key_table.h"
#include "scenario/library.h"
#include "scenario/text_file.h"

namespace orrery::exercise {

namespace {

namespace fs = std::filesystem;
using key_table::child;
using key_table::KeyForm;
using key_table::text_at;

constexpr std::int64_t kPointsMax = 1'000'000;

constexpr key_table::FormatKey kExerciseKeys[] = {
    {"orrery-exercise", KeyForm::whole, "Version of the file format; must be 1", {}, true},
    {"title", KeyForm::text, "Title of the exercise", {}, true},
    {"group", KeyForm::text, "The group of `kind: program` that a submission runs as", {}, true},
    {"stages", KeyForm::list, "The stages, from easy to hard", "stage", true},
};
constexpr key_table::FormatKey kStageKeys[] = {
    {"id", KeyForm::text, "Its name in results", {}, true},
    {"title", KeyForm::text, "What it asks for", {}, true},
    {"scenario", KeyForm::text, "A scenario file beside this one; its expectations judge the submission", {}, true},
    {"points", KeyForm::whole, "Awarded if the scenario holds at every seed", {}, true},
    {"seeds", KeyForm::text, "The public seeds, such as 1..5 or 1,5,9", {}, true},
};
constexpr key_table::FormatSection kExerciseFormat[] = {{"exercise", kExerciseKeys}, {"stage", kStageKeys}};

// The error is that of the stage's scenario file.
tl::expected<Stage, Diagnostics> read_stage(const YamlNode& node, const Exercise& exercise, Reporter& reporter) {
  const auto refuse = [&](const char* key, const std::string& why) { reporter.error(child(node, key)->place, why); };
  Stage stage;
  stage.id = text_at(node, "id");
  stage.title = text_at(node, "title");
  stage.points = read_integer(text_at(node, "points")).value_or(0);
  if (stage.id.empty() || stage.id.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") != std::string::npos)
    refuse("id", "an id consists of lower-case letters, digits, - and _");
  if (std::ranges::count(exercise.stages, stage.id, &Stage::id) > 0) refuse("id", "another stage has this id");
  if (stage.points > kPointsMax) refuse("points", fmt::format("a stage has at most {} points", kPointsMax));
  if (const auto seeds = experiment::read_seeds(text_at(node, "seeds")))
    stage.seeds = *seeds;
  else
    refuse("seeds", fmt::format("expected {}", experiment::kSeedsForm));

  const fs::path file = exercise.folder / text_at(node, "scenario");
  if (std::error_code error; !fs::is_regular_file(file, error)) {
    refuse("scenario", fmt::format("no such file: {}", file.string()));
    return stage;
  }
  auto source = read_scenario_text(file.string());
  auto scenario = source ? load_scenario_text(*source) : tl::unexpected(source.error());
  if (!scenario) return tl::unexpected(scenario.error());
  stage.text = *std::move(source);
  stage.scenario = *std::move(scenario);
  if (std::ranges::count(stage.scenario.groups, exercise.group, &Group::name) == 0)
    refuse("scenario", fmt::format("this scenario has no group {}", in_quotes(exercise.group)));
  if (!stage.scenario.variants.empty()) refuse("scenario", "the scenario of a stage cannot have variants");
  if (stage.scenario.expectations.empty()) refuse("scenario", "this scenario expects nothing, so it cannot judge");
  return stage;
}

}  // namespace

tl::expected<Exercise, std::string> read_exercise(const std::string& name_or_folder) {
  // A shipped name comes first: a submission's folder of the same name must not replace the stages.
  const std::vector<std::string> shipped = shipped_exercises();
  Exercise exercise{name_or_folder, name_or_folder, {}, {}, {}};
  if (std::ranges::count(shipped, name_or_folder) > 0) exercise.folder = shipped_folder() / name_or_folder;
  if (exercise.folder.filename() == kExerciseFile) exercise.folder = fs::absolute(exercise.folder).parent_path();
  if (!is_exercise_folder(exercise.folder))
    return tl::unexpected(
        fmt::format("{}: error: no such exercise, and no folder with an {}{}\n"
                    "`orrery exercise` lists the exercises\n",
                    name_or_folder, kExerciseFile, suggestion(name_or_folder, {shipped.begin(), shipped.end()})));

  const std::string path = (exercise.folder / kExerciseFile).string();
  const auto source = read_text_file(path);
  Reporter reporter;
  reporter.add_source(path, source.value_or(""));
  if (!source) reporter.error({0, source.error().line, source.error().column}, source.error().text);
  const auto root = source ? parse_yaml(*source, reporter) : std::nullopt;
  if (root) key_table::check(*root, kExerciseFormat, reporter);
  if (!root || reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  exercise.title = text_at(*root, "title");
  exercise.group = text_at(*root, "group");
  for (const YamlNode* node : key_table::items_at(*root, "stages")) {
    auto stage = read_stage(*node, exercise, reporter);
    if (!stage) return tl::unexpected(stage.error().str());
    exercise.stages.push_back(*std::move(stage));
  }
  if (reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  return exercise;
}

std::string schema_text() { return key_table::json_schema(kExerciseFormat); }

tl::expected<std::vector<std::string>, std::string> hand_out(const Exercise& exercise, const fs::path& folder) try {
  std::map<std::string, fs::path> sources{{python_library().filename().string(), python_library()}};
  // Only what a student needs: a lecturer's folder may also hold a solution.
  for (const fs::directory_entry& entry : fs::directory_iterator(exercise.folder)) {
    const fs::path& path = entry.path();
    if (path.filename() == "skeleton.py") sources[kSolutionFile] = path;
    if (path.extension() == ".md" || path.extension() == ".yaml") sources[path.filename().string()] = path;
  }
  if (!sources.contains(kSolutionFile))
    return tl::unexpected(fmt::format("{} has no skeleton.py", exercise.folder.string()));
  for (const auto& [name, source] : sources)
    if (fs::exists(fs::symlink_status(folder / name)))
      return tl::unexpected(
          fmt::format("{} exists, so nothing was written; choose another folder", (folder / name).string()));
  fs::create_directories(folder);
  std::vector<std::string> names;
  names.reserve(sources.size());
  for (const auto& [name, source] : sources) {
    fs::copy_file(source, folder / name);
    fs::permissions(folder / name, fs::perms::owner_write, fs::perm_options::add);
    names.push_back(name);
  }
  return names;
} catch (const fs::filesystem_error& error) {
  return tl::unexpected(fmt::format("cannot write to {}: {}", folder.string(), error.code().message()));
}

}  // namespace orrery::exercise
