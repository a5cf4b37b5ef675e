#include "views/compare/vary_dialog.h"

#include <algorithm>

#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>

#include "models/qt_text.h"
#include "views/common/look.h"
#include "views/compare/runs_chart.h"

namespace orrery::gui {

namespace {

constexpr int kRedrawMs = 200;

QString offered(const Knob& knob) {
  QStringList values;
  for (const std::string& value : knob.values) values << qt(value);
  if (values.isEmpty()) values << qt(knob.low) << qt(knob.high);
  return values.join(QStringLiteral(", "));
}

}  // namespace

VaryDialog::VaryDialog(QString program, const RunOrder& order, const std::vector<Knob>& knobs, QWidget* parent)
    : QDialog(parent), batch_(std::move(program), order) {
  setWindowTitle(tr("Vary a setting over seeds"));
  knob_ = new QComboBox(this);
  knob_->setEditable(true);  // any setting will do, by its path
  for (const Knob& knob : knobs) {
    knob_->addItem(qt(knob.label), qt(knob.path));
    knob_->setItemData(knob_->count() - 1, offered(knob), Qt::UserRole + 1);
    knob_->setItemData(knob_->count() - 1, qt(knob.path), Qt::ToolTipRole);
  }
  knob_->setToolTip(tr("A knob of the scenario, or the path of any setting, such as system.server.count"));
  values_ = new QLineEdit(this);
  values_->setObjectName(QStringLiteral("values"));
  values_->setToolTip(tr("Comma-separated values, or a range such as 3 to 9 by 2"));
  seeds_ = new QSpinBox(this);
  seeds_->setRange(2, 10'000);
  seeds_->setValue(50);
  seeds_->setToolTip(tr("Number of seeds. All values use the same seeds, so the comparison is paired"));
  go_ = new QPushButton(tr("Run"), this);
  go_->setDefault(true);
  progress_ = new QProgressBar(this);
  progress_->setVisible(false);
  measure_ = new QComboBox(this);
  measure_->setVisible(false);
  answer_ = new QLabel(tr("Every value runs with the same seeds. Each dot is one run."), this);
  answer_->setWordWrap(true);
  answer_->setFont(Look::instance().words(15));
  answer_->setMinimumHeight(2 * answer_->fontMetrics().lineSpacing());
  answer_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  answer_->setAccessibleName(tr("Summary of results"));
  chart_ = new RunsChart(this);

  auto* column = new QVBoxLayout(this);
  auto* form = new QFormLayout;
  form->addRow(tr("&Setting"), knob_);
  form->addRow(tr("&Values"), values_);
  form->addRow(tr("S&eeds"), seeds_);
  column->addLayout(form);
  auto* line = new QHBoxLayout;
  line->addWidget(progress_, 1);
  line->addStretch();
  line->addWidget(go_);
  column->addLayout(line);
  column->addWidget(answer_);
  column->addWidget(measure_, 0, Qt::AlignLeft);
  column->addWidget(chart_, 1);

  redraw_.setSingleShot(true);
  const auto offer = [this] {
    const QVariant values = knob_->currentData(Qt::UserRole + 1);
    if (values.isValid()) values_->setText(values.toString());
  };
  offer();
  connect(knob_, &QComboBox::currentIndexChanged, this, offer);
  connect(go_, &QPushButton::clicked, this, &VaryDialog::startOrCancel);
  connect(measure_, &QComboBox::currentIndexChanged, this, &VaryDialog::showRuns);
  connect(&redraw_, &QTimer::timeout, this, &VaryDialog::showRuns);
  connect(&batch_, &SeedBatch::grew, this, [this] {
    if (!redraw_.isActive()) redraw_.start(kRedrawMs);
  });
  connect(&batch_, &SeedBatch::ended, this, &VaryDialog::end);
  connect(chart_, &RunsChart::chosen, this, &VaryDialog::choose);
}

// Of a knob its own; otherwise what was typed.
QString VaryDialog::path() const {
  const int known = knob_->findText(knob_->currentText());
  return known < 0 ? knob_->currentText().trimmed() : knob_->itemData(known).toString();
}

void VaryDialog::startOrCancel() {
  if (batch_.isRunning()) return batch_.cancel();
  go_->setText(tr("Cancel"));
  progress_->setVisible(true);
  progress_->setRange(0, 0);
  measure_->clear();
  answer_->setText(tr("Starting the runs…"));
  chart_->show(MetricUnit::count, {});
  batch_.start(path(), values_->text(), seeds_->value());
}

void VaryDialog::end(const QString& why) {
  go_->setText(tr("Run"));
  progress_->setVisible(false);
  showRuns();
  if (!why.isEmpty()) answer_->setText(batch_.done() == 0 ? why : answer_->text() + QLatin1Char(' ') + why);
}

void VaryDialog::showRuns() {
  const experiment::Experiment& experiment = batch_.experiment();
  if (experiment.levels.empty()) return;
  progress_->setRange(0, batch_.total());
  progress_->setValue(batch_.done());
  progress_->setFormat(batch_.broken() == 0 ? tr("%v of %m runs")
                                            : tr("%v of %m runs, %1 aborted").arg(batch_.broken()));
  if (measure_->count() == 0) {
    const QSignalBlocker quiet(measure_);
    for (const experiment::Measure& measure : experiment.measures) measure_->addItem(qt(measure.text));
    measure_->setVisible(true);
  }
  const auto measure = static_cast<std::size_t>(std::max(0, measure_->currentIndex()));
  const auto& runs = batch_.figures(measure);
  figures_ = experiment::figures_of(runs);
  std::vector<RunsChart::Level> levels;
  for (std::size_t i = 0; i < runs.size(); ++i) levels.push_back({qt(experiment.levels[i].name), runs[i], figures_[i]});
  chart_->show(experiment.measures[measure].unit, std::move(levels));
  const bool isEarly = std::any_of(runs.begin(), runs.end(), [](const auto& level) { return level.size() < 2; });
  if (isEarly && batch_.isRunning()) return;
  experiment::Summary summary;
  summary.figures.resize(experiment.measures.size());
  summary.figures[measure] = figures_;
  answer_->setText(qt(experiment::answer_text(experiment, summary, measure)));
}

void VaryDialog::choose(std::size_t level, std::uint64_t seed) {
  emit pairWanted(batch_.orderOf(level, figures_[level].median_seed), batch_.orderOf(level, seed));
}

}  // namespace orrery::gui
