#include "run/launch.h"

#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <ctime>
#include <exception>
#include <iterator>
#include <map>
#include <new>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/core/check.h"
#include "base/text/json.h"
#include "engine/platform.h"
#include "engine/simgrid_module.h"
#include "run/child_process.h"

// Defined only in a build that records a profile (targets.cmake). They run at exit(), but not at _exit().
[[gnu::weak]] void write_profile() __asm__("__gcov_dump");
[[gnu::weak]] int write_clang_profile() __asm__("__llvm_profile_dump");

namespace orrery {

namespace {

using Json = nlohmann::ordered_json;
using JsonBodyOf = std::function<JsonBody(std::size_t number)>;

RunError died(std::string text, int signal = 0) { return {RunError::Kind::died, std::move(text), signal}; }
RunError stopped(std::string text, int signal = 0) { return {RunError::Kind::stopped, std::move(text), signal}; }

// The signals by which a program ends of itself; any other is sent to it.
bool is_own_fault(int signal) {
  constexpr int kFaults[] = {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGSYS, SIGTRAP};
  return std::find(std::begin(kFaults), std::end(kFaults), signal) != std::end(kFaults);
}

bool write_all(int descriptor, const std::string& text) {
  for (std::size_t written = 0; written < text.size();) {
    const ssize_t count = ::send(descriptor, text.data() + written, text.size() - written, MSG_NOSIGNAL);
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) return false;
    written += static_cast<std::size_t>(count);
  }
  return true;
}

tl::expected<Json, std::string> carry_out(const JsonBody& body) try { return body(); } catch (const std::bad_alloc&) {
  return tl::unexpected(std::string("orrery: there is not enough memory for this run\n"));
} catch (const std::exception& error) {
  check_failed(fmt::format("no exception, found '{}'", error.what()), __FILE__, __LINE__);
}

// With these codes, a child asks for its run to be started again in another process.
constexpr int kNeedsEngineExit = 75, kOtherStartExit = 76;
// A shared child takes no further run after this much CPU time, so limits on its process still apply to one run.
constexpr std::clock_t kSharedTime = CLOCKS_PER_SEC / 10;

int socket_to_parent = -1;
bool is_copy_of_start = false;  // see share_start()

void (*launch_observer)(const LaunchProgress&) = nullptr;
LaunchProgress launch_progress;

// Blocks until a child writes, a signal arrives or the observer is due.
void wait_for_any(std::vector<pollfd>& pipes) {
  constexpr int kObserveEveryMs = 100;
  if (launch_observer != nullptr) launch_observer(launch_progress);
  ::poll(pipes.data(), pipes.size(), launch_observer != nullptr ? kObserveEveryMs : -1);
}

// Writes the result as one line. The line is ended only if a process then waits for the number of another run.
[[noreturn]] void run_child(JsonBody body, int socket, const JsonBodyOf* more) {
  launch_observer = nullptr;
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  socket_to_parent = socket;
  // A file that may not grow any more is an error of its writer.
  std::signal(SIGXFSZ, SIG_IGN);
  Platform::avoid_engine(more == nullptr ? nullptr : +[] { ::_exit(kNeedsEngineExit); });
  for (std::size_t number = 0;; body = (*more)(number)) {
    auto result = carry_out(body);
    Json json;
    json[result ? "result" : "error"] = result ? *std::move(result) : Json(result.error());
    const bool goes_on = more != nullptr && result && std::clock() < kSharedTime;
    const bool told = std::fflush(stdout) == 0;
    const bool sent = write_all(socket, dump_json(json) + (goes_on || is_copy_of_start ? "\n" : ""));
    if (goes_on && ::recv(socket, &number, sizeof number, MSG_WAITALL) == sizeof number) continue;
    if (write_profile != nullptr) write_profile();
    if (write_clang_profile != nullptr) write_clang_profile();
    // No destructors and no second flush of what the parent had buffered.
    ::_exit(told && sent ? 0 : 1);
  }
}

tl::expected<Json, RunError> understand(const std::string& text, int status) {
  if (WIFSIGNALED(status)) {
    const int signal = WTERMSIG(status);
    if (signal == SIGPIPE)
      return tl::unexpected(RunError{RunError::Kind::output_closed, "the output was closed", signal});
    if (signal == SIGXCPU) return tl::unexpected(stopped("the run exceeded its CPU time limit", signal));
    if (is_own_fault(signal))
      return tl::unexpected(
          died(fmt::format("the run was killed by signal {} ({})", signal, ::strsignal(signal)), signal));
    return tl::unexpected(
        stopped(fmt::format("the run was terminated externally by signal {} ({}){}", signal, ::strsignal(signal),
                            signal == SIGKILL ? ": by a user or by the out-of-memory killer" : ""),
                signal));
  }
  Json json = parse_json(text);
  if (json.is_discarded() || !json.is_object())
    return tl::unexpected(died(fmt::format("the run aborted with exit code {}", WEXITSTATUS(status))));
  if (json.contains("error")) return tl::unexpected(RunError{RunError::Kind::input, json["error"].get<std::string>()});
  return std::move(json["result"]);
}

int wait_for(pid_t child) {
  int status = 0;
  while (::waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

// The parent only knows this process, so it ends in the same way as its copy.
[[noreturn]] void end_like(int status) {
  if (WIFSIGNALED(status)) {
    const rlimit no_core{};
    ::setrlimit(RLIMIT_CORE, &no_core);
    std::signal(WTERMSIG(status), SIG_DFL);
    std::raise(WTERMSIG(status));
  }
  ::_exit(WEXITSTATUS(status));
}

// A run in a child process, and what it has written so far.
struct Running {
  pid_t child = -1;
  int pipe = -1;
  std::string text;
  bool has_turn = false;

  bool is_waiting() const { return text.ends_with('\n'); }
  void kill() {
    ::kill(child, SIGKILL);
    wait();
  }
  // Blocks until the child has ended; its output must have been read.
  int wait() {
    ::close(pipe);
    return wait_for(child);
  }
};

tl::expected<Running, RunError> start(const JsonBody& body, const JsonBodyOf* more = nullptr) {
  if (more == nullptr) simgrid_module();  // once for all children, which report a failure
  std::fflush(nullptr);
  int pipe[2];
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pipe) != 0)
    return tl::unexpected(stopped(fmt::format("cannot create a pipe for the run: {}", std::strerror(errno))));
  const pid_t child = ::fork();
  if (child < 0) {
    const std::string why = std::strerror(errno);
    ::close(pipe[0]);
    ::close(pipe[1]);
    return tl::unexpected(stopped("cannot start a process for the run: " + why));
  }
  if (child == 0) {
    ::close(pipe[0]);
    run_child(body, pipe[1], more);
  }
  ::close(pipe[1]);
  return Running{child, pipe[0], {}};
}

// True when there is nothing more to come.
bool read_some(Running& running) {
  char block[1 << 16];
  const ssize_t count = ::read(running.pipe, block, sizeof block);
  if (count < 0 && errno == EINTR) return false;
  if (count <= 0) return true;
  running.text.append(block, static_cast<std::size_t>(count));
  return running.is_waiting();
}

// The children of launch_all.
class Children {
 public:
  using Outcomes = std::map<std::size_t, tl::expected<Json, RunError>>;

  Children(const JsonBodyOf& body_of, Processes processes) : body_of_(body_of), processes_(processes) {}
  Children(const Children&) = delete;
  Children& operator=(const Children&) = delete;
  ~Children() {
    for (auto& [number, one] : running_) one.kill();
    for (Running& one : waiting_) one.kill();
  }

  std::size_t running() const { return running_.size(); }

  void begin(std::size_t number, Outcomes& over) {
    for (; !waiting_.empty(); waiting_.pop_back()) {
      Running& one = waiting_.back();
      if (processes_ != Processes::one_each &&
          ::send(one.pipe, &number, sizeof number, MSG_NOSIGNAL) == sizeof number) {
        running_.emplace(number, Running{one.child, one.pipe, {}});
        return waiting_.pop_back();
      }
      one.kill();
    }
    if (auto one = start(body_of_(number), processes_ == Processes::shared ? &body_of_ : nullptr))
      running_.emplace(number, *std::move(one));
    else
      over.emplace(number, tl::unexpected(one.error()));
  }

  // A child that has died is reported by collect().
  void give_turn(std::size_t number, const Json& earlier) {
    const auto one = running_.find(number);
    if (one == running_.end() || std::exchange(one->second.has_turn, true)) return;
    std::fflush(stdout);
    write_all(one->second.pipe, dump_json(earlier) + "\n");
  }

  void collect(Outcomes& over) {
    std::vector<pollfd> pipes;
    std::vector<std::size_t> numbers;
    for (const auto& [number, one] : running_) {
      pipes.push_back({one.pipe, POLLIN, 0});
      numbers.push_back(number);
    }
    if (!pipes.empty()) wait_for_any(pipes);
    for (std::size_t at = 0; at < pipes.size(); ++at) {
      if (pipes[at].revents == 0 || !read_some(running_.at(numbers[at]))) continue;
      Running one = std::move(running_.extract(numbers[at]).mapped());
      const int status = one.is_waiting() ? 0 : one.wait();
      if (const int code = WIFEXITED(status) ? WEXITSTATUS(status) : 0;
          code == kNeedsEngineExit || code == kOtherStartExit) {
        if (code == kNeedsEngineExit) processes_ = Processes::one_each;
        begin(numbers[at], over);
        continue;
      }
      over.emplace(numbers[at], understand(one.text, status));
      if (one.is_waiting()) waiting_.push_back(std::move(one));
    }
  }

 private:
  const JsonBodyOf& body_of_;
  Processes processes_;
  std::map<std::size_t, Running> running_;
  std::vector<Running> waiting_;  // for another run
};

}  // namespace

std::size_t share_start(std::size_t own, const std::function<bool(std::size_t number)>& has_same_start) {
  ORRERY_CHECK(socket_to_parent >= 0 && !is_copy_of_start, "a body that shares its start once");
  for (std::size_t number = own;;) {
    const pid_t copy = ::fork();
    // Without room for a copy, this process finishes the run itself.
    if (copy < 0) return number;
    if (copy == 0) {
      ::prctl(PR_SET_PDEATHSIG, SIGKILL);
      is_copy_of_start = true;
      return number;
    }
    if (const int status = wait_for(copy); status != 0) end_like(status);
    if (::recv(socket_to_parent, &number, sizeof number, MSG_WAITALL) != sizeof number) ::_exit(0);
    if (!has_same_start(number)) ::_exit(kOtherStartExit);
  }
}

Json await_turn_json() {
  Running parent{-1, socket_to_parent, {}};
  while (!read_some(parent)) {
  }
  if (!parent.is_waiting()) ::_exit(1);  // the parent has ended
  return parse_json(parent.text);
}

void observe_launches(void (*observer)(const LaunchProgress&)) { launch_observer = observer; }

tl::expected<Json, RunError> launch_json(const JsonBody& body) {
  tl::expected<Json, RunError> outcome;
  const auto keep = [&](std::size_t, tl::expected<Json, RunError> result) {
    outcome = std::move(result);
    return true;
  };
  launch_all_json(1, [&](std::size_t) { return body; }, keep, {});
  return outcome;
}

unsigned available_processors() {
  // The kernel refuses a mask that is smaller than its own; this one holds 16,384 processors.
  cpu_set_t allowed[16];
  if (::sched_getaffinity(0, sizeof allowed, allowed) != 0) return 1;
  return static_cast<unsigned>(CPU_COUNT_S(sizeof allowed, allowed));
}

void launch_all_json(std::size_t count, const JsonBodyOf& body_of, const TellResult<Json>& tell,
                     const LaunchOptions& options) {
  const auto [jobs, telling, is_cancelled, processes, turn] = options;
  ++launch_progress.launches;
  launch_progress.started += count;
  Children children(body_of, processes);
  Children::Outcomes over;  // those that wait for an earlier one
  std::size_t started = 0;
  std::size_t told = 0;
  bool goes_on = true;
  while (goes_on && told < count) {
    for (; started < count && children.running() < jobs; ++started) children.begin(started, over);
    if (telling == Telling::in_turns) children.give_turn(told, *turn);
    if (!over.contains(told)) children.collect(over);
    goes_on = is_cancelled == nullptr || !is_cancelled();
    for (auto next = over.begin();
         goes_on && next != over.end() && (telling == Telling::at_once || next->first == told); ++told) {
      ++launch_progress.done;
      goes_on = tell(next->first, std::move(next->second));
      next = over.erase(next);
    }
  }
}

}  // namespace orrery
