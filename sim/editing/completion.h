// What can be written at a place of a scenario's text, from the tables that validate it. The text need not be valid.
#pragma once

#include <QList>
#include <QString>

namespace orrery::gui {

struct Completion {
  QString text;  // a key with its colon and a space, or a value
  QString help;
};

struct Completions {
  qsizetype typed = 0;  // so many characters before the cursor begin each of them
  QList<Completion> all;
};

// `cursor`: in UTF-16 units from the start of the text.
Completions completionsAt(const QString& text, qsizetype cursor);

}  // namespace orrery::gui
