#include "models/save_file.h"

#include <QBuffer>
#include <QFileInfo>

#include "base/output/output_file.h"
#include "models/qt_text.h"

namespace orrery::gui {

QString saveFile(const QString& path, const QByteArray& bytes) {
  const auto written = output::write_file(path.toStdString(), bytes.toStdString());
  return written ? QString() : qt(written.error());
}

QString saveImage(const QString& path, const QPixmap& picture) {
  QBuffer bytes;
  const QByteArray format = QFileInfo(path).suffix().toLatin1();
  if (format.isEmpty() || !picture.save(&bytes, format.constData()))
    return QObject::tr("%1 cannot be written: its name must end in an image format, such as .png").arg(path);
  return saveFile(path, bytes.data());
}

}  // namespace orrery::gui
