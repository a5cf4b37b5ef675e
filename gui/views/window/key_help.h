// What F1 shows: the keys of the room at hand, of the views in it and of the window, and the signs on the stage.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include <QList>
#include <QString>

class QDialog;
class QWidget;

namespace orrery::gui {

struct KeyHelp {
  QString keys, told;  // "Space, K", "Plays and pauses"
  friend bool operator==(const KeyHelp&, const KeyHelp&) = default;
};

struct KeySection {
  QString title;
  QList<KeyHelp> keys;
};

// Of the widget's own actions that have a key; without those of a single letter where letters are typed.
enum class SingleLetters { told, typed };
QList<KeyHelp> keysOf(const QWidget& widget, SingleLetters letters = SingleLetters::told);
// One section for each view within that has keys of its own while it has the focus; a key that views side by side have
// for the same is told once, for the view that holds them.
QList<KeySection> keysWithin(const QWidget& room);
// What F1 opens: the legend and a topic for each section. A search covers all topics, and has `program` explain the
// word. At first, the words under the pointer are explained.
std::unique_ptr<QDialog> makeKeyHelp(QWidget& window, const QString& program, const QList<KeySection>& sections,
                                     const std::function<void(const QString&)>& openScenario = {});

}  // namespace orrery::gui
