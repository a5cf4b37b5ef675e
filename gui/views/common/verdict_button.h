// The verdict of a run: in a word on a button, and as a list of its findings and expectations.
#pragma once

#include <optional>

#include "models/expectation_list.h"
#include "views/common/pill.h"

namespace orrery::gui {

// Hidden while the run's future is covered.
class VerdictButton final : public Pill {
  Q_OBJECT
 public:
  // Both must outlive this.
  VerdictButton(RunSession& session, const std::optional<Scenario>& scenario, QWidget* parent);
};

bool hasEndedWithoutHarm(const RunSession& session);

class VerdictView final : public QWidget {
  Q_OBJECT
 public:
  VerdictView(RunSession& session, QWidget* parent);
};

}  // namespace orrery::gui
