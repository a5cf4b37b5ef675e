// The window's own panels, and a PanelView for each of picture::panel_kinds().
#include "views/common/verdict_button.h"
#include "views/panels/panel.h"

#include <QLabel>

#include "models/qt_text.h"
#include "run/run_file/sqlite.h"
#include "views/panels/chapters.h"
#include "views/panels/charts.h"
#include "views/panels/inspector.h"
#include "views/panels/panel_view.h"
#include "views/panels/space_time.h"
#include "views/panels/why.h"

namespace orrery::gui {

namespace {

bool always(const RunSession&) { return true; }

template <class View, class... Arguments>
QWidget* madeWith(RunSession& session, QWidget* parent, const Arguments&... arguments) {
  try {
    return new View(session, arguments..., parent);
  } catch (const SqliteError& error) {
    return new QLabel(QString::fromStdString(session.file().path() + ": " + error.what()), parent);
  }
}

template <class View>
QWidget* made(RunSession& session, QWidget* parent) {
  return madeWith<View>(session, parent);
}

// Judges by the first events and by the lanes that are visible without scrolling.
bool drawsAnything(const picture::PanelKind& kind, const RunSession& session) try {
  constexpr std::size_t kEvents = 20'000, kShapesMin = 3;
  const auto source = kind.make(session.file());
  source->read(kEvents);
  const picture::Viewport viewport{Instant::start(), session.end()};
  double top = 0;
  for (const picture::Lane& lane : source->lanes(viewport)) {
    if (top < viewport.height && lane.shapes.size() >= kShapesMin) return true;
    top += lane.height;
  }
  return false;
} catch (const SqliteError&) {
  return false;
}

Panel panelOfKind(const picture::PanelKind& kind) {
  const auto applies = [&kind](const RunSession& session) {
    try {
      return kind.applies(session.file());
    } catch (const SqliteError&) {
      return false;
    }
  };
  return {qt(kind.id), qt(kind.title), Panel::Place::belowStage, applies,
          [&kind](RunSession& session, QWidget* parent) { return madeWith<PanelView>(session, parent, kind); },
          [&kind](const RunSession& session) { return drawsAnything(kind, session); }};
}

// A room opens with the first panel that applies, so the patterns' come first.
std::vector<Panel> allPanels() {
  std::vector<Panel> all{{"inspector", QObject::tr("Inspector"), Panel::Place::right, always, made<InspectorView>},
                         {"why", QObject::tr("Why"), Panel::Place::right, always, made<WhyView>},
                         {"log", QObject::tr("Log"), Panel::Place::right, always, made<LogView>},
                         {"verdict", QObject::tr("Verdict"), Panel::Place::right, always, made<VerdictView>}};
  for (const picture::PanelKind& kind : picture::panel_kinds()) {
    // An election is best explained by its messages.
    if (kind.id == "election")
      all.push_back({"spacetime", QObject::tr("Space-time"), Panel::Place::belowStage, always, made<SpaceTimeView>});
    all.push_back(panelOfKind(kind));
  }
  all.push_back({"charts", QObject::tr("Charts"), Panel::Place::belowStage, always, made<ChartsView>});
  return all;
}

}  // namespace

std::span<const Panel> panels() {
  static const std::vector<Panel> all = allPanels();
  return all;
}

}  // namespace orrery::gui
