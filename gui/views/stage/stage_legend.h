// What the scene does not say in words.
#pragma once

#include <QString>

namespace orrery::gui {

// The colours and symbols as rich text in the current theme. Only the entries that contain `filter`, ignoring case.
QString legendHtml(const QString& filter = {});

}  // namespace orrery::gui
