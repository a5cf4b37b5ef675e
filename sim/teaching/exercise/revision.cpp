#include "teaching/exercise/revision.h"

#include <algorithm>
#include <fstream>
#include <random>

#include <fmt/format.h>

#include "base/input/installation.h"
#include "base/input/user_folders.h"
#include "base/output/digest.h"
#include "base/text/ascii.h"
#include "base/text/text_encoding.h"
#include "base/text/words.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/migration/migration.h"
#include "study/experiment/inputs.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

// Its value is the digest of a copy, " of ", and the digest of the original.
constexpr const char* kCopyKey = "x-copy";

// Git and editors on Windows change the line endings.
std::string without_returns(std::string text) {
  std::erase(text, '\r');
  return text;
}

// If the key cannot be stored, each call gives another.
std::string digest_key() {
  constexpr std::size_t kDigits = 64;
  const fs::path folder = user_configuration_folder(), file = folder.empty() ? folder : folder / "grading.key";
  std::string key = output::file_content(file).value_or("");
  if (key.size() >= kDigits) return key;
  for (std::random_device random; key.size() < kDigits;) key += fmt::format("{:08x}", random());
  std::error_code error;
  fs::create_directories(file.parent_path(), error);
  std::ofstream stored(file);
  fs::permissions(file, fs::perms::owner_read | fs::perms::owner_write, error);
  if (!error) stored << key;
  return key;
}

// It does not use the YAML writer, whose style may change.
std::string canonical_yaml(const YamlNode& node) {
  std::string text = fmt::format("({}:{}", node.text.size(), node.text);
  for (const YamlNode& item : node.items) text += canonical_yaml(item);
  for (const YamlEntry& entry : node.entries)
    text += fmt::format("{}:{}{}", entry.key.size(), entry.key, canonical_yaml(entry.value));
  return text + ")";
}

void remove_prose(YamlNode& section) {
  for (const char* key : {"title", "minutes", "brief", "best_price", "hints", "explanation", "name", "help", "label"})
    erase(section, key);
  for (const char* key : {"parts", "settings", "stages", "goals"})
    if (YamlEntry* list = section.find(key)) std::ranges::for_each(list->value.items, remove_prose);
}

std::string challenge_definition(const std::string& source) {
  YamlNode root = parse_map(without_returns(source)).value_or(YamlNode());
  for (const char* key : {kCopyKey, challenge::kFrozenByKey}) erase(root, key);
  remove_prose(root);
  return canonical_yaml(root);
}

std::string stage_definition(const std::string& written) {
  std::string text = without_returns(written);
  if (text.ends_with(kStageMark)) text.resize(text.size() - kStageMark.size());
  return text;
}

tl::expected<std::string, std::string> graded_definition(const Exercise& exercise, const CopyOf& copy_of = {}) {
  if (exercise.challenge) return challenge_definition(exercise.challenge->source);
  const auto content_of = [&](const fs::path& file, const std::string& own) {
    return copy_of ? copy_of(file).value_or(own) : own;
  };
  std::string text;
  for (const Part& part : exercise.parts) text += fmt::format("group {} {}\n", part.group, part.file);
  for (const Stage& stage : exercise.stages) {
    text += fmt::format("stage {} {} {} {}\n", stage.id, stage.points, experiment::seeds_text(stage.seeds),
                        short_digest(stage_definition(content_of(exercise.folder / stage.file, stage.written))));
    experiment::InputRecorder recorder;
    load_scenario_text(stage.text);
    const auto inputs = recorder.take();
    if (!inputs) return tl::unexpected(inputs.error());
    for (const experiment::InputFile& input : *inputs)
      text += fmt::format(
          "input {}\n",
          short_digest(without_returns(content_of(input.path, output::file_content(input.path).value_or("")))));
  }
  return text;
}

// A stored revision includes this prose, so remove_prose() cannot omit it.
void remove_scenario_prose(YamlNode& section) {
  remove_prose(section);
  for (const char* key : {"patterns", "terms", "story", "result", "knobs", "show", "hint"}) erase(section, key);
  std::erase_if(section.entries, [](const YamlEntry& entry) { return entry.key.starts_with("x-"); });
  if (YamlEntry* start = section.find("start")) remove_scenario_prose(start->value);
  for (const char* key : {"stages", "goals", "variants", "expect"})
    if (YamlEntry* list = section.find(key)) std::ranges::for_each(list->value.items, remove_scenario_prose);
}

std::string without_any_prose(const std::string& yaml) {
  YamlNode root = migration::current_tree(without_returns(yaml));
  remove_scenario_prose(root);
  return canonical_yaml(root);
}

std::string main_text(const Exercise& exercise) {
  return exercise.challenge ? exercise.challenge->source : read_text_file(exercise_file(exercise.name)).value_or("");
}

// `text` is that of the main file.
std::string digest_for(const std::string& definition, const std::string& text) {
  const std::string own = short_digest(definition), start = own + " of ";
  const std::string recorded = text_at(parse_map(text).value_or(empty_map()), kCopyKey);
  return recorded.starts_with(start) ? recorded.substr(start.size()) : own;
}

std::string with_copy_key(const std::string& copy, const std::string& definition, const std::string& original) {
  const std::string own = short_digest(definition);
  return own == original ? copy : with_text_at(copy, {kCopyKey}, own + " of " + original).value_or(copy);
}

}  // namespace

tl::expected<Revision, std::string> revision_of(const Exercise& exercise) {
  const auto text = graded_definition(exercise);
  if (!text) return tl::unexpected(text.error());
  const std::string digest = digest_for(*text, main_text(exercise));
  Revision revision = frozen_revision(exercise).value_or(Revision{digest});
  if (revision.digest == digest) return revision;
  return tl::unexpected(
      fmt::format("the exercise has changed since it was frozen: its digest is {}, which is not the one in {}. Undo "
                  "the change, or remove that file to accept it",
                  digest, (exercise.folder / kFrozenFile).string()));
}

std::string with_original_digest(const std::string& copy, const Exercise& original, const CopyOf& copy_of) {
  return with_copy_key(copy, graded_definition(original, copy_of).value_or(""),
                       digest_for(graded_definition(original).value_or(""), main_text(original)));
}

std::string with_original_digest(const std::string& copy, const challenge::Challenge& original) {
  return with_copy_key(copy, challenge_definition(copy),
                       digest_for(challenge_definition(original.source), original.source));
}

std::string stages_digest(const challenge::Challenge& challenge) {
  return short_digest(without_any_prose(challenge.source));
}

tl::expected<std::string, std::string> stages_digest(const Exercise& exercise) {
  const auto stage_without_prose = [&](const fs::path& file) -> std::optional<std::string> {
    for (const Stage& stage : exercise.stages)
      if (file == exercise.folder / stage.file) return without_any_prose(stage_definition(stage.written));
    return std::nullopt;
  };
  if (exercise.challenge) return stages_digest(*exercise.challenge);
  return graded_definition(exercise, stage_without_prose).map(short_digest);
}

std::string frozen_file_text(const Revision& revision) {
  return fmt::format("# Orrery refuses this exercise if its stages change.\nexercise_digest: {}\norrery_version: {}\n",
                     revision.digest, revision.frozen_by.empty() ? program_version() : revision.frozen_by);
}

std::optional<Revision> frozen_revision(const fs::path& folder) {
  if (std::error_code error; !fs::exists(folder / kFrozenFile, error)) return std::nullopt;
  const std::string text = without_returns(decode_text(output::file_content(folder / kFrozenFile).value_or("")));
  const auto value_of = [&](std::string_view key) {
    for (const std::string_view line : parts_between(text, "\n"))
      if (line.starts_with(key)) return std::string(ascii::trimmed(line.substr(key.size())));
    return std::string("unknown");
  };
  return Revision{value_of("exercise_digest:"), value_of("orrery_version:")};
}

std::optional<Revision> frozen_revision(const Exercise& exercise) {
  return has_own_folder(exercise) ? frozen_revision(exercise.folder) : std::nullopt;
}

std::string short_digest(std::string_view text) { return output::digest_of(text).substr(0, 16); }

// XXH3 is no cryptographic hash. The outer digest keeps the results for similar texts unrelated.
std::string keyed_digest(std::string_view text) {
  const std::string key = digest_key();
  return short_digest(key + output::digest_of(key + std::string(text)));
}

std::string submission_digest(const Unpacked& unpacked) {
  std::string text;
  for (const auto& [name, content] : unpacked.files) text += fmt::format("{} {}\n", output::digest_of(content), name);
  for (const auto& [file, program] : unpacked.programs) text += fmt::format("{}={}\n", file, program);
  return text.empty() ? text : short_digest(text);
}

}  // namespace orrery::exercise
