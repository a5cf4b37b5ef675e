#include "views/common/setting_editor.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>

#include "models/qt_text.h"
#include "views/common/elided_lines.h"

namespace orrery::gui {

namespace {

QWidget* editorFor(const editing::SettingField& field) {
  if (field.parameter.type == ParameterType::section) return new QCheckBox;
  if (field.choices.empty()) {
    auto* line = new QLineEdit;
    line->setPlaceholderText(qt(editing::fallbackOf(field)));
    return line;
  }
  auto* box = new QComboBox;
  box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
  box->setEditable(field.hasOpenChoices());
  if (!box->isEditable()) box->addItem(qt(editing::fallbackOf(field)), QString());
  for (const std::string& choice : field.choices) box->addItem(qt(choice), qt(choice));
  box->view()->setMinimumWidth(box->view()->sizeHintForColumn(0) + 24);
  if (box->isEditable()) {
    box->setInsertPolicy(QComboBox::NoInsert);
    box->setCompleter(nullptr);
    box->lineEdit()->setPlaceholderText(qt(editing::fallbackOf(field)));
  }
  // The wheel scrolls the form instead of changing the value under the pointer.
  box->setFocusPolicy(Qt::StrongFocus);
  return box;
}

}  // namespace

QWidget* makeSettingEditor(const editing::SettingField& field) {
  QWidget* editor = editorFor(field);
  editor->setObjectName(qt(field.path));
  editor->setAccessibleName(qt(field.path));
  editor->setAccessibleDescription(typeset(qt(editing::helpOf(field))));
  showInEditor(editor, field);
  return editor;
}

void showInEditor(QWidget* editor, const editing::SettingField& field) {
  const QString value = qt(field.value);
  if (auto* section = qobject_cast<QCheckBox*>(editor)) section->setChecked(!value.isEmpty());
  if (auto* box = qobject_cast<QComboBox*>(editor)) {
    if (!box->isEditable() && !value.isEmpty() && box->findData(value) < 0) box->addItem(value, value);
    box->setCurrentIndex(value.isEmpty() && !box->isEditable() ? 0 : box->findData(value));
  }
  if (QLineEdit* line = lineOfEditor(editor)) {
    line->setText(value);
    line->setCursorPosition(0);
  }
}

QLineEdit* lineOfEditor(QWidget* editor) {
  const auto* box = qobject_cast<QComboBox*>(editor);
  return box != nullptr ? box->lineEdit() : qobject_cast<QLineEdit*>(editor);
}

std::string enteredIn(const QWidget* editor) {
  if (const auto* line = qobject_cast<const QLineEdit*>(editor)) return line->text().trimmed().toStdString();
  if (const auto* section = qobject_cast<const QCheckBox*>(editor))
    return std::string(section->isChecked() ? editing::kSectionOn : "");
  const auto* box = qobject_cast<const QComboBox*>(editor);
  return (box->isEditable() ? box->currentText().trimmed() : box->currentData().toString()).toStdString();
}

}  // namespace orrery::gui
