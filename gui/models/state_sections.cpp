#include <algorithm>
#include <map>

#include "models/qt_text.h"
#include "models/state.h"
#include "run/run_file/instances.h"
#include "run/run_file/looks.h"
#include "run/state_text.h"
#include "view/cards/phrases.h"
#include "view/event_prose.h"
#include "view/marks.h"
#include "view/ribbon.h"

namespace orrery::gui {

namespace {

using run_file::Event;

constexpr std::size_t kShown = 8;          // rows of one section; more are counted
constexpr std::uint64_t kLookBack = 2048;  // events in which a sync is looked for
constexpr std::uint64_t kOperationsBack = 20'000;
constexpr std::size_t kLookAhead = 4096;
constexpr std::size_t kMostFaults = 10'000;

RecordId back(RecordId event, std::uint64_t by) { return RecordId{number(event) > by ? number(event) - by : 1}; }

QString textOf(Duration duration) { return QString::fromStdString(to_text(duration)); }
QString textOf(Instant instant) { return QString::fromStdString(to_text(instant)); }
QString sinceText(Instant since) { return StateModel::tr("since %1").arg(textOf(since)); }
QString dueText(Duration left) {
  if (is_unlimited(left)) return StateModel::tr("never");
  return left == Duration() ? StateModel::tr("now") : StateModel::tr("in %1").arg(textOf(left));
}

StateRow hidden(std::size_t count) { return {StateModel::tr("and %1 more").arg(count), {}, {}, {}, false}; }

void addLimited(StateSection& section, std::vector<StateRow> rows) {
  const std::size_t shown = std::min(rows.size(), rows.size() == kShown + 1 ? kShown + 1 : kShown);
  const std::size_t rest = rows.size() - shown;
  rows.resize(shown);
  section.rows = std::move(rows);
  if (rest > 0) section.rows.push_back(hidden(rest));
}

StateSection fieldsOf(const Moment& moment, NodeId node) {
  StateSection section{StateModel::tr("State"), {}};
  if (const auto instance = run_file::instance_at(moment.file, node, moment.frame.event))
    section.rows.push_back({StateModel::tr("instance"), qt(run_file::phase_text(instance->phase)),
                            sinceText(instance->began.time), instance->began.id,
                            instance->began.time == moment.frame.time});
  for (const run_file::ShownField& field : moment.frame.state.nodes[index(node)].fields)
    section.rows.push_back({qt(moment.file.name(field.name)).replace('_', ' '),
                            QString::fromStdString(state_text(moment.file.info(), field.value, field.type)),
                            sinceText(field.since), field.event, field.since == moment.frame.time});
  return section;
}

StateSection timersOf(const Moment& moment, NodeId node) {
  StateSection section{StateModel::tr("Timers"), {}};
  std::vector<run_file::PendingTimer> timers;
  for (const auto& [timer, pending] : moment.frame.state.timers)
    if (pending.node == node) timers.push_back(pending);
  std::stable_sort(timers.begin(), timers.end(), [](const auto& a, const auto& b) { return a.due < b.due; });
  std::vector<StateRow> rows;
  for (const run_file::PendingTimer& timer : timers)
    rows.push_back({qt(scene::phrase::timer(moment.file.name(timer.name))),
                    dueText(timer.due - moment.frame.time),
                    sinceText(timer.set_at),
                    {},
                    timer.set_at == moment.frame.time});
  addLimited(section, std::move(rows));
  return section;
}

StateSection messagesOf(const Moment& moment, NodeId node) {
  StateSection section{StateModel::tr("Messages in flight"), {}};
  std::vector<StateRow> rows;
  for (const run_file::MessageUnderWay& message : moment.frame.messages) {
    if (message.from != node && message.to != node) continue;
    const bool leaves = message.from == node;
    QString way = (leaves ? StateModel::tr("to %1") : StateModel::tr("from %1"))
                      .arg(qt(moment.file.node_name(leaves ? message.to : message.from)));
    if (message.is_lost) way += StateModel::tr(", lost");
    rows.push_back(
        {qt(moment.file.name(message.name)), way, dueText(message.arrives - moment.frame.time), message.ends, false});
  }
  addLimited(section, std::move(rows));
  return section;
}

// What the disk of a replicated log's server holds is told by its Records: a sync covers all that was written up to and
// in the handler that asked for it, and bears that handler's event as its cause. What was written since is lost in a
// crash, but for what the disk had kept by chance, which log_recalled tells afterwards.
struct DiskMoment {
  RecordId covered{};  // everything that handlers of events up to this one wrote is on the disk
  std::optional<Event> sync;
};

DiskMoment lastSync(const Moment& moment, NodeId node) {
  DiskMoment disk;
  const RecordId first = back(moment.frame.event, kLookBack);
  const std::vector<Event> past = moment.file.events(
      first, number(moment.frame.event) < number(first) ? 0 : number(moment.frame.event) - number(first) + 1);
  const auto sync = std::find_if(past.rbegin(), past.rend(), [&](const Event& event) {
    return event.record.node == node && event.record.kind == RecordKind::synced;
  });
  if (sync != past.rend()) {
    disk.sync = *sync;
    disk.covered = sync->record.cause;
  }
  // What a node begins with after a restart comes from its disk.
  for (const Event& start : moment.file.latest_of(RecordKind::restarted, kNoName, node, moment.frame.event, 1))
    disk.covered = std::max(disk.covered, start.record.id);
  return disk;
}

StateSection diskOf(const Moment& moment, NodeId node) {
  const DiskMoment disk = lastSync(moment, node);
  StateSection section{StateModel::tr("Disk"), diskRows(moment, node, disk.covered)};
  if (disk.sync) {
    const Record& sync = disk.sync->record;
    const std::int64_t writes = sync.as<records::Synced>().writes;
    section.rows.push_back({StateModel::tr("last sync"),
                            writes == 1 ? StateModel::tr("1 write") : StateModel::tr("%1 writes").arg(writes),
                            sinceText(sync.time), sync.id, sync.time == moment.frame.time});
  }
  for (const Event& crash : moment.file.latest_of(RecordKind::crashed, kNoName, node, moment.frame.event, 1)) {
    const auto crashed = crash.record.as<records::Crashed>();
    section.rows.push_back(
        {crashed.end == life_cycle::End::crash ? StateModel::tr("last crash") : StateModel::tr("last exit"),
         StateModel::tr("unsynced writes: %1 survived, %2 lost").arg(crashed.writes_kept).arg(crashed.writes_lost),
         sinceText(crash.record.time), crash.record.id, crash.record.time == moment.frame.time});
  }
  return section;
}

StateSection nextOf(const Moment& moment, std::optional<NodeId> node) {
  StateSection section{StateModel::tr("Next event"), {}};
  for (const Event& event : moment.file.events(next(moment.frame.event), node ? kLookAhead : 1)) {
    if (node && event.record.node != *node) continue;
    const run_file::EventText told = view::proseOf(moment.file, moment.teller, event);
    const QString text = node ? qt(told.text) : sentenceOf(told.who, told.text);
    section.rows.push_back({dueText(event.record.time - moment.frame.time), text, {}, event.record.id, false});
    break;
  }
  return section;
}

StateSection operationsOf(const Moment& moment, std::optional<NodeId> client) {
  StateSection section{StateModel::tr("Operations in flight"), {}};
  std::vector<StateRow> rows;
  for (const run_file::Operation& one :
       moment.file.operations(back(moment.frame.event, kOperationsBack), moment.frame.event)) {
    const bool isOpen = !one.ended || *one.ended > moment.frame.event;
    if (!isOpen || (client && one.client != *client)) continue;
    rows.push_back({client ? qt(moment.file.name(one.name)) : qt(moment.file.node_name(one.client)),
                    StateModel::tr("%1 %2, key %3").arg(qt(moment.file.name(one.name))).arg(one.number).arg(one.key),
                    sinceText(one.began), one.invoked, one.began == moment.frame.time});
  }
  addLimited(section, std::move(rows));
  return section;
}

// Of the groups whose nodes can be in charge.
StateSection leadershipOf(const Moment& moment) {
  StateSection section{StateModel::tr("Leaders"), {}};
  std::map<std::string, std::vector<StateRow>> byGroup;
  const RunInfo& info = moment.file.info();
  for (std::uint32_t i = 0; i < info.nodes.size(); ++i) {
    const run_file::NodeState& state = moment.frame.state.nodes[i];
    const std::string& group = info.nodes[i].group;
    QString epoch;
    std::optional<run_file::ShownField> leads;
    for (const Field& field : run_file::fields_of(info, NodeId{i})) {
      const run_file::ShownField* shown = state.field(field.id());
      if (shown == nullptr) continue;
      if (field.shown == Shown::as_epoch) epoch = StateModel::tr(", %1 %2").arg(qt(field.text())).arg(shown->value);
      const auto isInCharge = [](const Word& word) { return word.standing == Standing::in_charge; };
      if (std::none_of(field.words.begin(), field.words.end(), isInCharge)) continue;
      byGroup[group];
      if (standing_of(field, shown->value) == Standing::in_charge) leads = *shown;
    }
    if (leads)
      byGroup[group].push_back({qt(group), qt(info.nodes[i].name) + epoch, sinceText(leads->since), leads->event,
                                leads->since == moment.frame.time});
  }
  for (auto& [group, rows] : byGroup) {
    if (rows.empty()) rows.push_back({QString::fromStdString(group), StateModel::tr("no leader"), {}, {}, false});
    section.rows.insert(section.rows.end(), rows.begin(), rows.end());
  }
  return section;
}

StateSection troublesOf(const Moment& moment) {
  StateSection section{StateModel::tr("Degraded or in transition"), {}};
  std::vector<StateRow> rows;
  const RunInfo& info = moment.file.info();
  for (std::uint32_t i = 0; i < info.nodes.size(); ++i) {
    const run_file::NodeState& state = moment.frame.state.nodes[i];
    const QString name = QString::fromStdString(info.nodes[i].name);
    const bool isChanged = state.since == moment.frame.time;
    const auto instance = run_file::instance_at(moment.file, NodeId{i}, moment.frame.event);
    if (instance && instance->phase == run_file::InstancePhase::vacant) continue;
    // One that has not started yet is as it should be.
    if (instance && instance->phase != run_file::InstancePhase::ready)
      rows.push_back({name, qt(run_file::phase_text(instance->phase)), sinceText(instance->began.time),
                      instance->began.id, instance->began.time == moment.frame.time});
    else if (!state.up && state.since > Instant::start())
      rows.push_back({name, StateModel::tr("down"), sinceText(state.since), {}, isChanged});
    else if (state.paused)
      rows.push_back({name, StateModel::tr("paused"), {}, {}, false});
    for (const Field& field : run_file::fields_of(info, NodeId{i})) {
      const run_file::ShownField* shown = state.field(field.id());
      if (shown == nullptr || field.weight == Weight::detail || standing_of(field, shown->value) < Standing::undecided)
        continue;
      rows.push_back({name, QString::fromStdString(run_file::caption_of(info, field, shown->value)),
                      sinceText(shown->since), shown->event, shown->since == moment.frame.time});
    }
  }
  addLimited(section, std::move(rows));
  return section;
}

StateSection faultsOf(const Moment& moment) {
  StateSection section{StateModel::tr("Active faults"), {}};
  constexpr RecordKind kinds[] = {RecordKind::fault_began, RecordKind::fault_ended};
  std::map<NameId, Event> inForce;
  for (const Event& event : view::eventsOf(moment.file, kinds, RecordId{1}, next(moment.frame.event), kMostFaults)) {
    if (event.record.kind == RecordKind::fault_began && view::staysInForce(moment.file, event.record))
      inForce[event.record.name] = event;
    else
      inForce.erase(event.record.name);
  }
  std::vector<Event> faults;
  for (const auto& [name, event] : inForce) faults.push_back(event);
  std::sort(faults.begin(), faults.end(), [](const Event& a, const Event& b) { return a.record.id < b.record.id; });
  std::vector<StateRow> rows;
  for (const Event& event : faults)
    rows.push_back({sinceText(event.record.time),
                    qt(moment.teller.tell(event).text).remove(u'{').remove(u'}'),
                    {},
                    event.record.id,
                    event.record.time == moment.frame.time});
  addLimited(section, std::move(rows));
  return section;
}

std::vector<StateSection> withoutEmpty(std::vector<StateSection> sections) {
  std::erase_if(sections, [](const StateSection& section) { return section.rows.empty(); });
  return sections;
}

}  // namespace

QString headlineOf(const Moment& moment, NodeId node) {
  const auto& info = moment.file.info().nodes[index(node)];
  const run_file::NodeState& state = moment.frame.state.nodes[index(node)];
  const QString what =
      StateModel::tr("A node of kind %1%2.")
          .arg(qt(info.kind), info.host == info.name ? QString() : StateModel::tr(", on %1").arg(qt(info.host)));
  if (run_file::is_vacant(moment.file, node, moment.frame.event))
    return StateModel::tr("%1 It has no instance.").arg(what);
  if (!state.up && state.since == Instant::start()) return StateModel::tr("%1 It has not started.").arg(what);
  if (state.up && state.paused) return StateModel::tr("%1 It is paused.").arg(what);
  return StateModel::tr("%1 It has been %2 %3.")
      .arg(what, state.up ? StateModel::tr("up") : StateModel::tr("down"),
           state.since == Instant::start() ? StateModel::tr("from the start") : sinceText(state.since));
}

std::vector<StateSection> sectionsOf(const Moment& moment, NodeId node) {
  return withoutEmpty({fieldsOf(moment, node), timersOf(moment, node), messagesOf(moment, node),
                       operationsOf(moment, node), diskOf(moment, node), nextOf(moment, node)});
}

std::vector<StateSection> sectionsOfSystem(const Moment& moment) {
  return withoutEmpty({leadershipOf(moment), faultsOf(moment), troublesOf(moment), operationsOf(moment, std::nullopt),
                       nextOf(moment, std::nullopt)});
}

}  // namespace orrery::gui
