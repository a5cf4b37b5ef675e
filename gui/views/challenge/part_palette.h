// Under the scene of a challenge: the parts with their prices, and beside them the parts in use and the open settings.
#pragma once

#include <QWidget>

#include "views/challenge/design_tools.h"

class QScrollArea;

namespace orrery::gui {

class Pill;

class PartPalette final : public QWidget {
  Q_OBJECT
 public:
  // Both must outlive this.
  PartPalette(ChallengeSession& session, DesignTools& tools, QWidget* parent);

  // It does not depend on the design, so the scene keeps its size.
  QSize sizeHint() const override;

 private:
  QWidget* makeTiles();
  void listDesign();
  QLayout* makePlacedRow(std::size_t position);
  QLayout* makeSettingRow(const SettingField& field);

  ChallengeSession& session_;
  DesignTools& tools_;
  Pill* arrange_ = nullptr;
  QScrollArea* inUse_ = nullptr;
};

}  // namespace orrery::gui
