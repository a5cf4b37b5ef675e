// Turns a knob of the scenario at hand over many seeds, and shows what comes of it while the runs go on.
#pragma once

#include <vector>

#include <QDialog>
#include <QTimer>

#include "presenters/seed_batch.h"
#include "scenario/scenario.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QSpinBox;

namespace orrery::gui {

class RunsChart;

class VaryDialog final : public QDialog {
  Q_OBJECT
 public:
  // `order` is the run that is shown, `knobs` are those of its scenario.
  VaryDialog(QString program, const RunOrder& order, const std::vector<Knob>& knobs, QWidget* parent);

  SeedBatch& batch() { return batch_; }
  RunsChart& chart() { return *chart_; }

 signals:
  // One run of the batch, and the one in the middle of its level.
  void pairWanted(const orrery::gui::RunOrder& median, const orrery::gui::RunOrder& run);

 private:
  void startOrCancel();
  void showRuns();
  void end(const QString& why);
  void choose(std::size_t level, std::uint64_t seed);
  QString path() const;

  SeedBatch batch_;
  QTimer redraw_;
  QComboBox* knob_;
  QLineEdit* values_;
  QSpinBox* seeds_;
  QComboBox* measure_;
  QPushButton* go_;
  QProgressBar* progress_;
  QLabel* answer_;
  RunsChart* chart_;
  std::vector<experiment::LevelFigures> figures_;  // of the measure shown, by level
};

}  // namespace orrery::gui
