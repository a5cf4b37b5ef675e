// The technical words of a text, explained: the terms of the patterns, metrics and quantiles.
#pragma once

#include <QStringList>

namespace orrery::gui {

// "term: a numbered period ...", each word once, in the order of the plain text. Plurals are known, and spaces may
// stand for hyphens and underscores. The longest name counts: "half open" is not "open".
QStringList meaningsIn(const QString& text);

}  // namespace orrery::gui
