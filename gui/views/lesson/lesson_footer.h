// The bottom row of a lesson: back, the progress, and what the next key press does.
#pragma once

#include <QWidget>

class QPushButton;

namespace orrery::gui {

class LessonScript;

class LessonFooter final : public QWidget {
  Q_OBJECT
 public:
  LessonFooter(LessonScript& script, QWidget* parent);
  void refresh(bool isPaused);

 signals:
  void stepsWanted();
  void exploreWanted();

 protected:
  void paintEvent(QPaintEvent*) override;
  void mousePressEvent(QMouseEvent* event) override;
  void resizeEvent(QResizeEvent*) override;

 private:
  void arrange();

  LessonScript& script_;
  QPushButton *back_, *steps_, *explore_, *next_;
  QRectF bar_;
};

}  // namespace orrery::gui
