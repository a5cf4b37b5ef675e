// When the story says that a group of clients is not served, and when it is again.
#include <string>

#include <catch2/catch.hpp>

#include "run/hand_made_run.h"
#include "run/story_of.h"

namespace orrery {
namespace {

using namespace literals;
using test::HandMadeRun;

std::string narrated(const HandMadeRun& run) { return test::story_of(run, 3); }

// Operations of client-1 that take `takes`, one every 20 ms from `from` to before `to`; every `nth` fails, none where
// 0.
void operate(HandMadeRun& run, Duration from, Duration to, int nth, Duration takes = Duration::milliseconds(1)) {
  int count = 0;
  for (Duration at = from; at < to; at = at + 20_ms) {
    ++count;
    run.at(at).add(RecordKind::invoked, 1, "get", count);
    const bool fails = nth != 0 && count % nth == 0;
    run.at(at + takes).add(fails ? RecordKind::failed : RecordKind::ok, 1, "get", count);
  }
}

HandMadeRun with_clients() {
  HandMadeRun run(1);
  run.add_group("client", "caller", 2);
  return run;
}

TEST_CASE("a stall is over only when the operations that it held have ended") {
  HandMadeRun run = with_clients();
  operate(run, 0_s, 2_s, 0);
  run.at(2_s).add(RecordKind::fault_began, index(kNoNode), "nap", static_cast<std::int64_t>(name_id("pause")));
  run.at(2_s).add(RecordKind::invoked, 1, "get", 201);
  run.at(2100_ms).add(RecordKind::invoked, 2, "get", 202);
  run.at(4_s).add(RecordKind::ok, 2, "get", 202);
  run.at(4100_ms).add(RecordKind::ok, 1, "get", 201);
  CHECK_THAT(narrated(run), Catch::Contains("    2.300 s  client    is stalled: no response since 2.000 s\n"
                                            "    4.100 s  client    recovers after 2.1 s of long waits\n"));
}

TEST_CASE("that most operations of a group fail is told once that lasts, and so is that they are answered again") {
  HandMadeRun run = with_clients();
  operate(run, 0_s, 2_s, 0);
  operate(run, 2_s, 4_s, 1);  // none is answered
  operate(run, 4_s, 6_s, 2);  // each other one
  operate(run, 6_s, 9_s, 0);
  operate(run, 9_s, 10_s, 1);
  CHECK(narrated(run) ==
        "    2.300 s  client    has had no success since 2.000 s: 15 operations failed\n"
        "    4.501 s  client    sees a high error rate: 33 of 46 operations failed in the last second\n"
        "    6.981 s  client    has recovered: the failures ended at 5.981 s\n"
        "    9.300 s  client    has had no success since 9.000 s: 15 operations failed\n"
        "   10.000 s  the run ends\n");
}

TEST_CASE("a group has not recovered while the operations of its quiet second go on to fail") {
  HandMadeRun run = with_clients();
  operate(run, 0_s, 2_s, 0);
  operate(run, 2_s, 3_s, 1);
  operate(run, 3_s, 3500_ms, 0);
  run.at(3500_ms).add(RecordKind::invoked, 2, "get", 0);
  operate(run, 3500_ms, 5_s, 0);
  run.at(5_s).add(RecordKind::failed, 2, "get", 0);
  operate(run, 5_s, 7_s, 0);
  const std::string story = narrated(run);
  CHECK_THAT(story, Catch::Contains("6.001 s  client    has recovered: the failures ended at 5.000 s"));
  CHECK_THAT(story, !Catch::Contains("ended at 2."));
}

TEST_CASE("answers among many failures do not make a group served, and few failures do not make it lost") {
  HandMadeRun run = with_clients();
  operate(run, 0_s, 2_s, 3);
  operate(run, 2_s, 5_s, 2);
  operate(run, 5_s, 10_s, 10);
  CHECK_THAT(narrated(run), Catch::Contains("3.421 s  client    sees a high error rate") &&
                                Catch::Contains("has recovered: the failures ended at 4.981 s"));
}

TEST_CASE("a failure or two of a group that hardly asks are no outage") {
  HandMadeRun run = with_clients();
  for (int at = 0; at < 9; ++at) {
    run.at(Duration::seconds(at)).add(RecordKind::invoked, 1, "get", at);
    run.at(Duration::seconds(at) + 1_ms).add(RecordKind::failed, 1, "get", at);
    run.at(Duration::seconds(at) + 2_ms).add(RecordKind::invoked, 1, "get", at + 100);
    run.at(Duration::seconds(at) + 3_ms).add(RecordKind::ok, 1, "get", at + 100);
  }
  CHECK(narrated(run) == "   10.000 s  the run ends\n");
}

TEST_CASE("a service that is slow all the time is not stalled") {
  HandMadeRun run = with_clients();
  const auto one_after_another = [&](Duration from, Duration to, Duration takes) {
    for (Duration at = from; at + takes < to; at = at + takes) {
      run.at(at).add(RecordKind::invoked, 1, "get", 1);
      run.at(at + takes).add(RecordKind::ok, 1, "get", 1);
    }
  };
  one_after_another(0_s, 3_s, 400_ms);
  one_after_another(3_s, 5_s, 900_ms);
  one_after_another(9500_ms, 10_s, 400_ms);
  CHECK(narrated(run) == "   10.000 s  the run ends\n");
}

}  // namespace
}  // namespace orrery
