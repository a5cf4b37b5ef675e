#include "views/compare/form_fields.h"

#include <QCompleter>

#include "views/common/pill.h"

namespace orrery::gui {

QHBoxLayout* beginFormRow(QWidget& row, const QString& label, QWidget* first, int stretch) {
  auto* layout = new QHBoxLayout(&row);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(10);
  QLabel* title = addLabelledField(*layout, label, first, stretch);
  followLook(*title, [title] { title->setMinimumWidth(scaledPixels(68)); });
  return layout;
}

QLabel* addLabelledField(QHBoxLayout& row, const QString& label, QWidget* field, int stretch) {
  auto* title = new QLabel(label);
  row.addWidget(title);
  row.addWidget(field, stretch);
  title->setBuddy(field);
  return title;
}

QComboBox* makeChoiceBox(const QString& name, QWidget* parent) {
  auto* box = new QComboBox(parent);
  box->setObjectName(name);
  box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
  return box;
}

QComboBox* makeSearchBox(const QString& name, QWidget* parent) {
  QComboBox* box = makeChoiceBox(name, parent);
  box->setEditable(true);
  box->setInsertPolicy(QComboBox::NoInsert);
  box->completer()->setFilterMode(Qt::MatchContains);
  box->completer()->setCompletionMode(QCompleter::PopupCompletion);
  return box;
}

}  // namespace orrery::gui
