// What happens when a signal ends the process: temporary files are removed, or the work first comes to an orderly stop.
#pragma once

#include <csignal>
#include <filesystem>
#include <string_view>

namespace orrery::output {

// Until keep_on_signal(), SIGINT, SIGTERM, SIGHUP and SIGPIPE remove this file or folder before they end the process.
// The path must be absolute. A forked child removes nothing. A signal that is ignored or has another handler stays so.
void remove_on_signal(const std::filesystem::path& path);
void keep_on_signal(const std::filesystem::path& path);
// Removes those paths, and ends the process without running destructors.
[[noreturn]] void exit_at_once(int code);
// The path gets this suffix while it is being removed.
inline constexpr std::string_view kRemovedSuffix = ".removed";

// While it lives, those signals wait. For a few steps that must not be separated.
class BlockedSignals {
 public:
  BlockedSignals();
  BlockedSignals(const BlockedSignals&) = delete;
  BlockedSignals& operator=(const BlockedSignals&) = delete;
  ~BlockedSignals();

 private:
  sigset_t before_ = {};
};

// While it lives, SIGINT and SIGTERM only make is_interrupted() true. A second one ends the process.
class DeferredSignals {
 public:
  DeferredSignals();
  DeferredSignals(const DeferredSignals&) = delete;
  DeferredSignals& operator=(const DeferredSignals&) = delete;
  ~DeferredSignals();
};
bool is_interrupted();
// Ends the process with the deferred signal, if there was one.
void raise_deferred_signal();

}  // namespace orrery::output
