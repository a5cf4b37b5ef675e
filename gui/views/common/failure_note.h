// What went wrong, or was done, above what is shown: at most a few lines with their links first, however long the
// message is.
#pragma once

#include <QLabel>

namespace orrery::gui {

class FailureNote final : public QLabel {
  Q_OBJECT
 public:
  explicit FailureNote(QWidget* parent);

  // `mend`: a link that offers to mend it; empty: there is none.
  void tell(const QString& why, const QString& mend = {}, const QString& heading = tr("✗ Error"));
  void tellDone(const QString& what);

  // No text decides how wide the window is.
  QSize minimumSizeHint() const override;

 signals:
  void mendWanted();

 private:
  void showAll();
  void restyle();

  QString why_;
  bool hasFailed_ = true;
};

}  // namespace orrery::gui
