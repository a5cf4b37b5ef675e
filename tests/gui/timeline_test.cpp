#include "views/common/timeline.h"

#include <QAccessible>
#include <QSignalSpy>
#include <QTest>

#include "gui/run_files.h"
#include "presenters/shared_axis.h"

namespace orrery::gui {
namespace {

using namespace literals;

TEST_CASE("a click on the timeline goes there, a click on a mark to its event, and keys go on from there") {
  const test::MadeRun run("leader-election/leader-crash", {"--until", "4s"});
  const auto session = run.session();
  const view::Marks marks(session->file());
  const Claims claims;
  Timeline timeline(*session, marks, claims);
  timeline.resize(1000, 128);
  timeline.resize(2000 - qRound(timeline.axis().width()), 128);
  const int middle = Timeline::kInset + 500;
  QSignalSpy scrubbed(&timeline, &Timeline::scrubbed);
  QTest::mouseClick(&timeline, Qt::LeftButton, {}, QPoint(middle, 60));
  CHECK(session->time() == Instant::at(2_s));
  QTest::keyClick(&timeline, Qt::Key_Right);
  CHECK(session->time() == Instant::at(2040_ms));
  QTest::mouseClick(&timeline, Qt::LeftButton, {}, QPoint(middle + 3, 102));
  CHECK(session->event() == marks.faults().front().began);
  CHECK(scrubbed.count() == 3);
  const QAccessibleInterface* reader = QAccessible::queryAccessibleInterface(&timeline);
  REQUIRE(reader != nullptr);
  CHECK(reader->text(QAccessible::Name) == "Timeline");
  CHECK(reader->text(QAccessible::Description).contains("At 2.000 s. The run ends at 4.000 s."));

  // The zoom is that of the panels, and a click stays within it.
  QTest::keyClick(&timeline, Qt::Key_Plus);
  CHECK(SharedAxis::of(*session).span() == view::TimeSpan{Instant::at(1_s), 2_s});
  QTest::mouseClick(&timeline, Qt::LeftButton, {}, QPoint(1, 60));
  CHECK(session->time() == Instant::at(1_s));
  QTest::keyClick(&timeline, Qt::Key_0);
  CHECK(timeline.axis().span().length == 4_s);
}

}  // namespace
}  // namespace orrery::gui
