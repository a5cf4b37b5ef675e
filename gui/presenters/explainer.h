// `orrery explain` of one run at a time, in a child process.
#pragma once

#include "models/remedy_report.h"
#include "presenters/child_run.h"

namespace orrery::gui {

class Explainer final : public QObject {
  Q_OBJECT
 public:
  struct State {
    int runsDone = 0, runsPlanned = 0;
    RemedyReport report = {};  // so far
    bool isComplete = false;
    QString error = {};
  };

  // `program` is the command orrery.
  explicit Explainer(const QString& program);

  // Replaces the previous search and its report. The order's draft is the text of the run.
  void start(const RunOrder& order, const QStringList& options = {});
  // Keeps what has been found.
  void cancel();
  bool isRunning() const { return process_.isRunning(); }
  const State& state() const { return state_; }

 signals:
  void changed();

 private:
  void readProgress(const QByteArray& line);
  void finish(ChildCommand::Result result);

  State state_;
  QString messages_;  // the lines of standard error that are not progress
  ChildCommand process_;
};

}  // namespace orrery::gui
