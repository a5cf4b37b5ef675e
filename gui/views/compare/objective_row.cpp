#include "views/compare/objective_row.h"

#include <QLineEdit>

#include "models/qt_text.h"
#include "models/variations.h"
#include "study/experiment/planning/measures.h"
#include "views/compare/form_fields.h"

namespace orrery::gui {

ObjectiveRow::ObjectiveRow(const std::vector<Expectation>& figures, QWidget* parent)
    : QWidget(parent),
      figureCount_(static_cast<int>(figures.size())),
      objectives_{makeFields(figures, tr("First objective")), makeFields(figures, tr("Second objective"))} {
  const auto& [first, second] = objectives_;
  first.measure->setCurrentIndex(0);
  second.measure->lineEdit()->setPlaceholderText(tr("A second objective (optional)"));
  second.measure->lineEdit()->setClearButtonEnabled(true);
  QHBoxLayout* row = beginFormRow(*this, tr("&Objective"), first.direction, 0);
  row->addWidget(first.measure, 1);
  addLabelledField(*row, tr("and"), second.direction);
  row->addWidget(second.measure, 1);
}

ObjectiveRow::Fields ObjectiveRow::makeFields(const std::vector<Expectation>& figures, const QString& name) {
  const Fields made{new QComboBox(this), makeSearchBox(QStringLiteral("objective"), this)};
  made.direction->addItem(tr("Minimise"), QStringLiteral("--minimise"));
  made.direction->addItem(tr("Maximise"), QStringLiteral("--maximise"));
  made.direction->setAccessibleName(tr("%1: direction").arg(name));
  made.measure->setAccessibleName(name);
  made.measure->setToolTip(tr("Choose or type a measure, such as p95 latency of user, or a varied numeric setting"));
  for (const Expectation& figure : figures)
    made.measure->addItem(qt(experiment::figure_request(figure)), isHigherBetter(figure));
  made.measure->setCurrentIndex(-1);
  connect(made.measure, &QComboBox::currentIndexChanged, this,
          [made] { made.direction->setCurrentIndex(made.measure->currentData().toBool() ? 1 : 0); });
  for (const QComboBox* box : {made.direction, made.measure})
    connect(box, &QComboBox::currentTextChanged, this, &ObjectiveRow::changed);
  return made;
}

void ObjectiveRow::offerCosts(const QStringList& paths) {
  for (const Fields& objective : objectives_) {
    QComboBox& box = *objective.measure;
    const QSignalBlocker quiet(box);
    const QString text = box.currentText();
    while (box.count() > figureCount_) box.removeItem(figureCount_);
    box.addItems(paths);
    box.setCurrentIndex(box.findText(text));
    box.setEditText(text);
  }
}

QStringList ObjectiveRow::options() const {
  QStringList options;
  for (const auto& [direction, measure] : objectives_)
    if (const QString text = measure->currentText().trimmed(); !text.isEmpty())
      options << direction->currentData().toString() + u'=' + text;
  return options;
}

QWidgetList ObjectiveRow::fields() const {
  return {objectives_[0].direction, objectives_[0].measure, objectives_[1].direction, objectives_[1].measure};
}

}  // namespace orrery::gui
