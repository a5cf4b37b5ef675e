#include "base/core/check.h"

#include <cstdio>
#include <cstdlib>

#include "base/core/recoverable_checks.h"
#include "base/text/safe_text.h"

namespace orrery {

namespace {
constexpr int kExitBug = 3;  // the exit code that every command gives for a bug in Orrery
thread_local int recoverable_scopes = 0;
}  // namespace

RecoverableChecks::RecoverableChecks() { ++recoverable_scopes; }
RecoverableChecks::~RecoverableChecks() { --recoverable_scopes; }

void check_failed(std::string_view expected, const char* file, int line) {
  if (recoverable_scopes > 0) throw FailedCheck(std::string(expected));
  std::fflush(stdout);
  std::fprintf(stderr, "orrery: bug: expected %s (%s:%d)\n", terminal_text(expected).c_str(), file, line);
  std::fflush(stderr);
  std::quick_exit(kExitBug);
}

}  // namespace orrery
