// The drawers that say what the run is about, and what can be changed in it.
#pragma once

#include <optional>

#include <QBoxLayout>
#include <QLabel>
#include <QScrollArea>

#include "presenters/child_run.h"
#include "scenario/scenario.h"

namespace orrery::gui {

class StoryPanel final : public QScrollArea {
  Q_OBJECT
 public:
  StoryPanel(const run_file::Head& head, QAction* play, QWidget* parent);

  // In place of the name of the scenario that the text came from.
  void showSavedAs(const QString& file);

 private:
  QLabel* name_ = nullptr;
};

// The load, the settings that the scenario offers, the seed, and the way to all other settings.
class SettingsPanel final : public QScrollArea {
  Q_OBJECT
 public:
  SettingsPanel(const run_file::Head& head, const std::vector<Knob>& knobs, QWidget* parent);

  // Both edit the document, so the builder supplies them.
  void addLoad(QWidget* slider);
  void addAllSettings(QAction* action);

 signals:
  void runWanted(const orrery::gui::RunOrder& order);

 private:
  void addSeed(QVBoxLayout& column);
  void want(const QString& path, const QString& value);

  RunOrder order_;
  QVBoxLayout* column_;
};

}  // namespace orrery::gui
