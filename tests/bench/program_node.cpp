#include "bench/program_node.h"

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <string>
#include <string_view>

#include "base/core/check.h"
#include "parts/kit/program_binding.h"
#include "run/run.h"
#include "scenario/loader.h"
#include "support/locations.h"

namespace orrery::bench {

namespace {

// Of this process and the children that it has waited for.
double cpu_seconds_with_children() {
  double seconds = 0;
  for (const auto who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage usage{};
    ::getrusage(who, &usage);
    for (const timeval& time : {usage.ru_utime, usage.ru_stime})
      seconds += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  }
  return seconds;
}

}  // namespace

double bare_round_trip() {
  constexpr int kRoundTrips = 30'000;
  constexpr const char* kEcho =
      "import json, os, sys\n"
      "for line in sys.stdin:\n"
      "    step = json.loads(line)\n"
      "    os.write(1, (json.dumps([['send', step['from'], step['type'], step['body']]]) + '\\n').encode())\n";
  constexpr std::string_view kLine =
      R"({"on":"message","node":"server-1","now":1000000,"wall":1000000,"from":"server-2","type":"ball",)"
      R"("body":{"hits":17}})"
      "\n";
  const std::string python = python_interpreter().value();
  const double before = cpu_seconds_with_children();
  int down[2], up[2];
  ORRERY_CHECK(::pipe(down) == 0 && ::pipe(up) == 0, "two pipes");
  const pid_t child = ::fork();
  if (child == 0) {
    ::dup2(down[0], STDIN_FILENO);
    ::dup2(up[1], STDOUT_FILENO);
    ::close(down[1]);
    ::execl(python.c_str(), python.c_str(), "-S", "-c", kEcho, nullptr);
    ::_exit(1);
  }
  ::close(up[1]);
  char answer[256];
  for (int i = 0; i < kRoundTrips; ++i)
    ORRERY_CHECK(::write(down[1], kLine.data(), kLine.size()) > 0 && ::read(up[0], answer, sizeof answer) > 0,
                 "an answer to each line");
  ::close(down[1]);
  ::waitpid(child, nullptr, 0);
  return (cpu_seconds_with_children() - before) / kRoundTrips;
}

double python_node_step() {
  const std::string files = ORRERY_SOURCE_DIR "/tests/bench/rally";
  const auto scenario = load_scenario(files + ".yaml");
  ORRERY_CHECK(scenario && bind_programs({{"server", files + ".py"}}), "the scenario and its program");
  const double before = cpu_seconds_with_children();
  const auto result = run_scenario(*scenario, {});
  ORRERY_CHECK(result && !result->program_failure, "a run without an error");
  return (cpu_seconds_with_children() - before) / static_cast<double>(result->programs.front().steps);
}

}  // namespace orrery::bench
