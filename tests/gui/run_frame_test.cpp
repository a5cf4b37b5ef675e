// The frame around the stage: its proportions, its drawers, and the variants in the background.
#include <sys/wait.h>
#include <csignal>

#include <QMenuBar>
#include <QSplitter>

#include "gui/gallery_window.h"
#include "gui/run_files.h"
#include "presenters/branches.h"
#include "views/common/failure_note.h"
#include "views/common/time_view.h"
#include "views/common/timeline.h"
#include "views/common/top_bar.h"
#include "views/panels/panel_tabs.h"
#include "views/panels/story_panel.h"
#include "views/stage/stage.h"
#include "views/window/run_list_button.h"

namespace orrery::gui {
namespace {

using namespace literals;

struct Laptop : GalleryWindow {
  Laptop() { window.resize(1366, 768); }
  ~Laptop() { QSettings().clear(); }

  RunRoom& room() { return *window.room(); }
  void run(const RunOrder& order = {"leader-election/first-election", 1, {}, {}}) {
    opened.clear();
    window.runScenario(order);
    REQUIRE(test::comes(opened));
    REQUIRE(settles());
  }
  // The visible one whose text ends with this; nullptr if there is none.
  Pill* button(const QString& text) {
    test::letPass(1);
    for (Pill* pill : room().findChildren<Pill*>())
      if (pill->isVisible() && pill->text().endsWith(text)) return pill;
    return nullptr;
  }
  void click(const QString& text) {
    REQUIRE(button(text) != nullptr);
    QTest::mouseClick(button(text), Qt::LeftButton);
    test::letPass(1);
  }
  void chooseRun(const QString& name) {
    QMenu& list = *room().runList().menu();
    emit list.aboutToShow();
    const QList<QAction*> entries = list.actions();
    const auto found = std::ranges::find(entries, name, &QAction::text);
    REQUIRE(found != entries.end());
    (*found)->trigger();
  }
  QRect placeOf(const QWidget& widget) const { return {widget.mapTo(&window, QPoint()), widget.size()}; }
};

RunOrder twoLoads() {
  return {"loads.yaml", 1, "light", {}, R"(orrery: 1
title: Two loads
run_for: 2s
system:
  shop: { kind: service }
  user: { kind: client, calls: { shop: { timeout: 1s } }, arrivals: constant rate=10/s }
variants:
  - { id: light, title: A light load on the shop }
  - { id: heavy, title: A heavy load on the shop, set: { system.user.arrivals: constant rate=30/s } }
result: "Light has {light: operations of user}, heavy has {heavy: operations of user}."
)"};
}

TEST_CASE("the story is shown until the first play, and then the stage has 60% of a laptop's window (long)") {
  Laptop one;
  one.run();
  CHECK(one.room().story().isVisible());
  one.press(Qt::Key_Space);
  one.press(Qt::Key_Home);
  test::letPass(1);
  CHECK_FALSE(one.room().story().isVisible());
  CHECK(one.room().stage().width() == 1366);
  CHECK(one.room().stage().height() >= 0.6 * 768);
  one.click("Story");
  one.press(Qt::Key_End);
  CHECK(one.room().story().isVisible());
  one.click("Settings");
  CHECK_FALSE(one.room().story().isVisible());
  CHECK(one.room().findChild<SettingsPanel*>()->isVisible());
  one.click("Back");
  CHECK(one.window.room() == nullptr);
  CHECK_FALSE(one.window.menuBar()->isVisible());
}

TEST_CASE("in a small window every button is whole, a note covers nothing, and the menus keep their keys") {
  Laptop one;
  one.window.resize(1024, 600);
  one.run();
  one.press(Qt::Key_End);
  one.room().showFailure("one\ntwo");
  test::letPass(20);
  CHECK(one.window.size() == QSize(1024, 600));
  const QRect note = one.placeOf(one.room().note());
  CHECK(note.top() > one.placeOf(one.room().stage()).bottom());
  for (const Pill* pill : one.room().findChildren<Pill*>()) {
    if (!pill->isVisible()) continue;
    INFO(pill->text().toStdString());
    CHECK(pill->width() >= pill->sizeHint().width());
    CHECK(one.window.rect().contains(one.placeOf(*pill)));
    CHECK_FALSE(note.intersects(one.placeOf(*pill)));
  }
  one.press(Qt::Key_V, Qt::AltModifier);
  auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
  REQUIRE(menu != nullptr);
  CHECK(menu->title() == "&View");
  menu->close();
}

TEST_CASE("panels exist only while the details are open, share the timeline's axis, and are remembered (long)") {
  Laptop one;
  one.run();
  CHECK(one.room().findChild<TimeView*>() == nullptr);
  one.press(Qt::Key_End);
  one.press(Qt::Key_W);
  CHECK(one.room().sight().sidePanel == "why");
  one.click("Details");
  CHECK(one.room().sight().sidePanel.isEmpty());
  one.click("Details");
  REQUIRE(one.room().findChildren<TimeView*>().size() == 1);
  const auto& panel = *one.room().findChild<TimeView*>();
  const auto& timeline = *one.room().findChild<Timeline*>();
  CHECK(one.placeOf(panel).x() + panel.gutterWidth() == one.placeOf(timeline).x() + Timeline::kInset);
  CHECK(panel.axis().width() == Approx(timeline.axis().width()).margin(1));

  const auto rows = [&] { return one.room().findChild<QSplitter*>(); };
  rows()->setSizes({300, 300});
  emit rows() -> splitterMoved(300, 1);
  const int chosen = rows()->sizes().last();
  one.window.showGallery();
  one.run({"circuit-breaker/first-trip", 1, {}, {}});
  test::letPass(1);
  CHECK(one.room().sight().panel == "breaker");
  CHECK(std::abs(rows()->sizes().last() - chosen) <= 2);
  one.press(Qt::Key_1);
  CHECK(one.room().findChild<TimeView*>() == nullptr);
}

TEST_CASE("the other variants run in the background, for their lines and the closing sentence", "[slow]") {
  Laptop one;
  one.window.runVariants();
  one.run(twoLoads());
  REQUIRE(one.room().claims().all().size() == 2);
  CHECK(one.room().branches().count() == 1);
  const scene::Claim dashed = one.room().claims().all().back();
  one.press(Qt::Key_End);
  CHECK_THAT(one.headline(), Catch::Contains("Light has 19, heavy has 59."));

  one.opened.clear();
  one.chooseRun("A heavy load on the shop");
  REQUIRE(test::comes(one.opened));
  REQUIRE(one.settles());
  CHECK(one.room().claims().all().front().values == dashed.values);
  // A variant that was watched is not run again.
  one.chooseRun("A light load on the shop");
  CHECK(QTest::qWaitFor([&] { return one.room().branch() == 0; }, test::kPatienceMs));
  CHECK(one.room().branches().count() == 2);
}

TEST_CASE("leaving a run stops the variant in the background") {
  Laptop one;
  one.window.runVariants();
  RunOrder order = twoLoads();
  order.draft.replace("rate=30/s", "rate=1000/s, run_for: 10h");
  one.window.runScenario(order);
  REQUIRE(test::comes(one.opened));
  // waitid() fails once this process has no children.
  const auto hasChild = [] {
    siginfo_t child{};
    return ::waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT | __WALL) == 0;
  };
  REQUIRE(
      QTest::qWaitFor([&] { return one.room().claims().status() == "Running variant 2 of 2…"; }, test::kPatienceMs));
  CHECK(hasChild());
  one.window.showGallery();
  CHECK_FALSE(hasChild());
}

TEST_CASE("the details skip a panel that has nothing to show") {
  const test::MadeRun run("composed/shop", {"--variant", "quiet-day", "--until", "1s"});
  const auto session = run.session();
  PanelTabs tabs(*session, Panel::Place::belowStage, nullptr);
  tabs.setOpen(true);
  CHECK(tabs.ids().first() == "breaker");
  CHECK(tabs.shown() == "ambassador");
}

TEST_CASE("a variant that cannot run is reported, and the next one still gets its line") {
  const test::MadeRun run("leader-election/first-election");
  Claims claims;
  claims.read({{.path = QString::fromStdString(run.path())},
               {.order = {"leader-election/first-election", 1, "missing", {}}},
               {.order = {"leader-election/first-election", 2, {}, {}}}},
              ORRERY_PROGRAM);
  REQUIRE(QTest::qWaitFor([&] { return !claims.isBusy(); }, test::kPatienceMs));
  CHECK(claims.all().size() == 2);
  CHECK(claims.status().startsWith("No line for variant missing: "));
}

TEST_CASE("a child command ends with its owner, and a restarted job delivers only its last result") {
  auto command = std::make_unique<ChildCommand>("sleep");
  int calls = 0;
  QObject::connect(command.get(), &ChildCommand::finished, [&] { ++calls; });
  command->start({"600"});
  const auto process = static_cast<pid_t>(command->processId());
  REQUIRE(process > 0);
  command.reset();
  CHECK(::kill(process, 0) == -1);
  CHECK(calls == 0);

  std::vector<int> results;
  Job job;
  for (const int number : {1, 2})
    job.start([number] { return number; }, [&](int result) { results.push_back(result); });
  job.finish();
  CHECK(results == std::vector{2});
  CHECK_FALSE(job.isRunning());
}

}  // namespace
}  // namespace orrery::gui
