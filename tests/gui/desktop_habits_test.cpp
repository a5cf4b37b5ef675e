// What users expect of a desktop program: its menus, the Delete key, and files that change elsewhere.
#include <QAbstractItemView>
#include <QComboBox>
#include <QCompleter>
#include <QDesktopServices>
#include <QLineEdit>
#include <QMenuBar>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTextBlock>
#include <QTextDocument>

#include "base/input/installation.h"
#include "gui/gallery_window.h"
#include "gui/run_files.h"
#include "gui/texts.h"
#include "models/qt_text.h"
#include "models/save_file.h"
#include "study/builder/placements.h"
#include "support/golden_text.h"
#include "view/actions/card_places.h"
#include "views/build/edit_column.h"
#include "views/build/stage_builder.h"
#include "views/common/verdict_button.h"
#include "views/compare/batch_room.h"
#include "views/compare/factor_row.h"
#include "views/compare/runs_chart.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/stage/stage.h"
#include "views/window/gallery.h"
#include "views/window/gallery_card.h"

namespace orrery::gui {
namespace {

const QString kOwnSystem = QStringLiteral(R"(orrery: 1
title: Mine
run_for: 4s
system:
  users: { kind: client, arrivals: constant rate=50/s, calls: { web: { timeout: 100ms } } }
  web: { kind: service, workers: 1, service_time: 10ms }
faults: [{ at: 2s, slow: web, factor: 3, for: 1s }]
)");

struct OwnFile : GalleryWindow {
  explicit OwnFile(const QString& text = kOwnSystem) {
    write(text);
    reruns([&] { window.open(path); });
  }
  void write(const QString& text) const { REQUIRE(saveFile(path, text.toUtf8()).isEmpty()); }
  void reruns(const std::function<void()>& act) {
    opened.clear();
    act();
    REQUIRE(test::comes(opened));
    REQUIRE(settles());
  }
  void changeElsewhere(const QString& text) {
    write(text);
    for (int look = 0; look < 2; ++look) window.desk().checkFile();
  }
  void click(const QString& label) {
    QTest::qWait(1);
    for (QAbstractButton* button : window.findChildren<QAbstractButton*>())
      if (button->isVisible() && button->text().startsWith(label)) return QTest::mouseClick(button, Qt::LeftButton);
    FAIL("no button " << label.toStdString());
  }
  void choose(const QStringList& entries) const {
    QList<QAction*> actions = window.menuBar()->actions();
    for (const QString& entry : entries) {
      actions.removeIf([&](const QAction* one) { return !one->iconText().startsWith(entry); });
      REQUIRE(actions.size() == 1);
      QMenu* menu = QMenu::menuInAction(actions[0]);
      if (menu == nullptr) return actions[0]->trigger();
      emit menu->aboutToShow();
      actions = menu->actions();
    }
  }
  bool showsHarm() {
    const RunSession& session = window.room()->session();
    const RunResult result = session.file().result().value_or(RunResult());
    return !session.isCovered() && result.findings.at(0).episode_at(session.time()) != nullptr;
  }
  QString text() { return window.desk().editor()->draft().text(); }
  std::map<std::string, QRectF> cards() { return window.room()->findChild<LinkLayer*>()->areas(); }

  QTemporaryDir folder;
  QString path = folder.filePath("mine.yaml");
};

TEST_CASE("one's own file opens at its first harm, but a demo or a presentation at its start", "[slow]") {
  OwnFile one;
  CHECK(one.showsHarm());
  const bool presents = GENERATE(false, true);
  one.window.setPresenting(presents);
  one.reruns([&] { one.window.open(presents ? one.path : "leader-election/first-election"); });
  CHECK(one.window.room()->session().isCovered());
  CHECK(one.window.room()->session().time() == Instant::start());
}

TEST_CASE("a button leads to a batch, where Enter only chooses the setting", "[slow]") {
  OwnFile one;
  for (const char* label : {"Analyse", "Batch", "Vary settings"}) {
    one.click(label);
    test::letPass(1);
  }
  REQUIRE(one.window.showsBatch());
  auto& form = *one.window.findChild<FactorRow*>();
  auto& setting = *form.findChild<QComboBox*>();
  setting.setFocus();
  setting.lineEdit()->selectAll();
  QTest::keyClicks(&setting, "service_time");
  QWidget* list = setting.completer()->popup();
  if (GENERATE(false, true)) QTest::keyClick(list, Qt::Key_Down);
  QTest::keyClick(list, Qt::Key_Return);
  QCoreApplication::processEvents();
  CHECK_FALSE(one.window.batchRoom()->batch().isRunning());
  CHECK(form.path().toStdString() == "system.web.service_time");
  CHECK(form.values().contains("10ms"));
}

TEST_CASE("a batch shows its published values, and opens a run at its first harm", "[slow]") {
  OwnFile one;
  one.path = one.folder.filePath("mine.experiment.yaml");
  one.write(
      "experiment: 1\ntitle: Slow\nscenario: mine.yaml\nseeds: 1..2\nmeasures: [success_rate]\nsource: A guess\n"
      "published: [{ is: 5%, within: 1% }]\n");
  one.window.open(one.path);
  BatchRoom& page = *one.window.batchRoom();
  CHECK(page.title() == "Slow");
  REQUIRE(QTest::qWaitFor([&] { return !page.batch().isRunning(); }, test::kPatienceMs));
  CHECK_THAT(page.chart().textEquivalent().toStdString(), Catch::Contains("published mean 5.00%"));
  CHECK(page.chart().textEquivalent().endsWith("missed"));
  CHECK(page.chart().placeOf(0, {1, 0.05}).x() > 0);
  one.reruns([&] { emit page.chart().chosen(0, 2, false); });
  CHECK(one.showsHarm());
}

TEST_CASE("the shelf of experiments begins with recorded results") {
  GalleryWindow one;
  one.window.showGallery();
  one.window.gallery()->showShelf("experiments");
  const auto* first = one.window.gallery()->findChild<QScrollArea*>()->findChild<GalleryCard*>();
  CHECK(first->objectName().endsWith(".experiment.yaml"));
  CHECK(first->accessibleDescription().startsWith("Published values met"));
}

TEST_CASE("a file that changes elsewhere is reloaded, but never over edits", "[slow]") {
  OwnFile one;
  EditorDesk& desk = one.window.desk();
  one.changeElsewhere("");
  CHECK(one.text() == kOwnSystem);
  one.reruns([&] { one.changeElsewhere(kOwnSystem + "seed: 2\n"); });
  CHECK(one.window.room()->session().file().head().seed == 2);
  CHECK_FALSE(desk.editor()->isModified());

  const QString mine = kOwnSystem + "# mine\n", theirs = kOwnSystem + "# theirs\n";
  one.reruns([&] { desk.edit(mine.toStdString()); });
  one.changeElsewhere(kOwnSystem);
  one.click("Keep my version");
  desk.checkFile();
  CHECK_FALSE(desk.hasConflict());
  desk.questions().writeOver = [](const QString&) { return false; };
  CHECK_FALSE(desk.save());
  one.changeElsewhere(theirs);
  CHECK(one.text() == mine);
  one.reruns([&] { one.click("Reload"); });
  CHECK(one.text() == theirs);
  one.reruns([&] { desk.tools().undo->trigger(); });
  REQUIRE(desk.save());
  CHECK(test::textOf(one.path) == mine);
}

TEST_CASE("only a demo with nothing but injected faults is left without a question", "[slow]") {
  const auto [isDemo, isEdited] = GENERATE(std::pair(true, false), std::pair(true, true), std::pair(false, false));
  OwnFile one(test::scenarioText("leader-election/first-election"));
  if (isDemo) one.reruns([&] { one.window.open("leader-election/first-election"); });
  EditorDesk& desk = one.window.desk();
  desk.guard();
  desk.questions().unsaved = [](const QString&) { return QMessageBox::Cancel; };
  if (isEdited) one.reruns([&] { desk.edit(one.text().toStdString() + "# mine\n"); });
  for (const int node : {1, 2}) {
    RunOrder order = one.window.room()->order();
    order.set << QStringLiteral("faults.break-%1={ at: 300ms, crash: server-%1 }").arg(node);
    one.reruns([&] { emit one.window.room()->breakWanted(order, "crash", Instant::start()); });
  }
  CHECK(desk.mayLeave() == (isDemo && !isEdited));
}

TEST_CASE("a card is duplicated and deleted, and parts are added, while the other cards stay", "[slow]") {
  OwnFile one;
  one.window.resize(1366, 768);
  one.window.desk().open();
  QTest::qWait(1);
  const auto before = one.cards();
  const auto leaves = [&](const std::vector<std::string>& groups) {
    CHECK(one.window.desk().system().groups() == groups);
    for (const auto& [group, area] : before) CHECK(area.contains(one.cards().at(group).center()));
  };
  QTest::mouseClick(&one.window.room()->stage(), Qt::LeftButton, {}, before.at("users").center().toPoint());
  one.reruns([&] { one.click("Duplicate"); });
  leaves({"users", "web", "users2"});
  CHECK(one.text().count("calls: { web") == 2);
  one.reruns([&] { one.press(Qt::Key_Delete); });
  leaves({"users", "web"});
  one.click("Service");
  one.reruns([&] { one.click("Service without a connection"); });
  leaves({"users", "web", "service"});

  // In a field, Delete edits the value.
  QTest::mouseClick(&one.window.room()->stage(), Qt::LeftButton, {}, one.cards().at("service").center().toPoint());
  QTest::qWait(1);
  one.window.builder().column().findChild<QLineEdit*>("workers")->setFocus();
  one.press(Qt::Key_Delete);
  leaves({"users", "web", "service"});
}

TEST_CASE("a new card takes the nearest free place on the stage") {
  const std::vector<scene::Rect> cards{{0.4, 0, 0.2, 1}};
  CHECK(view::freePlace({0.15, 0.33}, {0.2, 0.2}, cards) == view::Vec2{0.15, 0.33});
  CHECK(view::norm(view::freePlace({0.55, 0.5}, {0.2, 0.2}, cards) - view::Vec2{0.71, 0.5}) < 0.011);
  CHECK(view::freePlace({-1, 0}, {0.2, 0.2}, cards) == view::Vec2{0.1, 0.1});
}

TEST_CASE("a new consumer skips no messages") {
  OwnFile one;
  builder::SystemBuilder system = one.window.desk().system().with("orrery: 1\ntitle: Mine\nrun_for: 4s\nsystem:\n");
  std::string last;
  for (const char* kind : {"client", "broker", "consumer"}) {
    const auto places = builder::placementsOf(system, {builder::Block::Type::group, kind, kind, ""}).value();
    system = system.with(
        std::ranges::find(places, std::exchange(last, kind), &builder::PatternChoice::group)->apply(system).value());
  }
  REQUIRE(system.errors().empty());
  one.write(qt(system.text()));
  QProcess run;
  run.start(ORRERY_PROGRAM, {"run", one.path});
  REQUIRE(run.waitForFinished(test::kPatienceMs));
  CHECK_THAT(run.readAll().simplified().toStdString(),
             Catch::Contains("processed by consumer") && !Catch::Contains("set aside"));
}

TEST_CASE("the menus offer recent files, the manual and the version", "[slow]") {
  OwnFile one;
  one.window.showGallery();
  one.reruns([&] { one.choose({"File", "Open recent", "mine.yaml"}); });
  CHECK(one.text() == kOwnSystem);

  // Any slot that takes an address can stand in for the browser.
  QTextDocument browser;
  const QSignalSpy opened(&browser, &QTextDocument::baseUrlChanged);
  QDesktopServices::setUrlHandler("file", &browser, "baseUrlChanged");
  one.choose({"Help", "Manual"});
  QDesktopServices::unsetUrlHandler("file");
  REQUIRE(opened.size() == 1);
  CHECK_THAT(orrery::test::file_text(opened[0][0].toUrl().toLocalFile().toStdString()),
             Catch::Contains("The Orrery manual"));

  one.choose({"Help", "About"});
  auto& about = *one.window.findChild<QMessageBox*>();
  CHECK(about.text().contains(qt(program_version())));
  about.close();
}

}  // namespace
}  // namespace orrery::gui
