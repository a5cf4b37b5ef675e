// An exercise's task.md as the gallery shows it.
#pragma once

#include <QWidget>

namespace orrery::gui {

// A card in the present look.
QWidget* makeTaskCard(const QString& exercise, QWidget* parent);
// Its first sentence after the title.
QString taskSummary(const QString& exercise);

}  // namespace orrery::gui
