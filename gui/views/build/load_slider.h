// Scales the load of all clients at once. Each release edits the document.
#pragma once

#include <optional>

#include <QWidget>

#include "scenario/editing/load_level.h"

class QLabel;
class QSlider;

namespace orrery::gui {

class EditorDesk;
class RunRoom;

class LoadSlider final : public QWidget {
  Q_OBJECT
 public:
  // What outlasts a run, and its slider.
  struct Memory {
    double usual = 0;               // the load at position 0
    std::optional<Scenario> found;  // successive moves scale this, so that rounding errors do not add up
    QString written;                // the text after the last move
    bool hadFocus = false;
  };

  // It joins the room's settings, and is hidden if there is no load to scale.
  LoadSlider(RunRoom& room, EditorDesk& desk, Memory& memory);

 signals:
  void edited(const orrery::EditedText& text, const QString& name);

 private:
  // Also shows that text's load.
  EditedText textAt(int position);

  EditorDesk& desk_;
  Memory& memory_;
  QSlider* slider_;
  QLabel* level_;
};

}  // namespace orrery::gui
