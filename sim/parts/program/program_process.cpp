#include "parts/program/program_process.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/program/process_tree.h"

namespace orrery::program {

namespace {

constexpr std::chrono::milliseconds kCheckEvery(200);
// A library may use this time to report where the program is.
constexpr double kGraceCpuSeconds = 1;
// Time during which the program waits for a processor is not idle, so the load of the machine does not count.
constexpr std::chrono::seconds kMaxIdle(10), kMaxWait(600);
constexpr int kCannotExecute = 127;

std::vector<char*> c_strings(std::vector<std::string>& texts) {
  std::vector<char*> pointers(texts.size() + 1, nullptr);
  std::ranges::transform(texts, pointers.begin(), [](std::string& text) { return text.data(); });
  return pointers;
}

// Python's own variables would change how a program behaves from one user to the next.
std::vector<std::string> program_environment() {
  std::vector<std::string> variables(std::begin(kProgramEnvironment), std::end(kProgramEnvironment));
  for (char** variable = environ; *variable != nullptr; ++variable)
    if (!std::string_view(*variable).starts_with("PYTHON")) variables.emplace_back(*variable);
  return variables;
}

// It shares the memory of its parent until exec, so it must not allocate.
[[noreturn]] void become_program(const int (&streams)[3], char** arguments, char** environment) {
  ::setsid();
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  const rlimit no_core{0, 0};
  ::setrlimit(RLIMIT_CORE, &no_core);
  for (int stream = 0; stream < 3; ++stream) ::dup2(streams[stream], stream);
  ::closefrom(3);
  ::execvpe(arguments[0], arguments, environment);
  const char* const reason = ::strerrordesc_np(errno);
  [[maybe_unused]] const ssize_t ignored = ::write(STDERR_FILENO, reason, std::strlen(reason));
  ::_exit(kCannotExecute);
}

// Grading starts hundreds of processes, and fork() would copy the run's page tables for each. posix_spawn() cannot set
// the signal for the parent's death.
[[gnu::noinline]] pid_t start_program(const int (&streams)[3], char** arguments, char** environment) {
  const pid_t id = ::vfork();                                    // NOLINT(*vfork,bugprone-unsafe-functions)
  if (id == 0) become_program(streams, arguments, environment);  // NOLINT(clang-analyzer-unix.Vfork)
  return id;
}

// Appends what is available, up to a little more than the limit of a step. Closes the descriptor at its end.
void read_available(int& descriptor, std::string& text) {
  char block[1 << 16];
  while (descriptor >= 0 && text.size() <= kMaxStepBytes) {
    const ssize_t count = ::read(descriptor, block, sizeof block);
    if (count == 0) ::close(std::exchange(descriptor, -1));
    if (count > 0) text.append(block, static_cast<std::size_t>(count));
    if (count < static_cast<ssize_t>(sizeof block)) return;
  }
}

}  // namespace

Process::Process(const BoundProgram& program, double& cpu_spent) : program_(program), cpu_spent_(cpu_spent) {
  std::vector<std::string> command = program.wrap ? program.wrap(program.command) : program.command;
  std::vector<std::string> variables = program_environment();
  std::vector<char*> arguments = c_strings(command), environment = c_strings(variables);
  int output[2] = {-1, -1}, errors[2] = {-1, -1};
  if (::pipe2(input_, O_CLOEXEC) == 0 && ::pipe2(output, O_CLOEXEC) == 0 && ::pipe2(errors, O_CLOEXEC) == 0)
    id_ = start_program({input_[0], output[1], errors[1]}, arguments.data(), environment.data());
  const int error = errno;
  for (const int descriptor : {output[1], errors[1]}) ::close(descriptor);
  if (id_ < 0) {
    for (const int descriptor : {input_[0], input_[1], output[0], errors[0]}) ::close(descriptor);
    throw Mistake{"blocked", fmt::format("the system cannot start another process: {}", std::strerror(error))};
  }
  output_ = output[0];
  errors_ = errors[0];
  for (const int descriptor : {input_[1], output_, errors_}) ::fcntl(descriptor, F_SETFL, O_NONBLOCK);
}

Process::~Process() {
  ::kill(id_, SIGKILL);
  ::kill(-id_, SIGKILL);
  for (const int descriptor : {input_[0], input_[1], output_, errors_}) ::close(descriptor);
  while (::waitpid(id_, nullptr, 0) < 0 && errno == EINTR) {
  }
}

std::string_view Process::exchange(std::string_view line) {
  using Clock = std::chrono::steady_clock;
  answer_.clear();
  printed_before_.swap(printed_);
  printed_.clear();
  if (Clock::now() - sampled_ > std::chrono::seconds(1)) sample_cpu();
  Wait wait;
  for (auto checked = Clock::now();;) {
    if (!line.empty())
      line.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(::write(input_[1], line.data(), line.size()), 0)));
    // In this order: what the program printed before it answered is seen together with the answer.
    pollfd events[] = {{output_, POLLIN, 0}, {errors_, POLLIN, 0}, {line.empty() ? -1 : input_[1], POLLOUT, 0}};
    ::poll(events, std::size(events), output_ < 0 ? 2 : static_cast<int>(kCheckEvery.count()));
    const std::size_t searched = answer_.size();
    if (events[0].revents != 0) read_available(output_, answer_);
    if (events[1].revents != 0) read_available(errors_, printed_);
    const std::size_t end = answer_.find('\n', searched);
    check_step_bytes(printed_.size(), std::min(end, answer_.size()));
    if (end != std::string::npos) {
      if (end + 1 < answer_.size() && answer_.starts_with('['))
        throw Mistake{"output", "the program answered one step with several lines",
                      fmt::format("The second begins {}. Write all actions as one list, and other text to standard "
                                  "error.",
                                  in_quotes(std::string_view(answer_).substr(end + 1)))};
      return std::string_view(answer_).substr(0, end);
    }
    if (output_ < 0) check_exit();
    if (Clock::now() - checked < kCheckEvery) continue;
    check_exit();
    check_limits(wait);
    checked = Clock::now();
  }
}

bool Process::sample_cpu() {
  const ProcessTree tree = process_tree(id_);
  const double more = std::max(tree.cpu_seconds - cpu_seconds_, 0.0);
  cpu_seconds_ += more;
  cpu_spent_ += more;
  sampled_ = std::chrono::steady_clock::now();
  if (cpu_spent_ > program_.cpu_seconds)
    throw Mistake{"endless-loop",
                  fmt::format("the program has used more than {} CPU seconds in this run", program_.cpu_seconds),
                  "Do its handlers take longer and longer, for example by copying all data in each step?"};
  return tree.is_busy || more > 0;
}

void Process::check_limits(Wait& wait) {
  if (!sample_cpu()) ++wait.idle_checks;
  if (wait.checks++ == 0) wait.cpu_at_first_check = cpu_seconds_;
  if (cpu_seconds_ - wait.cpu_at_first_check > kStepCpuSeconds + kGraceCpuSeconds)
    throw Mistake{"endless-loop", fmt::format("a handler is still running after {} CPU seconds", kStepCpuSeconds),
                  "Is there an endless loop? Simulated time and messages advance only when a step ends."};
  if (wait.idle_checks * kCheckEvery > kMaxIdle || wait.checks * kCheckEvery > kMaxWait)
    throw Mistake{"blocked", fmt::format("the program has not answered for {} s of real time", kMaxIdle.count()),
                  "It waits for something outside the simulation, or has not ended and flushed its line of actions."};
}

void Process::check_exit() {
  siginfo_t end{};
  if (::waitid(P_PID, static_cast<id_t>(id_), &end, WEXITED | WNOHANG | WNOWAIT) != 0 || end.si_pid == 0) return;
  read_available(errors_, printed_);
  // A sandbox reports the signal as an exit code.
  if (end.si_status == (end.si_code == CLD_EXITED ? 128 + SIGKILL : SIGKILL))
    throw Mistake{"blocked", "the program was killed by signal 9 (Killed)", "The machine may have run out of memory."};
  constexpr std::size_t kTail = 1000;
  const std::string recent = printed_before_ + printed_;
  const std::string tail = recent.substr(recent.size() - std::min(recent.size(), kTail));
  throw Mistake{"exit",
                end.si_code != CLD_EXITED
                    ? fmt::format("the program was killed by signal {} ({})", end.si_status, ::strsignal(end.si_status))
                : end.si_status == kCannotExecute ? "the program could not be started (exit code 127)"
                                                  : fmt::format("the program exited with code {}", end.si_status),
                fmt::format("A program must keep answering until Orrery ends it.{}{}",
                            tail.empty() ? "" : " Its last output:\n", tail)};
}

}  // namespace orrery::program
