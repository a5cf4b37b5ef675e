#include "models/file_kind.h"

#include <QFile>
#include <QFileInfo>
#include <QtEndian>

#include "experiment/experiment_file.h"
#include "experiment/store.h"
#include "lesson/catalog.h"
#include "models/qt_text.h"
#include "scenario/loader.h"

namespace orrery::gui {

FileKind kindOf(const std::string& name) {
  if (name.ends_with(".orrery")) return FileKind::runFile;
  const QFileInfo info(qt(name));
  if (info.fileName() == qt(experiment::kResultsFile)) return FileKind::results;
  if (!info.isFile()) {
    if (!lesson::find_lessons(name).empty() && !QFileInfo::exists(qt(name) + u'/' + qt(experiment::kResultsFile)))
      return FileKind::lesson;
    // A scenario of the library comes first.
    if (read_scenario_text(name)) return FileKind::scenario;
    if (info.isDir()) return FileKind::results;
  } else if (QFile file(info.filePath()); file.open(QIODevice::ReadOnly)) {
    constexpr int kApplicationIdAt = 68;  // in the header of an SQLite database
    const QByteArray head = file.read(kApplicationIdAt + 4).leftJustified(kApplicationIdAt + 4, '\0');
    if (head.startsWith("SQLite format 3"))
      return qFromBigEndian<std::int32_t>(head.constData() + kApplicationIdAt) == experiment::kApplicationId
                 ? FileKind::results
                 : FileKind::runFile;
    if (!lesson::find_lessons(name).empty()) return FileKind::lesson;
  }
  return experiment::find_experiment(name).empty() ? FileKind::scenario : FileKind::experiment;
}

}  // namespace orrery::gui
