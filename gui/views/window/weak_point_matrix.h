// The table of a report of weak points. Cells are named by their positions in the report.
#pragma once

#include <QJsonObject>
#include <QTableWidget>

namespace orrery::gui {

class WeakPointMatrix final : public QTableWidget {
  Q_OBJECT
 public:
  explicit WeakPointMatrix(QWidget* parent);

  // Keeps the current cell and the scroll position while a report fills.
  void setReport(const QJsonObject& report);
  // -1 if there is none.
  int currentPosition() const;

 signals:
  void chosen(int position);

 protected:
  void keyPressEvent(QKeyEvent* event) override;

 private:
  void setCell(int row, int column, int position, const QJsonObject& cell);
};

}  // namespace orrery::gui
