#include "views/panels/branch_panel.h"

#include <QSettings>
#include <QSplitter>
#include <QTest>
#include <QTreeView>

#include "gui/reference_runs.h"
#include "presenters/branches.h"
#include "views/window/run_room.h"

namespace orrery::gui {
namespace {

const QString kLong = "3.000 s: partition server-1 server-2 from server-3 server-4 for 2 s";

// As it is with a trunk and what came of it; the names say enough, the runs are the same.
void fill(Branches& branches) {
  const QString path = QString::fromStdString(leaderCrash().path());
  branches.take(path, {}, "as it was");
  branches.take(path, {}, kLong);
}

TEST_CASE("names of branches keep both ends where they are cut, and the tool tip has all of them") {
  Branches branches(ORRERY_PROGRAM);
  fill(branches);
  BranchPanel panel(branches, 0, nullptr);
  CHECK(panel.tree().textElideMode() == Qt::ElideMiddle);
  CHECK(branches.indexOf(1).data(Qt::ToolTipRole).toString().contains(kLong));
}

TEST_CASE("a branch with a long name does not widen its drawer, which a button closes (long)") {
  QSettings().clear();
  Branches branches(ORRERY_PROGRAM);
  const auto placeWith = [&](const QString& name) {
    branches.take(QString::fromStdString(leaderCrash().path()), {}, name);
    auto room = RunRoom::open(branches, 0);
    REQUIRE(room.has_value());
    (*room)->resize(1920, 900);
    (*room)->show();
    (*room)->showDrawer(RunRoom::Drawer::branches);
    QTest::qWait(1);
    const auto* panel = (*room)->findChild<BranchPanel*>();
    const QSize size = panel->size();
    auto* closer = qobject_cast<QAbstractButton*>(panel->parentWidget()->childAt(size.width() - 28, 28));
    REQUIRE(closer != nullptr);
    closer->click();
    CHECK_FALSE(panel->isVisible());
    return size;
  };
  const QSize alone = placeWith("as it was"), withBranch = placeWith(kLong);
  CHECK(withBranch.width() == alone.width());
  CHECK(withBranch.height() == alone.height());
}

}  // namespace
}  // namespace orrery::gui
