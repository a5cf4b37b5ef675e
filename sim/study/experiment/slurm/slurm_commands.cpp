#include "study/experiment/slurm/slurm_commands.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <chrono>
#include <cstring>
#include <optional>
#include <set>
#include <sstream>
#include <thread>

#include <fmt/format.h>
#include <boost/algorithm/string/replace.hpp>

#include "base/output/interrupt.h"

namespace orrery::experiment {

namespace {

struct ToolOutput {
  std::string text;  // standard output and standard error
  bool has_succeeded = false;
};

[[noreturn]] void become_tool(std::vector<std::string> words, int output) {
  // In its own process group the tool does not get the terminal's Ctrl-C, and so can still report a job id.
  ::setpgid(0, 0);
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  ::dup2(::open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
  ::dup2(output, STDOUT_FILENO);
  ::dup2(output, STDERR_FILENO);
  // The user's defaults for squeue would filter its output.
  for (const char* name : {"SQUEUE_STATES", "SQUEUE_PARTITION", "SQUEUE_USERS", "SQUEUE_ACCOUNT", "SQUEUE_QOS"})
    ::unsetenv(name);
  std::vector<char*> arguments(words.size() + 1);
  std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
  ::execvp(arguments[0], arguments.data());
  ::dprintf(STDERR_FILENO, "%s cannot be started: %s\n", arguments[0], std::strerror(errno));
  ::_exit(127);
}

// `keeps_waiting` is asked with the output so far, ten times a second; the tool is killed when it returns false.
ToolOutput run_tool(const std::vector<std::string>& words,
                    const std::function<bool(const std::string&)>& keeps_waiting) {
  std::array<int, 2> pipe{};
  if (::pipe2(pipe.data(), O_CLOEXEC) != 0) return {fmt::format("cannot create a pipe: {}", std::strerror(errno))};
  const pid_t child = ::fork();
  if (child == 0) become_tool(words, pipe[1]);
  ToolOutput output;
  if (child < 0) output.text = fmt::format("{} cannot be started: {}", words.front(), std::strerror(errno));
  ::close(pipe[1]);
  for (bool is_open = child > 0; is_open;) {
    pollfd readable{pipe[0], POLLIN, 0};
    if (::poll(&readable, 1, 100) > 0) {
      std::array<char, 4096> block{};
      const ssize_t count = ::read(pipe[0], block.data(), block.size());
      if (count > 0) output.text.append(block.data(), static_cast<std::size_t>(count));
      is_open = count > 0 || (count < 0 && errno == EINTR);
    }
    if (!keeps_waiting(output.text) && is_open) {
      ::kill(-child, SIGKILL);
      break;
    }
  }
  ::close(pipe[0]);
  int status = -1;
  while (child > 0 && ::waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  output.has_succeeded = status == 0;
  return output;
}

// Gives up after half a minute: the tools retry for long if the controller is down.
ToolOutput run_briefly(const std::vector<std::string>& words) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
  return run_tool(words, [&](const std::string&) { return std::chrono::steady_clock::now() < deadline; });
}

// The lines "17" or "17;cluster" that are complete.
std::vector<std::string> job_ids(const std::string& text) {
  std::set<std::string> ids;
  std::istringstream lines(text.substr(0, text.rfind('\n') + 1));
  for (std::string line; std::getline(lines, line);) {
    line.resize(std::min(line.find(';'), line.size()));
    if (!line.empty() && line.find_first_not_of("0123456789") == std::string::npos) ids.insert(line);
  }
  return {ids.begin(), ids.end()};
}

std::optional<std::size_t> configured_number(const std::string& config, std::string_view key) {
  const std::size_t found = config.find(key);
  if (found == std::string::npos) return std::nullopt;
  const std::size_t begin = std::min(config.find_first_not_of(" =", found + key.size()), config.size());
  std::size_t number = 0;
  if (std::from_chars(config.data() + begin, config.data() + config.size(), number).ec != std::errc())
    return std::nullopt;
  return number;
}

// sbatch(1), "filename pattern": % starts a replacement. A backslash turns all replacements off, so in such a folder
// only the script's own redirection writes a log.
std::string log_pattern(const std::filesystem::path& folder) {
  if (folder.string().find('\\') != std::string::npos) return "/dev/null";
  return boost::replace_all_copy(folder.string(), "%", "%%") + "/%a.log";
}

}  // namespace

// From slurm_errno.c, job_state_reason.c and sbatch.c. Every limit of a user, an account or a group on submitted jobs
// violates the accounting policy, and its name has "SubmitJob". The last three mean that MaxJobCount is reached.
bool Submitted::is_too_large() const {
  constexpr std::string_view kRefusals[] = {
      "Invalid job array specification", "violates accounting/QOS policy", "SubmitJob", "MaxJobCount", "job queue full",
      "temporarily unable to accept job"};
  return std::ranges::any_of(kRefusals, [&](std::string_view words) { return error.contains(words); });
}

Submitted submit_array(const ArrayRequest& request, const std::function<void(const std::string&)>& accepted) {
  Submitted submitted;
  int patience = 100;  // calls after an interruption, for a job id that is on its way
  const auto keeps_waiting = [&](const std::string& text) {
    if (const auto ids = job_ids(text); submitted.id.empty() && !ids.empty()) accepted(submitted.id = ids.front());
    return !output::is_interrupted() || (submitted.id.empty() && --patience > 0);
  };
  // singleton: a job of a killed batch that squeue did not show must end first.
  std::vector<std::string> words{"sbatch",
                                 "--parsable",
                                 "--wait",
                                 "--dependency=singleton",
                                 "--job-name=" + request.name,
                                 request.tasks == 1 ? "--array=1" : fmt::format("--array=1-{}", request.tasks),
                                 "--open-mode=append",
                                 "--output=" + log_pattern(request.script.parent_path())};
  if (request.cpus_per_task > 0) words.push_back(fmt::format("--cpus-per-task={}", request.cpus_per_task));
  words.push_back(request.script.string());
  const ToolOutput output = run_tool(words, keeps_waiting);
  const std::string said = output.text.substr(0, output.text.find_last_not_of('\n') + 1);
  submitted.error = said.empty() ? "sbatch printed no job id" : boost::replace_all_copy(said, "\n", "; ");
  return submitted;
}

std::vector<std::string> queued_jobs(const std::string& name) {
  const ToolOutput output = run_briefly({"squeue", "--noheader", "--name=" + name, "--format=%F"});
  return output.has_succeeded ? job_ids(output.text) : std::vector<std::string>();
}

bool cancel_jobs(const std::vector<std::string>& ids) {
  std::vector<std::string> words{"scancel"};
  words.insert(words.end(), ids.begin(), ids.end());
  return run_briefly(words).has_succeeded;
}

// Asks less and less often, to spare the controller.
void wait_for_queue(const std::string& name, std::optional<std::chrono::seconds> patience) {
  constexpr std::chrono::milliseconds kStep(100), kLongestPause(30'000);
  std::chrono::milliseconds waited(0), next = 5 * kStep;
  while (patience ? waited < *patience : !output::is_interrupted()) {
    std::this_thread::sleep_for(kStep);
    waited += kStep;
    if (waited < next) continue;
    if (queued_jobs(name).empty()) return;
    next += std::min(waited / 2, kLongestPause);
  }
}

void cancel_and_wait(const std::string& name, const std::vector<std::string>& ids,
                     const std::function<void(const std::string&)>& tell) {
  const bool is_cancelled = cancel_jobs(ids);
  tell(is_cancelled ? fmt::format("cancelled Slurm job {}", fmt::join(ids, ", "))
                    : fmt::format("Slurm job {} may still be running; cancel it with: scancel {}", fmt::join(ids, ", "),
                                  fmt::join(ids, " ")));
  if (is_cancelled) wait_for_queue(name, std::chrono::seconds(10));
}

std::size_t max_array_tasks() {
  constexpr std::size_t kDefaultArraySize = 1001;
  const std::string config = run_briefly({"scontrol", "show", "config"}).text;
  // The highest index is MaxArraySize - 1. If arrays are disabled, sbatch says so.
  const std::size_t size =
      std::max<std::size_t>(configured_number(config, "MaxArraySize").value_or(kDefaultArraySize), 2);
  return std::clamp<std::size_t>(configured_number(config, "max_array_tasks").value_or(size), 1, size - 1);
}

}  // namespace orrery::experiment
