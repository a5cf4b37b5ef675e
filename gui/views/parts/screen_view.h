// Draws a presenter's view: its head, its scrolling body and its foot.
#pragma once

#include "views/parts/drawn_part.h"

class QScrollArea;

namespace orrery::gui {

class ScreenView final : public QWidget {
  Q_OBJECT
 public:
  ScreenView(const QString& name, QWidget* parent);
  ~ScreenView() override;

  void setView(const screens::View& view);
  // Gives the focus to the first strong button of the foot.
  void focusNextStep();

 signals:
  // The part with this id was clicked. Connect it with connectLater(), because the next view can delete that part.
  void acted(const QString& id);

 protected:
  bool focusNextPrevChild(bool next) override;

 private:
  void orderTabStops();

  QScrollArea* area_;
  QWidget *head_, *foot_;
  std::vector<DrawnParts> sections_;  // the head, the body and the foot
  std::string bodyId_;
};

}  // namespace orrery::gui
