#include "teaching/exercise/exercise.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/shell_word.h"
#include "scenario/document/check_form.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/library.h"
#include "scenario/migration/migration.h"
#include "scenario/stored_text.h"
#include "teaching/exercise/revision.h"

namespace orrery::exercise {

namespace {

namespace fs = std::filesystem;
using language::required_value;

constexpr std::int64_t kPointsMax = 1'000'000;

constexpr language::Key kStageKeys[] = {
    required_value("id", ParameterType::text, "", "Its name in results"),
    required_value("title", ParameterType::text, "", "What it asks for"),
    required_value("scenario", ParameterType::text, "",
                   "A scenario file beside this one; its expectations judge the submission"),
    required_value("points", ParameterType::integer, "0..", "Awarded if the scenario holds at every seed"),
    required_value("seeds", ParameterType::text, "", "The public seeds, such as 1..5 or 1,5,9"),
};
constexpr language::Section kStage{
    .name = "stage", .help = "A scenario that judges the submission", .keys = kStageKeys, .is_literal = true};
constexpr language::Key kExerciseKeys[] = {
    required_value("orrery-exercise", ParameterType::integer, "0..",
                   "Version of the file format: 2. A file of format 1 is upgraded as it is read"),
    required_value("title", ParameterType::text, "", "Title of the exercise"),
    language::value("group", ParameterType::text, "", "", "The group of `kind: program` that a submission runs as"),
    language::shaped("groups", language::Shape::text_map,
                     "In place of `group`: several such groups, each with the name of its Python file"),
    language::required_shaped("stages", language::Shape::section_list, "The stages, from easy to hard", &kStage),
};
constexpr language::Section kExercise{
    .name = "exercise", .help = "Top-level keys", .keys = kExerciseKeys, .is_file = true, .is_literal = true};
constexpr const language::Section* kExerciseFormat[] = {&kExercise, &kStage};

std::vector<Part> read_parts(const YamlNode& root, Reporter& reporter) {
  const YamlNode* groups = child(root, "groups");
  if ((groups == nullptr) == (child(root, "group") == nullptr))
    reporter.error(groups == nullptr ? root.place : groups->place, "an exercise needs either `group` or `groups`");
  if (groups == nullptr) return {{text_at(root, "group"), kSolutionFile, "skeleton.py"}};
  if (groups->entries.empty()) reporter.error(groups->place, "groups: expected at least one group");
  std::vector<Part> parts;
  for (const YamlEntry& entry : groups->entries) {
    const fs::path file = entry.value.text;
    if (file.extension() != ".py" || file.has_parent_path() || file == "orrery.py")
      reporter.error(entry.value.place, "expected the name of a Python file without a folder, other than orrery.py");
    parts.push_back({entry.key, file, "skeleton" / file});
  }
  return parts;
}

const Group* group_of(const Stage& stage, const Part& part) {
  const auto found = std::ranges::find(stage.scenario.groups, part.group, &Group::name);
  return found != stage.scenario.groups.end() ? &*found : nullptr;
}

// Any submission would earn points for code that never runs. But nobody can correct a frozen exercise.
void report_unrun_code(const Exercise& exercise, bool gives_points, Place place, std::string text, Reporter& reporter) {
  if (gives_points && !frozen_revision(exercise))
    reporter.error(place, std::move(text));
  else
    reporter.warning(place, std::move(text));
}

// A built-in kind may replace one of several groups in some stages, but not in all that have the group.
void check_parts_run(const Exercise& exercise, const YamlNode& groups, Reporter& reporter) {
  for (const Part& part : exercise.parts) {
    const auto has = [&](const Stage& stage) { return group_of(stage, part) != nullptr; };
    const auto runs = [&](const Stage& stage) { return std::ranges::count(stage.parts, part.file, &Part::file) > 0; };
    const auto rewards = [&](const Stage& stage) { return has(stage) && stage.points > 0; };
    if (std::ranges::any_of(exercise.stages, has) && std::ranges::none_of(exercise.stages, runs))
      report_unrun_code(exercise, std::ranges::any_of(exercise.stages, rewards), child(groups, part.group)->place,
                        fmt::format("no stage runs {}, because the group {} never has `kind: program`", part.file,
                                    in_quotes(part.group)),
                        reporter);
  }
}

ScenarioText marked_as_stage(ScenarioText source) {
  std::optional<YamlNode> root = parse_map(source.text);
  if (!root || child(*root, "stage") != nullptr) return source;
  put(*root, "stage", text_node("true"));
  const std::string marked = source.text + std::string(kStageMark);
  // No line can follow a map in braces.
  const std::optional<YamlNode> read = parse_map(marked);
  source.text = read && is_same_tree(*read, *root) ? marked : with_tree(source.text, *root).value_or(source.text);
  return source;
}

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

  stage.file = fs::path(text_at(node, "scenario")).lexically_normal();
  const fs::path file = exercise.folder / text_at(node, "scenario");
  if (std::error_code error; !fs::is_regular_file(file, error)) {
    refuse("scenario", fmt::format("no such file: {}", file.string()));
    return stage;
  }
  auto source = read_scenario_text(file.string());
  if (!source) return tl::unexpected(source.error());
  stage.written = source->text;
  if (frozen_revision(exercise)) source->text = stored_text(source->text);
  stage.text = marked_as_stage(*std::move(source));
  auto scenario = load_scenario_text(stage.text);
  if (!scenario) return tl::unexpected(scenario.error());
  stage.scenario = *std::move(scenario);
  std::vector<std::string> absent;
  for (const Part& part : exercise.parts)
    if (const Group* group = group_of(stage, part); group != nullptr && is_program(*group->kind))
      stage.parts.push_back(part);
    else
      absent.push_back(in_quotes(part.group));
  if (stage.parts.empty()) {
    const std::string why = fmt::format(
        "this scenario has no group {} of `kind: program`, so it never runs the submission", fmt::join(absent, " or "));
    if (std::ranges::any_of(exercise.parts, [&](const Part& part) { return group_of(stage, part) != nullptr; }))
      report_unrun_code(exercise, stage.points > 0, child(node, "scenario")->place, why, reporter);
    else
      refuse("scenario", why);
  }
  if (!stage.scenario.variants.empty()) refuse("scenario", "the scenario of a stage cannot have variants");
  if (stage.scenario.expectations.empty()) refuse("scenario", "this scenario expects nothing, so it cannot judge");
  return stage;
}

Exercise with_challenge(Exercise exercise, const challenge::Challenge& challenge) {
  exercise.title = challenge.title;
  exercise.parts = {{{}, challenge::kDesignFile, {}}};
  for (const challenge::Stage& stage : challenge.stages)
    exercise.stages.push_back({stage.id, stage.title, stage.points, stage.seeds, {}, {}, {}, exercise.parts});
  exercise.challenge = std::make_shared<const challenge::Challenge>(challenge);
  return exercise;
}

}  // namespace

tl::expected<Exercise, std::string> read_exercise(const std::string& name_or_folder) {
  const std::vector<std::string> shipped = shipped_names();
  Exercise exercise{name_or_folder, exercise_file(name_or_folder).parent_path(), {}, {}, {}};
  if (std::error_code error; !fs::is_regular_file(exercise_file(name_or_folder), error))
    return tl::unexpected(
        fmt::format("{}: error: no such exercise, and no folder with an {}{}\n"
                    "`orrery exercise` lists the exercises\n",
                    name_or_folder, kExerciseFile,
                    suggestion(fs::path(name_or_folder).filename().string(), {shipped.begin(), shipped.end()})));

  const std::string path = exercise_file(name_or_folder).string();
  if (challenge::is_challenge(path))
    return challenge::read_challenge(fs::path(name_or_folder) == fs::path(path).filename() ? name_or_folder : path)
        .map([&](const auto& read) { return with_challenge(exercise, read); });
  const auto source = read_text_file(path);
  Reporter reporter;
  reporter.add_source(path, source.value_or(""));
  if (!source) reporter.error({0, source.error().line, source.error().column}, source.error().text);
  auto root = source ? parse_yaml(*source, reporter) : std::nullopt;
  if (root) migration::migrate(*root);
  if (root) check_form(*root, kExercise, reporter);
  if (!root || reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  exercise.title = text_at(*root, "title");
  exercise.parts = read_parts(*root, reporter);
  if (reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  for (const YamlNode* node : items_at(*root, "stages")) {
    auto stage = read_stage(*node, exercise, reporter);
    if (!stage) return tl::unexpected(stage.error().str());
    exercise.stages.push_back(*std::move(stage));
  }
  if (const YamlNode* groups = child(*root, "groups"); groups != nullptr && !reporter.has_errors())
    check_parts_run(exercise, *groups, reporter);
  if (reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  exercise.warnings = reporter.warnings().str();
  return exercise;
}

language::Format file_format() { return kExerciseFormat; }

bool has_own_folder(const Exercise& exercise) {
  return !exercise.challenge || fs::path(exercise.challenge->path).filename() == kChallengeFile;
}

std::string short_name(const Exercise& exercise) {
  return short_name_of_file(exercise.challenge ? fs::path(exercise.challenge->path) : exercise.folder / kExerciseFile);
}

std::string short_name_of_file(const fs::path& file) {
  if (file.filename() != kExerciseFile && file.filename() != kChallengeFile) return file.stem();
  std::error_code error;
  return fs::weakly_canonical(file.parent_path() / kExerciseFile, error).parent_path().filename();
}

bool is_shipped(const Exercise& exercise) {
  std::error_code error;
  return fs::equivalent(exercise.folder / (exercise.challenge ? ".." : "../.."), library_directory(), error);
}

std::string node_options(const Stage& stage, const fs::path& folder) {
  std::string options;
  for (const Part& part : stage.parts)
    options += " --node " + shell_word(fmt::format("{}={}", part.group, (folder / part.file).string()));
  return options;
}

}  // namespace orrery::exercise
