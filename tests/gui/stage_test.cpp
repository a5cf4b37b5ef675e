#include "views/stage/stage.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QMenu>
#include <QTest>
#include <QToolTip>

#include "gui/golden_picture.h"
#include "gui/run_files.h"
#include "presenters/playback.h"
#include "support/temporary_folder.h"
#include "view/actions/card_places.h"
#include "view/ribbon.h"
#include "view/run_scenario.h"
#include "view/text_metrics.h"
#include "views/common/command_menu.h"
#include "views/common/look.h"
#include "views/stage/break_menus.h"

namespace orrery::gui {
namespace {

using namespace literals;

struct OnStage {
  OnStage(const std::string& name, Duration at, const std::vector<std::string>& options = {}) : run(name, options) {
    playback.setSelfDriven(false);
    session->seek(Instant::at(at));
    stage.resize(1366, 480);
    room.resize(stage.size());
    room.show();
    stage.setFocus();
    QObject::connect(&menus, &BreakMenus::wanted, [this](const view::Break& what) { injected = what.faults.at(0); });
    QObject::connect(&commands, &CommandMenus::wanted,
                     [this](const QStringList& set) { injected = set.back().toStdString(); });
  }
  QImage picture() { return stage.grab().toImage(); }
  NodeId node(const std::string& name) const { return session->file().find_node(name).value(); }
  QRectF area(const std::string& name) { return stage.placeOf(node(name)).value(); }
  QPoint title(const std::string& name) { return area(name).topLeft().toPoint() + QPoint(24, 14); }
  void click(QPoint at) { QTest::mouseClick(&stage, Qt::LeftButton, {}, at); }
  void drag(QPoint from, QPoint to) {
    QTest::mousePress(&stage, Qt::LeftButton, {}, from);
    QMouseEvent move(QEvent::MouseMove, to, stage.mapToGlobal(to), Qt::NoButton, Qt::LeftButton, {});
    QCoreApplication::sendEvent(&stage, &move);
    QTest::mouseRelease(&stage, Qt::LeftButton, {}, to);
  }
  void press(Qt::Key key, Qt::KeyboardModifiers with = {}) { QTest::keyClick(room.focusWidget(), key, with); }
  picture::Shape shapeOf(const std::string& type) {
    const auto shapes = stage.shapes();
    const auto found = std::ranges::find(shapes, type, [](const picture::Shape& one) { return one.subject.type; });
    REQUIRE(found != shapes.end());
    return *found;
  }
  bool draws(RecordId event) {
    return std::ranges::any_of(stage.shapes(), [&](const picture::Shape& one) { return one.event == event; });
  }
  ActionCard* card() {
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    return room.findChild<ActionCard*>();
  }
  // A button of the card, or an entry of the open menu.
  void choose(const QString& words) {
    if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget()))
      for (QAction* entry : menu->actions())
        if (entry->iconText().startsWith(words)) {
          menu->setActiveAction(entry);
          return QTest::keyClick(menu, Qt::Key_Return);
        }
    REQUIRE(card() != nullptr);
    for (QAbstractButton* button : card()->findChildren<QAbstractButton*>())
      if (button->accessibleName().startsWith(words)) return QTest::mouseClick(button, Qt::LeftButton);
    FAIL("nothing offers " << words.toStdString());
  }

  test::MadeRun run;
  std::unique_ptr<RunSession> session = run.session();
  Scenario scenario = run_file::scenario_of(session->file()).value();
  view::Marks marks{session->file()};
  Playback playback{*session, marks};
  QWidget room;
  Stage stage{*session, marks, playback, scenario.show, &room};
  CommandMenus commands{*session, &scenario, marks, room};
  BreakMenus menus{*session, stage, commands, room};
  std::string injected;
};

TEST_CASE("text is painted no wider than the scene lays it out") {
  std::vector<std::string> texts{"leader, term 2", "Majority: 3 of 5", "1.2k/s, 40% fail", "50% → 0%", "ЖЮЩ"};
  for (char letter = ' '; letter <= '~'; ++letter) texts.emplace_back(1, letter);
  for (const picture::Font font : {picture::Font{12}, {12, true}, {15, true}, {22}})
    for (const std::string& text : texts) {
      INFO(text << " at " << font.size);
      const QFont fitted = fittedFont(shapeFont(font.size, font.is_bold), text.c_str());
      const double painted = QFontMetricsF(fitted).horizontalAdvance(text.c_str());
      CHECK(painted <= 1.02 * text_width(text, font) + 0.25);
      // Inter 4, which comes with later versions of Qt, has some much narrower characters.
      if (text.size() > 1 || QT_VERSION < QT_VERSION_CHECK(6, 5, 0)) CHECK(painted >= 0.88 * text_width(text, font));
    }
}

TEST_CASE("a moving shape is hit only where and while it is visible") {
  const picture::Motion motion{Instant::at(1_s), Instant::at(3_s), {100, 0}, {}, picture::Motion::Outside::vanishes};
  const picture::Shape dot[] = {
      {.form = picture::Form::marker, .points = {{0, 0}}, .size = 4, .tip = "vote", .motion = motion}};
  CHECK(shapeAt(dot, uniformMapping({}, 2, Instant::at(2_s)), {100, 0}) != nullptr);
  CHECK(shapeAt(dot, uniformMapping({}, 2, Instant::at(2_s)), {0, 0}) == nullptr);
  CHECK(shapeAt(dot, uniformMapping({}, 2, Instant::at(4_s)), {200, 0}) == nullptr);
}

TEST_CASE("sprites look like the shapes that they stand for, at every scale") {
  std::vector<picture::Shape> shapes;
  for (int i = 0; i < 8; ++i) {
    const double x = 10 + 40.0 * i;
    const picture::Colour colour{picture::Ink::term, i % 2};
    shapes.push_back({.points = {{x, 5}, {x + 30, 20 + 5.0 * (i % 3)}}, .fill = colour, .size = 4});
    shapes.push_back({.form = picture::Form::marker, .points = {{x, 45}}, .fill = colour, .size = 6});
    shapes.push_back({.form = picture::Form::label, .points = {{x, 65}}, .text = std::to_string(i % 3)});
  }
  ShapeSprites sprites;
  for (const double scale : {1.0, 2.0}) {
    QImage exact(300, 150, QImage::Format_RGB32);
    exact.fill(Qt::white);
    QImage cached = exact.copy();
    QPainter onExact(&exact), onCached(&cached);
    ShapeMapping mapping = uniformMapping({}, scale);
    mapping.visible = exact.rect();
    paintShapes(onExact, shapes, mapping);
    sprites.paint(onCached, shapes, mapping);
    CHECK(test::difference(exact, cached) < 0.01);
  }
}

TEST_CASE("the stage paints, describes and explains the crash of a leader") {
  OnStage on("leader-election/leader-crash", 2500_ms, {"--until", "3s"});
  const auto faceOf = [&](const char* name) {
    return on.picture().pixelColor(on.area(name).topLeft().toPoint() + QPoint(5, 18));
  };
  CHECK(faceOf("server-4") == Look::instance().panel());
  CHECK(faceOf("server-2") != Look::instance().panel());
  CHECK(on.stage.content().nodes[index(on.node("server-4"))].state.ink == picture::Ink::in_charge);

  const QAccessibleInterface* reader = QAccessible::queryAccessibleInterface(&on.stage);
  REQUIRE(reader != nullptr);
  CHECK(reader->text(QAccessible::Name) == "Stage");
  CHECK_THAT(reader->text(QAccessible::Description).toStdString(),
             Catch::Contains("server-4: leader") && Catch::Contains("crash of server-2"));
  QHelpEvent hover(QEvent::ToolTip, on.title("server-4"), {});
  QCoreApplication::sendEvent(&on.stage, &hover);
  CHECK(QToolTip::text().startsWith("server-4: leader"));

  on.click(on.title("server-4"));
  on.choose("Why?");
  const auto& causes = on.session->chain().causes;
  REQUIRE_FALSE(causes.empty());
  CHECK(causes.back().event.record.node == on.node("server-4"));
  CHECK(std::ranges::count_if(causes, [&](const auto& one) { return on.draws(one.event.record.id); }) >= 2);

  // In slow motion, a voter's card says why it has not answered yet.
  on.playback.setSlowMotion(view::slowMotionOf(on.session->file(), on.scenario.show));
  CHECK(std::ranges::any_of(causes, [&](const auto& one) {
    on.session->seek(one.event.record.time + 1_us);
    return on.stage.textEquivalent().contains("syncing to disk");
  }));
  on.session->seek(Instant::at(2500_ms));

  on.click(on.title("server-2"));
  on.choose("End the fault");
  CHECK_THAT(on.injected, Catch::Contains("heal: server-2"));
  on.click(on.title("server-2"));
  on.choose("Restart");
  CHECK(on.injected == "restart: server-2");
}

TEST_CASE("a click opens a node's card beside it, which injects a fault for the chosen time") {
  OnStage on("leader-election/first-election", 500_ms, {"--set", "run_for=1s"});
  for (const char* name : {"server-1", "server-2", "server-3"}) {
    on.click(on.title(name));
    CHECK(on.session->selectedNode() == on.node(name));
    REQUIRE(on.card() != nullptr);
    CHECK(on.card()->accessibleName() == name);
    CHECK(on.room.rect().contains(on.card()->geometry()));
    CHECK_FALSE(on.card()->geometry().intersects(on.area(name).toRect()));
  }
  on.choose("Pause");
  CHECK(on.injected == "pause: server-3, for: 600ms");
  CHECK(on.card() == nullptr);

  on.click(on.title("server-1"));
  for (const char* words : {"for 600 ms", "until the run ends", "More faults", "Kill"}) on.choose(words);
  CHECK(on.injected == "kill: server-1");

  on.click(on.title("server-1"));
  on.session->seek(Instant::at(600_ms));
  CHECK(on.card() == nullptr);
  on.click(on.title("server-1"));
  on.click({3, 3});
  CHECK(on.card() == nullptr);
  CHECK_FALSE(on.session->selectedNode());
}

TEST_CASE("nodes are selected and broken by keyboard") {
  OnStage on("leader-election/first-election", 500_ms, {"--set", "run_for=1s"});
  on.menus.breakNode()->trigger();
  on.choose("server-3");
  on.press(Qt::Key_I);
  CHECK(on.injected == "isolate: server-3, for: 600ms");
  for (const Qt::Key key : {Qt::Key_Right, Qt::Key_Return, Qt::Key_Tab, Qt::Key_Return}) on.press(key);
  CHECK(on.injected == "pause: server-1, for: 600ms");
  for (const Qt::Key key : {Qt::Key_Left, Qt::Key_Left, Qt::Key_Return}) on.press(key);
  REQUIRE(on.card() != nullptr);
  CHECK(on.card()->accessibleName() == "server-2");
  on.press(Qt::Key_Escape);
  CHECK(on.card() == nullptr);
  CHECK(on.room.focusWidget() == &on.stage);
}

TEST_CASE("a link is cut from its card, and a line partitions the nodes by side") {
  OnStage on("circuit-breaker/first-trip", 500_ms, {"--set", "run_for=1s"});
  const auto points = on.shapeOf("link").points;
  on.click(QPointF(points.front().x + 14, points.front().y).toPoint());
  on.choose("Cut");
  CHECK_THAT(on.injected, Catch::Matchers::Matches("partition: caller(-1)? <-> database(-1)?, for: 200ms"));

  const QImage before = on.picture();
  const int between = qRound(on.area("caller-1").right()) + 10;
  on.menus.cut()->trigger();
  on.drag({between, 10}, {between, 400});
  CHECK(on.picture() != before);
  on.choose("Cut until");
  CHECK(on.injected == "partition: caller <-> database");
  CHECK(on.picture() == before);
}

TEST_CASE("groups fold and unfold by mouse and keyboard") {
  OnStage on("leader-election/first-election", 500_ms);
  const QRectF open = on.area("server-2");
  const auto clickOn = [&](const char* type) {
    on.click(boundsOf(on.shapeOf(type), uniformMapping({}, 1)).topLeft().toPoint() + QPoint(12, 8));
  };
  clickOn("open-group");
  CHECK(on.area("server-2") != open);
  clickOn("folded-group");
  CHECK(on.area("server-2") == open);
  CHECK(on.card() == nullptr);
  on.press(Qt::Key_Right);
  on.press(Qt::Key_Up, Qt::ShiftModifier);
  CHECK(on.shapeOf("folded-group").subject.name == "server");
  on.stage.setOpenGroups({});
  CHECK(on.area("server-2") == open);
}

TEST_CASE("a dragged card stays where it is dropped, also in the saved scenario") {
  OnStage on("circuit-breaker/first-trip", 500_ms);
  std::string saved;
  QObject::connect(&on.stage, &Stage::cardMoved, [&](const std::string&, const CardPlaces& places) {
    saved = view::withPlaces(on.scenario.source, places).value();
  });
  const QPoint way(-60, 110);
  const QPointF caller = on.area("caller-1").center(), dropped = on.area("database-1").center() + way;
  on.drag(on.title("database-1"), on.title("database-1") + way);
  CHECK(on.card() == nullptr);
  const test::TemporaryFolder folder;
  OnStage reopened(folder.write("moved.yaml", saved), 500_ms);
  for (OnStage* one : {&on, &reopened}) {
    CHECK((one->area("database-1").center() - dropped).manhattanLength() < 4);
    CHECK((one->area("caller-1").center() - caller).manhattanLength() < 4);
  }
}

TEST_CASE("zooming keeps what is under the cursor, and panning stops at the scene's edge") {
  OnStage on("leader-election/first-election", 500_ms);
  const QRectF before = on.area("server-1");
  on.drag({5, 5}, {900, 400});
  on.stage.zoomOut();
  CHECK(on.area("server-1") == before);
  QWheelEvent wheel(before.center(), {}, {}, {0, 600}, {}, {}, Qt::NoScrollPhase, false);
  QCoreApplication::sendEvent(&on.stage, &wheel);
  CHECK(on.stage.zoom() > 2);
  CHECK((on.area("server-1").center() - before.center()).manhattanLength() < 0.01);
  for (int i = 0; i < 5; ++i) on.drag({5, 5}, {1300, 470});
  CHECK(std::ranges::any_of(std::array{"server-1", "server-2", "server-3"},
                            [&](const char* name) { return on.area(name).intersects(on.stage.rect()); }));
  on.press(Qt::Key_Left);
  CHECK(on.stage.rect().contains(on.area("server-3").center().toPoint()));
  on.stage.fit();
  CHECK(on.area("server-1") == before);
}

TEST_CASE("a breaker that an operator holds open is open in the scene, on its lifeline and among the marks") {
  OnStage on("circuit-breaker/by-hand", 15_s, {"--variant", "by-hand", "--until", "21s"});
  const auto isOpen = [&] {
    return std::ranges::count(on.stage.content().links, scene::LinkNote::Switch::open, &scene::LinkNote::breaker) > 0;
  };
  CHECK(isOpen());
  on.session->seek(Instant::at(20900_ms));
  CHECK_FALSE(isOpen());
  const view::Ribbons ribbons(on.session->file(), name_id("breaker"));
  const view::RibbonPiece* piece = view::pieceAt(ribbons.of(on.node("payments-1")), Instant::at(15_s));
  REQUIRE(piece != nullptr);
  CHECK(piece->standing == Standing::refusing);
  CHECK(std::ranges::any_of(on.marks.all(), [&](const view::Mark& mark) {
    return mark.kind == view::MarkKind::role && mark.node == on.node("payments-1") && mark.tone == Tone::failing;
  }));
}

TEST_CASE("what a scenario hides is not drawn until it is asked for") {
  const test::TemporaryFolder folder;
  OnStage on(folder.write("hidden.yaml", R"(
orrery: 1
title: A hidden client
run_for: 1s
system: { client: { kind: client, calls: { web: { timeout: 1s } } }, web: { kind: service } }
show: { hide: [client] }
)"),
             500_ms);
  CHECK_FALSE(on.stage.placeOf(on.node("client-1")));
  on.stage.setHiddenShown(true);
  CHECK(on.stage.placeOf(on.node("client-1")));
}

TEST_CASE("a diagram replaces the scene on request, is told in words, and is operated by mouse and keys") {
  OnStage on("sharding/first-rebalance", 1_s, {"--variant", "ring"});
  DiagramPane& pane = on.stage.diagrams();
  CHECK_FALSE(pane.isShown());
  CHECK_FALSE(on.stage.showDiagram("cqrs"));
  on.click(on.title("shard-1"));
  on.choose("Diagram");
  CHECK(pane.chosen() == "sharding");
  REQUIRE_FALSE(pane.diagram().summary.empty());
  CHECK(on.stage.textEquivalent().contains(QString::fromStdString(pane.diagram().summary)));

  on.press(Qt::Key_Down);
  REQUIRE(pane.focused() != nullptr);
  const QPoint middle = pane.pixelsOf(*pane.focused()).center().toPoint();
  const picture::Shape* under = shapeAt(on.stage.shapes(), pane.mapping(), middle);
  REQUIRE(under != nullptr);
  const NodeId subject = under->subject.node;
  on.session->selectNode(std::nullopt);
  on.click(middle);
  CHECK(on.session->selectedNode().value_or(kNoNode) == subject);

  // The first button returns to the scene.
  on.click({60, 12});
  CHECK_FALSE(pane.isShown());
}

TEST_CASE("a finding opens its requests on the stage, which seeks to each") {
  OnStage on("cqrs/first-stale-read", 1_s);
  const std::vector<RunFinding> findings = on.session->file().result().value_or(RunResult()).findings;
  const auto stale = std::ranges::find(findings, Harm::stale_reads, &RunFinding::kind);
  REQUIRE(stale != findings.end());
  emit on.session->requestsWanted(*stale);
  CHECK(on.stage.textEquivalent().contains("reader: get v0"));
  const RecordId first = on.session->event();
  CHECK(first == on.stage.followed()->viewer().moment());
  on.stage.followNeighbour(1);
  CHECK(on.session->event() > first);
  on.stage.toggleRequestHistory();
  CHECK(on.stage.textEquivalent().contains("reader → router"));
  CHECK_FALSE(on.stage.followRequest({"nobody", 1, Instant()}));
}

TEST_CASE("a followed request is stepped through, and its later hops are not drawn (long)") {
  OnStage on("composed/shop", 2500_ms, {"--variant", "quiet-day", "--until", "3s"});
  on.stage.toggleFollowing();
  REQUIRE(on.stage.followed() != nullptr);
  const view::RequestTrace& trace = on.stage.followed()->trace();
  on.session->seekEvent(trace.invoked);
  CHECK_FALSE(on.draws(trace.hops.back().ends));
  for (std::size_t i = 0; i < trace.hops.size(); ++i) on.stage.stepRequest(1);
  CHECK(on.stage.textEquivalent().contains("applies version 1"));
  CHECK(on.draws(trace.hops.back().ends));
  on.stage.stepRequest(-1);
  CHECK(on.stage.followed()->begun() == trace.hops.size() - 1);
  on.stage.toggleFollowing();
  CHECK(on.stage.followed() == nullptr);
}

}  // namespace
}  // namespace orrery::gui
