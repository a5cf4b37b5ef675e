#include "views/lesson/lesson_footer.h"

#include <algorithm>

#include <QMouseEvent>
#include <QPainter>
#include <QToolButton>

#include "presenters/lesson_script.h"
#include "views/common/look.h"
#include "views/lesson/fitted_box.h"

namespace orrery::gui {

LessonFooter::LessonFooter(LessonScript& script, QWidget* parent)
    : QWidget(parent),
      script_(script),
      back_(new QToolButton(this)),
      steps_(new QToolButton(this)),
      explore_(new QToolButton(this)),
      next_(new QToolButton(this)) {
  setAccessibleName(tr("Progress"));
  for (QToolButton* button : {back_, steps_, explore_, next_}) {
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::TabFocus);
  }
  back_->setText(tr("‹ Back"));
  back_->setToolTip(tr("Go back (Page Up)"));
  steps_->setToolTip(tr("Go to a step (G)"));
  explore_->setText(tr("Explore"));
  explore_->setToolTip(tr("Leave the script, to inspect this run or break something (X)"));
  next_->setToolTip(tr("Go on (Page Down)"));
  connect(back_, &QToolButton::clicked, &script_, &LessonScript::back);
  connect(steps_, &QToolButton::clicked, this, &LessonFooter::stepsWanted);
  connect(explore_, &QToolButton::clicked, this, &LessonFooter::exploreWanted);
  connect(next_, &QToolButton::clicked, &script_, &LessonScript::next);
}

void LessonFooter::refresh(bool isPaused) {
  const std::size_t count = script_.lesson().steps.size();
  const bool isEnd = script_.isLast() && !script_.isOpen() && !script_.isPlaying();
  steps_->setText(QStringLiteral("%1 / %2").arg(script_.index() + 1).arg(count));
  steps_->setAccessibleName(tr("Step %1 of %2").arg(script_.index() + 1).arg(count));
  next_->setText(isEnd                                          ? tr("End of the lesson")
                 : isPaused                                     ? tr("Paused. Skip ›")
                 : script_.isPlaying()                          ? tr("Playing. Skip ›")
                 : !script_.isOpen()                            ? tr("Next ›")
                 : script_.step().type == lesson::StepType::ask ? tr("Show the answer ›")
                                                                : tr("Show a solution ›"));
  next_->setEnabled(!isEnd);
  back_->setEnabled(script_.index() > 0);
  arrange();
}

void LessonFooter::resizeEvent(QResizeEvent*) { arrange(); }

void LessonFooter::arrange() {
  QFont small = Look::instance().words();
  small.setPixelSize(std::max(10, height() / 2));
  setFont(small);
  const int unit = small.pixelSize();
  back_->setGeometry(0, 0, 5 * unit, height());
  next_->setGeometry(width() - 11 * unit, 0, 11 * unit, height());
  explore_->setGeometry(next_->x() - 5 * unit, 0, 5 * unit, height());
  steps_->setGeometry(explore_->x() - 6 * unit, 0, 6 * unit, height());
  bar_ = QRectF(6 * unit, height() * 0.4, steps_->x() - 7 * unit, height() * 0.2);
  update();
}

// One segment for each step. Those of questions and tasks are taller.
void LessonFooter::paintEvent(QPaintEvent*) {
  const Look& look = Look::instance();
  const std::vector<lesson::Step>& steps = script_.lesson().steps;
  const double wide = bar_.width() / static_cast<double>(steps.size());
  QPainter painter(this);
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const bool isActive = steps[i].type == lesson::StepType::ask || steps[i].type == lesson::StepType::attempt;
    const double extra = isActive ? bar_.height() / 2 : 0;
    painter.fillRect(
        QRectF(bar_.left() + wide * static_cast<double>(i), bar_.top() - extra, wide - std::min(3.0, wide / 4),
               bar_.height() + 2 * extra),
        i <= script_.index() ? look.of(Standing::serving).darker(i == script_.index() ? 170 : 100) : look.hairline());
  }
}

void LessonFooter::mousePressEvent(QMouseEvent* event) {
  const double share = (event->position().x() - bar_.left()) / bar_.width();
  if (event->button() == Qt::LeftButton && share >= 0 && share < 1)
    script_.goTo(static_cast<std::size_t>(share * static_cast<double>(script_.lesson().steps.size())));
}

}  // namespace orrery::gui
