#include "views/compare/target_row.h"

#include <QLineEdit>

#include "models/qt_text.h"
#include "study/experiment/planning/measures.h"
#include "views/compare/form_fields.h"

namespace orrery::gui {

TargetRow::TargetRow(const Scenario& scenario, QWidget* parent)
    : QWidget(parent),
      figures_(goalFiguresOf(scenario)),
      suggested_(makeChoiceBox(QStringLiteral("target"), this)),
      figure_(makeChoiceBox(QStringLiteral("bounded"), this)),
      relation_(new QComboBox(this)),
      bound_(new QLineEdit(this)) {
  suggested_->addItem(tr("None"));
  for (const Target& target : targetsOf(scenario)) {
    QStringList options;
    for (const std::string& condition : target.conditions) options << QStringLiteral("--target") << qt(condition);
    suggested_->addItem(capitalised(qt(target.label).replace(u'_', u' ')), options);
  }
  relation_->addItems({tr("at most"), tr("at least")});
  relation_->setAccessibleName(tr("Direction of the bound"));
  connect(figure_, &QComboBox::currentIndexChanged, this,
          [this] { relation_->setCurrentIndex(figure_->currentData().toBool() ? 1 : 0); });
  for (const Expectation& figure : figures_)
    figure_->addItem(qt(experiment::figure_request(figure)), isHigherBetter(figure));
  bound_->setObjectName(QStringLiteral("bound"));
  bound_->setAccessibleName(tr("Value of the bound"));
  bound_->setPlaceholderText(tr("optional"));
  bound_->setToolTip(tr("A value with its unit, such as 200ms or 99%. The bound is added to the target"));

  QHBoxLayout* row = beginFormRow(*this, tr("&Target"), suggested_, 4);
  addLabelledField(*row, tr("Bo&und"), figure_, 3);
  row->addWidget(relation_);
  row->addWidget(bound_, 1);
  for (const QComboBox* box : {suggested_, figure_, relation_})
    connect(box, &QComboBox::currentIndexChanged, this, &TargetRow::changed);
  connect(suggested_, &QComboBox::activated, this, [this] { isChosen_ = true; });
  connect(bound_, &QLineEdit::textChanged, this, &TargetRow::changed);
  connect(bound_, &QLineEdit::returnPressed, this, &TargetRow::entered);
}

void TargetRow::setRequired(bool isRequired) {
  if (!isChosen_ && bound_->text().isEmpty()) suggested_->setCurrentIndex(isRequired ? 1 : 0);
}

QStringList TargetRow::options() const {
  QStringList options = suggested_->currentData().toStringList();
  // The window writes "200 ms", and the language "200ms".
  const std::string value = bound_->text().remove(u' ').toStdString();
  if (value.empty()) return options;
  Expectation bound = figures_.at(static_cast<std::size_t>(figure_->currentIndex()));
  (relation_->currentIndex() == 0 ? bound.at_most : bound.at_least) = value;
  return options << QStringLiteral("--target") << qt(conditionOf(bound));
}

QWidgetList TargetRow::fields() const { return {suggested_, figure_, relation_, bound_}; }

}  // namespace orrery::gui
