// Repeats a stored run in the background and compares the fingerprints. A branch is simulated again from the start, so
// it shares the stored run's history only if the two match.
#pragma once

#include <functional>

#include <QString>

#include "presenters/child_command.h"

namespace orrery::gui {

class ReproductionCheck {
 public:
  // `program` is the command orrery. An incomplete run file has no fingerprint and is not checked.
  ReproductionCheck(const QString& program, const QString& runFile, const std::function<void()>& onMismatch);

  // Names both versions of Orrery; empty unless a mismatch was found.
  const QString& warning() const { return warning_; }

 private:
  ChildCommand process_;
  QString warning_;
};

}  // namespace orrery::gui
