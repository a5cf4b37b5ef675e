// What went wrong, or was done: at most a few lines with their links first, however long the message is. In a layout
// it takes room from its neighbours, and never enlarges the window.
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

 signals:
  void mendWanted();

 private:
  void showAll();
  void restyle();

  QString why_;
  bool hasFailed_ = true;
};

}  // namespace orrery::gui
