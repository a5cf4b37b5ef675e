// A run in a process of its own: the command `orrery run --trace`, whose run file the window reads while it is written.
// SimGrid's engine can be made only once in a process, and a run that dies must not take the window with it.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <QElapsedTimer>
#include <QObject>
#include <QTemporaryDir>
#include <QTimer>

#include "presenters/child_command.h"

namespace orrery::run_file {
struct Head;
}

namespace orrery::gui {

struct RunOrder {
  QString scenario;  // a name of the library, or a file
  std::uint64_t seed = 1;
  QString variant;     // empty: the scenario as it stands, which has none
  QStringList set;     // "path=value"
  QString draft = {};  // the text to run as if `scenario` held it; empty: what it holds
  // If set, `orrery rerun` repeats the run of this level and seed from these stored results, and the rest is ignored.
  QString results = {}, level = {};
  friend bool operator==(const RunOrder&, const RunOrder&) = default;
};

// What a run that is there already was ordered with.
RunOrder orderOf(const run_file::Head& head);
// A scenario as it stands, with its own seed.
RunOrder firstOrderOf(const QString& scenario);
// If the order changes a shipped scenario, its draft gets the edit of view/comparison/changed_example.h. Every run has that edit.
RunOrder completedOrder(RunOrder order);
// --variant, --set and, for a draft, --as.
QStringList scenarioOptions(const RunOrder& order);

class ChildRun final : public QObject {
  Q_OBJECT
 public:
  // `program` is the command orrery. Nothing is started yet. The destructor kills the run and removes its file.
  ChildRun(const QString& program, RunOrder order, QObject* parent = nullptr);

  // The program built beside this one; ORRERY_PROGRAM names another.
  static QString programBesideThis();

  // `mayAsk`: a dialog may ask for the program of a group that has none.
  void start(bool mayAsk = true);
  // Kills the child. Tells nothing more.
  void cancel();
  const RunOrder& order() const { return order_; }
  // Of the run file, which lives as long as this.
  QString path() const;
  bool isRunning() const { return process_.isRunning(); }
  qint64 processId() const { return process_.processId(); }

 signals:
  void opened(const QString& path);  // the run file can be read from now on; once
  void failed(const QString& why);   // no run, or no more of it; once at most
  void ended();                      // the run reached its end, whatever its verdict

 private:
  void look();
  void end(const ChildCommand::Result& result);
  bool canBeOpened() const;

  RunOrder order_;
  QTemporaryDir folder_;
  ChildCommand process_;
  QTimer poll_;
  bool isOpen_ = false;
};

}  // namespace orrery::gui
