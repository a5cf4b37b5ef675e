#include "study/experiment/storage/results_folder.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <optional>

#include <fmt/format.h>

#include "run/run_file/file_lock.h"
#include "scenario/library.h"
#include "study/experiment/planning/experiment_file.h"
#include "study/experiment/report/report_files.h"
#include "study/experiment/storage/results_database.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

// The inverse of shell_word(), for the first word of a command.
std::string first_shell_word(std::string_view command) {
  std::string word;
  bool is_quoted = false;
  for (std::size_t i = 0; i < command.size() && (is_quoted || command[i] != ' '); ++i) {
    if (command[i] == '\'')
      is_quoted = !is_quoted;
    else
      word += !is_quoted && command[i] == '\\' && i + 1 < command.size() ? command[++i] : command[i];
  }
  return word;
}

// Whether the folder's results are those of the subject; nothing if it has none. A report may come without a database.
std::optional<bool> holds_subject(const fs::path& folder, const Experiment& experiment,
                                  const std::string& subject) try {
  if (const std::string arguments = reported_arguments(folder); !arguments.empty())
    return subject_of(first_shell_word(arguments)) == subject;
  if (std::error_code ignored; !fs::is_regular_file(folder / kResultsFile, ignored)) return std::nullopt;
  Database database(folder / kResultsFile, Database::Mode::read);
  const std::string stored =
      database.number("PRAGMA user_version") > 1 ? database.text("SELECT subject FROM batch") : "";
  if (!stored.empty()) return stored == subject;
  return subject_of(database.text("SELECT name FROM scenarios")) == subject_of(experiment.levels.front().scenario.name);
} catch (const SqliteError&) {
  return true;  // opening it reports the error
}

std::vector<fs::path> candidate_folders(const std::string& name, const std::string& subject) {
  const fs::path results = "results";
  const std::string parent = fs::path(subject).parent_path().filename().string();
  std::vector<fs::path> candidates{results / name};
  if (!parent.starts_with('.') && !parent.empty()) candidates.push_back(results / (parent + "-" + name));
  std::error_code ignored;
  for (int number = 2; number == 2 || fs::exists(candidates.back(), ignored); ++number)
    candidates.push_back(results / fmt::format("{}-{}", name, number));
  return candidates;
}

}  // namespace

std::string subject_of(const std::string& argument) {
  fs::path file = find_experiment(argument);
  if (file.empty()) file = find_scenario(argument).value_or(FoundScenario{argument, argument}).path;
  std::error_code ignored;
  const fs::path in_library = fs::relative(file, library_directory(), ignored);
  if (!in_library.empty() && *in_library.begin() != "..") return in_library.string();
  return (fs::path(".") / fs::proximate(file, ignored)).string();
}

fs::path default_folder(const Experiment& experiment, const std::string& subject) {
  const std::vector<fs::path> candidates = candidate_folders(experiment.name, subject);
  std::optional<fs::path> unused;
  for (const fs::path& folder : candidates) {
    const std::optional<bool> holds = holds_subject(folder, experiment, subject);
    if (holds.value_or(false)) return folder;
    if (!holds && !unused) unused = folder;
  }
  return unused.value_or(candidates.back());
}

fs::path reported_folder(const std::string& argument) {
  const std::string subject = subject_of(argument), experiment_file = find_experiment(argument);
  fs::path name = fs::path(experiment_file.empty() ? argument : experiment_file).filename();
  if (!experiment_file.empty() || name.extension() == ".yaml") name = name.stem();
  if (!experiment_file.empty() && name.extension() == ".experiment") name = name.stem();
  for (const fs::path& folder : candidate_folders(name.string(), subject))
    if (const std::string arguments = reported_arguments(folder);
        !arguments.empty() && subject_of(first_shell_word(arguments)) == subject)
      return folder;
  return {};
}

tl::expected<FolderLock, std::string> FolderLock::take(const fs::path& folder) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) return tl::unexpected(fmt::format("cannot create the folder {}: {}", folder.string(), error.message()));
  const fs::path path = folder / ".orrery-lock";
  for (;;) {
    const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    if (file < 0) return tl::unexpected(fmt::format("cannot write to {}: {}", folder.string(), std::strerror(errno)));
    // The runs of a killed batch share its lock and take a moment to end.
    const std::error_code failure = run_file::lock_for_writing(file, std::chrono::seconds(1));
    // The previous holder removes the file before it releases the lock.
    if (!failure && run_file::is_file_at(file, path)) return FolderLock(path, file);
    ::close(file);
    if (failure == std::errc::device_or_resource_busy)
      return tl::unexpected(fmt::format("another batch is writing to {}", folder.string()));
    if (failure) {
      fs::remove(path, error);
      return tl::unexpected(run_file::lock_error_text(folder, failure));
    }
  }
}

FolderLock::~FolderLock() {
  if (descriptor_ < 0) return;
  ::unlink(path_.c_str());
  ::close(descriptor_);
}

}  // namespace orrery::experiment
