// Building, breaking and testing a system in a real window: once by mouse, and once by keyboard.

#include <QCheckBox>
#include <QLabel>
#include <QScrollArea>
#include <QSlider>
#include <QSpinBox>
#include <QTabWidget>
#include <QTemporaryDir>

#include "gui/drive/laptop.h"
#include "gui/run_files.h"
#include "models/qt_text.h"
#include "views/build/edit_column.h"
#include "views/build/load_slider.h"
#include "views/build/sketch_page.h"
#include "views/build/stage_builder.h"
#include "views/build/timeline_layer.h"
#include "views/common/timeline.h"
#include "views/compare/batch_room.h"
#include "views/compare/compare_room.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/window/gallery.h"

namespace orrery::gui {
namespace {

using namespace literals;

struct Workshop : Laptop {
  Workshop() {
    window.desk().questions().fileName = [this](const QString&) { return folder.filePath("built.yaml"); };
    window.showGallery();
  }

  std::string text() { return window.desk().editor()->draft().text().toStdString(); }
  // The action changes the text. Then waits until the stage shows that, as a sketch or as a measured run.
  void edit(const std::function<void()>& act) {
    const std::string before = text();
    act();
    REQUIRE(test::waitUntil([&] { return text() != before; }));
    if (!window.desk().order()) return;
    REQUIRE(test::waitUntil([&] {
      const RunRoom* room = window.room();
      return window.sketch() == nullptr && room != nullptr && room->textAsRun() == qt(text()) &&
             room->claims().hasStarted() && !room->claims().isBusy();
    }));
  }
  // The editor is drawn from the event loop, so the button may not be there yet.
  static QAbstractButton& button(const QWidget& within, const QString& name) {
    INFO(name.toStdString());
    QAbstractButton* found = nullptr;
    REQUIRE(test::waitUntil([&] {
      QTest::qWait(10);
      for (QAbstractButton* one : within.findChildren<QAbstractButton*>())
        if (one->isVisible() && (one->accessibleName() == name || one->text().endsWith(name))) found = one;
      return found != nullptr;
    }));
    for (QScrollArea* area : within.findChildren<QScrollArea*>())
      if (area->widget() != nullptr && area->widget()->isAncestorOf(found)) area->ensureWidgetVisible(found);
    return *found;
  }
  static void press(const QWidget& within, const QString& name) {
    const QAbstractButton& found = button(within, name);
    test::click(found, QPoint(8, found.height() / 2));
  }
  // By clicks, and without a connection.
  void add(const QString& group) {
    edit([&] {
      press(window.builder().column(), group);
      if (window.builder().driver().editor().is_placing()) press(window.builder().column(), "without a connection");
    });
  }
  LinkLayer& layer() {
    return *(window.sketch() != nullptr ? static_cast<QWidget*>(window.sketch()) : window.room())
                ->findChild<LinkLayer*>();
  }
  QPoint centreOf(const std::string& group) { return layer().areas().at(group).center().toPoint(); }
  void drop(const QString& block, QPoint at) {
    const QAbstractButton& tile = button(window.builder().column(), block);
    edit([&] { test::drag(tile, tile.rect().center(), tile.mapFromGlobal(layer().mapToGlobal(at))); });
  }
  void dragLink(const std::string& from, const std::string& to) { test::drag(layer(), centreOf(from), centreOf(to)); }
  EditColumn& card() {
    REQUIRE(test::waitUntil([&] { return window.builder().driver().editor().open_item() != nullptr; }));
    return window.builder().column();
  }
  std::string note() {
    const auto* label = window.builder().column().findChild<QLabel*>("note");
    return label != nullptr ? label->text().toStdString() : "";
  }
  QPoint lineOf(const std::string& from, const std::string& to) {
    std::vector<QPoint> points;
    for (int x = 0; x < layer().width(); x += 10)
      for (int y = 0; y < layer().height(); y += 10)
        if (const LinkLayer::Hit hit = layer().hitAt(QPointF(x, y)); hit.group == from && hit.other == to)
          points.push_back(hit.area.center().toPoint());
    return points.at(points.size() / 2);
  }
  TimelineLayer& timeline() { return *window.room()->findChild<TimelineLayer*>(); }
  Verdict verdict() { return verdict_of(session().file().result().value_or(RunResult())); }
  void checkSavedRun() {
    REQUIRE(test::waitUntil([&] { return !window.desk().editor()->isModified(); }));
    const test::MadeRun saved(folder.filePath("built.yaml").toStdString());
    CHECK(saved.session()->file().fingerprint() == session().file().fingerprint());
  }

  QTemporaryDir folder;
};

TEST_CASE("a breaker and a failover act after ten mouse actions, and further edits are compared", "[build]") {
  Workshop shop;
  EditColumn& palette = shop.window.builder().column();
  Workshop::press(*shop.window.gallery(), "New system");
  REQUIRE(test::waitUntil([&] { return shop.window.sketch() != nullptr; }));
  const QPoint dropped = shop.layer().mapToGlobal(QPoint(430, 330));
  shop.drop("Client", {130, 330});
  shop.drop("Service", shop.layer().mapFromGlobal(dropped));
  shop.drop("Database", {860, 330});
  test::picture(shop.window, "dropped");
  shop.edit([&] { shop.dragLink("client", "service"); });
  shop.edit([&] { shop.dragLink("service", "database"); });
  Workshop::press(palette, "Patterns");
  shop.drop("Circuit breaker", shop.lineOf("service", "database"));
  test::picture(shop.window, "built");
  const auto primary = [&] {
    const NodeId node = shop.session().file().find_node("database-1").value_or(kNoNode);
    return shop.window.room()->stage().placeOf(node).value_or(QRectF()).center().toPoint();
  };
  Workshop::press(palette, "Faults");
  shop.drop("Crash", primary());
  test::picture(shop.window, "both-act");
  for (const char* event : {"breaker_opened", "standby_promoted"})
    CHECK(shop.session().file().events_of(RecordKind::event, name_id(event), RecordId{1}, 1).at(0).record.time <
          shop.session().time());

  const auto standsAt = [&](QPoint at) { return (shop.centreOf("service") - at).manhattanLength() < 24; };
  CHECK(shop.layer().areas().at("service").contains(shop.layer().mapFromGlobal(dropped)));
  const QPoint place = shop.centreOf("service");
  const std::string fingerprint = shop.session().file().fingerprint();
  const QPoint up(0, -80);
  shop.edit([&] { test::drag(shop.layer(), shop.centreOf("service"), shop.centreOf("service") + up); });
  CHECK(standsAt(place + up));
  CHECK(shop.session().file().fingerprint() == fingerprint);
  shop.edit([&] { Workshop::press(palette, "Undo"); });
  CHECK(standsAt(place));

  shop.edit([&] { Workshop::press(palette, "Add an expectation"); });
  test::click(shop.layer(), primary());
  test::picture(shop.window, "database-card");
  for (int i = 0; i < 3; ++i) shop.edit([&] { Workshop::press(shop.card(), "Increase failover.after"); });
  CHECK_THAT(shop.text(), Catch::Contains("after: 3s"));
  Workshop::press(palette, "Save");
  shop.checkSavedRun();
  CHECK(test::waitUntil([&] { return shop.note().find("Saved as built.yaml") != std::string::npos; }));
  test::picture(shop.window, "saved");
  Workshop::press(*shop.window.room(), "Compare runs");
  REQUIRE(test::waitUntil([&] { return shop.window.compareRoom() != nullptr; }));
  CHECK(shop.window.compareRoom()->comparison().sides()[0].session->file().fingerprint() == fingerprint);
  test::picture(shop.window, "compared");
  test::pressKey("Escape");
  REQUIRE(test::waitUntil([&] { return shop.window.desk().isOpen(); }));

  Workshop::press(*shop.window.room(), "Settings");
  const QSlider& load = *shop.window.room()->findChild<LoadSlider*>()->findChild<QSlider*>();
  shop.edit([&] { test::drag(load, {load.width() * 3 / 10, load.height() / 2}, {-20, load.height() / 2}); });
  CHECK_THAT(shop.text(), Catch::Contains("poisson rate=25/s"));
  test::pressKey("ctrl+shift+k");
  REQUIRE(test::waitUntil([] { return QApplication::activeModalWidget() != nullptr; }));
  test::picture(*QApplication::activeModalWidget(), "keep");
  for (const QCheckBox* box : QApplication::activeModalWidget()->findChildren<QCheckBox*>())
    CHECK(box->isChecked() == (box->objectName() == "system.client.arrivals"));
  QApplication::activeModalWidget()->close();
}

TEST_CASE("cards that were added by a click keep their order when they are connected", "[build]") {
  Workshop shop;
  Workshop::press(*shop.window.gallery(), "New system");
  REQUIRE(test::waitUntil([&] { return shop.window.sketch() != nullptr; }));
  for (const char* part : {"Service", "Client", "Cache"}) shop.add(part);
  const auto before = shop.layer().areas();
  shop.edit([&] { shop.dragLink("client", "service"); });
  for (const auto& [group, area] : before) CHECK(area.contains(shop.centreOf(group)));
}

TEST_CASE("a click on a pattern starts a system, or lists the places where it fits", "[build]") {
  Workshop shop;
  Workshop::press(*shop.window.gallery(), "New system");
  REQUIRE(test::waitUntil([&] { return shop.window.sketch() != nullptr; }));
  EditColumn& palette = shop.window.builder().column();
  Workshop::press(palette, "Patterns");
  shop.edit([&] { Workshop::press(palette, "Circuit breaker"); });
  Workshop::press(palette, "Ambassador");
  REQUIRE(test::waitUntil([&] { return palette.findChild<QAbstractButton*>("place/0") != nullptr; }));
  test::picture(shop.window, "places");
  shop.edit([&] { Workshop::press(palette, palette.findChild<QAbstractButton*>("place/0")->text()); });
  CHECK_THAT(shop.text(), Catch::Contains("kind: ambassador"));
  CHECK_THAT(shop.note(), Catch::Matchers::StartsWith("Added an ambassador") && Catch::Contains("another hop"));

  const QAbstractButton& tile = Workshop::button(palette, "Shards");
  const QPoint card = shop.centreOf(shop.window.desk().system().groups().front());
  test::drag(tile, tile.rect().center(), tile.mapFromGlobal(shop.layer().mapToGlobal(card)));
  CHECK(test::waitUntil([&] { return shop.note().starts_with("“Shards” does not fit"); }));
}

TEST_CASE("a system is built by mouse, fails its expectation, and holds it with a breaker", "[build]") {
  Workshop shop;
  Workshop::press(*shop.window.gallery(), "New system");
  REQUIRE(test::waitUntil([&] { return shop.window.sketch() != nullptr; }));
  for (const char* block : {"Client", "Proxy", "Service", "Database"}) shop.add(block);
  test::picture(shop.window, "sketch");
  const std::string unconnected = shop.text();
  shop.dragLink("service", "client");
  CHECK(shop.text() == unconnected);
  for (const auto& link :
       {std::pair("client", "proxy"), std::pair("proxy", "service"), std::pair("service", "database")})
    shop.edit([&] { shop.dragLink(link.first, link.second); });
  test::click(shop.layer(), shop.centreOf("service"));
  for (int i = 0; i < 2; ++i) shop.edit([&] { Workshop::press(shop.card(), "Increase count"); });
  CHECK(shop.session().file().info().nodes.size() == 8);
  CHECK(shop.session().time() == Instant::at(5_s));

  Workshop::press(shop.card(), "Close");
  const NodeId second = shop.session().file().find_node("service-2").value_or(kNoNode);
  Workshop::press(shop.window.builder().column(), "Faults");
  shop.drop("Errors", shop.window.room()->stage().placeOf(second).value_or(QRectF()).center().toPoint());
  const auto xOf = [&](Duration time) {
    return Timeline::kInset + qRound(shop.window.room()->timeline().axis().xOf(Instant::at(time)));
  };
  const int track = qRound(shop.timeline().items().at(0).area.center().y());
  shop.edit([&] { test::drag(shop.timeline(), {xOf(5_s), track}, {xOf(4_s), track}); });
  shop.edit([&] { test::drag(shop.timeline(), {xOf(5_s) - 2, track}, {xOf(7_s), track}); });
  CHECK_THAT(shop.text(), Catch::Contains("at: 3s, outage: service-2, for: 4s"));
  CHECK(shop.verdict() == Verdict::failed);  // by its outage alone

  // The chart's top is 100% and its bottom 50%.
  shop.edit([&] { test::drag(shop.timeline(), {xOf(3_s), 46}, {xOf(7_s), 46}); });
  CHECK_THAT(shop.text(), Catch::Contains("{ metric: success_rate, during: 3s..7s, at_least: 90% }"));
  CHECK(shop.verdict() == Verdict::failed);
  CHECK(shop.timeline().items().at(1).label.startsWith("✗ fails"));
  test::picture(shop.window, "fails");

  test::click(shop.layer(), shop.lineOf("proxy", "service"));
  shop.edit([&] { Workshop::press(shop.card(), "breaker"); });
  CHECK(shop.verdict() == Verdict::held);
  CHECK(shop.timeline().items().at(1).label.startsWith("✓ holds"));
  CHECK(shop.session().time() == Instant::at(5_s));
  test::picture(shop.window, "holds");
  Workshop::press(shop.window.builder().column(), "Save");
  shop.checkSavedRun();

  // From a value to an experiment, with the report's plots.
  Workshop::press(shop.card(), "Vary breaker");
  REQUIRE(test::waitUntil([&] { return shop.window.showsBatch(); }));
  BatchRoom& batch = *shop.window.batchRoom();
  batch.findChild<QSpinBox*>()->setValue(3);
  Workshop::press(batch, "Run");
  REQUIRE(test::waitUntil([&] { return batch.batch().results().summary.has_value(); }));
  CHECK(batch.batch().results().summary.value_or(experiment::Summary()).held == std::vector<std::size_t>{0, 3});
  CHECK(batch.findChild<QTabWidget*>("plots")->tabText(1) == "Means");
  test::picture(shop.window, "varied");
  test::pressKey("Escape");

  // The cross at the corner of a bar deletes its fault.
  REQUIRE(test::waitUntil([&] { return shop.window.desk().isOpen(); }));
  const QRect bar = shop.timeline().items().at(0).area.toRect();
  test::moveMouse(shop.timeline(), bar.center());
  shop.edit([&] { test::click(shop.timeline(), bar.topRight() + QPoint(-2, -4)); });
  CHECK(shop.window.room()->stage().marks().faults().empty());
}

TEST_CASE("a system is built, broken, tested and compared by keyboard", "[build]") {
  Workshop shop;
  // Moves down the open menu to the entry, and takes it.
  const auto pick = [](const QString& words) {
    INFO(words.toStdString());
    REQUIRE(test::waitUntil([] { return QApplication::activePopupWidget() != nullptr; }));
    const auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    const auto isThere = [&] {
      return menu->activeAction() != nullptr && menu->activeAction()->text().section(u'\t', 0, 0).startsWith(words);
    };
    for (int i = 0; i < 30 && !isThere(); ++i) test::pressKey("Down");
    REQUIRE(isThere());
    test::pressKey("Return");
  };
  const auto choose = [&](const QString& key, const QStringList& entries) {
    test::pressKey(key);
    for (const QString& entry : entries) pick(entry);
  };
  const auto enter = [&](const QString& field, const QString& value) {
    for (int i = 0; i < 40 && shop.window.focusWidget()->objectName() != field; ++i) test::pressKey("Tab");
    REQUIRE(shop.window.focusWidget()->objectName() == field);
    test::pressKey("ctrl+a");
    test::typeText(value);
    if (value != " ") test::pressKey("Return");
  };
  choose("ctrl+t", {"Empty system"});
  REQUIRE(test::waitUntil([&] { return shop.window.sketch() != nullptr; }));
  for (const char* kind : {"client", "service"}) shop.edit([&] { choose("ctrl+shift+a", {"Clients", kind}); });
  shop.edit([&] { choose("ctrl+shift+c", {"client", "client calls service"}); });

  choose("ctrl+shift+p", {"service"});
  const std::string before = shop.text();
  enter("count", "several");
  const auto error = [&] { return shop.card().findChild<QLabel*>("error/count"); };
  REQUIRE(test::waitUntil([&] { return error() != nullptr; }));
  CHECK(error()->text().contains("several"));
  CHECK(shop.window.focusWidget()->parentWidget()->isAncestorOf(error()));
  CHECK(shop.text() == before);
  shop.edit([&] { enter("count", "2"); });
  shop.edit([&] { enter("service_time", "2"); });
  shop.edit([&] { enter("name", "web"); });
  CHECK_THAT(shop.text(), Catch::Contains("web: { kind: service, workers: 16, count: 2, service_time: 2ms }"));
  shop.edit([] { test::pressKey("ctrl+z"); });
  shop.edit([] { test::pressKey("ctrl+shift+z"); });

  for (const char* key : {"Right", "Right", "x"}) test::pressKey(key);
  shop.edit([] { test::pressKey("c"); });
  choose("ctrl+shift+p", {"crash of web-1"});
  shop.edit([&] { enter("at", "3s"); });
  test::pressKey("Escape");
  shop.edit([] { test::pressKey("ctrl+shift+t"); });
  shop.edit([&] { enter("at_least", "99"); });
  test::pressKey("Escape");
  CHECK(shop.verdict() == Verdict::failed);
  choose("ctrl+shift+p", {"client calls web"});
  shop.edit([&] { enter("retry", " "); });
  shop.edit([&] { enter("timeout", "100ms"); });
  test::pressKey("Escape");
  CHECK(shop.verdict() == Verdict::held);
  test::pressKey("ctrl+s");
  shop.checkSavedRun();

  const std::string fingerprint = shop.session().file().fingerprint();
  test::pressKey("ctrl+shift+k");
  REQUIRE(test::waitUntil([] { return QApplication::activeModalWidget() != nullptr; }));
  Laptop::activate(*QApplication::activeModalWidget());
  test::picture(*QApplication::activeModalWidget(), "variant");
  shop.edit([] { test::pressKey("Return"); });
  CHECK(shop.session().file().head().variant == "changed");
  CHECK(shop.session().file().fingerprint() == fingerprint);
}

}  // namespace
}  // namespace orrery::gui
