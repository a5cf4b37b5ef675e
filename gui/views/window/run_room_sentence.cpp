// The sentence above the stage: what happened last, and at the end what came of the run.
#include <QEvent>
#include <QLabel>

#include "presenters/branches.h"
#include "run_file/closing.h"
#include "views/common/look.h"
#include "views/window/run_room.h"

namespace orrery::gui {

QString RunRoom::closingSentence() {
  if (session_->isRecording() || session_->time() < session_->reached() || !scenario_) return {};
  if (closing_) return *closing_;
  std::vector<run_file::RunFile> others;
  for (int branch = 0; branch < branches_.count(); ++branch)
    if (branches_.order(branch).variant != order().variant)
      if (auto other = run_file::RunFile::open(branches_.path(branch).toStdString()))
        others.push_back(*std::move(other));
  closing_ = QString::fromStdString(run_file::closing_sentence(session_->file(), *scenario_, others));
  return *closing_;
}

// It has the room of two lines, and a long one smaller type: the stage stays where it is.
void RunRoom::fitSentence(const QString& text) {
  constexpr int kPixels = 15, kPixelsLeast = 11;
  const Look& look = Look::instance();
  const int room =
      2 * (QFontMetrics(look.figures(kPixels)).lineSpacing() + sentence_->margin()) + qRound(6 * look.scale());
  const QSize size(sentence_->width(), room);
  if (std::exchange(sentenceFitted_, size) == size && text == sentence_->text()) return;
  sentence_->setText(text);
  sentence_->setMinimumHeight(room);
  for (int pixels = kPixels; pixels >= kPixelsLeast; --pixels) {
    sentence_->setFont(look.words(pixels));
    // What came of a run takes the room that it needs.
    if (!closingSentence().isEmpty() || sentence_->heightForWidth(size.width()) <= room) return;
  }
}

bool RunRoom::eventFilter(QObject* watched, QEvent* event) {
  if (watched == sentence_ && event->type() == QEvent::Resize) fitSentence(sentence_->text());
  return QWidget::eventFilter(watched, event);
}

void RunRoom::showSentence() {
  Look& look = Look::instance();
  if (!session_->isRecording() && session_->time() >= session_->reached() && !nextOrder_) offerNext();
  const Mark* note = marks_->latestNote(session_->event());
  const QString quiet = look.quietInk().name();
  const auto say = [&](Instant time, const QColor& ink, const QString& text) {
    fitSentence(
        QStringLiteral(
            "<span style='color:%1; font-family:JetBrains Mono'>%2</span>&nbsp; <span style='color:%3'>%4</span>")
            .arg(quiet, QString::fromStdString(to_text(time)), ink.name(), text.toHtmlEscaped()));
  };
  if (const QString closing = closingSentence(); !closing.isEmpty()) return say(session_->time(), look.ink(), closing);
  if (note == nullptr) {
    fitSentence(
        QStringLiteral("<span style='color:%1'>%2</span>").arg(quiet, tr("No events yet. Press Space to play.")));
    return;
  }
  say(note->time, look.ofSentence(note->tone), QString::fromStdString(note->text));
}

}  // namespace orrery::gui
