// Scenarios as texts, for the editor.
#pragma once

#include <QString>

#include "support/golden_text.h"

namespace orrery::test {

inline QString textOf(const QString& path) { return QString::fromStdString(file_text(path.toStdString())); }

// Of the library, by its name.
inline QString scenarioText(const QString& scenario) {
  return textOf(QString(kSourceFolder) + "/scenarios/" + scenario + ".yaml");
}

}  // namespace orrery::test
