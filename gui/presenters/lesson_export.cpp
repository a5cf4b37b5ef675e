#include "presenters/lesson_export.h"

#include <utility>

#include "models/qt_text.h"

namespace orrery::gui {

LessonExport::LessonExport(const QString& program, QString subject, std::uint64_t seed)
    : subject_(std::move(subject)), process_(program) {
  process_.useProcessGroup();
  connect(&process_, &ChildCommand::finished, this, &LessonExport::finish);
  process_.start({"export", subject_, "--to", "runs", "-o", folder_.path(), "--seed", QString::number(seed)});
}

QString LessonExport::runPath(std::size_t run) const { return folder_.filePath(qt(lesson_.runs.at(run).file)); }

QString LessonExport::scratchPath() {
  return folder_.filePath(QStringLiteral("scratch-%1.orrery").arg(++scratchFiles_));
}

void LessonExport::finish(const ChildCommand::Result& result) {
  if (result.exitCode != 0) return emit failed(result.why(tr("The preparation of %1").arg(subject_)));
  auto read = lesson::read_prepared(folder_.path().toStdString());
  if (!read) return emit failed(qt(read.error()));
  lesson_ = *std::move(read);
  emit prepared();
}

}  // namespace orrery::gui
