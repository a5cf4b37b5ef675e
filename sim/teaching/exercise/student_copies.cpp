#include "teaching/exercise/student_copies.h"

#include <algorithm>
#include <fstream>

#include <fmt/format.h>

#include "base/output/digest.h"
#include "base/output/temporary.h"
#include "base/text/ascii.h"
#include "base/text/text_encoding.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/library.h"
#include "scenario/stored_text.h"
#include "study/experiment/inputs.h"
#include "teaching/exercise/comments.h"
#include "teaching/exercise/revision.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

fs::path resolved(const fs::path& file) {
  std::error_code error;
  return fs::weakly_canonical(fs::absolute(file, error), error);
}

bool is_in_library(const fs::path& file) {
  const fs::path name = resolved(file).lexically_relative(resolved(library_directory()));
  return !name.empty() && *name.begin() != "..";
}

bool has_anchor(const YamlNode& node) {
  return node.is_shared || std::ranges::any_of(node.items, has_anchor) ||
         std::ranges::any_of(node.entries, has_anchor, &YamlEntry::value);
}

// Orrery ignores the other keys that begin with x-. Without an anchor, such a key can only be a note.
bool is_note(const YamlEntry& entry) {
  return entry.key.starts_with("x-") && !has_anchor(entry.value) && entry.key != kStoredKey &&
         entry.key != challenge::kFrozenByKey;
}

std::string without_notes(const std::string& yaml) {
  const std::string text = yaml_without_comments(yaml);
  return with_edit(text, [](YamlNode& root) { std::erase_if(root.entries, is_note); }).value_or(text);
}

}  // namespace

std::string scenario_for_students(const fs::path& file, const std::string& text) {
  return is_in_library(file) ? text : without_notes(text);
}

tl::expected<std::string, std::string> page_for_students(const fs::path& file) {
  return StudentCopies(std::vector<ScenarioText>()).of(file);
}

std::string challenge_for_students(const challenge::Challenge& challenge) {
  return with_original_digest(without_notes(challenge.source), challenge);
}

StudentCopies::StudentCopies(std::vector<ScenarioText> scenarios) : scenarios_(std::move(scenarios)) {
  experiment::InputRecorder recorder;
  const InputHook kinds([this](NamedInput& input) { inputs_[resolved(input.path)] = input.kind; });
  read_inputs();
  // The profiles of a platform are tables too.
  for (const experiment::InputFile& input : recorder.take().value_or(std::vector<experiment::InputFile>()))
    inputs_.emplace(resolved(input.path), InputKind::table);
}

StudentCopies::StudentCopies(const Exercise& exercise)
    : StudentCopies([&] {
        std::vector<ScenarioText> stages;
        for (const Stage& stage : exercise.stages)
          if (!exercise.challenge) stages.push_back(stage.text);
        return stages;
      }()) {
  exercise_ = &exercise;
}

tl::expected<std::string, std::string> StudentCopies::of(const fs::path& file) {
  return copy_of(file).map([&](const std::string& copy) { return copies_[resolved(file)] = copy; });
}

tl::expected<std::string, std::string> StudentCopies::copy_of(const fs::path& file) const {
  const fs::path path = resolved(file);
  if (exercise_ != nullptr && exercise_->challenge) return challenge_for_students(*exercise_->challenge);
  if (exercise_ != nullptr)
    // This text has the key `stage`, so that the student's own runs get the grader's verdict.
    for (const Stage& stage : exercise_->stages)
      if (resolved(exercise_->folder / stage.file) == path) return scenario_for_students(file, stage.text.text);
  const std::optional<std::string> bytes = output::file_content(file);
  if (!bytes) return tl::unexpected(fmt::format("cannot read {}", file.string()));
  if (is_in_library(file)) return *bytes;
  const std::string text = decode_text(*bytes), ending = ascii::lower(file.extension().string());
  if (exercise_ != nullptr && resolved(exercise_file(exercise_->name)) == path)
    return with_original_digest(without_notes(text), *exercise_, [this](const fs::path& source) {
      const auto copy = copies_.find(resolved(source));
      return copy != copies_.end() ? std::optional(copy->second) : std::nullopt;
    });
  const auto input = inputs_.find(path);
  tl::expected<std::string, std::string> copy = text;
  if (input != inputs_.end())
    copy = input->second == InputKind::table ? table_copy(path, text) : xml_without_comments(text);
  else if (ending == ".md")
    copy = markdown_without_comments(text);
  else if (ending == ".yaml" || ending == ".yml" || ending == ".json")
    copy = without_notes(text);
  else if (ending == ".xml" || ending == ".svg" || ending == ".html")
    copy = xml_without_comments(text);
  return copy == text ? *bytes : copy;
}

tl::expected<std::string, std::string> StudentCopies::table_copy(const fs::path& file, const std::string& text) const {
  const std::vector<RecognisedInput> original = read_inputs();
  output::ScratchFolder scratch;
  std::string error;
  int trials = 0;
  std::string copy = table_without_comments(text, [&](const std::string& rest) {
    // The readers cache a file by its path.
    const auto trial = scratch.file(fmt::format("{}-{}", ++trials, file.filename().string()));
    if (!trial || !(std::ofstream(*trial, std::ios::binary) << rest << std::flush)) {
      error = trial ? fmt::format("cannot write {}", trial->string()) : trial.error();
      return true;
    }
    const InputHook redirect([&](NamedInput& input) {
      if (resolved(input.path) == file) input.path = *trial;
    });
    return read_inputs() == original;
  });
  if (!error.empty()) return tl::unexpected(error);
  return copy;
}

// Without the notes, which can count lines.
std::vector<RecognisedInput> StudentCopies::read_inputs() const {
  std::vector<RecognisedInput> inputs;
  for (const ScenarioText& text : scenarios_)
    if (const auto scenario = load_scenario_text(text))
      inputs.insert(inputs.end(), scenario->inputs.begin(), scenario->inputs.end());
  for (RecognisedInput& input : inputs) input.notes.clear();
  return inputs;
}

}  // namespace orrery::exercise
