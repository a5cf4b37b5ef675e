// One scene of a lesson: its picture, its panel, and below them the time and the figures.
#pragma once

#include <memory>

#include <QWidget>

#include "presenters/lesson_run.h"

namespace orrery::gui {

class FittedBox;
class LessonExport;
class PanelView;
class SceneCanvas;

// All members may throw SqliteError.
class SceneView final : public QWidget {
  Q_OBJECT
 public:
  // The export, which has the scene, must outlive this. A compared scene has its run's title as a heading.
  SceneView(LessonExport& prepared, std::shared_ptr<LessonRun> run, const lesson::Scene& scene, bool isCompared,
            QWidget* parent);
  ~SceneView() override;

  const lesson::Scene& scene() const { return scene_; }
  LessonRun& run() { return *run_; }
  const ScenePace& pace() const { return pace_; }
  const RunSession& session() const { return run_->session(); }
  // Of a copy of the run that ends at the stop. Null without a panel.
  const RunSession* panelSession() const { return panelSession_.get(); }
  // The panel has read its run.
  bool isReady() const;

  // `elapsed` is the wall time since playback started.
  void play(Instant time, Duration elapsed);
  void showStop();
  void hideTitle() { title_.clear(); }

 protected:
  void resizeEvent(QResizeEvent*) override;
  void paintEvent(QPaintEvent*) override;

 private:
  void makePanel(const QString& path);
  void showFigures();
  void arrange();

  std::shared_ptr<LessonRun> run_;
  const lesson::Scene& scene_;
  QString title_;
  bool isCompared_;
  bool isAtStop_ = true;
  ScenePace pace_;
  std::unique_ptr<RunSession> panelSession_;
  std::unique_ptr<view::Marks> panelMarks_;
  SceneCanvas* canvas_;
  FittedBox* figures_;
  PanelView* panel_ = nullptr;
  QRect caption_;
};

}  // namespace orrery::gui
