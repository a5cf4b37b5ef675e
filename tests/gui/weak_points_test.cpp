// The matrix of weak points, with a real search.
#include <QAction>
#include <QFile>
#include <QTemporaryDir>

#include <catch2/catch.hpp>

#include "gui/gallery_window.h"
#include "gui/patience.h"
#include "views/common/pill.h"
#include "views/editor/editor_desk.h"
#include "views/window/run_room.h"
#include "views/window/weak_point_matrix.h"
#include "views/window/weak_points_dialog.h"

namespace orrery::gui {

TEST_CASE_METHOD(GalleryWindow, "a cell of the weak points opens its run and remedies, and keeps the user's text") {
  const QByteArray text = R"(orrery: 1
title: Two instances
run_for: 5s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: { timeout: 100ms } } }
  api: { kind: service, count: 2, service_time: 1ms }  # mine
faults: [{ id: own, at: 4s, pause: api }]
)";
  const QTemporaryDir folder;
  QFile file(folder.filePath("design.yaml"));
  REQUIRE(file.open(QIODevice::WriteOnly));
  file.write(text);
  file.close();
  window.open(file.fileName());
  REQUIRE(test::comes(opened));
  const int own = window.desk().document();

  WeakPointsDialog& dialog = window.weakPoints();
  dialog.action()->trigger();
  REQUIRE(QTest::qWaitFor([&] { return !dialog.isBusy(); }, test::kPatienceMs));
  WeakPointMatrix& matrix = *dialog.findChild<WeakPointMatrix*>();
  REQUIRE(matrix.rowCount() == 3);
  CHECK(matrix.item(0, 0)->text().startsWith("! "));
  CHECK(matrix.item(1, 0)->text() == "ok");

  matrix.setCurrentCell(0, 0);
  QTest::keyClick(&matrix, Qt::Key_Return);
  REQUIRE(QTest::qWaitFor([&] { return window.room()->sight().showsRemedies; }, test::kPatienceMs));
  CHECK(window.desk().document() != own);
  CHECK(window.room()->scenarioText().contains("crash: api-1"));
  CHECK(window.room()->scenarioText().contains("# mine"));

  dialog.action()->trigger();
  CHECK_FALSE(dialog.isBusy());
  dialog.reject();

  for (Pill* button : window.room()->findChildren<Pill*>())
    if (button->text().contains("Leave this copy")) button->click();
  REQUIRE(QTest::qWaitFor([&] { return window.desk().document() == own; }, test::kPatienceMs));
  CHECK(window.desk().order().value_or(RunOrder()).draft.toUtf8() == text);

  // The window is destroyed with the dialog open.
  dialog.action()->trigger();
  CHECK(QTest::qWaitForWindowActive(&dialog, test::kPatienceMs));
}

}  // namespace orrery::gui
