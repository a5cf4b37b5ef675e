// A command in a child process.
#pragma once

#include <optional>

#include <QProcess>

namespace orrery::gui {

class ChildCommand final : public QObject {
  Q_OBJECT
 public:
  struct Result {
    int exitCode = -1;       // -1: it was killed, or could not be started
    QByteArray output = {};  // without what line() has delivered, like `errors`
    QString errors = {};

    // The errors, or else a sentence about how `subject`, such as "the run", ended.
    QString why(const QString& subject) const;
  };

  // `lines` is the channel that line() delivers.
  explicit ChildCommand(const QString& program, std::optional<QProcess::ProcessChannel> lines = {});
  ~ChildCommand() override { cancel(); }

  // So that cancel() also stops the processes that the command forks.
  void useProcessGroup();
  void start(const QStringList& arguments, const QByteArray& input = {});
  // Kills it. Its remaining lines and finished() are emitted before this returns.
  void stop();
  // Kills it, and no signal follows.
  void cancel();
  bool isRunning() const { return process_.state() != QProcess::NotRunning; }
  qint64 processId() const { return process_.processId(); }

 signals:
  void line(const QByteArray& text);
  // Once for each start, and never from within start().
  void finished(const orrery::gui::ChildCommand::Result& result);

 private:
  QProcess process_;
  bool hasGroup_ = false;
};

}  // namespace orrery::gui
