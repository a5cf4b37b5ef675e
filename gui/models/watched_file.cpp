#include "models/watched_file.h"

#include <utility>

#include <QFileInfo>

#include "models/qt_text.h"
#include "scenario/document/text_file.h"
#include "scenario/migration/migration.h"

namespace orrery::gui {

namespace {

QString withLineFeeds(QString text) { return text.replace(QLatin1String("\r\n"), QLatin1String("\n")); }

}  // namespace

WatchedFile::WatchedFile(QString path, const QString& text) : path_(std::move(path)), text_(withLineFeeds(text)) {}

bool WatchedFile::poll() {
  if (!QFileInfo(path_).isFile()) return false;
  const QString now = withLineFeeds(qt(migration::editable_text(read_text_file(path_.toStdString()).value_or(""))));
  if (std::exchange(lastRead_, now) != now || now.isEmpty()) return false;
  return std::exchange(text_, now) != now;
}

}  // namespace orrery::gui
