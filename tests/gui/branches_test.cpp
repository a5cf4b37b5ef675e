#include "presenters/branches.h"

#include <QFile>
#include <QSettings>
#include <QSignalSpy>
#include <QTableWidget>
#include <QTemporaryDir>
#include <QTest>

#include "gui/patience.h"
#include "gui/run_files.h"
#include "presenters/comparison.h"
#include "view/actions/branch_scenario.h"
#include "views/common/scene_header.h"
#include "views/common/timeline.h"
#include "views/compare/compare_room.h"
#include "views/stage/stage.h"

namespace orrery::gui {
namespace {

using namespace literals;

const QString kScenario = "leader-election/first-election";
const QString kBroken = "faults.break-1={ at: 200.000001ms, crash: server-1, for: 100ms }";

void waitForEnd(const Branches& branches, int branch) {
  REQUIRE(QTest::qWaitFor([&] { return branches.progress(branch) == Branches::Progress::ended; }, test::kPatienceMs));
}

TEST_CASE("branches know what they came of, and the list of runs names them") {
  Branches branches(ORRERY_PROGRAM);
  branches.run({kScenario, 1, {}, {}});
  waitForEnd(branches, 0);
  const int crashed = branches.branchOff(0, {kScenario, 1, {}, {kBroken}}, "crash server-1", Instant::at(200_ms));
  const int other = branches.branchOff(0, {kScenario, 2, {}, {}}, "seed 2", std::nullopt);
  const int deeper = branches.branchOff(crashed, {kScenario, 3, {}, {kBroken}}, "seed 3", std::nullopt);
  CHECK(branches.isAnyStarting());
  for (const int branch : {crashed, other, deeper}) waitForEnd(branches, branch);
  CHECK_FALSE(branches.isAnyStarting());
  CHECK(branches.parentOf(other) == 0);
  CHECK(branches.parentOf(deeper) == crashed);
  CHECK(branches.runs().name_of(0) == "Original");
  CHECK(branches.runs().name_of(crashed) == "With a crash");
  CHECK(branches.runs().name_of(deeper) == "With a crash and seed 3");
}

TEST_CASE("a branch that cannot run says why, and those beside it live on") {
  Branches branches(ORRERY_PROGRAM);
  QSignalSpy failed(&branches, &Branches::failed);
  branches.run({kScenario, 1, {}, {}});
  waitForEnd(branches, 0);
  const int wrong =
      branches.branchOff(0, {kScenario, 1, {}, {"faults.break-1={ at: 2s, crash: server-9 }"}}, "wrong", std::nullopt);
  REQUIRE(test::comes(failed));
  CHECK(branches.progress(wrong) == Branches::Progress::failed);
  CHECK(failed[0][1].toString().contains("server-9"));
  CHECK(branches.runs().entries(0).size() == 1);
  CHECK(branches.progress(0) == Branches::Progress::ended);
}

TEST_CASE("a branch is named by what was changed") {
  const RunOrder order{kScenario, 1, "calm", {"system.server.count=3"}};
  const QString text = "system: { server: { kind: raft, count: 3 } }";
  const auto told = [&](const RunOrder& after) { return Branches::changeText(order, after, text); };
  CHECK(told(order) == "run again");
  CHECK(told({kScenario, 2, "calm", {"system.server.count=3"}}) == "seed 2");
  CHECK(told({kScenario, 1, "rough", {"system.server.count=5"}}) == "variant rough, system.server.count = 5");
  CHECK(told({kScenario, 1, "calm", {}}) == "system.server.count reset to the scenario's value");
  // What was set is in the edited text, whether or not it stayed.
  CHECK(told({kScenario, 1, "calm", {}, "system: { server: { kind: raft, count: 5 } }"}) == "system.server.count = 5");
  CHECK(told({kScenario, 2, "calm", {}, text}) == "seed 2");
  CHECK(told({kScenario, 1, "calm", {}, text + "  # three"}) == "edited");
  CHECK(told({kScenario, 1, "calm", {}, "run_for: 2s\nsystem: { server: { count: 5, kind: raft } }"}) ==
        "run_for = 2s, +1 more");
}

TEST_CASE("a series of edits begins after the last edit of another sort", "[slow]") {
  Branches branches(ORRERY_PROGRAM);
  RunOrder order{kScenario, 1, {}, {}};
  waitForEnd(branches, branches.run(order));
  const auto startAfter = [&](const QStringList& set) {
    order.set = set;
    const int branch = branches.branchOff(branches.count() - 1, order, {}, std::nullopt);
    waitForEnd(branches, branch);
    return branches.seriesOf(branch).start;
  };
  CHECK(branches.seriesOf(0).start == 0);
  CHECK(startAfter({"system.server.count=4"}) == 0);
  CHECK(startAfter({"system.server.count=4", kBroken}) == 1);
  for (const QString count : {"5", "5", "6"}) CHECK(startAfter({"system.server.count=" + count, kBroken}) == 2);
  const auto [part, setting, before, after] = branches.seriesOf(5).changes.at(0);
  CHECK(std::vector{part, setting, before, after} == std::vector<std::string>{"server", "count", "4", "6"});
  order.seed = 2;
  CHECK(startAfter(order.set) == 5);
}

TEST_CASE("two runs are played as slowly as the slower one needs") {
  const test::MadeRun one(kScenario.toStdString());
  const test::MadeRun other(kScenario.toStdString(), {"--set", "faults.dies={ at: 300ms, crash: leader of server }"});
  const auto elected = other.session()->file().events_of(RecordKind::event, name_id("became_leader"), RecordId{1}, 2);
  const auto rateBeside = [&](const test::MadeRun& right) {
    auto comparison = Comparison::open(QString::fromStdString(one.path()), QString::fromStdString(right.path()));
    (*comparison)->sides()[0].session->seek(elected.at(1).record.time - 50_us);
    return (*comparison)->playback().effectiveRate();
  };
  CHECK(rateBeside(other) * 100 < rateBeside(one));
}

TEST_CASE("two runs move under one playhead and are compared up to where they part") {
  const test::MadeRun one(kScenario.toStdString());
  const test::MadeRun other(kScenario.toStdString(), {"--set", kBroken.toStdString()});
  auto comparison = Comparison::open(QString::fromStdString(one.path()), QString::fromStdString(other.path()));
  REQUIRE(comparison);
  QSignalSpy compared(comparison->get(), &Comparison::compared);
  RunSession& a = *(*comparison)->sides()[0].session;
  RunSession& b = *(*comparison)->sides()[1].session;
  a.seek(Instant::at(150_ms));
  CHECK(b.time() == Instant::at(150_ms));
  b.seek(Instant::at(250_ms));
  CHECK(a.time() == Instant::at(250_ms));
  a.selectNode(a.file().find_node("server-2"));
  CHECK(b.selectedNode() == b.file().find_node("server-2"));
  REQUIRE(test::comes(compared));
  const view::RunsCompared& found = *(*comparison)->found();
  CHECK_FALSE(found.areSame);
  CHECK(found.partsAt == Instant::at(200000001_ns));
  CHECK_THAT(found.notes.back(), Catch::Contains("Only after the change: crash of server-1"));
  CHECK_FALSE(found.figures.all.empty());
}

TEST_CASE("the room of two runs has two large scenes over one timeline, and the differences on demand") {
  const test::MadeRun one(kScenario.toStdString());
  const test::MadeRun other(kScenario.toStdString(), {"--set", kBroken.toStdString()});
  auto comparison = Comparison::open(QString::fromStdString(one.path()), QString::fromStdString(other.path()));
  REQUIRE(comparison);
  Comparison& tied = **comparison;
  CompareRoom room(*std::move(comparison), "as it was", "0.200 s: crash server-1");
  room.resize(1365, 768);
  room.show();
  REQUIRE(QTest::qWaitFor([&] { return tied.found().has_value(); }, test::kPatienceMs));
  CHECK(room.summary().contains("crash of server-1"));
  REQUIRE(QTest::qWaitFor([&] { return room.claims().all().size() == 2 && room.isActiveWindow(); }, test::kPatienceMs));
  CHECK(room.findChildren<SceneHeader*>().size() == 2);
  CHECK(room.stage(0).height() > room.height() * 2 / 5);
  CHECK(room.stage(0).size() == room.stage(1).size());
  QTest::keyClick(&room, Qt::Key_G);
  CHECK(tied.sides()[1].session->time() == tied.found()->partsAt);
  REQUIRE(room.findChildren<Timeline*>().size() == 1);
  CHECK_THAT(room.findChild<Timeline*>()->textEquivalent().toStdString(),
             Catch::Contains("as it was: ") && Catch::Contains("crash server-1: ") && Catch::Contains("diverge at 0.200 s"));
  const auto& table = *room.findChild<QTableWidget*>();
  CHECK_FALSE(table.isVisible());
  QTest::keyClick(&room, Qt::Key_D, Qt::ShiftModifier);
  CHECK(table.isVisible());
  CHECK(table.rowCount() > 0);
}

TEST_CASE("a run is the same as itself") {
  const test::MadeRun one(kScenario.toStdString());
  const auto found = view::compareRuns(one.path(), one.path(), [] { return true; });
  REQUIRE(found);
  CHECK(found->areSame);
  CHECK(found->changes.empty());
  CHECK_FALSE(view::compareRuns(one.path(), one.path() + ".gone", [] { return true; }));
}

TEST_CASE("a branch saved as a scenario gives the very same run") {
  const test::MadeRun broken(kScenario.toStdString(),
                             {"--set", "system.server.heartbeat=20ms", "--set", kBroken.toStdString(), "--set",
                              "faults.break-1.for=50ms", "--set", "system.server.pre_vote=true"});
  const auto session = broken.session();
  const auto text = view::scenarioOfBranch(session->file().head());
  REQUIRE(text);
  const QTemporaryDir folder;
  const QString path = folder.filePath("saved.yaml");
  QFile file(path);
  REQUIRE(file.open(QIODevice::WriteOnly));
  file.write(QByteArray::fromStdString(*text));
  file.close();
  const test::MadeRun again(path.toStdString());
  CHECK(again.session()->file().fingerprint() == session->file().fingerprint());
}

TEST_CASE("a fault is written below the others, wherever these stand") {
  const std::string fault = "{ at: 2s, crash: server-1 }", head = "orrery: 1\n";
  const auto with = [&](const std::string& text) { return view::withFault(text, "break-1", fault).value(); };
  const std::string line = "- { id: break-1, at: 2s, crash: server-1 }\n";
  CHECK(with(head) == head + "\nfaults:\n  " + line);
  CHECK(with(head + "faults:\n    - { at: 1s, crash: server-1 }  # why\n\n# of show\nshow: {}\n") ==
        head + "faults:\n    - { at: 1s, crash: server-1 }  # why\n    " + line + "\n# of show\nshow: {}\n");
  CHECK(with(head + "faults:\n- at: 1s\n  crash: server-1\n") ==
        head + "faults:\n- at: 1s\n  crash: server-1\n" + line);
  CHECK(with(head + "faults: [{ at: 1s, crash: server-1 }]\n") ==
        head + "faults: [{ at: 1s, crash: server-1 }, { id: break-1, at: 2s, crash: server-1 }]\n");
  CHECK(with(head + "faults:\nrun_for: 1s\n") == head + "faults:\n  " + line + "run_for: 1s\n");
  CHECK_FALSE(view::withFault("[", "break-1", fault));
}

}  // namespace
}  // namespace orrery::gui
