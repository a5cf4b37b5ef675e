// The finalists of a tuned batch, best first, and what the user can do with the selected one.
#pragma once

#include <QWidget>

#include "study/experiment/analysis/summary.h"

class QTableWidget;

namespace orrery::gui {

class FinalistPanel final : public QWidget {
  Q_OBJECT
 public:
  explicit FinalistPanel(QWidget* parent);

  // The summary has finalists. The first is selected, unless the table is unchanged.
  void setFinalists(const experiment::Experiment& experiment, const experiment::Summary& summary);

 signals:
  void applyWanted(std::size_t level);
  void watchWanted(std::size_t level);
  void copyWanted(std::size_t level);

 private:
  std::size_t selectedLevel() const;

  QTableWidget* table_;
  experiment::TextTable texts_;
  std::vector<experiment::Finalist> finalists_;  // by row
};

}  // namespace orrery::gui
