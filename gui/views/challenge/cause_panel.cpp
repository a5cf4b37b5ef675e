#include "views/challenge/cause_panel.h"

#include <QBoxLayout>

#include "views/common/later.h"
#include "views/parts/screen_view.h"

namespace orrery::gui {

CausePanel::CausePanel(const QString& program, const DesignViewer& viewer, QWidget* parent)
    : QWidget(parent), viewer_(viewer), session_(program, screens::Analysis::Use::challenge) {
  auto* view = new ScreenView(tr("Causes"), this);
  (new QVBoxLayout(this))->addWidget(view);
  layout()->setContentsMargins(8, 0, 8, 0);
  setFocusProxy(view);
  connect(&viewer_, &DesignViewer::runStarted, this, &CausePanel::search);
  connect(&session_, &AnalysisSession::changed, view, [this, view] { view->setView(session_.view()); });
  connectLater(view, &ScreenView::acted, [this](const QString& id) { session_.act(id); });
}

void CausePanel::search() {
  if (!isVisible()) return;
  screens::Source source = sourceOf(viewer_.order());
  source.context = std::to_string(viewer_.order().seed);
  session_.show({.written = source, .as_run = source});
  session_.open();
}

}  // namespace orrery::gui
