// The panels of one place, as tabs: a part of the Details drawer.
#pragma once

#include <vector>

#include <QTabWidget>

#include "views/panels/panel.h"

namespace orrery::gui {

// A panel is made when its tab is first shown, and deleted when the tabs close, so closed tabs cost nothing.
class PanelTabs final : public QTabWidget {
  Q_OBJECT
 public:
  // Closed at first. The session must outlive this.
  PanelTabs(RunSession& session, Panel::Place place, QWidget* parent);

  QStringList ids() const;
  // The id of the panel in front; empty while closed.
  QString shown() const { return isHidden() ? QString() : ids().value(currentIndex()); }
  // Brings the panel to the front without opening the tabs. False if there is no such panel.
  bool choose(const QString& id);
  // Unless a panel was chosen, they open on the first that has content.
  void setOpen(bool open);

 signals:
  void toggled();
  void closeWanted();

 private:
  void chooseByContent();
  void makeCurrent();

  RunSession& session_;
  std::vector<const Panel*> panels_;
  bool isChosen_ = false;
};

}  // namespace orrery::gui
