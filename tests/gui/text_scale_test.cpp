// How large the texts of the window are.
#include "models/text_scale.h"

#include <QLabel>
#include <QMenu>
#include <QMenuBar>
#include <QSettings>
#include <QTest>
#include <catch2/catch.hpp>

#include "gui/run_files.h"
#include "views/common/look.h"
#include "views/stage/stage.h"
#include "views/window/key_help.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {
namespace {

TEST_CASE("steps of the text's scale go there and back, and end where they end") {
  double scale = 1;
  for (int i = 0; i < 20; ++i) {
    const double next = largerText(scale);
    if (next > scale) CHECK(smallerText(next) == scale);
    scale = next;
  }
  CHECK(scale == 3);
  for (int i = 0; i < 20; ++i) scale = smallerText(scale);
  CHECK(scale == 0.8);
  CHECK(largerText(1.6) == 1.75);
  CHECK(withinTextScale(0) == 0.8);
  CHECK(withinTextScale(99) == 3);
}

struct AsItComes {
  AsItComes() { QSettings().clear(); }
  ~AsItComes() {
    QSettings().clear();
    Look::instance().setTextScale(1);
  }
};

QWidget& named(const MainWindow& window, const QString& name) {
  for (QWidget* widget : window.findChildren<QWidget*>())
    if (widget->accessibleName() == name) return *widget;
  FAIL(name.toStdString());
  std::abort();
}

TEST_CASE("Ctrl+plus makes the texts of a room larger, and they are so in the next window until Ctrl+0") {
  const AsItComes after;
  const test::MadeRun run("leader-election/first-election");
  const auto press = [](MainWindow& window, Qt::Key key) {
    QTest::keyClick(&window.room()->stage(), key, Qt::ControlModifier);
  };
  {
    MainWindow window{ORRERY_PROGRAM};
    window.resize(1900, 1000);
    window.show();
    window.openRunFile(QString::fromStdString(run.path()));
    window.room()->bringToFront("log");
    QTest::qWait(1);
    const int before = named(window, "Headline").height(), log = named(window, "Panels beside the stage").width();
    const double zoom = window.room()->stage().zoom();
    for (int i = 0; i < 3; ++i) press(window, Qt::Key_Plus);
    CHECK(named(window, "Headline").height() == qRound(before * 1.5));
    CHECK(window.room()->stage().zoom() == zoom);
    // The columns make room for what is larger.
    CHECK(named(window, "Panels beside the stage").width() >= log);
    press(window, Qt::Key_Minus);
    CHECK(Look::instance().textScale() == 1.25);
    QStringList keys;
    for (const KeyHelp& one : keysOf(window)) keys << one.told;
    CHECK(keys.contains("Increase the text size"));
    const QList<QMenu*> menus = window.menuBar()->findChildren<QMenu*>();
    CHECK(std::any_of(menus.begin(), menus.end(), [](const QMenu* menu) {
      const QList<QAction*> all = menu->actions();
      return std::any_of(all.begin(), all.end(), [](const QAction* one) { return one->text() == "Larger text"; });
    }));
  }
  Look::instance().setTextScale(1);
  MainWindow next{ORRERY_PROGRAM};
  CHECK(Look::instance().textScale() == 1.25);
  next.show();
  next.openRunFile(QString::fromStdString(run.path()));
  QTest::qWait(1);
  press(next, Qt::Key_0);
  CHECK(Look::instance().textScale() == 1);
  CHECK(QSettings().value("window/textScale").toDouble() == 1);
}

TEST_CASE("on a projector the headline and the timeline grow with the window") {
  const AsItComes after;
  const test::MadeRun run("leader-election/first-election");
  MainWindow window{ORRERY_PROGRAM};
  window.show();
  window.openRunFile(QString::fromStdString(run.path()));
  const auto heightsAt = [&](int width, int height) {
    window.resize(width, height);
    QTest::qWait(1);
    return std::pair(named(window, "Headline").height(), named(window, "Timeline").height());
  };
  const auto laptop = heightsAt(1366, 768), projector = heightsAt(1920, 1080);
  CHECK(projector.first > laptop.first * 1.25);
  CHECK(projector.second > laptop.second * 1.25);
  heightsAt(1600, 900);
  CHECK(Look::instance().scale() == 1);
}

}  // namespace
}  // namespace orrery::gui
