#include "views/lesson/notes_window.h"

#include <QCoreApplication>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>

#include "models/qt_text.h"
#include "presenters/lesson_script.h"
#include "views/common/look.h"
#include "views/lesson/fitted_box.h"
#include "views/lesson/step_forms.h"

namespace orrery::gui {

namespace {

// Nothing for an empty text.
void addNotesSection(QVBoxLayout& column, const QString& heading, const QString& text) {
  if (text.trimmed().isEmpty()) return;
  QVBoxLayout& card = addSlideCard(column);
  card.addWidget(slideLabel(heading, Look::instance().of(Tone::serving), true, 0.75));
  card.addWidget(slideLabel(text.trimmed()));
  card.addStretch(1);
}

QString solutionText(const lesson::Task& task, const lesson::Attempt& attempt) {
  QStringList lines;
  for (std::size_t i = 0; i < task.controls.size(); ++i)
    lines << qt(task.controls[i].label) + QLatin1String(": ") + qt(task.controls[i].options[attempt.options[i]]);
  return lines.join(u'\n');
}

}  // namespace

QString stepName(const lesson::Step& step) {
  switch (step.type) {
    case lesson::StepType::ask: return QObject::tr("%1 (question)").arg(qt(step.title));
    case lesson::StepType::attempt: return QObject::tr("%1 (task)").arg(qt(step.title));
    case lesson::StepType::compare: return QObject::tr("%1 (comparison)").arg(qt(step.title));
    case lesson::StepType::card:
    case lesson::StepType::show: break;
  }
  return qt(step.title);
}

NotesWindow::NotesWindow()
    : status_(new FittedBox(26, tr("Position and time"), this)),
      notes_(new FittedBox(23, tr("Speaker notes"), this)),
      next_(new FittedBox(23, tr("Next step"), this)),
      preview_(new QLabel(this)) {
  setWindowTitle(tr("Speaker notes · Orrery"));
  setAttribute(Qt::WA_QuitOnClose, false);
  setAttribute(Qt::WA_StyledBackground);
  setFocusPolicy(Qt::StrongFocus);
  resize(1100, 620);
  preview_->setAccessibleName(tr("What the class sees"));
  preview_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  preview_->setAlignment(Qt::AlignCenter);
  preview_->setObjectName(QStringLiteral("card"));
  preview_->setContentsMargins(6, 6, 6, 6);
  auto* grid = new QGridLayout(this);
  grid->setContentsMargins(24, 10, 24, 24);
  grid->setSpacing(12);
  grid->addWidget(status_, 0, 0, 1, 2);
  grid->addWidget(preview_, 1, 0);
  grid->addWidget(next_, 2, 0);
  grid->addWidget(notes_, 1, 1, 2, 1);
  for (const auto& [row, stretch] : {std::pair(0, 1), {1, 8}, {2, 3}}) grid->setRowStretch(row, stretch);
  for (const int column : {0, 1}) grid->setColumnStretch(column, column == 0 ? 8 : 5);
  clock_.start();
  connect(&ticking_, &QTimer::timeout, this, &NotesWindow::showStatus);
  ticking_.start(1000);
  previewing_.setSingleShot(true);
  connect(&previewing_, &QTimer::timeout, this, &NotesWindow::showPreview);
  connect(&Look::instance(), &Look::changed, this, &NotesWindow::refresh);
}

void NotesWindow::follow(QWidget& room, LessonScript& script) {
  room_ = &room;
  script_ = &script;
  addActions(room.actions());
  connect(&script, &LessonScript::changed, this, &NotesWindow::refresh);
  refresh();
}

QString NotesWindow::text() const { return notes_->text() + u'\n' + next_->text(); }

void NotesWindow::refresh() {
  if (script_ == nullptr) return;
  const lesson::Step& step = script_->step();
  QVBoxLayout& notes = notes_->begin();
  addNotesSection(notes, tr("Notes"), step.notes.empty() ? tr("This step has no notes.") : qt(step.notes));
  if (step.type == lesson::StepType::ask) addNotesSection(notes, tr("Answer"), answerText(step.question));
  if (step.type == lesson::StepType::attempt)
    addNotesSection(notes, tr("Solution"), solutionText(step.task, script_->solution()));
  addNotesSection(notes, tr("Explanation"), qt(step.explanation));
  notes_->finish();
  QVBoxLayout& next = next_->begin();
  if (script_->isLast()) {
    addNotesSection(next, tr("Next"), tr("This is the last step."));
  } else {
    const lesson::Step& coming = script_->lesson().steps[script_->index() + 1];
    QStringList lines{qt(coming.say), qt(coming.question.text)};
    for (const std::string& point : coming.points) lines << QStringLiteral("• ") + qt(point);
    lines.removeAll(QString());
    addNotesSection(next, tr("Next · %1").arg(stepName(coming)),
                    lines.isEmpty() ? qt(coming.title) : lines.join(u'\n'));
  }
  next_->finish();
  showStatus();
  previewing_.start(50);
}

void NotesWindow::showStatus() {
  if (script_ == nullptr) return;
  const lesson::Lesson& whole = script_->lesson();
  const qint64 seconds = clock_.elapsed() / 1000;
  QString time = QStringLiteral("%1:%2").arg(seconds / 60).arg(seconds % 60, 2, 10, QLatin1Char('0'));
  if (whole.minutes > 0) time = tr("%1 of %2 minutes").arg(time).arg(whole.minutes);
  QLabel* position = slideLabel(
      tr("Step %1 of %2 · %3 · seed %4").arg(script_->index() + 1).arg(whole.steps.size()).arg(time).arg(whole.seed),
      palette().color(QPalette::PlaceholderText), false, 0.7);
  position->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
  auto* line = new QHBoxLayout;
  status_->begin().addLayout(line);
  line->addWidget(slideLabel(qt(script_->step().title), {}, true), 1);
  line->addWidget(position, 1);
  status_->finish();
}

void NotesWindow::showPreview() {
  if (room_ == nullptr || script_ == nullptr) return;
  QPixmap picture = room_->window()->grab().scaled(preview_->contentsRect().size() * devicePixelRatioF(),
                                                   Qt::KeepAspectRatio, Qt::SmoothTransformation);
  picture.setDevicePixelRatio(devicePixelRatioF());
  preview_->setPixmap(picture);
  if (script_->isPlaying() || room_->isHidden()) previewing_.start(400);
}

void NotesWindow::keyPressEvent(QKeyEvent* event) {
  if (room_ != nullptr) QCoreApplication::sendEvent(room_, event);
}

void NotesWindow::closeEvent(QCloseEvent*) { emit closed(); }

void NotesWindow::resizeEvent(QResizeEvent*) { previewing_.start(50); }

}  // namespace orrery::gui
