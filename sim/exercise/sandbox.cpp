#include "exercise/sandbox.h"

#include <fcntl.h>
#include <seccomp.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <memory>
#include <string_view>

#include <fmt/format.h>

#include "experiment/report/report.h"
#include "input/installation.h"
#include "kit/program_binding.h"

namespace orrery::exercise {

namespace {

// 512 MiB of address space. The CPU limit is a backstop: a run counts its programs' CPU time itself.
constexpr std::string_view kResourceLimits = "ulimit -v 524288; ulimit -t 150; ulimit -n 64; ulimit -c 0;";

// RLIMIT_NPROC does not apply to root, so new processes and threads are refused instead. The other calls would
// allocate memory outside the address space, or keep state in the kernel from one process to the next.
constexpr const char* kRefusedCalls[] = {"clone",  "clone3",  "fork",        "vfork",        "unshare",
                                         "shmget", "msgget",  "semget",      "mq_open",      "memfd_create",
                                         "keyctl", "add_key", "request_key", "memfd_secret", "io_uring_setup",
                                         "socket", "bpf",     "userfaultfd", "ptrace",       "perf_event_open"};

bool write_filter(const std::filesystem::path& path) {
  const std::unique_ptr<void, void (*)(void*)> filter(seccomp_init(SCMP_ACT_ALLOW), seccomp_release);
  if (!filter) return false;
  for (const char* name : kRefusedCalls) {
    const int call = seccomp_syscall_resolve_name(name);
    // A negative number is a call that this architecture lacks.
    if (call >= 0 && seccomp_rule_add(filter.get(), SCMP_ACT_ERRNO(EPERM), call, 0) != 0) return false;
  }
  const int file = open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
  if (file < 0) return false;
  const bool is_written = seccomp_export_bpf(filter.get(), file) == 0;
  return close(file) == 0 && is_written;
}

CommandLine sandbox_options() {
  CommandLine options{"--unshare-all", "--die-with-parent", "--new-session", "--as-pid-1", "--cap-drop",
                      "ALL",           "--hostname",        "sandbox",       "--clearenv"};
  for (const std::string_view assignment : kProgramEnvironment) {
    const std::size_t equals = assignment.find('=');
    options.insert(options.end(),
                   {"--setenv", std::string(assignment.substr(0, equals)), std::string(assignment.substr(equals + 1))});
  }
  const auto share = [&](const std::filesystem::path& path) {
    options.insert(options.end(), {"--ro-bind-try", path.string(), path.string()});
  };
  for (const char* libraries : {"/usr/lib", "/usr/lib64", "/lib", "/lib64"}) share(libraries);
  if (const auto& python = python_interpreter()) {
    share(*python);
    share(python->parent_path().parent_path() / "lib");
  }
  share(std::filesystem::absolute(python_library()));
  for (const char* device : {"/dev/null", "/dev/urandom"})
    options.insert(options.end(), {"--dev-bind", device, device});
  return options;
}

// The first line that the command prints if it fails; empty if it succeeds.
std::string trial_error(const CommandLine& command) {
  std::string line = "exec 2>&1 </dev/null;";
  for (const std::string& word : command) line += " " + experiment::shell_word(word);
  std::FILE* pipe = popen(line.c_str(), "r");
  if (pipe == nullptr) return "cannot start a shell";
  std::string printed(1000, '\0');
  printed.resize(std::fread(printed.data(), 1, printed.size(), pipe));
  if (pclose(pipe) == 0) return {};
  return printed.empty() ? "bwrap failed" : printed.substr(0, printed.find('\n'));
}

}  // namespace

tl::expected<Sandbox, std::string> Sandbox::create() {
  Sandbox sandbox;
  const auto filter = sandbox.scratch_.file("filter.bpf");
  if (!filter) return tl::unexpected(filter.error());
  if (!write_filter(*filter)) return tl::unexpected(std::string("cannot compile the system-call filter"));
  sandbox.filter_ = *filter;
  sandbox.options_ = sandbox_options();
  const auto& python = python_interpreter();
  CommandLine trial{"/bin/true"};
  if (python)
    trial = {python->string(), "-S", "-c", "pass"};
  else
    sandbox.options_.insert(sandbox.options_.end(), {"--ro-bind", "/bin/true", "/bin/true"});
  // The host's bubblewrap comes first: a system may allow namespaces only to that one.
  std::string error = trial_error(sandbox.wrap(trial, filter->parent_path()));
  const std::filesystem::path bundled = tools_program().replace_filename("bwrap");  // in the portable archive
  if (std::error_code ignored; !error.empty() && std::filesystem::exists(bundled, ignored)) {
    sandbox.bubblewrap_ = bundled;
    error = trial_error(sandbox.wrap(trial, filter->parent_path()));
  }
  if (!error.empty()) return tl::unexpected(std::move(error));
  return sandbox;
}

CommandLine Sandbox::wrap(const CommandLine& command, const std::filesystem::path& folder) const {
  const bool is_confined = !filter_.empty();
  CommandLine wrapped{"/bin/sh", "-c", fmt::format("{} exec \"$@\"{}", kResourceLimits, is_confined ? " 9<\"$0\"" : ""),
                      is_confined ? filter_.string() : "sh"};
  const std::string outside = folder.string();
  if (is_confined) {
    wrapped.push_back(bubblewrap_);
    wrapped.insert(wrapped.end(), options_.begin(), options_.end());
    wrapped.insert(wrapped.end(), {"--ro-bind", outside, kSubmissionFolder, "--chdir", kSubmissionFolder,
                                   "--remount-ro", "/", "--seccomp", "9", "--"});
  }
  for (const std::string& word : command)
    wrapped.push_back(is_confined && word.starts_with(outside) ? kSubmissionFolder + word.substr(outside.size())
                                                               : word);
  return wrapped;
}

}  // namespace orrery::exercise
