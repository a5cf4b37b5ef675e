// One finished run of a design: the headline, the stage and the timeline. Nothing in it changes the load or the faults.
#pragma once

#include <memory>

#include <QWidget>

#include "presenters/claims.h"
#include "presenters/playback.h"
#include "presenters/run_session.h"
#include "views/build/scene_hits.h"

namespace orrery::gui {

class SceneHeader;
class Stage;

class DesignScene final : public QWidget {
  Q_OBJECT
 public:
  // The run must have ended. It opens paused at its first harm. The error is one line.
  static tl::expected<std::unique_ptr<DesignScene>, QString> open(std::unique_ptr<ChildRun> run);
  ~DesignScene() override;

  Stage& stage() { return *stage_; }
  DrawnScene drawn() { return sceneOf(*stage_, *session_); }
  const RunOrder& order() const { return run_->order(); }
  const std::vector<RunFinding>& findings() const { return findings_; }
  bool isBusy() const { return claims_.isBusy(); }

  void keepCardsOf(DesignScene& before);
  // Shows the same moment as the run before an edit. The headline says what the edit did, until the playhead moves.
  void compareWith(const DesignScene& before);
  // From shortly before the trouble.
  void play();

 private:
  DesignScene(std::unique_ptr<ChildRun> run, std::unique_ptr<RunSession> session);
  void seekTrouble();
  void makeStage();
  QWidget* makeTransport();

  std::unique_ptr<ChildRun> run_;  // owns the run file
  std::unique_ptr<RunSession> session_;
  view::Marks marks_;
  Playback playback_;
  Claims claims_;
  std::vector<RunFinding> findings_;
  Show show_;
  Instant trouble_;  // the first fault, or an earlier harm
  Stage* stage_ = nullptr;
  SceneHeader* header_ = nullptr;
};

}  // namespace orrery::gui
