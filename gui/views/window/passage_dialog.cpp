#include "views/window/passage_dialog.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QProgressBar>
#include <QProgressDialog>
#include <QPushButton>

#include "base/core/value_text.h"
#include "models/qt_text.h"
#include "models/timeline_edits.h"
#include "presenters/passage.h"
#include "presenters/playback.h"
#include "presenters/run_session.h"
#include "views/common/save_dialog.h"

namespace orrery::gui {

namespace {

constexpr Duration kUsual = Duration::milliseconds(500);
constexpr double kProgressSteps = 1000;  // of the progress bar

std::optional<Instant> readInstant(const QLineEdit& line) {
  const auto read = read_duration(line.text().trimmed().toStdString());
  return read && *read >= Duration() ? std::optional(Instant::at(*read)) : std::nullopt;
}

// Nothing where it was closed without a passage.
std::optional<std::pair<Instant, Instant>> askPassage(QWidget& view, const view::TimeSpan& proposed) {
  QDialog dialog(view.window());
  dialog.setWindowTitle(QObject::tr("Record a GIF"));
  auto* form = new QFormLayout(&dialog);
  const auto text = [&](Instant time) {
    return qt(duration_text(builder::roundedTime(time, (proposed.to() - proposed.from) / 5).since_start()));
  };
  auto* from = new QLineEdit(text(proposed.from), &dialog);
  auto* until = new QLineEdit(text(proposed.to()), &dialog);
  auto* hint = new QLabel(&dialog);
  hint->setForegroundRole(QPalette::PlaceholderText);
  form->addRow(QObject::tr("&From"), from);
  form->addRow(QObject::tr("&Until"), until);
  form->addRow(hint);
  hint->setMinimumWidth(420);
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel, &dialog);
  form->addRow(buttons);
  const auto check = [&] {
    const auto first = readInstant(*from), last = readInstant(*until);
    const bool isGood = first && last && *first < *last;
    buttons->button(QDialogButtonBox::Save)->setEnabled(isGood);
    hint->setText(isGood ? QObject::tr("The recording follows playback, including slow motion.\nShift+drag on the "
                                       "timeline to select a time range.")
                         : QObject::tr("Enter a start and an end within the run, such as 1.9s and 2.4s"));
  };
  for (QLineEdit* line : {from, until}) QObject::connect(line, &QLineEdit::textChanged, &dialog, check);
  check();
  QObject::connect(buttons, &QDialogButtonBox::accepted, &dialog, &QDialog::accept);
  QObject::connect(buttons, &QDialogButtonBox::rejected, &dialog, &QDialog::reject);
  if (dialog.exec() != QDialog::Accepted) return std::nullopt;
  return std::pair(*readInstant(*from), *readInstant(*until));
}

}  // namespace

view::TimeSpan proposedPassage(const RunSession& session, const Playback& playback, std::optional<view::TimeSpan> marked) {
  return view::clampedTo(marked.value_or(playback.passage().value_or(view::TimeSpan{session.time(), kUsual})), session.reached());
}

void filmPassage(QWidget& view, RunSession& session, Playback& playback, std::optional<view::TimeSpan> marked,
                 const std::function<QImage()>& picture) {
  playback.pause();
  const auto passage = askPassage(view, proposedPassage(session, playback, marked));
  if (!passage) return;
  const QString path = askSavePath(*view.window(), QObject::tr("Save the GIF"), QStringLiteral("recording.gif"),
                                   QObject::tr("GIF animations (*.gif)"));
  if (path.isEmpty()) return;
  auto* progress =
      new QProgressDialog(QObject::tr("Recording…"), QObject::tr("Cancel"), 0, static_cast<int>(kProgressSteps), &view);
  progress->setAttribute(Qt::WA_DeleteOnClose);
  progress->setWindowModality(Qt::WindowModal);
  progress->setAutoClose(false);
  progress->setAutoReset(false);
  progress->setMinimumDuration(0);
  auto* film = new PassageFilm(session, playback, {passage->first, passage->second, path, picture});
  film->setParent(progress);
  // QProgressDialog::setValue() would process events in the middle of a frame.
  auto* bar = progress->findChild<QProgressBar*>();
  QObject::connect(film, &PassageFilm::progressed, bar,
                   [bar](double share) { bar->setValue(static_cast<int>(share * kProgressSteps)); });
  QObject::connect(progress, &QProgressDialog::canceled, film, [progress, film] {
    film->cancel();
    progress->close();
  });
  QObject::connect(film, &PassageFilm::finished, progress, [progress, &view](const QString& error) {
    if (!error.isEmpty()) QMessageBox::warning(view.window(), QObject::tr("Error"), error);
    progress->close();
  });
  progress->show();
  film->start();
}

}  // namespace orrery::gui
