// `orrery fuzz` in a child process, up to its first finding.
#pragma once

#include <optional>

#include <QObject>
#include <QTemporaryDir>

#include "core/ids.h"
#include "presenters/child_command.h"
#include "presenters/child_run.h"

namespace orrery::gui {

struct FoundFailure {
  QString headline = {}, detail = {};
  RunOrder order = {};   // of the shrunk scenario, as a draft in place of the searched one
  RecordId record = {};  // that violates the invariant; 0: the failure shows only at the end of the run
  int faults = 0;
};

struct SearchOutcome {
  std::optional<FoundFailure> found = {};
  int runs = 0;                  // that gave a result
  QStringList unexercised = {};  // invariants
  QString whyNoRecovery = {};    // why recovery was not checked; empty: it was
  QString error = {};            // empty: the search ran to its end
  QString whyNoEvidence = {};    // why the runs prove nothing; empty: they do
  bool hasInvariants = false;
};

class FailureSearch final : public QObject {
  Q_OBJECT
 public:
  // `program` is the command orrery.
  explicit FailureSearch(const QString& program);

  // Searches the order's draft, with its variant and settings, at `runs` consecutive seeds.
  void start(const RunOrder& order, int firstSeed, int runs, bool checksExpectations = false);
  // No signal follows.
  void cancel() { process_.cancel(); }
  bool isRunning() const { return process_.isRunning(); }

 signals:
  void progressed(int runs);
  void shrinking();
  void ended(const orrery::gui::SearchOutcome& outcome);

 private:
  void readProgress(const QByteArray& line);
  void end(const ChildCommand::Result& result);

  QString scenario_;
  QString complaint_;
  QTemporaryDir folder_;  // for the files that the command writes
  ChildCommand process_;
};

}  // namespace orrery::gui
