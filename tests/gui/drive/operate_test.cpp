// Operating a system in a real window, by mouse and keyboard alone.
#include <QMessageBox>

#include "gui/drive/laptop.h"
#include "views/compare/compare_room.h"
#include "views/editor/editor_desk.h"

namespace orrery::gui {
namespace {

using namespace literals;

TEST_CASE("a shard is added from a shard's card, and the demo closes without a question") {
  Laptop laptop;
  laptop.window.desk().guard();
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
  CHECK(laptop.window.close());
  CHECK(question.isEmpty());
}

TEST_CASE("a route is rolled back from its service's card, and a fault is ended from the keyboard") {
  Laptop laptop;
  laptop.open("strangler-fig/first-migration", 6_s);
  REQUIRE_FALSE(laptop.tells("rolls catalog-1 back"));
  laptop.rightClick("catalog-1");
  laptop.awaitRun([&] { laptop.chooseOnCard("Roll back catalog"); });
  CHECK(laptop.tells("back to the legacy system: admin command"));

  laptop.window.room()->playback().pause();
  laptop.session().seek(Instant::at(15_s));
  REQUIRE(view::Marks(laptop.session().file()).inForce(laptop.session().event()).size() == 1);
  test::pressKey("a");
  REQUIRE(test::waitUntil([] { return QApplication::activePopupWidget() != nullptr; }));
  laptop.awaitRun([] { test::pressKey("Return"); });
  laptop.session().seek(Instant::at(16_s));
  CHECK(view::Marks(laptop.session().file()).inForce(laptop.session().event()).empty());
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
  const auto toLastMark = [&] { laptop.session().seekEvent(view::Marks(laptop.session().file()).all().back().event); };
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
  CHECK(laptop.window.compareRoom()->summary().contains("Before\nAfter"));
  test::picture(laptop.window, "variants compared");
}

}  // namespace
}  // namespace orrery::gui
