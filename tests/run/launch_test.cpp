#include "run/launch.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <new>
#include <set>
#include <stdexcept>

#include <catch2/catch.hpp>

#include "base/core/check.h"
#include "engine/platform.h"

using namespace orrery;

namespace {

RunResult named(const std::string& scenario) {
  RunResult result;
  result.scenario = scenario;
  return result;
}

// Without the handler that the test program has for it.
void end_by(int signal) {
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

}  // namespace

TEST_CASE("a result comes out of the child as it was, however long it is") {
  const auto result = launch([] {
    RunResult large = named("large");
    large.story.assign(20'000, {Instant(), "server-1", Tone::plain, Weight::story, "a line as long as any other"});
    return tl::expected<RunResult, std::string>(large);
  });
  REQUIRE(result.has_value());
  CHECK(result->scenario == "large");
  CHECK(result->story.size() == 20'000);
}

TEST_CASE("what the child does to its memory is not seen by the parent, run after run") {
  int count = 0;
  for (int i = 0; i < 3; ++i) {
    const auto result = launch([&] { return tl::expected<RunResult, std::string>(named(std::to_string(++count))); });
    REQUIRE(result.has_value());
    CHECK(result->scenario == "1");
  }
  CHECK(count == 0);
}

TEST_CASE("a mistake of the user's comes out as its text") {
  const auto result = launch([] { return tl::expected<RunResult, std::string>(tl::unexpect, "no such host"); });
  REQUIRE_FALSE(result.has_value());
  CHECK(result.error().kind == RunError::Kind::input);
  CHECK(result.error().text == "no such host");
}

TEST_CASE("a child that is killed or breaks off is told apart from one that ended") {
  const auto killed = launch([]() -> tl::expected<RunResult, std::string> {
    end_by(SIGSEGV);
    return tl::unexpected(std::string("not reached"));
  });
  REQUIRE_FALSE(killed.has_value());
  CHECK(killed.error().kind == RunError::Kind::died);
  CHECK(killed.error().text == "the run was killed by signal 11 (Segmentation fault)");

  const auto left = launch([]() -> tl::expected<RunResult, std::string> { std::_Exit(3); });
  REQUIRE_FALSE(left.has_value());
  CHECK(left.error().kind == RunError::Kind::died);
  CHECK(left.error().text == "the run aborted with exit code 3");
}

TEST_CASE("a run that somebody else ends is no bug") {
  for (const int signal : {SIGKILL, SIGTERM, SIGHUP, SIGXCPU}) {
    const auto result = launch([signal]() -> tl::expected<RunResult, std::string> {
      end_by(signal);
      return tl::unexpected(std::string("not reached"));
    });
    REQUIRE_FALSE(result.has_value());
    CHECK(result.error().kind == RunError::Kind::stopped);
  }
}

TEST_CASE("a run that memory does not suffice for is a mistake of the user's, and any other exception a bug") {
  const auto full = launch([]() -> tl::expected<RunResult, std::string> { throw std::bad_alloc(); });
  REQUIRE_FALSE(full.has_value());
  CHECK(full.error().kind == RunError::Kind::input);
  CHECK(full.error().text == "orrery: there is not enough memory for this run\n");
  const auto lost = launch([]() -> tl::expected<RunResult, std::string> { throw std::out_of_range("no such thing"); });
  REQUIRE_FALSE(lost.has_value());
  CHECK(lost.error().kind == RunError::Kind::died);
}

TEST_CASE("a child whose output nobody reads any more is no bug") {
  const auto result = launch([]() -> tl::expected<RunResult, std::string> {
    std::signal(SIGPIPE, SIG_DFL);
    std::raise(SIGPIPE);
    return tl::unexpected(std::string("not reached"));
  });
  REQUIRE_FALSE(result.has_value());
  CHECK(result.error().kind == RunError::Kind::output_closed);
}

TEST_CASE("many runs are told in the order of their numbers, whichever of them is over first", "[slow]") {
  for (const unsigned jobs : {1u, 3u, 20u}) {
    std::vector<std::string> told;
    launch_all(
        10, jobs,
        [](std::size_t number) {
          return [number]() -> tl::expected<RunResult, std::string> {
            RunResult result = named(std::to_string(number));
            // The early ones have the most to hand over.
            result.story.assign(4'000 / (number + 1), {Instant(), "a", Tone::plain, Weight::story, "a line"});
            if (number == 4) return tl::unexpected(std::string("no such host"));
            return result;
          };
        },
        [&](std::size_t number, const tl::expected<RunResult, RunError>& result) {
          CHECK(number == told.size());
          told.push_back(result ? result->scenario : result.error().text);
          return true;
        });
    CHECK(told == std::vector<std::string>{"0", "1", "2", "3", "no such host", "5", "6", "7", "8", "9"});
  }
}

TEST_CASE("short runs share a process until one needs an engine, and a run that dies is the only one lost") {
  PlatformSpec spec;
  spec.file = "needs-an-engine.xml";
  std::vector<std::string> processes;
  launch_all(
      6, 1,
      [&](std::size_t number) -> RunBody {
        return [&, number] {
          if (number == 2) end_by(SIGSEGV);
          if (number == 4) static_cast<void>(Platform::create(spec));
          return named(std::to_string(::getpid()));
        };
      },
      [&](std::size_t, const tl::expected<RunResult, RunError>& result) {
        processes.push_back(result ? result->scenario : "died");
        return true;
      },
      Telling::in_order, nullptr, Processes::shared);
  REQUIRE(processes.size() == 6);
  CHECK(processes[0] == processes[1]);
  CHECK(std::ranges::count(processes, "died") == 1);
  CHECK(processes[2] == "died");
  CHECK(std::set(processes.begin(), processes.end()).size() == 5);
}

TEST_CASE("runs with the same start go on from copies of one process, and a copy that dies is the only one lost") {
  const std::vector starts{'a', 'a', 'a', 'a', 'b', 'b'};
  std::vector<std::string> told;
  launch_all(
      starts.size(), 1,
      [&](std::size_t own) -> RunBody {
        return [&, own] {
          std::string path = "from " + std::to_string(own);
          const std::size_t number = share_start(own, [&](std::size_t next) { return starts[next] == starts[own]; });
          if (number == 2) end_by(SIGSEGV);
          path += " to " + std::to_string(number);
          return named(path);
        };
      },
      [&](std::size_t, const tl::expected<RunResult, RunError>& result) {
        told.push_back(result ? result->scenario : result.error().signal == SIGSEGV ? "died" : result.error().text);
        return true;
      },
      Telling::in_order, nullptr, Processes::forked);
  CHECK(told ==
        std::vector<std::string>{"from 0 to 0", "from 0 to 1", "died", "from 3 to 3", "from 4 to 4", "from 4 to 5"});
}

TEST_CASE("of many runs one that dies takes no other with it, and whoever has heard enough hears no more") {
  std::vector<bool> told;
  launch_all(
      100, 4,
      [](std::size_t number) {
        return [number]() -> tl::expected<RunResult, std::string> {
          if (number == 1) std::raise(SIGKILL);
          return named("a run");
        };
      },
      [&](std::size_t, const tl::expected<RunResult, RunError>& result) {
        told.push_back(result.has_value());
        return told.size() < 3;
      });
  CHECK(told == std::vector<bool>{true, false, true});
}
