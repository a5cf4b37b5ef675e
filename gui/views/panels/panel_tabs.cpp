#include "views/panels/panel_tabs.h"

#include <algorithm>
#include <utility>

#include <QBoxLayout>

#include "views/common/pill.h"
#include "views/common/time_view.h"
#include "views/common/transport.h"

namespace orrery::gui {

PanelTabs::PanelTabs(RunSession& session, Panel::Place place, QWidget* parent) : QTabWidget(parent), session_(session) {
  setAccessibleName(place == Panel::Place::right ? tr("Panels beside the stage") : tr("Panels under the stage"));
  setBackgroundRole(QPalette::Base);
  setAutoFillBackground(true);
  setMinimumSize(200, 110);
  hide();
  for (const Panel& panel : panels()) {
    if (panel.place != place || !panel.isOffered(session)) continue;
    panels_.push_back(&panel);
    auto* page = new QWidget(this);
    (new QVBoxLayout(page))->setContentsMargins(0, 0, 0, 0);
    addTab(page, panel.title);
  }
  auto* closer = new Pill(tr("×"), Pill::Style::small, this);
  closer->setAccessibleName(tr("Close the panels"));
  setCornerWidget(closer);
  connect(closer, &Pill::clicked, this, &PanelTabs::closeWanted);
  connect(this, &QTabWidget::currentChanged, this, [this] {
    isChosen_ = true;
    makeCurrent();
  });
  connect(&session_, &RunSession::grew, this, [this] {
    if (!isHidden() && !session_.isRecording()) chooseByContent();
  });
}

QStringList PanelTabs::ids() const {
  QStringList all;
  for (const Panel* panel : panels_) all << panel->id;
  return all;
}

bool PanelTabs::choose(const QString& id) {
  const auto position = static_cast<int>(ids().indexOf(id));
  if (position < 0) return false;
  isChosen_ = true;
  setCurrentIndex(position);
  return true;
}

// While the run is being recorded, the choice is provisional.
void PanelTabs::chooseByContent() {
  if (isChosen_) return;
  for (const Panel* panel : panels_)
    if ((!panel->hasContent || panel->hasContent(session_)) && choose(panel->id)) break;
  isChosen_ = !session_.isRecording();
}

void PanelTabs::setOpen(bool open) {
  if (open != isHidden()) return;
  if (open) chooseByContent();
  setVisible(open);
  for (int tab = 0; tab < count() && !open; ++tab) delete widget(tab)->focusProxy();
  makeCurrent();
  emit toggled();
}

void PanelTabs::makeCurrent() {
  QWidget* page = currentWidget();
  if (isHidden() || page == nullptr) return;
  const Panel& panel = *panels_[static_cast<std::size_t>(currentIndex())];
  if (panel.place == Panel::Place::belowStage) SharedAxis::of(session_).setFollowsPassages(panel.id == u"spacetime");
  if (page->focusProxy() != nullptr) return;
  QWidget* view = panel.make(session_, page);
  if (auto* timed = qobject_cast<TimeView*>(view)) timed->setGutterWidth(Transport::kAxisLeft);
  page->layout()->addWidget(view);
  page->setFocusProxy(view);
  view->show();
}

}  // namespace orrery::gui
