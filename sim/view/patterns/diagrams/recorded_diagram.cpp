#include "view/patterns/diagrams/recorded_diagram.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "engine/faults/fault.h"
#include "parts/kit/node_kind.h"
#include "patterns/registry.h"
#include "run/run_file/event_text.h"
#include "run/run_file/instances.h"

namespace orrery::picture::diagrams {

namespace {

constexpr std::int64_t kHoldsPerRun = 40;

// Crashes and pauses have records of their own.
std::string_view condition_after(std::string_view verb) {
  constexpr std::pair<std::string_view, std::string_view> kConditions[] = {
      {"slow", "slow"}, {"outage", "failing"}, {"hang", "hanging"}, {"stall", "stalled"}, {"isolate", "isolated"}};
  for (const auto& [known, condition] : kConditions)
    if (known == verb) return condition;
  return {};
}

std::vector<RecordKind> with_health_kinds(std::vector<RecordKind> kinds) {
  using enum RecordKind;
  for (const RecordKind kind : {crashed, restarted, paused, resumed, fault_began, fault_ended}) kinds.push_back(kind);
  return kinds;
}

}  // namespace

bool is_kind(const GroupSpec& group, std::string_view kind) { return group.kind->name == kind; }

RecordedDiagram::RecordedDiagram(DiagramInput input, const std::vector<Name>& events,
                                 const std::vector<RecordKind>& kinds)
    : input_(std::move(input)), feed_(input_.file, events, with_health_kinds(kinds)) {}

void RecordedDiagram::refresh() {
  if (feed_.position() == file().last()) return;
  read_model();
  feed_.read_all([&](const run_file::Event& event) { take(event); });
}

void RecordedDiagram::take(const run_file::Event& event) {
  const Record& record = event.record;
  bool is_change = true;
  switch (record.kind) {
    case RecordKind::fault_began: begin_fault(event); break;
    case RecordKind::fault_ended: end_fault(record); break;
    case RecordKind::paused:
    case RecordKind::resumed:
      health_[record.node].change(record.id).is_paused = record.kind == RecordKind::paused;
      break;
    case RecordKind::crashed:
    case RecordKind::restarted: {
      Health& health = health_[record.node].change(record.id);
      health.is_down = record.kind == RecordKind::crashed;
      health.is_paused = false;
      follow(record);
      break;
    }
    case RecordKind::invoked: {
      const auto [target, operation, key, value] = record.as<records::Invoked>();
      invocations_[operation] = {record.name, record.node, key, value};
      [[fallthrough]];
    }
    default: is_change = follow(record);
  }
  if (is_change && (changes_.empty() || changes_.back() != record.time)) changes_.push_back(record.time);
}

void RecordedDiagram::begin_fault(const run_file::Event& event) {
  const Record& record = event.record;
  const std::string_view verb = file().name(record.as<records::Fault>().verb);
  const FaultVerb* declared = find_fault_verb(verb);
  FaultSpan fault{.began = record.id,
                  .id = record.name,
                  .from = record.time,
                  .condition = condition_after(verb),
                  .is_lasting = declared != nullptr && declared->lasting && record.as<records::Fault>().nodes_hit > 0};
  shown_fault_.set(record.id, fault);
  if (!fault.is_lasting) return;
  const Description whom = fault.condition.empty() ? Description() : event.description();
  for (const auto& [item, name] : whom.items())
    if (const std::optional<NodeId> node = file().find_node(name); node && item == "hit") {
      fault.nodes.push_back(*node);
      health_[*node].change(record.id).fault = fault.condition;
    }
  active_faults_.push_back(std::move(fault));
}

void RecordedDiagram::end_fault(const Record& record) {
  const auto found = std::ranges::find(active_faults_, record.name, &FaultSpan::id);
  if (found == active_faults_.end()) return;
  FaultSpan ended = std::move(*found);
  active_faults_.erase(found);
  for (const NodeId node : std::exchange(ended.nodes, {})) {
    std::string_view& condition = health_[node].change(record.id).fault;
    condition = {};
    for (const FaultSpan& other : active_faults_)
      if (std::ranges::count(other.nodes, node) > 0) condition = other.condition;
  }
  ended.to = record.time;
  shown_fault_.set(record.id, active_faults_.empty() ? ended : active_faults_.back());
}

Diagram RecordedDiagram::at(const run_file::Frame& frame) {
  if (frame.event > feed_.position()) refresh();
  Canvas canvas;
  draw(canvas, frame.event);
  draw_nodes(canvas, frame);
  draw_fault(canvas, frame.event);
  return canvas.finish();
}

void RecordedDiagram::draw_fault(Canvas& canvas, RecordId now) {
  const FaultSpan fault = shown_fault_.at(now);
  if (fault.began == RecordId{}) return;
  if (fault_text_.first != fault.began) {
    const std::optional<run_file::Event> event = file().event(fault.began);
    fault_text_ = {fault.began, event ? run_file::EventTeller(file()).tell(*event).text : std::string()};
  }
  const bool is_active = fault.is_lasting && fault.to == Instant::max();
  const std::string when = is_active          ? fmt::format("Since {}", time_text(fault.from))
                           : fault.is_lasting ? fmt::format("From {} to {}", time_text(fault.from), time_text(fault.to))
                                              : fmt::format("At {}", time_text(fault.from));
  Shape& shape = canvas.statement({0, kHeight - kLine, kWidth}, fmt::format("{}: {}", when, fault_text_.second),
                                  is_active ? Ink::refusing : Ink::quiet);
  shape.event = fault.began;
  shape.tip = shape.text;
}

std::vector<Instant> RecordedDiagram::changes() const {
  std::vector<Instant> times = changes_;
  std::ranges::sort(times);
  times.erase(std::unique(times.begin(), times.end()), times.end());
  return times;
}

std::string RecordedDiagram::name_of(NodeId node) const {
  return index(node) < file().info().nodes.size() ? file().info().nodes[index(node)].name : "-";
}

const RecordedDiagram::Invocation* RecordedDiagram::invocation(std::int64_t operation) const {
  const auto found = invocations_.find(operation);
  return found == invocations_.end() ? nullptr : &found->second;
}

std::string RecordedDiagram::condition_of(std::span<const NodeId> nodes, RecordId now) const {
  std::map<std::string_view, std::size_t> counts;
  std::size_t size = 0;
  for (const NodeId node : nodes) {
    if (run_file::is_vacant(file(), node, now)) continue;
    ++size;
    const Health health = value_at(health_, node, now);
    const std::string_view absence = run_file::absence_text(file(), node, now);
    const std::string_view condition = health.is_down || absence != "down" ? absence
                                       : health.is_paused                  ? "paused"
                                                                           : health.fault;
    if (!condition.empty()) ++counts[condition];
  }
  if (counts.empty()) return {};
  const auto& [condition, count] = *counts.begin();  // "down" sorts before the faults
  return count == size ? std::string(condition) : fmt::format("{} of {} {}", count, size, condition);
}

Duration RecordedDiagram::hold_time() const { return file().info().end.since_start() / kHoldsPerRun; }

}  // namespace orrery::picture::diagrams
