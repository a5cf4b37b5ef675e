// The wrapped text and the scrolling column of a panel.
#pragma once

#include <QBoxLayout>
#include <QLabel>
#include <QScrollArea>

#include "view/picture.h"

namespace orrery::gui {

// It shows plain text, follows the theme and the scale, and has no parent yet.
QLabel* makeTextLabel(const QString& text, picture::Ink ink, bool isBold = false, double pixels = 13);
// Of such a label. It is hidden while its text is empty, so it must have a parent.
void setLabelText(QLabel& label, const QString& text, picture::Ink ink);

// Gives the area a body in the colour of a panel, and returns the body's layout.
QVBoxLayout& makeScrollingColumn(QScrollArea& area, QMargins margins, int spacing);

}  // namespace orrery::gui
