// One remedy, with its figures and its buttons.
#pragma once

#include <QFrame>
#include <QLabel>
#include <QTimer>

#include "models/remedy_report.h"
#include "presentation/picture.h"

namespace orrery::gui {

class Pill;

// A new card ignores clicks for a moment, because the user was aiming at what stood there before.
class RemedyCard final : public QFrame {
  Q_OBJECT
 public:
  // An alternative replaces the remedy that is applied.
  enum class Role : std::uint8_t { best, other, applied, alternative };

  RemedyCard(ListedRemedy remedy, Role role, bool hasExports, QWidget* parent);

  const ListedRemedy& remedy() const { return remedy_; }
  bool isSettled() const { return !settling_.isActive(); }
  // Whether Apply and Undo are available.
  void setEditable(bool isEditable);

 signals:
  void applyWanted();
  void undoWanted();
  void comparisonWanted();
  void lessonWanted();
  void exportWanted(QPoint menuCorner);

 protected:
  void paintEvent(QPaintEvent*) override;

 private:
  QLayout* makeTitleRow();
  QLayout* makeButtonRow(bool hasExports);
  void enableButtons();

  const ListedRemedy remedy_;
  const Role role_;
  Pill* edit_ = nullptr;
  QTimer settling_;
  bool isEditable_ = true;
};

}  // namespace orrery::gui
