// Opens a run where its result is to be seen.
#pragma once

#include <QString>

namespace orrery::gui {

class RunRoom;

// Whether it is a file outside the library.
bool isOwnFile(const QString& subject);
// Once the run has ended, unless the user has played it or moved the playhead by then.
void goToFirstHarm(RunRoom& room);

}  // namespace orrery::gui
