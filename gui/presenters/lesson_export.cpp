#include "presenters/lesson_export.h"

#include <unistd.h>

#include <csignal>
#include <utility>

#include "models/qt_text.h"

namespace orrery::gui {

LessonExport::LessonExport(const QString& program, QString subject, std::uint64_t seed) : subject_(std::move(subject)) {
  // The command forks its runs. A process group lets the destructor stop them too.
  process_.setChildProcessModifier([] { ::setpgid(0, 0); });
  connect(&process_, &QProcess::finished, this, &LessonExport::finish);
  connect(
      &process_, &QProcess::errorOccurred, this,
      [this, program](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) emit failed(tr("%1 cannot be started").arg(program));
      },
      Qt::QueuedConnection);
  process_.start(program, {"export", subject_, "--to", "runs", "-o", folder_.path(), "--seed", QString::number(seed)});
  process_.closeWriteChannel();
}

LessonExport::~LessonExport() {
  disconnect(&process_, nullptr, this, nullptr);
  if (process_.state() == QProcess::NotRunning) return;
  if (process_.waitForStarted() && process_.processId() > 0) ::kill(-static_cast<pid_t>(process_.processId()), SIGKILL);
  process_.waitForFinished();
}

QString LessonExport::runPath(std::size_t run) const { return folder_.filePath(qt(lesson_.runs.at(run).file)); }

QString LessonExport::scratchPath() {
  return folder_.filePath(QStringLiteral("scratch-%1.orrery").arg(++scratchFiles_));
}

void LessonExport::finish(int exitCode, QProcess::ExitStatus status) {
  if (status != QProcess::NormalExit || exitCode != 0) {
    const QString why = QString::fromUtf8(process_.readAllStandardError()).trimmed();
    return emit failed(why.isEmpty() ? tr("%1 could not be prepared").arg(subject_) : why);
  }
  auto read = lesson::read_prepared(folder_.path().toStdString());
  if (!read) return emit failed(qt(read.error()));
  lesson_ = *std::move(read);
  emit prepared();
}

}  // namespace orrery::gui
