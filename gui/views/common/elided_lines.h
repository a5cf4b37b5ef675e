// A text in as many whole lines as there is room for.
#pragma once

#include <QFont>
#include <QSizeF>
#include <QString>
#include <QStringList>

namespace orrery::gui {

// A figure and its unit stay on one line.
QString typeset(QString text);
// Broken between words; the last line ends with an ellipsis where there is more.
QStringList linesWithin(const QString& text, const QFont& font, QSizeF room);

}  // namespace orrery::gui
