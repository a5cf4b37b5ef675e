// Analyse in a challenge: the causes of what went wrong in the watched run. It never searches for remedies.
#pragma once

#include "presenters/analysis_session.h"
#include "views/challenge/design_viewer.h"

namespace orrery::gui {

// It searches only while it is shown.
class CausePanel final : public QWidget {
  Q_OBJECT
 public:
  // The viewer must outlive this.
  CausePanel(const QString& program, const DesignViewer& viewer, QWidget* parent);

  bool isBusy() const { return session_.isBusy(); }

 protected:
  void showEvent(QShowEvent*) override { search(); }
  void hideEvent(QHideEvent*) override { session_.close(); }

 private:
  void search();

  const DesignViewer& viewer_;
  AnalysisSession session_;
};

}  // namespace orrery::gui
