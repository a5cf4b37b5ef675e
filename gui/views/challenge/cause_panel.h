// Explain in a challenge: the causes of what went wrong in the watched run. It never searches for remedies.
#pragma once

#include <QScrollArea>

#include "presenters/explainer.h"
#include "views/challenge/design_viewer.h"

namespace orrery::gui {

// It searches only while it is shown.
class CausePanel final : public QScrollArea {
  Q_OBJECT
 public:
  // The viewer must outlive this.
  CausePanel(const QString& program, const DesignViewer& viewer, QWidget* parent);

  const Explainer& explainer() const { return explainer_; }

 protected:
  void showEvent(QShowEvent*) override { search(); }
  void hideEvent(QHideEvent*) override { explainer_.cancel(); }

 private:
  void search();
  void refresh();

  const DesignViewer& viewer_;
  Explainer explainer_;
  RunOrder searched_;
};

}  // namespace orrery::gui
