// The picture of a lesson's scene: a diagram or the stage, with its highlight. It has no controls and no tooltips.
#pragma once

#include <functional>
#include <memory>
#include <optional>

#include <QWidget>

#include "presenters/lesson_run.h"
#include "views/common/text_equivalent.h"

namespace orrery::gui {

class SceneCanvas final : public QWidget, public TextEquivalent {
 public:
  // The scene must outlive this. May throw SqliteError.
  SceneCanvas(std::shared_ptr<LessonRun> run, const lesson::Scene& scene, QWidget* parent);

  // `elapsed` is the wall time since playback started.
  void play(Instant time, Duration elapsed);
  void showStop();
  QString textEquivalent() const override;

 protected:
  void paintEvent(QPaintEvent*) override;

 private:
  picture::Diagram drawStage(QSizeF size) const;
  lesson::Highlight highlight() const;

  std::shared_ptr<LessonRun> run_;
  const lesson::Scene& scene_;
  picture::DiagramSource* diagram_;
  Duration elapsed_;
  bool isAtStop_ = true, isSlow_ = true;
};

}  // namespace orrery::gui
