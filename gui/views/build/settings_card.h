// The card in which the settings of a group, link, fault or expectation are edited. Each value goes into the document
// as soon as it is entered. The card stands in the palette, so it covers nothing and outlasts each run.
#pragma once

#include <vector>

#include <QWidget>

#include "builder/part_form.h"

class QLabel;
class QLineEdit;
class QScrollArea;
class QGridLayout;

namespace orrery::gui {

class EditorDesk;
class Pill;

// Deletes itself when it closes, which it also does when its part is gone. Each editor has its field's path as its
// object name.
class SettingsCard final : public QWidget {
  Q_OBJECT
 public:
  SettingsCard(EditorDesk& desk, ScenarioPart part, QWidget* parent);
  ~SettingsCard() override;

  const ScenarioPart& part() const { return part_; }
  // Below the settings.
  Pill* addButton(const QString& text);
  void open();

 signals:
  void variationWanted(const QString& path);
  // While it still has the focus, if it had it.
  void closing();

 protected:
  bool event(QEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;
  bool focusNextPrevChild(bool next) override;
  void closeEvent(QCloseEvent*) override;

 private:
  struct Row {
    SettingField field;
    QWidget *line, *editor;
    QLabel *error, *help;
    std::vector<Pill*> steppers = {};
    std::string refused = {};  // the text that entering the value again applies nevertheless
  };

  void addRow(const PartForm& form, const SettingField& field);
  void refresh();
  bool isShown(const Row& row) const;
  void arrange();
  void step(std::size_t position, int direction);
  void commit(std::size_t position, const std::string& entered, bool mayInsist);

  EditorDesk& desk_;
  ScenarioPart part_;
  std::string prefix_;
  std::vector<Row> rows_;
  QWidget* explained_ = nullptr;  // the editor whose help is shown in full
  QLabel* title_;
  QLineEdit* filter_;
  QScrollArea* scroll_;
  QGridLayout* buttons_;
  Pill* more_;
};

}  // namespace orrery::gui
