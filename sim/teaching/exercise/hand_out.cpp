#include "teaching/exercise/hand_out.h"

#include <algorithm>
#include <cctype>
#include <map>

#include <fmt/format.h>

#include "base/output/digest.h"
#include "base/output/output_folder.h"
#include "parts/kit/program_binding.h"
#include "scenario/library.h"
#include "study/experiment/inputs.h"
#include "teaching/exercise/design_task.h"
#include "teaching/exercise/revision.h"
#include "teaching/exercise/student_copies.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

// The path relative to the folder; empty if it lies outside.
fs::path name_within(const fs::path& path, const fs::path& folder) {
  const fs::path name =
      fs::absolute(path).lexically_normal().lexically_relative(fs::absolute(folder).lexically_normal());
  return name.empty() || *name.begin() == ".." ? fs::path() : name;
}

tl::expected<void, std::string> add_stage(const Exercise& exercise, const Stage& stage, Sources& sources) {
  experiment::InputRecorder recorder;
  load_scenario_text(stage.text);
  auto files = recorder.take();
  if (!files) return tl::unexpected(files.error());
  files->push_back({.name = stage.file, .platform = {}, .path = exercise.folder / stage.file});
  for (const experiment::InputFile& file : *files) {
    // The student's copy of the stage finds these where they are.
    if (fs::path(file.name).is_absolute()) continue;
    const fs::path name = name_within(file.path, exercise.folder);
    if (!name.empty())
      sources[name] = file.path;
    else if (name_within(file.path, library_directory()).empty() || file.name.starts_with(".."))
      return tl::unexpected(fmt::format("the stage {} needs {}, which is outside {}; move it into that folder",
                                        stage.id, file.name, exercise.folder.string()));
  }
  return {};
}

bool mentions(std::string_view text, std::string_view name) {
  const auto is_in_name = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; };
  for (std::size_t at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1)) {
    std::string_view before = text.substr(0, at);
    if (before.ends_with("./")) before.remove_suffix(2);
    const bool starts = before.empty() || (!is_in_name(before.back()) && before.back() != '/');
    if (starts && (at + name.size() == text.size() || !is_in_name(text[at + name.size()]))) return true;
  }
  return false;
}

// Never a Python file: every task mentions solution.py, and a lecturer's folder may hold one.
void add_mentioned(const fs::path& folder, const fs::path& page, const std::vector<fs::path>& names, Sources& sources) {
  const std::string text = page_for_students(folder / page).value_or("");
  for (const fs::path& name : names)
    if (name.has_extension() && name.extension() != ".py" &&
        mentions(text, page.has_parent_path() ? name.lexically_relative(page.parent_path()).string() : name.string()) &&
        sources.emplace(name, folder / name).second && name.extension() == ".md")
      add_mentioned(folder, name, names, sources);
}

// The files beside a challenge do not belong to it.
tl::expected<std::vector<fs::path>, std::string> files_of(const Exercise& exercise) try {
  std::vector<fs::path> names;
  if (exercise.challenge) return names;
  for (const fs::directory_entry& entry :
       fs::recursive_directory_iterator(exercise.folder, fs::directory_options::skip_permission_denied))
    if (entry.is_regular_file()) names.push_back(name_within(entry.path(), exercise.folder));
  std::ranges::sort(names);
  return names;
} catch (const fs::filesystem_error& error) {
  return tl::unexpected(fmt::format("cannot read {}: {}", exercise.folder.string(), error.code().message()));
}

tl::expected<HandedOut, std::string> write_sources(const Exercise& exercise, const Sources& sources,
                                                   const Files& replaced, output::OutputFolder& out) {
  HandedOut handed;
  for (const fs::path& name : files_of(exercise).value_or(std::vector<fs::path>()))
    if (!name.has_parent_path() && !sources.contains(name) &&
        (name.extension() == ".md" || name.extension() == ".yaml"))
      handed.withheld.push_back(name);
  if (const auto checked = out.check(); !checked) return tl::unexpected(checked.error());
  for (const auto& [name, source] : sources) {
    if (const auto text = replaced.find(name); text != replaced.end() && text->second != output::file_content(source))
      out.add(name, text->second);
    else
      out.copy(name, source);
    handed.written.push_back(name);
  }
  return out.commit().map([&] { return handed; });
}

tl::expected<HandedOut, std::string> hand_out_challenge(const Exercise& exercise, const fs::path& folder) {
  const challenge::Challenge& challenge = *exercise.challenge;
  Files files{{challenge::kDesignFile, challenge.start}, {kTaskFile, design_task(challenge, handed_name(exercise))}};
  if (std::error_code error;
      !is_shipped(exercise) && !fs::equivalent(challenge.path, folder / handed_name(exercise), error))
    files[handed_name(exercise)] = challenge_for_students(challenge);
  output::OutputFolder out(folder);
  if (const auto checked = out.check(); !checked) return tl::unexpected(checked.error());
  HandedOut handed;
  for (const auto& [name, content] : files) out.add(handed.written.emplace_back(name), content);
  return out.commit().map([&] { return handed; });
}

}  // namespace

std::string handed_name(const Exercise& exercise) {
  const std::string name = short_name(exercise);
  if (is_shipped(exercise)) return "challenges/" + name;
  return name + ".yaml" == challenge::kDesignFile ? kChallengeFile : name + ".yaml";
}

tl::expected<Sources, std::string> stage_sources(const Exercise& exercise) {
  if (const auto revision = revision_of(exercise); !revision) return tl::unexpected(revision.error());
  if (exercise.challenge) return Sources{{kChallengeFile, exercise.challenge->path}};
  Sources sources{{kExerciseFile, exercise_file(exercise.name)}};
  // A copy without this file could be refused for the same warnings.
  if (!exercise.warnings.empty() && frozen_revision(exercise)) sources[kFrozenFile] = exercise.folder / kFrozenFile;
  for (const Stage& stage : exercise.stages)
    if (const auto added = add_stage(exercise, stage, sources); !added) return tl::unexpected(added.error());
  for (const Part& part : exercise.parts)
    if (std::error_code error; fs::is_regular_file(exercise.folder / part.skeleton, error))
      sources[part.skeleton] = exercise.folder / part.skeleton;
  return sources;
}

tl::expected<Sources, std::string> public_sources(const Exercise& exercise) {
  auto sources = stage_sources(exercise);
  const auto names = files_of(exercise);
  if (!sources || !names) return tl::unexpected(sources ? names.error() : sources.error());
  if (std::ranges::count(*names, kTaskFile) > 0) sources->emplace(kTaskFile, exercise.folder / kTaskFile);
  add_mentioned(exercise.folder, kTaskFile, *names, *sources);
  return sources;
}

tl::expected<Files, std::string> student_files(const Exercise& exercise, const Sources& sources) {
  std::vector<std::pair<fs::path, fs::path>> ordered(sources.begin(), sources.end());
  std::ranges::stable_partition(ordered, [](const auto& one) { return one.first != kExerciseFile; });
  StudentCopies copies(exercise);
  Files files;
  for (const auto& [name, source] : ordered) {
    auto copy = copies.of(source);
    if (!copy) return tl::unexpected(copy.error());
    files[name] = *std::move(copy);
  }
  return files;
}

tl::expected<HandedOut, std::string> hand_out(const Exercise& exercise, const fs::path& folder) {
  const auto published = public_sources(exercise);
  if (!published) return tl::unexpected(published.error());
  if (frozen_revision(folder))
    return tl::unexpected(folder.string() + " holds a frozen exercise; choose another folder");
  if (exercise.challenge) return hand_out_challenge(exercise, folder);
  Sources sources = *published;
  sources[python_library().filename()] = python_library();
  for (const Part& part : exercise.parts) {
    if (!published->contains(part.skeleton))
      return tl::unexpected(fmt::format("{} has no {}", exercise.folder.string(), part.skeleton.string()));
    sources.erase(part.skeleton);
    sources[part.file] = exercise.folder / part.skeleton;
  }
  output::OutputFolder out(folder);
  return student_files(exercise, sources).and_then([&](const Files& files) {
    return write_sources(exercise, sources, files, out);
  });
}

tl::expected<HandedOut, std::string> freeze(const Exercise& exercise, const fs::path& folder) {
  const auto revision = revision_of(exercise);
  if (!revision) return tl::unexpected(revision.error());
  const Revision frozen = frozen_revision(folder).value_or(*revision);
  if (frozen.digest != revision->digest)
    return tl::unexpected(folder.string() + " holds a frozen exercise with other stages; choose another folder");
  output::OutputFolder out(folder);
  out.add(kFrozenFile, frozen_file_text(frozen));
  return public_sources(exercise).and_then([&](Sources sources) {
    sources.erase(kFrozenFile);
    return write_sources(exercise, sources, {}, out);
  });
}

}  // namespace orrery::exercise
