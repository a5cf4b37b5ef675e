// Asks the user to name a file.
#pragma once

#include <QString>
#include <QWidget>

namespace orrery::gui {

// Empty if the user cancels. A name without a suffix gets that of `suggested`. The user has agreed to replace an
// existing file, also one that has the completed name.
QString askSavePath(QWidget& parent, const QString& title, const QString& suggested, const QString& filters,
                    QString* chosenFilter = nullptr);

}  // namespace orrery::gui
