#include "view/actions/breaks.h"

#include <QPoint>

#include "gui/run_files.h"
#include "view/actions/admin_commands.h"

namespace orrery::gui {
namespace {

using namespace literals;

std::vector<std::string> titlesOf(const std::vector<view::Break>& all) {
  std::vector<std::string> titles;
  for (const view::Break& one : all) titles.push_back(one.title);
  return titles;
}

TEST_CASE("what is done for a while lasts a round fifth of the run") {
  CHECK(view::whileOf(10_s) == 2_s);
  CHECK(view::whileOf(60_s) == 10_s);
  CHECK(view::whileOf(500_ms) == 100_ms);
  CHECK(view::whileOf(1_ns) == 1_ns);
}

TEST_CASE("a fault by hand has everything shown before it, and nothing else") {
  const test::MadeRun run("leader-election/first-election");
  const auto session = run.session();
  session->seekEvent(RecordId{40});
  const Instant shown = session->time();
  CHECK(view::breakTime(session->file(), session->frame()) == shown + 1_ns);
  session->seek(shown + 1_ns);
  CHECK(view::breakTime(session->file(), session->frame()) == shown + 1_ns);
}

TEST_CASE("a node that is up can be broken, one that is down can only be started") {
  const test::MadeRun run("leader-election/leader-crash", {"--until", "3s"});
  const auto session = run.session();
  session->seek(Instant::at(2500_ms));
  const auto up = view::breaksOf(session->file(), session->frame(), *session->file().find_node("server-1"));
  REQUIRE(up.size() >= 6);
  CHECK(up[0].title == "&Crash");
  CHECK(view::lastingFor(up[0], 2_s).told == "crash server-1 for 2 s");
  CHECK(view::lastingFor(up[0], 2_s).faults == std::vector<std::string>{"crash: server-1, for: 2s"});
  CHECK(view::lastingFor(up[0], {}).faults == std::vector<std::string>{"crash: server-1"});
  const auto down = view::breaksOf(session->file(), session->frame(), *session->file().find_node("server-2"));
  CHECK(titlesOf(down) == std::vector<std::string>{"&Restart"});
  CHECK(view::lastingFor(down[0], 2_s).faults == std::vector<std::string>{"restart: server-2"});
}

TEST_CASE("a supervised group offers rollouts, and a rollback once there has been one") {
  const test::MadeRun run("deployment/rollout-drops", {"--variant", "abrupt", "--until", "5s"});
  const auto session = run.session();
  const auto lastOffer = [&](Duration at, const char* node) {
    session->seek(Instant::at(at));
    return view::breaksOf(session->file(), session->frame(), *session->file().find_node(node)).back().faults.at(0);
  };
  CHECK(lastOffer(1_s, "web-1") == "rolling-update: web, set: { error_rate: 100% }");
  CHECK(lastOffer(4_s, "web-4") == "rollout-undo: web");
  CHECK(lastOffer(4_s, "user-1") == "stop: user-1");
}

// Every fault that a menu offers is one that a run can be repeated with.
TEST_CASE("whatever a menu offers, the scenario takes", "[slow]") {
  const auto scenario = GENERATE(as<std::string>(), "leader-election/leader-crash", "circuit-breaker/first-trip",
                                 "ambassador/slow-replica");
  const test::MadeRun run(scenario, scenario == "ambassador/slow-replica"
                                        ? std::vector<std::string>{"--variant", "per-try", "--until", "100ms"}
                                        : std::vector<std::string>{"--until", "100ms"});
  const auto session = run.session();
  session->seek(Instant::at(50_ms));
  std::vector<view::Break> all;
  for (std::size_t i = 0; i < session->file().info().nodes.size(); ++i)
    for (view::Break& one : view::breaksOf(session->file(), session->frame(), NodeId{static_cast<std::uint32_t>(i)}))
      all.push_back(std::move(one));
  const std::string first = session->file().info().nodes[0].name, last = session->file().info().nodes.back().name;
  for (view::Break& one : view::breaksOfLink(first, last)) all.push_back(std::move(one));
  for (view::Break& one : view::breaksOfCut({{first}, {last}}, 1_s)) all.push_back(std::move(one));
  std::vector<std::string> faults;
  for (const view::Break& one : all) faults.insert(faults.end(), {one.faults.at(0), view::lastingFor(one, 1_s).faults.at(0)});
  const std::vector<std::string> changes = view::overridesWith(session->file(), {}, faults, Instant::at(50_ms));
  std::vector<std::string> arguments{"run", scenario, "--quiet", "--until", "20ms"};
  for (const std::string& change : changes) arguments.insert(arguments.end(), {"--set", change});
  const test::Outcome outcome = test::run_command(ORRERY_PROGRAM, arguments);
  INFO(outcome.err);
  CHECK(outcome.exit_code != 2);
  CHECK_THAT(outcome.err, !Catch::Contains("error"));
}

TEST_CASE("a line is offered as one partition between its two sides") {
  const auto offered = view::breaksOfCut({{"a", "b"}, {"c", "d", "e", "f"}}, 2_s);
  CHECK(offered[0].faults == std::vector<std::string>{"partition: a and b <-> c and d and e and f, for: 2s"});
  CHECK(offered[0].title == "&Cut a and b from c, d and 2 more for 2 s");
}

}  // namespace
}  // namespace orrery::gui
