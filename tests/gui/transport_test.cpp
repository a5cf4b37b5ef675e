#include "views/common/transport.h"

#include <QAction>
#include <QLabel>
#include <QMenu>
#include <QToolButton>

#include "gui/reference_runs.h"
#include "presenters/playback.h"
#include "views/common/look.h"
#include "views/common/playback_actions.h"
#include "views/common/timeline.h"

namespace orrery::gui {
namespace {

using namespace literals;

struct Bar {
  Bar() { bar.show(); }
  QToolButton& speed() { return *qobject_cast<QToolButton*>(bar.findChild<QMenu*>()->parent()); }

  std::unique_ptr<RunSession> session = leaderCrash().session();
  view::Marks marks{session->file()};
  Playback playback{*session, marks};
  QWidget room;
  PlaybackActions actions = makePlaybackActions(room, playback, {});
  Claims claims;
  Transport bar{*session, playback, actions.transport, new Timeline(*session, marks, claims)};
};

TEST_CASE("the transport shows a short time that fits at any scale, and offers every speed") {
  Bar one;
  const QLabel& time = *one.bar.findChild<QLabel*>();
  one.session->seek(Instant::at(2190_ms));
  CHECK(time.text() == "2.19 s");
  one.session->seek(Instant::at(2160853_us));
  CHECK(time.text() == "2.161 s");
  CHECK(time.toolTip().startsWith("2.160853 s, event "));
  for (const double scale : {1.6, 1.0}) {
    Look::instance().setRoomScale(scale);
    for (const QWidget* part : time.parentWidget()->findChildren<QWidget*>())
      if (part->isVisible()) CHECK(time.parentWidget()->rect().contains(part->geometry()));
    CHECK(time.sizeHint().width() <= time.width());
  }
  one.speed().menu()->actions().last()->trigger();
  CHECK(one.playback.rate() == Playback::rates().front());
}

TEST_CASE("the transport says what it slows down for, while it does") {
  Bar one;
  one.playback.setSlowMotion({one.session->file(), {"became_leader"}, {}});
  one.session->seek(Instant::at(1_s));
  CHECK(one.speed().text() == "1× speed");
  one.session->seek(Instant::at(2100_ms));
  CHECK(one.speed().text() == "slow motion");
  CHECK(one.speed().toolTip() == "waiting for the election timeout");
}

}  // namespace
}  // namespace orrery::gui
