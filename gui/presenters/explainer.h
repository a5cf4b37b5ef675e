// `orrery explain` of one run, in a child process.
#pragma once

#include <QJsonObject>

#include "presenters/child_run.h"
#include "presenters/run_session.h"

namespace orrery::gui {

// A child of the run's session, where panels find it. It goes on while they are closed.
class Explainer final : public QObject {
  Q_OBJECT
 public:
  struct State {
    int runsDone = 0, runsPlanned = 0;
    QJsonObject report = {};  // see explain::report_json()
    QString error = {};
  };

  // `program` is the command orrery. The order's draft is the text of the run.
  Explainer(const QString& program, RunOrder order, RunSession& session);

  // Uncovers the run, and starts the command unless it is running or has given its report.
  void start();
  void cancel();
  bool isRunning() const { return process_.isRunning(); }
  const State& state() const { return state_; }
  // Asks for the rerun behind a line of the report.
  void compare(int finding, int line);

 signals:
  void progressed();
  void ended();
  void comparisonWanted(const orrery::gui::RunOrder& order, const QString& name);

 private:
  RunSession& session_;
  RunOrder order_;
  State state_;
  ChildCommand process_;
};

}  // namespace orrery::gui
