#include "run/run_file/diff.h"

#include "run/run_file/event_text.h"
#include "support/traced_run.h"

using namespace orrery;
using namespace orrery::run_file;
using orrery::test::open_run;
using orrery::test::run_traced;
using orrery::test::scenario_of;
using orrery::test::TemporaryFolder;

TEST_CASE("two runs of one scenario and seed do not part") {
  const TemporaryFolder directory;
  const RunResult a = run_traced(scenario_of("leader-election/first-election"), 1, directory.file("a.orrery"));
  const RunResult b = run_traced(scenario_of("leader-election/first-election"), 1, directory.file("b.orrery"));
  CHECK_FALSE(find_divergence(open_run(directory.file("a.orrery")), open_run(directory.file("b.orrery"))));
  CHECK(differences(a, b).empty());
}

TEST_CASE("a run with a fault at another time parts from its twin at the earlier of the two", "[slow]") {
  const TemporaryFolder directory;
  const RunResult a = run_traced(scenario_of("leader-election/leader-crash"), 1, directory.file("a.orrery"));
  const RunResult b = run_traced(scenario_of("leader-election/leader-crash", {{"faults.leader-dies.at", "2.5s"}}), 1,
                                 directory.file("b.orrery"));
  const auto parting = find_divergence(open_run(directory.file("a.orrery")), open_run(directory.file("b.orrery")));
  REQUIRE(parting.has_value());
  REQUIRE(parting->a.has_value());
  REQUIRE(parting->b.has_value());
  CHECK(parting->a->record.kind == RecordKind::fault_began);
  CHECK(parting->a->record.time == Instant::at(Duration::seconds(2)));
  CHECK(parting->b->record.time >= parting->a->record.time);
  CHECK_FALSE(differences(a, b).empty());
}

TEST_CASE("a run that ends earlier parts from its twin where it ends") {
  const TemporaryFolder directory;
  run_traced(scenario_of("leader-election/first-election", {{"run_for", "500ms"}}), 1, directory.file("a.orrery"));
  run_traced(scenario_of("leader-election/first-election"), 1, directory.file("b.orrery"));
  const RunFile a = open_run(directory.file("a.orrery"));
  const auto parting = find_divergence(a, open_run(directory.file("b.orrery")));
  REQUIRE(parting.has_value());
  CHECK(parting->at == RecordId{static_cast<std::uint64_t>(a.last()) + 1});
  CHECK_FALSE(parting->a.has_value());
  CHECK(parting->b.has_value());
}

TEST_CASE("runs diverge at the first event that reads differently, not at a renumbered timer") {
  const TemporaryFolder directory;
  const auto run = [&](const std::string& name, const std::string& detection) {
    run_traced(scenario_of("ambassador/slow-replica", {{"system.app.arrivals", "poisson rate=5/s"},
                                                       {"system.ambassador.calls.backend.outlier_detection", detection}}),
               1, directory.file(name));
    return open_run(directory.file(name));
  };
  const RunFile a = run("a.orrery", "none"), b = run("b.orrery", "{ consecutive: 3, max_ejected: 50% }");
  const auto line = [](const RunFile& file, std::uint64_t id) {
    const Event event = file.events(RecordId{id}, 1).at(0);
    const EventText told = EventTeller(file).tell(event);
    return std::tuple(event.record.time, told.who, told.text);
  };
  std::uint64_t first = 1;
  while (line(a, first) == line(b, first)) ++first;
  const Divergence found = find_divergence(a, b).value_or(Divergence());
  CHECK(found.at == RecordId{first});
  CHECK_FALSE(found.is_internal);

  const RunFile idle = run("idle.orrery", "{ consecutive: 1000, interval: 1h }");
  CHECK(find_divergence(a, idle).value_or(Divergence()).is_internal);
}
