#include "teaching/exercise/sandbox.h"

#include <fcntl.h>
#include <seccomp.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <fstream>
#include <memory>
#include <span>
#include <sstream>

#include <fmt/format.h>

#include "base/input/installation.h"
#include "parts/kit/program_binding.h"
#include "study/experiment/trial.h"
#include "teaching/exercise/jail.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

// 512 MiB of address space. The CPU limit is a backstop: a run counts its programs' CPU time itself.
constexpr std::string_view kResourceLimits = "ulimit -v 524288; ulimit -t 150; ulimit -n 64; ulimit -c 0;";

// RLIMIT_NPROC does not apply to root, so new processes and threads are refused instead. The other calls would
// allocate memory outside the address space, or keep state in the kernel from one process to the next.
constexpr const char* kRefusedCalls[] = {"clone",  "clone3",  "fork",        "vfork",        "unshare",
                                         "shmget", "msgget",  "semget",      "mq_open",      "memfd_create",
                                         "keyctl", "add_key", "request_key", "memfd_secret", "io_uring_setup",
                                         "socket", "bpf",     "userfaultfd", "ptrace",       "perf_event_open"};
// Without namespaces, these would reach other processes.
constexpr const char* kRefusedInJail[] = {"kill",
                                          "tkill",
                                          "rt_sigqueueinfo",
                                          "rt_tgsigqueueinfo",
                                          "pidfd_open",
                                          "process_vm_readv",
                                          "process_vm_writev",
                                          "socketpair",
                                          "shmat",
                                          "msgsnd",
                                          "msgrcv",
                                          "semop",
                                          "semtimedop"};

constexpr std::string_view kAppArmorAdvice =
    "On Ubuntu 24.04, AppArmor allows user namespaces only to programs with a profile. To give bubblewrap one:\n"
    "  sudo apt install bubblewrap apparmor-profiles\n"
    "  sudo cp /usr/share/apparmor/extra-profiles/bwrap-userns-restrict /etc/apparmor.d/\n"
    "  sudo apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict";

// Null if it cannot be made.
using Filter = std::unique_ptr<void, void (*)(void*)>;
Filter make_filter(std::span<const char* const> more_calls) {
  Filter filter(seccomp_init(SCMP_ACT_ALLOW), seccomp_release);
  for (const auto calls : {std::span<const char* const>(kRefusedCalls), more_calls})
    for (const char* name : calls) {
      const int call = seccomp_syscall_resolve_name(name);
      // A negative number is a call that this architecture lacks.
      if (filter && call >= 0 && seccomp_rule_add(filter.get(), SCMP_ACT_ERRNO(EPERM), call, 0) != 0) filter.reset();
    }
  return filter;
}

// libseccomp hides the reason of a failed write unless it is asked for the system's own codes.
void write_filter(const fs::path& path) {
  const Filter filter = make_filter({});
  const int file = filter ? open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600) : -1;
  int error = filter ? errno : ENOTSUP;
  if (file >= 0) {
    seccomp_attr_set(filter.get(), SCMP_FLTATR_API_SYSRAWRC, 1);
    error = -seccomp_export_bpf(filter.get(), file);
    if (close(file) != 0) error = errno;
  }
  if (error != 0) throw fs::filesystem_error("write", path, {error, std::generic_category()});
}

// The interpreter and its standard library, which can be far apart. A virtual environment that has a copy of the
// interpreter finds the library through its pyvenv.cfg.
std::vector<fs::path> python_paths(const fs::path& python) {
  if (python.empty()) return {"/bin/true"};
  std::vector<fs::path> paths{python, python.parent_path().parent_path() / "pyvenv.cfg"};
  std::istringstream lines(
      command_output({python, "-I", "-S", "-c", "import sys; print(*sys.path, sep=chr(10))"}).text);
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with('/')) paths.emplace_back(line);
  return paths;
}

// Compiling orrery.py would take a third of each start of a node.
fs::path compiled_library(const fs::path& folder) {
  const fs::path compiled = folder / "orrery.pyc";
  const char* const compile = "import py_compile, sys; py_compile.compile(*sys.argv[1:], doraise=True)";
  const auto& python = python_interpreter();
  return python && command_output({*python, "-I", "-S", "-B", "-c", compile, python_library(), compiled}).has_succeeded
             ? compiled
             : fs::absolute(python_library());
}

// Without /proc, the dynamic loader needs to be told where the interpreter is.
CommandLine sandbox_environment(const fs::path& python) {
  CommandLine variables(std::begin(kProgramEnvironment), std::end(kProgramEnvironment));
  if (!python.empty()) variables.push_back("LD_ORIGIN_PATH=" + python.parent_path().string());
  return variables;
}

CommandLine bubblewrap_command(const fs::path& python, std::vector<fs::path> shared, const fs::path& folder) {
  CommandLine command{"bwrap",      "--unshare-all", "--die-with-parent", "--new-session", "--as-pid-1",
                      "--cap-drop", "ALL",           "--hostname",        "sandbox",       "--clearenv"};
  for (const std::string& assignment : sandbox_environment(python)) {
    const std::size_t equals = assignment.find('=');
    command.insert(command.end(), {"--setenv", assignment.substr(0, equals), assignment.substr(equals + 1)});
  }
  // conda keeps the shared libraries of Python's modules beside the standard library.
  for (fs::path& path : shared)
    if (std::error_code error; fs::exists(path / "os.py", error)) path = path.parent_path();
  shared.insert(shared.begin(),
                {"/usr/lib", "/usr/lib64", "/lib", "/lib64", python.parent_path().parent_path() / "lib"});
  for (const fs::path& path : shared)
    if (path.is_absolute()) command.insert(command.end(), {"--ro-bind-try", path, path});
  for (const char* device : {"/dev/null", "/dev/urandom"})
    command.insert(command.end(), {"--dev-bind", device, device});
  command.insert(command.end(), {"--ro-bind", folder, kSubmissionFolder, "--chdir", kSubmissionFolder, "--remount-ro",
                                 "/", "--seccomp", "9", "--"});
  return command;
}

// AppArmor lets bubblewrap create the namespace, and refuses what it then does there.
bool is_apparmor(const std::string& error) {
  return error.find("RTM_NEWADDR") != std::string::npos ||
         error.find("uid map: Permission denied") != std::string::npos ||
         std::ifstream("/proc/sys/kernel/apparmor_restrict_unprivileged_userns").get() == '1';
}

}  // namespace

tl::expected<Sandbox, std::string> Sandbox::create(bool is_wanted) try {
  Sandbox sandbox;
  const auto root = sandbox.scratch_.file("root");
  if (!root) return tl::unexpected(root.error());
  sandbox.root_ = *root;
  sandbox.library_ = compiled_library(root->parent_path());
  if (!is_wanted) return sandbox;
  create_public_folders(sandbox.folder());
  sandbox.filter_ = root->parent_path() / "filter.bpf";
  write_filter(sandbox.filter_);
  if (const auto& python = python_interpreter()) sandbox.python_ = fs::canonical(*python);
  std::vector<fs::path> paths = python_paths(sandbox.python_);
  paths.push_back(sandbox.library_);

  // The host's bubblewrap comes first: a system may allow namespaces only to that one.
  CommandLine command = bubblewrap_command(sandbox.python_, paths, sandbox.folder());
  auto tried = sandbox.try_out(Kind::bubblewrap, command);
  command.front() = tools_program().replace_filename("bwrap");  // in the portable archive
  if (!tried && fs::exists(command.front())) tried = sandbox.try_out(Kind::bubblewrap, command);
  if (tried) return sandbox;

  std::string error = tried.error();
  const std::string advice = is_apparmor(error) ? fmt::format("\n{}", kAppArmorAdvice) : "";
  if (::geteuid() == 0) {
    tried = build_jail(*root, paths).and_then([&] {
      return sandbox.try_out(Kind::jail, {tools_program(), std::string(kInJailOption), *root});
    });
    sandbox.note_ = fmt::format(
        "bubblewrap does not work here ({}), so submissions run as a separate user in a chroot.{}", error, advice);
    if (tried) return sandbox;
    error += "; as a separate user: " + tried.error();
  }
  return tl::unexpected(
      fmt::format("no sandbox is available ({}). Install the package bubblewrap and allow user namespaces; in a "
                  "container, grade as "
                  "root; or add --no-sandbox if you trust every submission.{}",
                  error, advice));
} catch (const fs::filesystem_error& error) {
  return tl::unexpected(
      fmt::format("cannot prepare the sandbox: {}: {}", error.path1().string(), error.code().message()));
}

tl::expected<void, std::string> Sandbox::try_out(Kind kind, CommandLine prefix) {
  kind_ = kind;
  prefix_ = std::move(prefix);
  return check();
}

tl::expected<void, std::string> Sandbox::check() const {
  if (std::error_code error; !fs::exists(library_, error)) return tl::unexpected(library_.string() + " is missing");
  const auto& python = python_interpreter();
  // With the modules that orrery.py loads, so that a broken installation does not count against the students.
  const CommandOutput trial = command_output(
      wrap(!python ? CommandLine{"/bin/true"} : CommandLine{*python, "-S", "-B", "-c", "import json, random"}));
  if (trial.has_succeeded) return {};
  return tl::unexpected(trial.first_line());
}

CommandLine Sandbox::wrap(const CommandLine& command) const {
  const bool reads_filter = kind_ == Kind::bubblewrap;
  CommandLine wrapped{"/bin/sh", "-c",
                      fmt::format("{} exec \"$@\"{}", kResourceLimits, reads_filter ? " 9<\"$0\"" : ""),
                      reads_filter ? filter_.string() : "sh"};
  wrapped.insert(wrapped.end(), prefix_.begin(), prefix_.end());
  for (std::string word : command) {
    if (kind_ != Kind::none && word.starts_with(folder().native())) word.erase(0, root_.native().size());
    if (!python_.empty() && word == python_interpreter()->native()) word = python_;
    if (word == python_library().native()) word = library_;
    wrapped.push_back(std::move(word));
  }
  return wrapped;
}

void limit_this_process() { experiment::apply_limits({.processor_seconds = 30, .memory = std::int64_t{2} << 30U}); }

int execute_in_jail(const char* root, char** command) {
  CommandLine variables = sandbox_environment(command[0]);
  std::vector<char*> environment;
  for (std::string& variable : variables) environment.push_back(variable.data());
  environment.push_back(nullptr);
  const Filter filter = make_filter(kRefusedInJail);
  if (filter && enter_jail(root) && ::chdir(kSubmissionFolder) == 0 && seccomp_load(filter.get()) == 0)
    ::execve(command[0], command, environment.data());
  std::perror(command[0]);
  return 127;
}

}  // namespace orrery::exercise
