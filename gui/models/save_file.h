// Saves a file that the user named, through base/output/output_file.h. Each function returns one line, or nothing on
// success.
#pragma once

#include <QByteArray>
#include <QPixmap>
#include <QString>

namespace orrery::gui {

QString saveFile(const QString& path, const QByteArray& bytes);
// In the format that the name's suffix stands for.
QString saveImage(const QString& path, const QPixmap& picture);

}  // namespace orrery::gui
