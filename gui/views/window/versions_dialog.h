// "Earlier versions": the list, the text of the selected version, and Restore.
#pragma once

#include <functional>
#include <vector>

#include <QDialog>

#include "models/version_store.h"

class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QTreeWidget;

namespace orrery::gui {

class VersionsDialog final : public QDialog {
  Q_OBJECT
 public:
  // It deletes itself when it closes, and then calls `restore` if a version was chosen.
  VersionsDialog(QWidget& window, std::vector<Version> versions, const std::function<void(const Version&)>& restore);

 private:
  void filter();
  void showSelected();
  // Null if no row is shown.
  const Version* selected() const;

  const std::vector<Version> versions_;  // by row
  QLineEdit* search_;
  QTreeWidget* list_;
  QPlainTextEdit* text_;
  QPushButton* restore_ = nullptr;
};

}  // namespace orrery::gui
