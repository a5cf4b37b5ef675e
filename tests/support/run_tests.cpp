#include "support/run_tests.h"

#include <cstdio>
#include <cstdlib>

#define CATCH_CONFIG_RUNNER
#include <catch2/catch.hpp>

namespace {

#if CATCH_VERSION_MAJOR >= 3
using Listener = Catch::EventListenerBase;
#else
using Listener = Catch::TestEventListenerBase;
#endif

bool has_empty_case = false;

// Catch2's own warning also rejects a section that only prepares the assertions after it.
struct EmptyCaseListener final : Listener {
  using Listener::Listener;
  void testCaseEnded(const Catch::TestCaseStats& stats) override {
    has_empty_case = has_empty_case || stats.totals.assertions.total() == 0;
  }
};

}  // namespace

CATCH_REGISTER_LISTENER(EmptyCaseListener)

int orrery::test::run_tests(int argc, char** argv) {
  // A search must not take its runs from another test, or leave them in the user's cache.
  ::setenv("ORRERY_REUSE", "0", 1);
  const int code = Catch::Session().run(argc, argv);
  // A case that rewrites its golden file compares nothing.
  if (code != 0 || !has_empty_case || std::getenv("ORRERY_UPDATE_GOLDENS") != nullptr) return code;
  std::fputs("FAILED: a test case ended without an assertion\n", stderr);
  return 1;
}
