// Runs the design in one stage of the challenge, again after each edit, and shows the latest run.
#pragma once

#include <QWidget>

#include "presenters/challenge_session.h"
#include "views/challenge/design_scene.h"

class QLabel;

namespace orrery::gui {

class FailureNote;

class DesignViewer final : public QWidget {
  Q_OBJECT
 public:
  // The session must outlive this.
  DesignViewer(QString program, ChallengeSession& session, QWidget* parent);

  // Null until the first run has ended, and while the design cannot run.
  DesignScene* scene() const { return scene_; }
  // It covers the headline, so that the cards do not move.
  FailureNote& note() { return *note_; }
  std::size_t watched() const { return stage_; }
  // Of the run that is shown or coming.
  const RunOrder& order() const { return order_; }
  bool isRunning() const { return coming_ != nullptr; }
  // Plays the stage, at its failing seed if it has one.
  void watch(std::size_t stage);

 signals:
  void runStarted();
  void sceneChanged();

 private:
  void run(const RunOrder& order, bool plays);
  void showRun(bool plays);
  void showFailure(const QString& why);

  QString program_;
  ChallengeSession& session_;
  std::size_t stage_;
  RunOrder order_;
  std::unique_ptr<ChildRun> coming_;
  DesignScene* scene_ = nullptr;
  QLabel* placeholder_;
  FailureNote* note_;
};

}  // namespace orrery::gui
