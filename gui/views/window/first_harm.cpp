#include "views/window/first_harm.h"

#include <QFileInfo>

#include "models/qt_text.h"
#include "scenario/library.h"
#include "view/opening_time.h"
#include "views/stage/stage.h"
#include "views/window/run_room.h"

namespace orrery::gui {

bool isOwnFile(const QString& subject) {
  const QFileInfo file(subject), library(qt(library_directory()));
  return file.isFile() && !file.canonicalFilePath().startsWith(library.canonicalFilePath() + u'/');
}

void goToFirstHarm(RunRoom& room) {
  RunSession& session = room.session();
  const auto go = [&room, &session] {
    if (session.isRecording() || session.time() > Instant::start() || room.playback().isPlaying()) return;
    try {
      session.seek(scene::opening_time(session.file(), room.stage().marks()));
    } catch (const SqliteError& error) {
      session.fail(error);
    }
  };
  session.seek(Instant::start());
  QObject::connect(&session, &RunSession::grew, &room, go);
  go();
}

}  // namespace orrery::gui
