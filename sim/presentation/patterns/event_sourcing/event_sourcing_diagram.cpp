// The end of an event log, each event with the state that it leads to, beside the current state of its aggregates.
// An event store records its events. Other stores of accounts or orders record only that an operation committed, so
// their events are derived from the operation.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "patterns/event_sourcing/aggregate.h"
#include "patterns/event_sourcing/event_sourcing_events.h"
#include "presentation/patterns/diagrams/recorded_diagram.h"
#include "services/calls/call_events.h"
#include "services/data/commit_history.h"
#include "services/data/orders.h"

namespace orrery::picture::diagrams {

namespace {

constexpr Box kLogCommand{1, kTop, 220, 62}, kLogHandler{256, kTop, 383, 62};
constexpr Box kLog{1, kTop + 80, 430, kBottom - kTop - 82}, kFolded{466, kTop + 80, 173, kBottom - kTop - 82};
constexpr std::size_t kLogRows = 8, kAggregatesMax = 3, kLogReadersMax = 2;
constexpr std::size_t kNoEntry = SIZE_MAX;

// Of a group whose `data` is kept as events; otherwise nullptr.
const EventDomain* domain_of(const GroupSpec& group) {
  for (const EventDomain& domain : event_domains())
    if (group.values.has("data") && group.values.word("data") == domain.name) return &domain;
  return nullptr;
}

// "deposited 50", "placed 2000 ct", "shipped"
std::string text_of_event(const StoredEvent& event) {
  if (event.value == 0) return std::string(event.what.text());
  const bool is_in_cents = event.what == orders::kPlaced.name || event.what == orders::kPaid.name;
  return fmt::format("{} {}{}", event.what.text(), event.value, is_in_cents ? " ct" : "");
}

std::vector<Name> log_events() {
  using namespace event_sourcing;
  std::vector<Name> events = CommitHistory::write_and_recovery_events();
  events.insert(events.end(),
                {kAggregateLoaded, kAppendConflicted, kSnapshotKept, kEventHandled, kEventParked, calls::kAttempted});
  return events;
}

class EventSourcingDiagram final : public RecordedDiagram {
 public:
  EventSourcingDiagram(const DiagramInput& input, const GroupSpec& store);

 private:
  // A crash can cut the end off a log, so each entry names its predecessor.
  struct Entry {
    StoredEvent event;
    const EventDomain* domain = nullptr;
    Result state;  // of its aggregate, after it
    RecordId record{};
    Instant time;
    std::int64_t position = 0;
    std::size_t previous = kNoEntry;
  };
  struct Head {
    std::size_t entry = kNoEntry;
  };
  struct Command {
    Invocation invoked = {};
    Instant time = {};
    RecordId event{};  // 0: none
  };
  struct Replay {
    std::int64_t events = 0;
    Instant time = {};
    bool is_known = false;
  };
  struct LogReader {
    const GroupSpec* group = nullptr;
    Timeline<std::int64_t> position = {};  // of the next event
    Tally parked = {};
  };

  bool follow(const Record& record) override;
  bool follow_store(const Record& record);
  bool derive(const Record& record, std::int64_t operation, std::int64_t key);
  void append(const StoredEvent& event, const Record& record);
  void cut_to(std::int64_t length, RecordId since);
  Aggregate& aggregate_of(const EventDomain& domain, std::int64_t key);
  bool is_handler(NodeId node) const { return std::ranges::binary_search(handlers_, node); }

  void draw(Canvas& canvas, RecordId now) const override;
  void draw_command(Canvas& canvas, RecordId now) const;
  void draw_log(Canvas& canvas, std::span<const Entry* const> latest, RecordId now) const;
  void draw_state(Canvas& canvas, std::span<const Entry* const> latest, RecordId now) const;

  const GroupSpec& store_;
  std::vector<NodeId> handlers_;  // ascending; the store's own nodes if it executes commands itself
  CommitHistory history_;
  std::vector<Entry> entries_;
  Timeline<Head> head_;
  std::map<std::int64_t, Aggregate> aggregates_;
  std::map<std::int64_t, Timeline<std::int64_t>> snapshots_;  // versions, by key
  Timeline<Command> command_;
  Timeline<Replay> replay_;
  std::set<NodeId> restarted_;      // handlers that have loaded nothing since
  Timeline<std::string> recovery_;  // the first replay after the latest restart, in words
  Tally conflicts_;
  std::vector<LogReader> readers_;
};

EventSourcingDiagram::EventSourcingDiagram(const DiagramInput& input, const GroupSpec& store)
    : RecordedDiagram(input, log_events(), {RecordKind::invoked}), store_(store) {
  history_.on_start(file().info().nodes);
  for (const GroupSpec& group : system().groups()) {
    if (is_kind(group, "command-handler") && system().linked(group.values, "store") == &store)
      handlers_.insert(handlers_.end(), group.nodes.begin(), group.nodes.end());
    if (is_kind(store, "event-store") && is_kind(group, "event-handler") && event_source(group.values) == &store)
      readers_.push_back({&group});
  }
  if (handlers_.empty()) handlers_ = store.nodes;
}

bool EventSourcingDiagram::follow(const Record& record) {
  if (record.kind == RecordKind::crashed && handlers_.size() == 1 && is_handler(record.node))
    replay_.set(record.id, {});
  if (record.kind == RecordKind::restarted) restarted_.insert(record.node);
  if (record.kind != RecordKind::event && record.kind != RecordKind::restarted) return false;
  if (record.name == calls::kAttempted.id()) {
    const Invocation* invoked = is_handler(record.peer) ? invocation(record.a) : nullptr;
    if (invoked != nullptr) command_.set(record.id, {*invoked, record.time, record.id});
    return invoked != nullptr;
  }
  if (record.name == event_sourcing::kAggregateLoaded.id() && is_handler(record.node)) {
    replay_.set(record.id, {record.a, record.time, true});
    if (restarted_.erase(record.node) > 0)
      recovery_.set(record.id,
                    fmt::format("after its restart it rebuilt the state from {}", counted(record.a, "event")));
    return true;
  }
  for (LogReader& reader : readers_)
    if (record.name == event_sourcing::kEventHandled.id() && contains(*reader.group, record.node)) {
      reader.position.set(record.id, std::max(reader.position.latest(), record.a + 1));
      return true;
    } else if (record.name == event_sourcing::kEventParked.id() && contains(*reader.group, record.peer)) {
      reader.parked.add(record.id);
      return true;
    }
  return contains(store_, record.node) && follow_store(record);
}

bool EventSourcingDiagram::follow_store(const Record& record) {
  const CommitHistory::Update update = history_.follow(record);
  if (const std::optional<Commit> write = reported_write(record)) {
    if (update.kind != CommitHistory::Update::appended) return false;
    if (write->form != Commit::Form::event) return derive(record, write->origin.operation, write->entity);
    append(write->event(), record);
  } else if (update.kind == CommitHistory::Update::recovered) {
    if (store_.nodes.size() == 1) cut_to(history_.log_length(record.node), record.id);
  } else if (record.name == event_sourcing::kAppendConflicted.id()) {
    conflicts_.add(record.id);
  } else if (record.name == event_sourcing::kSnapshotKept.id()) {
    snapshots_[record.a].set(record.id, record.b);
  }
  return true;
}

bool EventSourcingDiagram::derive(const Record& record, std::int64_t operation, std::int64_t key) {
  const EventDomain* domain = domain_of(store_);
  const Invocation* invoked = invocation(operation);
  if (domain == nullptr || invoked == nullptr) return false;
  const auto what = std::ranges::find(domain->operations, invoked->name, &Name::id);
  if (what == domain->operations.end()) return false;
  const Aggregate::Decision decision =
      aggregate_of(*domain, key).decide({.what = *what, .key = key, .value = invoked->value}, {}, {});
  for (const StoredEvent& event : decision.events) append(event, record);
  return true;
}

Aggregate& EventSourcingDiagram::aggregate_of(const EventDomain& domain, std::int64_t key) {
  return aggregates_.try_emplace(key, domain, domain.schemas).first->second;
}

void EventSourcingDiagram::append(const StoredEvent& event, const Record& record) {
  const EventDomain& domain = *find_event_domain(event.what.id());
  Aggregate& aggregate = aggregate_of(domain, event.key);
  aggregate.evolve(event);
  const std::size_t previous = head_.latest().entry;
  const std::int64_t position = previous == kNoEntry ? 0 : entries_[previous].position + 1;
  head_.set(record.id, {entries_.size()});
  entries_.push_back({event, &domain, aggregate.read(event.key), record.id, record.time, position, previous});
}

void EventSourcingDiagram::cut_to(std::int64_t length, RecordId since) {
  std::size_t head = head_.latest().entry;
  while (head != kNoEntry && entries_[head].position >= length) head = entries_[head].previous;
  if (head == head_.latest().entry) return;
  head_.set(since, {head});
  std::vector<const Entry*> kept;
  for (; head != kNoEntry; head = entries_[head].previous) kept.push_back(&entries_[head]);
  aggregates_.clear();
  std::ranges::reverse(kept);
  for (const Entry* entry : kept) aggregate_of(*entry->domain, entry->event.key).evolve(entry->event);
}

void EventSourcingDiagram::draw(Canvas& canvas, RecordId now) const {
  canvas.title("Event sourcing: only events are stored, and the state is computed from them");
  std::vector<const Entry*> latest;
  for (std::size_t n = head_.at(now).entry; n != kNoEntry && latest.size() < kLogRows; n = entries_[n].previous)
    latest.insert(latest.begin(), &entries_[n]);
  draw_command(canvas, now);
  draw_log(canvas, latest, now);
  draw_state(canvas, latest, now);
}

void EventSourcingDiagram::draw_command(Canvas& canvas, RecordId now) const {
  const Command command = command_.at(now);
  Card card{.title = "Commands", .subject = {.node = command.invoked.client}};
  if (command.event != RecordId{}) {
    const std::string_view name = file().name(command.invoked.name);
    card.title = fmt::format("Command at {}", time_text(command.time));
    card.lines = {{command.invoked.value != 0 ? fmt::format("{} {}", name, command.invoked.value) : std::string(name)},
                  {fmt::format("from {}", name_of(command.invoked.client)), Ink::quiet}};
  }
  canvas.card(kLogCommand, card);
  canvas.arrow({kLogCommand.right_middle(), kLogHandler.left_middle()}, {Ink::quiet});

  Card handler{.title = fmt::format("Command handler: {}", system().group_of(handlers_.front())->name),
               .condition = condition_of(handlers_, now),
               .colour = {Ink::in_charge},
               .subject = {.node = handlers_.front()}};
  if (const Replay replay = replay_.at(now); replay.is_known)
    handler.lines.push_back({fmt::format("at {} it replayed {} to get the state", time_text(replay.time),
                                         counted(replay.events, "event"))});
  else
    handler.lines.push_back(
        {contains(store_, handlers_.front()) ? "applies each event to its state in memory" : "has no state in memory",
         Ink::quiet});
  if (const std::int64_t conflicts = conflicts_.at(now); conflicts > 0)
    handler.lines.push_back(
        {fmt::format("{} rejected: version conflict", counted(conflicts, "append")), Ink::refusing});
  if (const std::string recovery = recovery_.at(now); !recovery.empty()) handler.lines.push_back({recovery});
  canvas.card(kLogHandler, handler);
  canvas.arrow({{kLogHandler.x + 40, kLogHandler.bottom()}, {kLogHandler.x + 40, kLog.y}}, {Ink::in_charge}, 3);
  canvas.text({kLogHandler.x + 48, kLogHandler.bottom(), 70, 18}, "append", Ink::quiet);
}

void EventSourcingDiagram::draw_log(Canvas& canvas, std::span<const Entry* const> latest, RecordId now) const {
  const std::int64_t length = latest.empty() ? 0 : latest.back()->position + 1;
  const std::string condition = condition_of(store_.nodes, now);
  Shape& frame = canvas.cell(kLog, {}, {condition.empty() ? Ink::quiet : Ink::refusing});
  frame.stroke_width = condition.empty() ? 1.5 : 3;
  frame.subject.node = store_.nodes.front();
  canvas
      .statement(kLog.line(0),
                 fmt::format("Event log in {}{}: {}", store_.name, condition.empty() ? "" : " (" + condition + ")",
                             counted(length, "event")),
                 condition.empty() ? Ink::text : Ink::refusing)
      .is_bold = true;
  constexpr double kTime = 6, kEntity = 62, kEvent = 164, kState = 304, kEnd = 426, kPitch = 23;
  const auto box = [&](double from, double to, std::size_t row) {
    return Box{from, kLog.y + kLine + 3 + kPitch * static_cast<double>(row), to - from, kPitch - 3};
  };
  canvas.text(box(kTime, kEntity, 0), "time", Ink::quiet);
  canvas.text(box(kEntity, kEvent, 0), "stream", Ink::quiet);
  canvas.text(box(kEvent, kState, 0), "event", Ink::quiet);
  canvas.text(box(kState, kEnd, 0), "state after it", Ink::quiet);
  for (std::size_t row = 1; row <= latest.size(); ++row) {
    const Entry& entry = *latest[row - 1];
    const StoredEvent& event = entry.event;
    const bool is_wrong = entry.domain->fault != nullptr && !entry.domain->fault(entry.state).empty();
    const std::string entity = fmt::format("{} {}", entry.domain->entity, event.key),
                      state = entry.domain->state_text(entry.state);
    const std::string what = text_of_event(event);
    canvas.text(box(kTime, kEntity, row), time_text(entry.time), Ink::quiet);
    canvas.text(box(kEntity, kEvent, row), entity);
    Shape& cell =
        canvas.cell(box(kEvent, kState - 4, row), {Ink::in_charge, 0, row == latest.size() ? 0.55 : 0.22}, {}, what);
    cell.align = Align::left;
    cell.event = entry.record;
    cell.tip = fmt::format("Event {} of the log, version {} of {}", entry.position, event.version, entity);
    canvas.text(box(kState, kEnd, row), "→ " + state, is_wrong ? Ink::refusing : Ink::text);
    canvas.say(fmt::format("{} {} → {}", entity, what, state));
  }
}

void EventSourcingDiagram::draw_state(Canvas& canvas, std::span<const Entry* const> latest, RecordId now) const {
  const std::size_t readers = std::min(readers_.size(), kLogReadersMax);
  std::map<std::int64_t, const Entry*> current;  // by key
  for (auto entry = latest.rbegin(); entry != latest.rend() && current.size() < kAggregatesMax - readers / 2; ++entry)
    current.try_emplace((*entry)->event.key, *entry);
  canvas.text({kFolded.x, kFolded.y, kFolded.width}, "State, computed by replay", Ink::quiet);
  const Box area{kFolded.x, kFolded.y + kLine + 3, kFolded.width,
                 kFolded.height - kLine - 3 - 46 * static_cast<double>(readers)};
  std::size_t row = 0;
  for (const auto& [key, entry] : current) {
    const bool is_wrong = entry->domain->fault != nullptr && !entry->domain->fault(entry->state).empty();
    Card card{.title = fmt::format("{} {}", entry->domain->entity, key),
              .lines = {{entry->domain->state_text(entry->state), is_wrong ? Ink::refusing : Ink::text},
                        {fmt::format("from {}", counted(entry->event.version, "event")), Ink::quiet}},
              .colour = {is_wrong ? Ink::refusing : Ink::serving},
              .subject = {"stream", std::to_string(key), store_.nodes.front()}};
    if (const std::int64_t snapshot = value_at(snapshots_, key, now); snapshot > 0)
      card.lines.push_back({fmt::format("snapshot after {}", snapshot), Ink::quiet});
    const Box box = row_of(area, row++, current.size(), 88, 4);
    canvas.card(box, card);
    canvas.arrow({{kLog.right(), box.centre().y}, box.left_middle()}, {Ink::serving}, 4);
  }
  const std::int64_t length = latest.empty() ? 0 : latest.back()->position + 1;
  for (std::size_t n = 0; n < readers; ++n) {
    const LogReader& reader = readers_[n];
    const Box box{area.x, area.bottom() + 4 + 46 * static_cast<double>(n), area.width, 42};
    std::string progress = fmt::format("{} behind", std::max<std::int64_t>(0, length - reader.position.at(now)));
    if (const std::int64_t parked = reader.parked.at(now); parked > 0) progress += fmt::format(", {} parked", parked);
    canvas.card(box, {.title = reader.group->name,
                      .condition = condition_of(reader.group->nodes, now),
                      .lines = {{progress}},
                      .subject = {.node = reader.group->nodes.front()}});
    canvas.arrow({{kLog.right(), box.centre().y}, box.left_middle()}, {Ink::quiet}).is_dashed = true;
  }
}

}  // namespace

std::vector<NamedDiagram> event_sourcing_diagrams(const DiagramInput& input) {
  std::vector<NamedDiagram> made;
  for (const GroupSpec& group : input.system->groups()) {
    // A replicated or sharded store records its commits only if it has consumers.
    const bool records_commits = is_kind(group, "service") || !input.system->linked_to(group, LinkType::reads).empty();
    if (is_kind(group, "event-store") || (domain_of(group) != nullptr && records_commits))
      made.push_back({group.name, std::make_unique<EventSourcingDiagram>(input, group)});
  }
  return made;
}

}  // namespace orrery::picture::diagrams
