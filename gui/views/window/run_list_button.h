// The one list of runs, as a button in the top bar that names the shown run.
#pragma once

#include "screens/run_list.h"
#include "views/common/pill.h"

namespace orrery::gui {

class Branches;

class RunListButton final : public Pill {
  Q_OBJECT
 public:
  // The branches must outlive this.
  RunListButton(Branches& branches, int shown, QWidget* parent);

  // It follows the runs in the menu.
  void addCommand(QAction* command) { commands_ << command; }

 signals:
  void chosen(const orrery::screens::RunList::Entry& entry);
  // The earlier run is `a`.
  void comparisonWanted(int a, int b);

 private:
  void fill();

  Branches& branches_;
  const int shown_;
  QList<QAction*> commands_;
};

}  // namespace orrery::gui
