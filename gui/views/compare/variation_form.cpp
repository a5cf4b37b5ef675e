#include "views/compare/variation_form.h"

#include <QComboBox>
#include <QCompleter>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

#include "models/qt_text.h"
#include "models/timeline_edits.h"

namespace orrery::gui {

VariationForm::VariationForm(const Scenario& scenario, const YamlNode& root, QWidget* parent)
    : QWidget(parent),
      variations_(variationsOf(root, scenario.knobs)),
      targets_(targetsOf(scenario)),
      measures_(scenario.result.figures.empty() ? figuresOf(scenario) : std::vector<std::string>()),
      setting_(new QComboBox(this)),
      question_(new QComboBox(this)),
      target_(new QComboBox(this)),
      values_(new QLineEdit(this)),
      seeds_(new QSpinBox(this)) {
  for (const Variation& one : variations_) {
    setting_->addItem(qt(one.label), qt(one.path));
    setting_->setItemData(setting_->count() - 1, qt(one.path), Qt::ToolTipRole);
  }
  setting_->setEditable(true);
  setting_->setInsertPolicy(QComboBox::NoInsert);
  setting_->completer()->setFilterMode(Qt::MatchContains);
  setting_->completer()->setCompletionMode(QCompleter::PopupCompletion);
  setting_->setToolTip(tr("Choose a setting, type a part of its name, or type a path such as system.server.count"));
  values_->setObjectName(QStringLiteral("values"));
  values_->setToolTip(tr("Comma-separated values, or a range such as 3 to 9 by 2"));
  values_->setPlaceholderText(values_->toolTip());
  seeds_->setRange(2, 10'000);
  seeds_->setValue(50);
  seeds_->setToolTip(tr("Number of seeds. All values use the same seeds, so the comparison is paired"));
  question_->setObjectName(QStringLiteral("question"));
  question_->addItem(tr("Compare all values"));
  question_->addItem(tr("Find the largest value that meets a target"), QStringLiteral("largest"));
  question_->addItem(tr("Find the smallest value that meets a target"), QStringLiteral("smallest"));
  for (const Target& one : targets_) target_->addItem(capitalised(qt(one.label).replace(u'_', u' ')));
  auto* grid = new QGridLayout(this);
  grid->setContentsMargins(0, 0, 0, 8);
  grid->setSpacing(10);
  const auto add = [&](const QString& name, QWidget* field, int row, int column) {
    auto* label = new QLabel(name, this);
    label->setBuddy(field);
    grid->addWidget(label, row, 2 * column);
    grid->addWidget(field, row, 2 * column + 1);
    if (auto* box = qobject_cast<QComboBox*>(field))
      box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
  };
  add(tr("&Setting"), setting_, 0, 0);
  add(tr("V&alues"), values_, 0, 1);
  add(tr("See&ds"), seeds_, 0, 2);
  add(tr("&Question"), question_, 1, 0);
  add(tr("&Target"), target_, 1, 1);
  grid->setColumnStretch(1, 2);
  grid->setColumnStretch(3, 3);
  for (const QComboBox* box : {setting_, question_})
    connect(box, &QComboBox::currentIndexChanged, this, &VariationForm::suggestValues);
  connect(setting_, &QComboBox::editTextChanged, this, &VariationForm::suggestValues);
  // Queued, because the completer applies its choice after the field has seen the key.
  connect(setting_->lineEdit(), &QLineEdit::returnPressed, this, &VariationForm::chooseTyped, Qt::QueuedConnection);
  for (const QLineEdit* field : {values_, seeds_->findChild<QLineEdit*>()})
    connect(field, &QLineEdit::returnPressed, this, &VariationForm::entered);
  setFocusProxy(values_);
  suggestValues();
}

void VariationForm::suggestValues() {
  const bool searches = question_->currentIndex() > 0;
  target_->setEnabled(searches);
  const auto known = std::ranges::find(variations_, path().toStdString(), &Variation::path);
  if (known == variations_.end()) return values_->clear();
  values_->setText(qt(searches && !known->range.empty() ? known->range : known->values));
}

// A part of a name stands for the first setting that has it.
void VariationForm::chooseTyped() {
  const int first = setting_->findText(path(), Qt::MatchContains);
  if (setting_->findData(path()) < 0 && first >= 0) setting_->setCurrentIndex(first);
  values_->setFocus(Qt::TabFocusReason);
}

void VariationForm::choose(const QString& path) {
  setting_->setCurrentIndex(setting_->findData(path));
  if (setting_->currentIndex() < 0) setting_->setEditText(path);
}

QString VariationForm::path() const {
  const int known = setting_->itemText(setting_->currentIndex()) == setting_->currentText()
                        ? setting_->currentIndex()
                        : setting_->findText(setting_->currentText());
  return known < 0 ? setting_->currentText().trimmed() : setting_->itemData(known).toString();
}

QString VariationForm::values() const { return values_->text(); }
int VariationForm::seeds() const { return seeds_->value(); }

QStringList VariationForm::options() const {
  QStringList options;
  for (const std::string& measure : measures_) options << QStringLiteral("--measure") << qt(measure);
  if (question_->currentIndex() == 0) return options;
  options << QStringLiteral("--find") << question_->currentData().toString();
  for (const std::string& condition : targets_.at(static_cast<std::size_t>(target_->currentIndex())).conditions)
    options << QStringLiteral("--target") << qt(condition);
  return options;
}

}  // namespace orrery::gui
