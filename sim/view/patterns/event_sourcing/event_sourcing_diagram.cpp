// The end of an event log, each event with the state that it leads to, beside the current state of its aggregates.
#include <algorithm>

#include <fmt/format.h>

#include "parts/calls/call_events.h"
#include "parts/events/consumer_events.h"
#include "parts/events/event_sourcing_events.h"
#include "view/patterns/diagrams/recorded_diagram.h"
#include "view/patterns/event_sourcing/log_model.h"

namespace orrery::picture::diagrams {

namespace {

constexpr Box kLogCommand{1, kTop, 220, 62}, kLogHandler{256, kTop, 383, 62};
constexpr Box kLog{1, kTop + 80, 430, kBottom - kTop - 82}, kFolded{466, kTop + 80, 173, kBottom - kTop - 82};
constexpr std::size_t kLogRows = 8, kAggregatesMax = 3, kLogReadersMax = 2;

std::vector<Name> log_events() {
  std::vector<Name> events = LogModel::events();
  events.push_back(calls::kAttempted);
  return events;
}

class EventSourcingDiagram final : public RecordedDiagram {
 public:
  EventSourcingDiagram(const DiagramInput& input, const GroupSpec& store);

 private:
  struct Command {
    Invocation invoked = {};
    Instant time = {};
    RecordId event{};  // 0: none
  };

  bool follow(const Record& record) override;
  bool is_handler(NodeId node) const { return std::ranges::binary_search(handlers_, node); }

  void draw(Canvas& canvas, RecordId now) const override;
  void draw_command(Canvas& canvas, RecordId now) const;
  void draw_log(Canvas& canvas, std::span<const Commit> latest, RecordId now) const;
  void draw_state(Canvas& canvas, std::span<const Commit> latest, RecordId now) const;

  const GroupSpec& store_;
  std::vector<NodeId> handlers_;  // ascending; the store's own nodes if it executes commands itself
  LogModel model_;
  Timeline<Command> command_;
  Timeline<RecordId> crash_;  // the latest of a single handler
};

EventSourcingDiagram::EventSourcingDiagram(const DiagramInput& input, const GroupSpec& store)
    : RecordedDiagram(input, log_events(), {RecordKind::invoked}),
      store_(store),
      model_(system(), file().info(), store) {
  for (const GroupSpec* group : model_.writers())
    handlers_.insert(handlers_.end(), group->nodes.begin(), group->nodes.end());
  if (handlers_.empty()) handlers_ = store.nodes;
}

bool EventSourcingDiagram::follow(const Record& record) {
  if (record.kind == RecordKind::crashed && handlers_.size() == 1 && is_handler(record.node))
    crash_.set(record.id, record.id);
  if (record.name != calls::kAttempted.id()) return model_.follow(record);
  const auto attempt = calls::kAttempted.of(record);
  const Invocation* invoked = is_handler(attempt.next) ? invocation(attempt.operation) : nullptr;
  if (invoked != nullptr) command_.set(record.id, {*invoked, record.time, record.id});
  return invoked != nullptr;
}

void EventSourcingDiagram::draw(Canvas& canvas, RecordId now) const {
  canvas.title("Event sourcing: only events are stored, and the state is computed from them");
  const std::span<const Commit> log = model_.log(now), latest = log.last(std::min(kLogRows, log.size()));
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
  const Record* replay = model_.recorded().find_latest(event_sourcing::kAggregateLoaded, handlers_, now);
  if (replay != nullptr && replay->id > crash_.at(now))
    handler.lines.push_back({fmt::format("at {} it replayed {} to get the state", time_text(replay->time),
                                         counted(event_sourcing::kAggregateLoaded.of(*replay).events, "event"))});
  else
    handler.lines.push_back(
        {contains(store_, handlers_.front()) ? "applies each event to its state in memory" : "has no state in memory",
         Ink::quiet});
  if (const std::int64_t conflicts = model_.recorded().count(event_sourcing::kAppendConflicted, store_.nodes, now);
      conflicts > 0)
    handler.lines.push_back(
        {fmt::format("{} rejected: version conflict", counted(conflicts, "append")), Ink::refusing});
  if (const Record* load = model_.recoveries().find_latest(event_sourcing::kAggregateLoaded, handlers_, now))
    handler.lines.push_back({"after its restart it rebuilt the state from " +
                             counted(event_sourcing::kAggregateLoaded.of(*load).events, "event")});
  canvas.card(kLogHandler, handler);
  canvas.arrow({{kLogHandler.x + 40, kLogHandler.bottom()}, {kLogHandler.x + 40, kLog.y}}, {Ink::in_charge}, 3);
  canvas.text({kLogHandler.x + 48, kLogHandler.bottom(), 70, 18}, "append", Ink::quiet);
}

void EventSourcingDiagram::draw_log(Canvas& canvas, std::span<const Commit> latest, RecordId now) const {
  const std::int64_t length = std::ssize(model_.log(now));
  const std::string condition = condition_of(store_.nodes, now);
  Shape& frame = canvas.cell(kLog, {Ink::surface}, {condition.empty() ? Ink::hairline : Ink::refusing});
  frame.stroke_width = condition.empty() ? 1 : 2;
  frame.subject.node = store_.nodes.front();
  canvas
      .statement({kLog.x + 7, kLog.y + 5, kLog.width - 10},
                 fmt::format("Event log in {}{}: {}", store_.name, condition.empty() ? "" : " (" + condition + ")",
                             counted(length, "event")),
                 condition.empty() ? Ink::text : Ink::refusing)
      .is_bold = true;
  constexpr double kTime = 8, kEntity = 66, kEvent = 164, kState = 304, kEnd = 426, kPitch = 22;
  const auto box = [&](double from, double to, std::size_t row) {
    return Box{from, kLog.y + kLine + 8 + kPitch * static_cast<double>(row), to - from, kPitch - 3};
  };
  canvas.text(box(kTime, kEntity, 0), "time", Ink::quiet);
  canvas.text(box(kEntity, kEvent, 0), "stream", Ink::quiet);
  canvas.text(box(kEvent, kState, 0), "event", Ink::quiet);
  canvas.text(box(kState, kEnd, 0), "state after it", Ink::quiet);
  for (std::size_t row = 1; row <= latest.size(); ++row) {
    const Commit& entry = latest[row - 1];
    const auto [state, is_wrong] = model_.state_after(entry, now);
    const std::string entity = entity_text(entry), what = text_of_event(entry.event());
    canvas.text(box(kTime, kEntity, row), time_text(entry.time), Ink::quiet);
    canvas.text(box(kEntity, kEvent, row), entity);
    Shape& cell =
        canvas.cell(box(kEvent, kState - 4, row), {Ink::in_charge, 0, row == latest.size() ? 0.4 : 0.14}, {}, what);
    cell.align = Align::left;
    cell.event = entry.made;
    cell.tip = fmt::format("Event {} of the log, version {} of {}", entry.position, entry.version, entity);
    canvas.text(box(kState, kEnd, row), "→ " + state, is_wrong ? Ink::refusing : Ink::text);
    canvas.say(fmt::format("{} {} → {}", entity, what, state));
  }
}

void EventSourcingDiagram::draw_state(Canvas& canvas, std::span<const Commit> latest, RecordId now) const {
  const std::size_t readers = std::min(model_.subscriptions().size(), kLogReadersMax);
  std::map<std::int64_t, const Commit*> current;  // by key
  for (auto entry = latest.rbegin(); entry != latest.rend() && current.size() < kAggregatesMax - readers / 2; ++entry)
    current.try_emplace(entry->entity, &*entry);
  const Box area{kFolded.x, kFolded.y + kLine + 3, kFolded.width,
                 kFolded.height - kLine - 3 - 46 * static_cast<double>(readers)};
  std::size_t row = 0;
  for (const auto& [key, entry] : current) {
    const auto [state, is_wrong] = model_.state_after(*entry, now);
    Card card{.title = entity_text(*entry),
              .lines = {{state, is_wrong ? Ink::refusing : Ink::text},
                        {fmt::format("from {}", counted(entry->version, "event")), Ink::quiet}},
              .colour = {is_wrong ? Ink::refusing : Ink::serving},
              .subject = {"stream", std::to_string(key), store_.nodes.front()}};
    if (const std::int64_t snapshot = model_.snapshot_of(key, now); snapshot > 0)
      card.lines.push_back({fmt::format("snapshot after {}", snapshot), Ink::quiet});
    const Box box = row_of(area, row++, current.size(), 76, 4);
    if (row == 1) canvas.text({box.x, box.y - kLine - 2, box.width}, "State, computed by replay", Ink::quiet);
    canvas.card(box, card);
    canvas.arrow({{kLog.right(), box.centre().y}, box.left_middle()}, {Ink::serving}, 3);
  }
  for (std::size_t n = 0; n < readers; ++n) {
    const LogModel::Subscription& reader = model_.subscriptions()[n];
    const Box box{area.x, area.bottom() + 4 + 46 * static_cast<double>(n), area.width, 42};
    std::string progress = fmt::format("{} behind", model_.behind(reader, now));
    if (const std::int64_t parked = model_.recorded().count(consuming::kDeadLettered, reader.group->nodes, now);
        parked > 0)
      progress += fmt::format(", {} parked", parked);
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
