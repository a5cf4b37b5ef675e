// The widget in which a setting is entered: a line, a choice, or a check box for an optional section.
#pragma once

#include <string>

#include <QWidget>

#include "scenario/editing/setting_field.h"

class QLineEdit;

namespace orrery::gui {

// Null if nothing can be typed in the editor.
QLineEdit* lineOfEditor(QWidget* editor);
// It has no parent yet, and the field's path as its object name.
QWidget* makeSettingEditor(const editing::SettingField& field);
void showInEditor(QWidget* editor, const editing::SettingField& field);
// In the form of SettingField::value.
std::string enteredIn(const QWidget* editor);

}  // namespace orrery::gui
