#include "views/common/save_dialog.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>

namespace orrery::gui {

QString askSavePath(QWidget& parent, const QString& title, const QString& suggested, const QString& filters,
                    QString* chosenFilter) {
  QString path = QFileDialog::getSaveFileName(&parent, title, suggested, filters, chosenFilter);
  if (path.isEmpty() || !QFileInfo(path).suffix().isEmpty()) return path;
  path += u'.' + QFileInfo(suggested).suffix();
  if (!QFileInfo::exists(path)) return path;
  QMessageBox question(QMessageBox::Warning, title, QObject::tr("%1 already exists. Replace it?").arg(path),
                       QMessageBox::Yes | QMessageBox::No, &parent);
  question.setTextFormat(Qt::PlainText);
  question.setDefaultButton(QMessageBox::No);
  return question.exec() == QMessageBox::Yes ? path : QString();
}

}  // namespace orrery::gui
