#include "base/output/interrupt.h"

#include <dirent.h>
#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cstdio>
#include <cstring>
#include <map>
#include <string>

namespace orrery::output {

namespace {

constexpr int kEndingSignals[] = {SIGINT, SIGTERM, SIGHUP, SIGPIPE};

std::atomic<pid_t> handling_process = 0;
std::atomic<int> deferrals = 0, deferred_signal = 0;

// The paths to remove, each with the name that it gets first. The handler may run on any thread, so it takes the same
// lock as the functions that change them; those block the signals on their own thread.
std::atomic_flag paths_lock;
std::map<std::string, std::string>* doomed_paths = nullptr;

void lock_paths() {
  while (paths_lock.test_and_set(std::memory_order_acquire)) {
  }
}

// Like std::filesystem::remove_all, but without allocating, which a signal handler must not do.
void remove_tree(int parent, const char* name) {
  if (::unlinkat(parent, name, 0) == 0) return;
  const int folder = ::openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (folder < 0) return;
  alignas(dirent64) std::array<char, 2048> block{};
  for (ssize_t size = 0; (size = ::getdents64(folder, reinterpret_cast<dirent64*>(block.data()), block.size())) > 0;)
    for (ssize_t at = 0; at < size;) {
      const auto* entry = reinterpret_cast<const dirent64*>(block.data() + at);
      if (std::strcmp(entry->d_name, ".") != 0 && std::strcmp(entry->d_name, "..") != 0)
        remove_tree(folder, entry->d_name);
      at += entry->d_reclen;
    }
  ::close(folder);
  ::unlinkat(parent, name, AT_REMOVEDIR);
}

// It keeps the lock, because the process is about to end.
void remove_doomed_paths() {
  if (::getpid() != handling_process) return;
  lock_paths();
  // Child processes may still be creating files there. After the rename they cannot.
  if (doomed_paths != nullptr)
    for (const auto& [path, renamed] : *doomed_paths)
      remove_tree(AT_FDCWD, (std::rename(path.c_str(), renamed.c_str()) == 0 ? renamed : path).c_str());
}

void end_by(int signal) {
  remove_doomed_paths();
  std::signal(signal, SIG_DFL);
  std::raise(signal);
  sigset_t only;
  ::sigemptyset(&only);
  ::sigaddset(&only, signal);
  ::pthread_sigmask(SIG_UNBLOCK, &only, nullptr);
}

void on_ending_signal(int signal) {
  const bool may_wait = deferrals > 0 && (signal == SIGINT || signal == SIGTERM) && ::getpid() == handling_process;
  if (may_wait && deferred_signal == 0)
    deferred_signal = signal;
  else
    end_by(signal);
}

sigset_t ending_signals() {
  sigset_t signals;
  ::sigemptyset(&signals);
  for (const int signal : kEndingSignals) ::sigaddset(&signals, signal);
  return signals;
}

void handle(int signal) {
  struct sigaction action = {};
  action.sa_handler = on_ending_signal;
  action.sa_mask = ending_signals();
  action.sa_flags = SA_RESTART;
  ::sigaction(signal, &action, nullptr);
}

// Also makes this process the one that removes the paths: a forked child starts without those of its parent.
template <class Change>
void change_paths(const Change& change) {
  const BlockedSignals blocked;
  lock_paths();
  // Never destroyed, because a signal may arrive while the process exits.
  if (doomed_paths == nullptr) doomed_paths = new std::map<std::string, std::string>;
  if (handling_process.exchange(::getpid()) != ::getpid()) doomed_paths->clear();
  change(*doomed_paths);
  paths_lock.clear(std::memory_order_release);
}

}  // namespace

void remove_on_signal(const std::filesystem::path& path) {
  change_paths([&](auto& paths) { paths.emplace(path.string(), path.string().append(kRemovedSuffix)); });
  for (const int signal : kEndingSignals)
    if (struct sigaction now = {}; ::sigaction(signal, nullptr, &now) == 0 && now.sa_handler == SIG_DFL) handle(signal);
}

void keep_on_signal(const std::filesystem::path& path) {
  change_paths([&](auto& paths) { paths.erase(path.string()); });
}

void exit_at_once(int code) {
  const BlockedSignals blocked;
  remove_doomed_paths();
  ::_exit(code);
}

BlockedSignals::BlockedSignals() {
  const sigset_t signals = ending_signals();
  ::pthread_sigmask(SIG_BLOCK, &signals, &before_);
}

BlockedSignals::~BlockedSignals() { ::pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

DeferredSignals::DeferredSignals() {
  change_paths([](auto&) { ++deferrals; });
  handle(SIGINT);
  handle(SIGTERM);
}

DeferredSignals::~DeferredSignals() { --deferrals; }

bool is_interrupted() { return deferred_signal != 0; }

void raise_deferred_signal() {
  const BlockedSignals blocked;
  if (is_interrupted()) end_by(deferred_signal);
}

}  // namespace orrery::output
