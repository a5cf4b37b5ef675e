// The band at the bottom of a run: the play button, the time, the speed and the timeline.
#pragma once

#include <QWidget>

class QAction;
class QLabel;

namespace orrery::gui {

class Pill;
class Playback;
class RunSession;
class Timeline;

// The actions that stand as buttons, in this order; made by the window, which gives them keys.
struct TransportActions {
  QAction* toStart = nullptr;
  QAction* previousMark = nullptr;
  QAction* stepBack = nullptr;
  QAction* play = nullptr;
  QAction* step = nullptr;
  QAction* nextMark = nullptr;
  QAction* toEnd = nullptr;
  QAction* slowMotion = nullptr;
};

class Transport final : public QWidget {
  Q_OBJECT
 public:
  static constexpr int kAxisLeft = 168;  // where the time axis begins, in pixels at scale 1

  // Takes the timeline as its child.
  Transport(RunSession& session, Playback& playback, const TransportActions& actions, Timeline* timeline,
            QWidget* parent = nullptr);

  // At scale 1.
  void setTimelineHeight(double pixels);
  // The five buttons that step through the run. They have a place of their own, so nothing moves.
  void setStepsShown(bool shown);

 protected:
  void paintEvent(QPaintEvent*) override;

 private:
  void makeSpeedMenu(QAction* slowMotion);
  void refresh();

  RunSession& session_;
  Playback& playback_;
  QLabel* time_;
  Pill* speed_;
  QList<Pill*> steps_;
  double timelineHeight_;
};

}  // namespace orrery::gui
