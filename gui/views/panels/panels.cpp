// A panel for a new pattern is one file with a view and a row here.
#include "views/panels/panel.h"

#include <QLabel>

#include "patterns/ambassador_panel.h"
#include "patterns/breaker_panel.h"
#include "patterns/cqrs_panel.h"
#include "patterns/election_panel.h"
#include "patterns/event_sourcing_panel.h"
#include "patterns/publish_subscribe_panel.h"
#include "patterns/sharding_panel.h"
#include "patterns/strangler_panel.h"
#include "run_file/sqlite.h"
#include "views/panels/chapters.h"
#include "views/panels/charts.h"
#include "views/panels/inspector.h"
#include "views/panels/space_time.h"
#include "views/panels/states_panel.h"
#include "views/panels/why.h"

namespace orrery::gui {

namespace {

bool always(const RunSession&) { return true; }

template <class View>
QWidget* made(RunSession& session, QWidget* parent) {
  try {
    return new View(session, parent);
  } catch (const SqliteError& error) {
    return new QLabel(QString::fromStdString(session.file().path() + ": " + error.what()), parent);
  }
}

// What is of one pattern comes first: it is what a room opens with.
const Panel kPanels[] = {
    {"inspector", QObject::tr("Inspector"), Panel::Place::right, always, made<InspectorView>},
    {"why", QObject::tr("Why"), Panel::Place::right, always, made<WhyView>},
    {"log", QObject::tr("Log"), Panel::Place::right, always, made<LogView>},
    {"breaker", QObject::tr("Breakers"), Panel::Place::belowStage, BreakerPanel::isOffered, made<BreakerPanel>},
    {"ambassador", QObject::tr("Ambassador"), Panel::Place::belowStage, AmbassadorPanel::isOffered,
     made<AmbassadorPanel>},
    {"cqrs", QObject::tr("Projection lag"), Panel::Place::belowStage, CqrsPanel::isOffered, made<CqrsPanel>},
    {"events", QObject::tr("Event store"), Panel::Place::belowStage, EventSourcingPanel::isOffered,
     made<EventSourcingPanel>},
    {"sharding", QObject::tr("Shards"), Panel::Place::belowStage, ShardingPanel::isOffered, made<ShardingPanel>},
    {"migration", QObject::tr("Migration"), Panel::Place::belowStage, StranglerPanel::isOffered, made<StranglerPanel>},
    {"topics", QObject::tr("Topics"), Panel::Place::belowStage, PublishSubscribePanel::isOffered,
     made<PublishSubscribePanel>},
    // Of an election nothing shows more than its messages.
    {"spacetime", QObject::tr("Space-time"), Panel::Place::belowStage, always, made<SpaceTimeView>},
    {"election", QObject::tr("Election"), Panel::Place::belowStage, ElectionPanel::isOffered, made<ElectionPanel>},
    {"states", QObject::tr("States"), Panel::Place::belowStage, StatesPanel::isOffered, made<StatesPanel>},
    {"charts", QObject::tr("Charts"), Panel::Place::belowStage, always, made<ChartsView>},
};

}  // namespace

std::span<const Panel> panels() { return kPanels; }

}  // namespace orrery::gui
