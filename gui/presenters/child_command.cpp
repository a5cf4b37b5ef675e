#include "presenters/child_command.h"

#include <unistd.h>
#include <csignal>

#include <QCoreApplication>

namespace orrery::gui {

QString ChildCommand::Result::why(const QString& subject) const {
  if (!errors.isEmpty()) return errors;
  return exitCode < 0 ? tr("%1 was killed before it finished").arg(subject)
                      : tr("%1 exited with code %2 and no error message").arg(subject, QString::number(exitCode));
}

ChildCommand::ChildCommand(const QString& program, std::optional<QProcess::ProcessChannel> lines) {
  process_.setProgram(program);
  if (lines) process_.setReadChannel(*lines);
  const auto readLines = [this, lines] {
    while (lines && process_.canReadLine()) emit line(process_.readLine());
  };
  connect(&process_, &QProcess::readyRead, this, readLines);
  connect(&process_, &QProcess::finished, this, [this, readLines](int code, QProcess::ExitStatus status) {
    readLines();
    emit finished({status == QProcess::NormalExit ? code : -1, process_.readAllStandardOutput(),
                   QString::fromUtf8(process_.readAllStandardError()).trimmed()});
  });
  const auto report = [this, program](QProcess::ProcessError error) {
    if (error == QProcess::FailedToStart) emit finished({.errors = tr("%1 cannot be started").arg(program)});
  };
  connect(&process_, &QProcess::errorOccurred, this, report, Qt::QueuedConnection);
}

void ChildCommand::useProcessGroup() {
  hasGroup_ = true;
  process_.setChildProcessModifier([] { ::setpgid(0, 0); });
}

void ChildCommand::start(const QStringList& arguments, const QByteArray& input) {
  process_.setArguments(arguments);
  process_.start();
  if (isRunning() && !input.isEmpty()) process_.write(input);
  process_.closeWriteChannel();
}

void ChildCommand::stop() {
  if (!isRunning()) return;
  if (hasGroup_ && process_.waitForStarted() && processId() > 0) ::kill(-static_cast<pid_t>(processId()), SIGKILL);
  process_.kill();
  process_.waitForFinished();
}

void ChildCommand::cancel() {
  const QSignalBlocker silence(process_);
  stop();
  QCoreApplication::removePostedEvents(this, QEvent::MetaCall);
}

}  // namespace orrery::gui
