// The bar above every page: Back, the title, the run and its verdict, buttons and the menu.
#pragma once

#include <QBoxLayout>

#include "views/common/elided_label.h"
#include "views/common/pill.h"

namespace orrery::gui {

// In a narrow page the title, the run and the verdict get a second line, so that every button stays whole.
class TopBar final : public QWidget {
  Q_OBJECT
 public:
  // `wayBack` is the tool tip of Back. Without it, there is no such button.
  TopBar(const QString& wayBack, QWidget* parent);

  void setWayBack(const QString& wayBack);
  void setTitle(const QString& title);
  // The first follows the title. The second stands left of the buttons, which so stay in place when it grows.
  void setRun(Pill* list, Pill* verdict);
  void addButton(Pill* button);
  // The actions of a menu bar. Their Alt keys work while this bar is shown.
  void setMenus(const QList<QAction*>& menus);
  // Leaves only the title, the run and the verdict.
  void setPresenting(bool presenting);

 signals:
  void backWanted();

 protected:
  bool event(QEvent* happened) override;
  void paintEvent(QPaintEvent*) override;

 private:
  void arrange();
  void arrangeSubject(QRect area);

  Pill* back_;
  ElidedLabel* title_;
  Pill *list_ = nullptr, *verdict_ = nullptr;
  QWidget* buttons_;
  Pill* menu_;
};

}  // namespace orrery::gui
