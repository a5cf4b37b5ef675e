// Operating and building a system in a real window, by mouse and keyboard alone.
#include <QAbstractButton>
#include <QApplication>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QSettings>
#include <QTest>

#include <catch2/catch.hpp>

#include "gui/drive/display.h"
#include "presenters/branches.h"
#include "views/common/settings_dialog.h"
#include "views/compare/compare_room.h"
#include "views/editor/scenario_editor.h"
#include "views/stage/action_card.h"
#include "views/stage/stage.h"
#include "views/window/editor_desk.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {
namespace {

using namespace literals;

struct Laptop {
  Laptop() {
    QSettings().clear();
    window.resize(1366, 768);
    window.show();
    REQUIRE(QTest::qWaitForWindowExposed(&window, test::kPatienceMs));
    activate(window);
  }
  // There is no window manager to do it.
  static void activate(QWidget& widget) {
    test::focus(widget);
    REQUIRE(test::waitUntil([&] { return widget.isActiveWindow(); }));
  }
  RunSession& session() { return window.room()->session(); }
  void awaitRun(const std::function<void()>& start) {
    const QSignalSpy opened(&window, &MainWindow::roomOpened);
    start();
    REQUIRE(test::waitUntil([&] { return opened.count() > 0 && !session().isRecording(); }));
  }
  void open(const QString& scenario, Duration at) {
    awaitRun([&] { window.runScenario({scenario, 1, {}, {}}); });
    session().seek(Instant::at(at));
    // The story closes, and the cards move into its room.
    if (at > Duration()) REQUIRE(test::waitUntil([&] { return window.room()->stage().width() == window.width(); }));
  }
  void rightClick(std::string_view node) {
    Stage& stage = window.room()->stage();
    const NodeId id = session().file().find_node(node).value_or(kNoNode);
    test::rightClick(stage, stage.placeOf(id).value_or(QRectF()).topLeft().toPoint() + QPoint(24, 14));
  }
  void chooseOnCard(const QString& words) {
    REQUIRE(test::waitUntil([&] { return window.findChild<ActionCard*>() != nullptr; }));
    test::picture(window, "card " + words);
    for (const QAbstractButton* button : window.findChild<ActionCard*>()->findChildren<QAbstractButton*>()) {
      if (button->accessibleName().startsWith(words)) return test::click(*button, button->rect().center());
      if (button->accessibleName() == "More commands") test::click(*button, button->rect().center());
    }
    choose(words);
  }
  // Clicks the entry that begins with these words, in the menu that opened last.
  static void choose(const QString& words) {
    INFO(words.toStdString());
    QMenu* menu = nullptr;
    QAction* entry = nullptr;
    REQUIRE(test::waitUntil([&] {
      menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
      for (QAction* action : menu != nullptr ? menu->actions() : QList<QAction*>())
        if (entry == nullptr && action->text().startsWith(words)) entry = action;
      return entry != nullptr;
    }));
    test::picture(*menu, "menu " + words);
    test::click(*menu, menu->actionGeometry(entry).center());
  }
  static SettingsDialog& form() {
    REQUIRE(
        test::waitUntil([] { return qobject_cast<SettingsDialog*>(QApplication::activeModalWidget()) != nullptr; }));
    auto& dialog = *qobject_cast<SettingsDialog*>(QApplication::activeModalWidget());
    REQUIRE(QTest::qWaitForWindowExposed(&dialog, test::kPatienceMs));
    activate(dialog);
    return dialog;
  }
  static void enter(const QString& field, const QString& text) {
    const auto* line = form().findChild<QLineEdit*>(field);
    REQUIRE(line != nullptr);
    test::click(*line, line->rect().center());
    test::pressKey("ctrl+a");
    test::typeText(text);
    test::picture(form(), "form " + field);
    test::pressKey("Return");
  }
  void leaveForm() {
    REQUIRE(test::waitUntil([] { return QApplication::activeModalWidget() == nullptr; }));
    activate(window);
  }
  bool tells(const std::string& words) {
    return std::ranges::any_of(session().file().all_notes(1000),
                               [&](const run_file::Note& note) { return note.text.find(words) != std::string::npos; });
  }

  MainWindow window{ORRERY_PROGRAM};
};

TEST_CASE("a shard is added from a shard's card, and the branch is not dropped without a question") {
  Laptop laptop;
  laptop.window.guardBranches();
  laptop.open("sharding/first-rebalance", 1_s);
  laptop.rightClick("shard-1");
  laptop.awaitRun([&] { laptop.chooseOnCard("Add a shard"); });
  CHECK(laptop.session().isCovered());
  CHECK_THAT(laptop.window.windowTitle().toStdString(), Catch::Contains("changed"));
  test::pressKey("End");
  test::picture(laptop.window, "shard added");
  const NodeId added = laptop.session().file().find_node("shard-4").value_or(kNoNode);
  REQUIRE(added != kNoNode);
  const run_file::ShownField* share = laptop.session().frame().state.nodes[index(added)].field(Name("share").id());
  CHECK((share != nullptr && share->value > 0));

  QString question;
  QTimer answering;
  QObject::connect(&answering, &QTimer::timeout, [&] {
    if (auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget())) {
      question = box->text();
      box->button(QMessageBox::Cancel)->click();
    }
  });
  answering.start(20);
  CHECK_FALSE(laptop.window.close());
  CHECK_THAT(question.toStdString(), Catch::Contains("add a shard"));
  CHECK(laptop.window.room() != nullptr);
}

TEST_CASE("a route is rolled back from its service's card, and a fault is ended from the keyboard") {
  Laptop laptop;
  laptop.open("strangler-fig/first-migration", 6_s);
  REQUIRE_FALSE(laptop.tells("rolls catalog-1 back"));
  laptop.rightClick("catalog-1");
  laptop.awaitRun([&] { laptop.chooseOnCard("Roll back catalog"); });
  CHECK(laptop.tells("back to the legacy system: admin command"));

  laptop.session().seek(Instant::at(15_s));
  REQUIRE(Marks(laptop.session().file()).inForce(laptop.session().event()).size() == 1);
  test::pressKey("a");
  REQUIRE(test::waitUntil([] { return QApplication::activePopupWidget() != nullptr; }));
  laptop.awaitRun([] { test::pressKey("Return"); });
  laptop.session().seek(Instant::at(16_s));
  CHECK(Marks(laptop.session().file()).inForce(laptop.session().event()).empty());
}

TEST_CASE("a client, an ambassador and a service are built and run without typing YAML") {
  Laptop laptop;
  laptop.window.showGallery();
  test::pressKey("ctrl+t");
  Laptop::choose("Empty system");
  REQUIRE(test::waitUntil([&] { return laptop.window.desk().isOpen(); }));
  const auto text = [&] { return laptop.window.desk().editor()->draft().text().toStdString(); };
  const auto add = [&](const QStringList& entries, const QString& name) {
    test::pressKey("ctrl+shift+a");
    for (const QString& entry : entries) Laptop::choose(entry);
    Laptop::enter("name", name);
    laptop.leaveForm();
  };
  add({"client"}, "app");
  add({"Ambassador", "ambassador"}, "proxy");
  add({"service"}, "web");
  for (const auto& [from, to] : {std::pair("app", "proxy"), std::pair("proxy", "web")}) {
    test::pressKey("ctrl+shift+c");
    Laptop::choose(from);
    Laptop::choose(QStringLiteral("%1 → %2").arg(from, to));
  }
  const std::string connected = text();
  test::pressKey("ctrl+shift+p");
  Laptop::choose("Settings of web");
  Laptop::enter("count", "several");
  CHECK_THAT(Laptop::form().error().toStdString(), Catch::Matchers::StartsWith("count: "));
  test::picture(Laptop::form(), "form refused");
  Laptop::enter("count", "2");
  laptop.leaveForm();
  CHECK_THAT(text(), Catch::Contains("web: { kind: service, count: 2 }") && Catch::Contains("# Choose"));
  test::pressKey("ctrl+z");
  CHECK(text() == connected);
  test::pressKey("ctrl+shift+z");
  laptop.awaitRun([] { test::pressKey("ctrl+Return"); });
  test::picture(laptop.window, "built");
  CHECK(laptop.session().file().info().nodes.size() == 4);
  const auto operations = laptop.session().file().operations(RecordId{1}, laptop.session().last());
  CHECK(std::ranges::count(operations, "ok", &run_file::Operation::outcome) > 0);
}

TEST_CASE("Page Down leads through both variants to their comparison, and an error leaves most of the stage") {
  Laptop laptop;
  laptop.open("sharding/first-rebalance", 0_s);
  const QRect stage = laptop.window.room()->stage().geometry();
  const QSize size = laptop.window.size();
  laptop.window.room()->showFailure(QStringLiteral("a long line ").repeated(40).append(u'\n').repeated(5));
  test::pressKey("Home");
  test::picture(laptop.window, "error");
  CHECK(laptop.window.size() == size);
  CHECK(2 * laptop.window.room()->stage().height() > stage.height());

  const std::string first = laptop.session().file().head().variant;
  const auto toLastMark = [&] { laptop.session().seekEvent(Marks(laptop.session().file()).all().back().event); };
  for (const bool isLast : {false, true}) {
    toLastMark();
    for (int i = 0; i < 2 && laptop.session().time() < laptop.session().reached(); ++i) test::pressKey("Next");
    REQUIRE(laptop.session().time() == laptop.session().reached());
    if (!isLast) laptop.awaitRun([] { test::pressKey("Next"); });
  }
  CHECK(laptop.session().file().head().variant != first);
  test::pressKey("Next");
  REQUIRE(test::waitUntil(
      [&] { return laptop.window.compareRoom() != nullptr && laptop.window.compareRoom()->comparison().found(); }));
  CHECK_THAT(laptop.window.compareRoom()->summary().toStdString(), Catch::Matchers::StartsWith("<b>"));
  test::picture(laptop.window, "variants compared");
}

}  // namespace
}  // namespace orrery::gui
