// A form that is generated from the declarations of settings. It stays open until what was entered is accepted.
#pragma once

#include <functional>
#include <vector>

#include <QDialog>

#include "scenario/editing/setting_field.h"

class QFormLayout;
class QLabel;

namespace orrery::gui {

class SettingsDialog final : public QDialog {
  Q_OBJECT
 public:
  // Takes the fields that the user changed. Returns why they are refused, or an empty text.
  using Apply = std::function<std::string(const std::vector<editing::SettingChange>& changes)>;

  // Deletes itself when it closes. Each editor has its field's path as its object name.
  SettingsDialog(QWidget& parent, const QString& title, std::vector<editing::SettingField> fields, Apply apply);

  QString error() const;
  void accept() override;

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void addRows(bool hasSections);
  void filter(const QString& words);

  std::vector<editing::SettingField> fields_;
  std::vector<QWidget*> editors_;  // by field
  Apply apply_;
  QFormLayout* form_ = nullptr;
  QLabel* help_ = nullptr;
  QLabel* error_ = nullptr;
};

}  // namespace orrery::gui
