#include "views/compare/variation_form.h"

#include <QEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>

#include "models/qt_text.h"
#include "models/timeline_edits.h"
#include "study/experiment/tuning/tuning.h"
#include "views/compare/factor_row.h"
#include "views/compare/form_fields.h"
#include "views/compare/objective_row.h"
#include "views/compare/target_row.h"

namespace orrery::gui {

namespace {

constexpr int kFormRowGap = 8;

QVBoxLayout* makeFormColumn(QWidget* parent) {
  auto* column = new QVBoxLayout(parent);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(kFormRowGap);
  return column;
}

}  // namespace

VariationForm::VariationForm(const Scenario& scenario, const YamlNode& root, const std::string& measure,
                             QPushButton& run, QWidget* parent)
    : QWidget(parent),
      variations_(variationsOf(root, scenario.knobs)),
      measures_(scenario.result.figures.empty() ? figuresOf(scenario, measure) : std::vector<std::string>()),
      question_(makeChoiceBox(QStringLiteral("question"), this)),
      seeds_(new QSpinBox(this)),
      budget_(new QSpinBox(this)),
      add_(new QPushButton(tr("Add a setti&ng"), this)),
      unfold_(new QPushButton(tr("Show the setti&ngs"), this)),
      run_(&run),
      factorList_(new QScrollArea(this)),
      objectives_(new ObjectiveRow(goalFiguresOf(scenario), this)),
      target_(new TargetRow(scenario, this)) {
  QVBoxLayout* column = makeFormColumn(this);
  for (QWidget* row : QWidgetList{makeQuestionRow(), factorList_, objectives_, target_}) column->addWidget(row);
  makeFactorList();
  addUnusedFactor();
  connect(question_, &QComboBox::currentIndexChanged, this, [this] {
    target_->setRequired(findsLimit());
    setFolded(false);
    emit changed();
  });
  connect(add_, &QPushButton::clicked, this, [this] {
    addUnusedFactor();
    factors_.last()->fields().first()->setFocus(Qt::TabFocusReason);
  });
  connect(unfold_, &QPushButton::clicked, this, [this] {
    setFolded(false);
    setFocus();
  });
  connect(objectives_, &ObjectiveRow::changed, this, &VariationForm::changed);
  connect(target_, &TargetRow::changed, this, &VariationForm::changed);
  connect(target_, &TargetRow::entered, this, &VariationForm::entered);
}

QWidget* VariationForm::makeQuestionRow() {
  question_->addItems({tr("Compare all values"), tr("Find the largest value that meets a target"),
                       tr("Find the smallest value that meets a target"), tr("Find the best settings")});
  seeds_->setRange(2, 10'000);
  seeds_->setValue(50);
  budget_->setObjectName(QStringLiteral("budget"));
  budget_->setRange(experiment::kMinBudget, experiment::kMaxBudget);
  budget_->setValue(experiment::kDefaultBudget);
  budget_->setSingleStep(100);
  budget_->setSuffix(tr(" runs"));
  budget_->setToolTip(tr("The most runs that the search and its confirmation may take"));
  for (const QSpinBox* box : {seeds_, budget_}) {
    connect(box, &QSpinBox::valueChanged, this, &VariationForm::changed);
    connect(box->findChild<QLineEdit*>(), &QLineEdit::returnPressed, this, &VariationForm::entered);
  }
  auto* widget = new QWidget(this);
  QHBoxLayout* row = beginFormRow(*widget, tr("&Question"), question_, 1);
  addLabelledField(*row, tr("See&ds"), seeds_);
  budgetLabel_ = addLabelledField(*row, tr("&Budget"), budget_);
  for (QPushButton* button : {add_, unfold_, run_}) row->addWidget(button);
  return widget;
}

void VariationForm::makeFactorList() {
  auto* rows = new QWidget;
  makeFormColumn(rows);
  rows->installEventFilter(this);
  factorList_->setWidget(rows);
  factorList_->setWidgetResizable(true);
  factorList_->setFrameShape(QFrame::NoFrame);
  factorList_->setFocusPolicy(Qt::NoFocus);
  factorList_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  // A new row is the last one.
  QScrollBar* bar = factorList_->verticalScrollBar();
  connect(bar, &QScrollBar::rangeChanged, bar, [bar] { bar->setValue(bar->maximum()); });
}

// The list is as tall as its first rows, and scrolls to the others.
bool VariationForm::eventFilter(QObject* /*watched*/, QEvent* event) {
  constexpr int kVisibleRows = 5;
  if (event->type() != QEvent::LayoutRequest && event->type() != QEvent::Show) return false;
  if (const int rows = std::min(kVisibleRows, static_cast<int>(factors_.size())); rows > 0)
    factorList_->setFixedHeight(rows * (factors_.first()->sizeHint().height() + kFormRowGap) - kFormRowGap);
  return false;
}

void VariationForm::addFactor(const QString& path) {
  FactorRow* row = factors_.emplace_back(new FactorRow(variations_, factorList_->widget()));
  row->choose(path);
  factorList_->widget()->layout()->addWidget(row);
  row->show();
  connect(row, &FactorRow::changed, this, &VariationForm::followFactors);
  connect(row, &FactorRow::entered, this, &VariationForm::entered);
  connect(row, &FactorRow::removalWanted, this, [this, row] { removeFactor(row); });
  arrange();
  followFactors();
}

void VariationForm::addUnusedFactor() {
  const QStringList used = paths();
  const auto unused =
      std::ranges::find_if(variations_, [&](const Variation& one) { return !used.contains(qt(one.path)); });
  addFactor(unused == variations_.end() ? QString() : qt(unused->path));
}

void VariationForm::removeFactor(FactorRow* row) {
  if (factors_.size() < 2) return;
  factors_.removeOne(row);
  arrange();
  setFocus();
  row->hide();
  row->deleteLater();
  followFactors();
}

void VariationForm::followFactors() {
  QStringList costs;
  for (const FactorRow* row : factors_)
    if (areNumbers(row->values().toStdString(), row->path().toStdString())) costs << row->path();
  objectives_->offerCosts(costs);
  emit changed();
}

void VariationForm::arrange() {
  const bool tunes = question() == Question::tune;
  seeds_->setToolTip(tunes ? tr("The most fresh seeds on which the best candidates are confirmed")
                           : tr("Number of seeds. All values use the same seeds, so the comparison is paired"));
  budget_->setVisible(tunes);
  budgetLabel_->setVisible(tunes);
  add_->setVisible(!isFolded_);
  add_->setEnabled(!findsLimit());
  unfold_->setVisible(isFolded_);
  factorList_->setVisible(!isFolded_);
  objectives_->setVisible(!isFolded_ && tunes);
  target_->setVisible(!isFolded_ && question() != Question::compare);
  QWidgetList order{question_, seeds_, budget_, add_, unfold_};
  for (FactorRow* row : factors_) {
    row->setSuggestsRange(findsLimit());
    row->setRemovable(factors_.size() > 1);
    order += row->fields();
  }
  order << objectives_->fields() << target_->fields() << run_;
  for (qsizetype i = 1; i < order.size(); ++i) setTabOrder(order[i - 1], order[i]);
  // A widget that has the focus through its proxy would pass it to the next proxy.
  setFocusProxy(nullptr);
  setFocusProxy(isFolded_ ? static_cast<QWidget*>(run_) : factors_.first());
}

void VariationForm::setFolded(bool isFolded) {
  isFolded_ = isFolded && (factors_.size() > 1 || question() == Question::tune);
  if (isFolded_ && isAncestorOf(window()->focusWidget())) run_->setFocus();
  arrange();
}

void VariationForm::choose(const QString& path) {
  setFolded(false);
  if (paths().contains(path)) return;
  factors_.size() == 1 ? factors_.first()->choose(path) : addFactor(path);
}

VariationForm::Question VariationForm::question() const { return static_cast<Question>(question_->currentIndex()); }
bool VariationForm::findsLimit() const { return question() == Question::largest || question() == Question::smallest; }

QStringList VariationForm::paths() const {
  QStringList paths;
  for (const FactorRow* row : factors_) paths << row->path();
  return paths;
}

QStringList VariationForm::options() const {
  QStringList options{QStringLiteral("--seeds=1..%1").arg(seeds_->value())};
  for (const FactorRow* row : factors_) options << QStringLiteral("--vary=%1=%2").arg(row->path(), row->values());
  if (question() != Question::compare) options << target_->options();
  if (question() == Question::tune)
    return options << objectives_->options() << QStringLiteral("--budget=%1").arg(budget_->value());
  for (const std::string& measure : measures_) options << QStringLiteral("--measure") << qt(measure);
  if (findsLimit()) options << QStringLiteral("--find") << qt(question() == Question::largest ? "largest" : "smallest");
  return options;
}

QString VariationForm::missingInput() const {
  for (const FactorRow* row : factors_) {
    if (row->path().isEmpty()) return tr("Choose a setting in each row.");
    if (row->values().trimmed().isEmpty()) return tr("Enter the values of %1.").arg(row->path());
  }
  if (findsLimit() && factors_.size() > 1) return tr("This question takes one setting. Remove the others.");
  if (findsLimit() && target_->options().isEmpty()) return tr("Choose a target, or enter a bound.");
  if (question() == Question::tune && objectives_->options().isEmpty()) return tr("Choose an objective.");
  return {};
}

QString VariationForm::hint() const {
  if (findsLimit()) return tr("Choose a setting, its range and a target.");
  return question() == Question::tune
             ? tr("Add the settings to tune, and choose an objective. Two objectives give a Pareto plot.")
             : tr("Choose settings and their values. Every combination runs with the same seeds.");
}

}  // namespace orrery::gui
