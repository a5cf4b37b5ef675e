#include "views/common/playback_actions.h"

#include <QKeySequence>

#include "presenters/playback.h"
#include "views/common/actions.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

QString tr(const char* words) { return QObject::tr(words); }

void showIcons(const TransportActions& one, const Playback& playback) {
  one.toStart->setIcon(transportIcon(TransportIcon::toStart));
  one.previousMark->setIcon(transportIcon(TransportIcon::previous));
  one.stepBack->setIcon(transportIcon(TransportIcon::stepBack));
  one.step->setIcon(transportIcon(TransportIcon::step));
  one.nextMark->setIcon(transportIcon(TransportIcon::next));
  one.toEnd->setIcon(transportIcon(TransportIcon::toEnd));
  one.play->setIcon(transportIcon(playback.isPlaying() ? TransportIcon::pause : TransportIcon::play));
  one.play->setText(playback.isPlaying() ? tr("Pause") : tr("Play"));
}

}  // namespace

QList<QAction*> PlaybackActions::all() const {
  const auto rule = [this] { return makeSeparator(*playOn); };
  return QList{transport.play, transport.stepBack, transport.step, rule()} +
         QList{transport.previousMark, transport.nextMark, playOn, transport.toStart, transport.toEnd, rule()} +
         QList{slower, faster, transport.slowMotion, rule()};
}

PlaybackActions makePlaybackActions(QWidget& room, Playback& playback, std::function<void()> step) {
  PlaybackActions all;
  TransportActions& one = all.transport;
  const auto add = [&room](const QString& text, const QString& tip, const QList<QKeySequence>& keys,
                           std::function<void()> act) {
    return makeAction(room, text, tip, keys, std::move(act));
  };
  if (!step) step = [&playback] { playback.stepOn(); };
  one.play = add(tr("Play"), tr("Start or pause playback"), {Qt::Key_Space}, [&playback] { playback.toggle(); });
  one.stepBack = add(tr("Step back"), tr("Go back one event"), {Qt::Key_Comma}, [&playback] { playback.stepBack(); });
  one.step = add(tr("Step"), tr("Go to the next event, stopping halfway along a message in flight"), {Qt::Key_Period},
                 std::move(step));
  one.previousMark = add(tr("Previous marker"), tr("Go to the previous fault, state change or narrated event"),
                         {Qt::Key_P, Qt::Key_PageUp}, [&playback] { playback.toPreviousMark(); });
  one.nextMark = add(tr("Next marker"), tr("Go to the next fault, state change or narrated event"), {Qt::Key_N},
                     [&playback] { playback.toNextMark(); });
  all.playOn =
      add(tr("Play to the next marker"),
          tr("Play to the next marker and pause; press again to jump there. At the end, go on to the next run"),
          {Qt::Key_PageDown}, [&playback] { playback.playToNextMark(); });
  one.toStart = add(tr("Start"), tr("Go to the start of the run"), {Qt::Key_Home}, [&playback] { playback.toStart(); });
  one.toEnd = add(tr("End"), tr("Go to the last recorded event"), {Qt::Key_End}, [&playback] { playback.toEnd(); });
  one.slowMotion = add(tr("Slow motion"), tr("Slow down automatically around the scenario's key events"), {Qt::Key_M},
                       [&playback] { playback.setSlowMotionOn(!playback.isSlowMotionOn()); });
  one.slowMotion->setCheckable(true);
  one.slowMotion->setChecked(true);
  all.slower =
      add(tr("Slower"), tr("Decrease the playback speed"), {Qt::Key_BracketLeft}, [&playback] { playback.slower(); });
  all.faster =
      add(tr("Faster"), tr("Increase the playback speed"), {Qt::Key_BracketRight}, [&playback] { playback.faster(); });
  const auto show = [one, &playback] { showIcons(one, playback); };
  QObject::connect(&playback, &Playback::changed, &room, show);
  QObject::connect(&Look::instance(), &Look::changed, &room, show);
  show();
  return all;
}

}  // namespace orrery::gui
