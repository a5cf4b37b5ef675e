// An exercise's task.md as the gallery shows it.
#pragma once

#include <QString>

namespace orrery::gui {

// Rich text in the present look.
QString taskHtml(const QString& exercise);
// Its first sentence after the title.
QString taskSummary(const QString& exercise);

}  // namespace orrery::gui
