#include "views/challenge/cause_panel.h"

#include "findings/text.h"
#include "models/qt_text.h"
#include "views/common/text_blocks.h"

namespace orrery::gui {

namespace {

// The report says what the reruns showed. The run's own findings add the mechanism.
std::vector<CauseLine> withMechanisms(const std::vector<CauseLine>& tested, const DesignScene* shown) {
  if (shown == nullptr) return tested;
  std::vector<CauseLine> lines;
  for (const CauseLine& line : tested) {
    lines.push_back(line);
    const auto found = std::ranges::find_if(shown->findings(), [&](const RunFinding& one) {
      return line.isFinding && !one.why.empty() && line.text.startsWith(qt(harm_text(one)));
    });
    if (found != shown->findings().end()) lines.push_back({qt(found->why)});
  }
  return lines;
}

}  // namespace

CausePanel::CausePanel(const QString& program, const DesignViewer& viewer, QWidget* parent)
    : QScrollArea(parent), viewer_(viewer), explainer_(program) {
  setAccessibleName(tr("Causes"));
  connect(&viewer_, &DesignViewer::runStarted, this, &CausePanel::search);
  connect(&viewer_, &DesignViewer::sceneChanged, this, &CausePanel::refresh);
  connect(&explainer_, &Explainer::changed, this, [this] {
    if (!explainer_.isRunning()) refresh();
  });
}

void CausePanel::search() {
  if (!isVisible() || (searched_ == viewer_.order() && explainer_.state().isComplete)) return;
  searched_ = viewer_.order();
  explainer_.start(searched_, {QStringLiteral("--causes-only")});
  refresh();
}

void CausePanel::refresh() {
  const Explainer::State& state = explainer_.state();
  QVBoxLayout& column = makeScrollingColumn(*this, {24, 0, 24, 10}, 4);
  for (const CauseLine& line : withMechanisms(state.report.causes, viewer_.scene())) {
    QLabel* label = makeTextLabel(line.text, picture::Ink::text, line.isFinding);
    label->setIndent(line.isFinding ? 0 : 14);
    column.addWidget(label);
  }
  if (!state.error.isEmpty())
    column.addWidget(makeTextLabel(state.error, picture::Ink::refusing));
  else if (state.report.causes.empty())
    column.addWidget(
        makeTextLabel(state.isComplete ? tr("Nothing went wrong in this run.") : tr("Testing the causes by rerunning…"),
                      picture::Ink::quiet));
  column.addStretch(1);
}

}  // namespace orrery::gui
