// Connects the presenter of the Analyse panel to Qt. It runs the presenter's jobs in child processes.
#pragma once

#include <map>
#include <memory>

#include <QTemporaryDir>
#include <QTimer>

#include "presenters/child_run.h"
#include "screens/analysis.h"

namespace orrery::gui {

// The order's draft is the source's text.
screens::Source sourceOf(const RunOrder& order);
RunOrder orderOf(const screens::Source& source);

class AnalysisSession final : public QObject {
  Q_OBJECT
 public:
  // `program` is the command orrery.
  AnalysisSession(QString program, screens::Analysis::Use use);

  // These are as in screens::Analysis.
  void show(const screens::ShownRun& run);
  void open(std::optional<screens::Analysis::Tab> tab = {});
  void close();
  void act(const QString& id);
  screens::Analysis::Tab tab() const { return analysis_.tab(); }
  screens::View view() { return analysis_.view(); }

  // Also while the latest progress is not yet announced.
  bool isBusy() const { return analysis_.is_running() || announcement_.isActive(); }

 signals:
  void changed();
  // Any request but those that start or cancel a job.
  void requested(const orrery::screens::Request& request);

 private:
  struct Job {
    std::unique_ptr<ChildCommand> command;
    QString messages = {};  // the lines that are not JSON
  };

  void carryOutRequests();
  void start(const screens::StartJob& wanted);
  void cancel(int job);
  QStringList argumentsOf(const screens::StartJob& wanted) const;
  void readLine(int job, const QByteArray& line);
  void finish(const screens::StartJob& wanted, ChildCommand::Result result);

  const QString program_;
  screens::Analysis analysis_;
  std::optional<QTemporaryDir> folder_;  // for the files that `fuzz` writes
  std::map<int, Job> jobs_;
  QTimer announcement_;
};

}  // namespace orrery::gui
