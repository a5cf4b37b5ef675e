#include "view/marks.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/sink.h"
#include "base/core/value_text.h"
#include "engine/faults/fault.h"
#include "parts/deployment/deployment_events.h"
#include "patterns/registry.h"
#include "run/run_file/closing.h"
#include "run/run_file/instances.h"
#include "run/run_file/looks.h"
#include "run/state_text.h"
#include "scenario/faults/fault_plan.h"
#include "view/cards/phrases.h"

namespace orrery::view {

namespace {

// Of each kind; a run with more of them is told by its first ones, and what lies behind is seen all the same.
constexpr std::size_t kMostMarks = 50'000;
constexpr Name kPartition{"partition"}, kBridge{"bridge"};

Tone toneOf(Standing standing) {
  switch (standing) {
    case Standing::serving: return Tone::serving;
    case Standing::in_charge: return Tone::in_charge;
    case Standing::undecided: return Tone::undecided;
    case Standing::refusing: return Tone::failing;
    case Standing::down: return Tone::down;
  }
  return Tone::plain;
}

std::map<NameId, FaultOptions> faultOptionsOf(const run_file::RunFile& file) {
  std::map<NameId, FaultOptions> options;
  if (const std::optional<Scenario> scenario = run_file::scenario_of(file))
    if (const auto plan = plan_faults(*scenario, file.info().seed, file.info().end))
      for (const Fault& fault : plan->faults)
        for (const Parameter& option : fault.options.declared())
          if (fault.options.has(option.path))
            options[name_id(fault.id)].emplace(option.path, in_prose(fault.options.text(option.path)));
  return options;
}

void nameZones(FaultSpan& span, const RunInfo::FaultInfo& fault) {
  const auto nameOf = [](const Selector& nodes, const Selector& opposite) -> std::string {
    if (nodes.zone_word.empty() || !nodes.more.empty()) return {};
    if (nodes.zone_word != kOutsideZone) return nodes.text();
    return nodes.zone == opposite.zone ? "the other zones" : "everything " + nodes.text();
  };
  if (const auto target = read_selector(fault.target)) span.hitZone = nameOf(*target, {});
  if (const auto link = read_link_selector(fault.link)) {
    span.fromZone = nameOf(link->from, link->to);
    span.toZone = nameOf(link->to, link->from);
  }
}

// These faults on a whole group also reach its later instances, which their Record does not name.
void addLaterInstances(const run_file::RunFile& file, const std::string& target, FaultSpan& span) {
  if (span.verb != name_id("slow") && span.verb != name_id("outage") && span.verb != name_id("hang") &&
      span.verb != kIsolateVerb.id())
    return;
  for (std::uint32_t i = 0; i < file.info().nodes.size(); ++i) {
    const NodeId node{i};
    if (file.info().nodes[i].group == target && std::ranges::count(span.hit, node) == 0 &&
        run_file::is_vacant(file, node, span.began))
      span.hit.push_back(node);
  }
}

// A supervisor restarts a process that a fault without a duration has ended, and no Record ends that fault.
void endAtRestart(const run_file::RunFile& file, FaultSpan& span) {
  constexpr std::size_t kSearched = 200;
  const auto isSupervised = [&](NodeId node) { return run_file::is_supervised(file, node); };
  if (span.ended || span.hit.empty() || span.option("disk").empty() || !std::ranges::all_of(span.hit, isSupervised))
    return;
  for (const auto& [start, details] : file.events_of(RecordKind::event, deployment::kStarting.id(), span.began, kSearched)) {
    if (start.node != span.hit.front()) continue;
    span.ended = start.id;
    span.to = start.time;
    return;
  }
}

}  // namespace

bool staysInForce(const run_file::RunFile& file, const Record& began) {
  const FaultVerb* verb = find_fault_verb(file.name(began.as<records::Fault>().verb));
  return verb == nullptr || verb->lasting || verb->takes != nullptr;
}

Marks::Marks(const run_file::RunFile& file) : file_(file) { readOn(); }

bool Marks::readOn() {
  const RecordId last = file_.last();
  const std::size_t known = all_.size();
  if (last > read_) {
    const RecordId first = next(read_);
    readFaults(first);
    for (FaultSpan& span : faults_) endAtRestart(file_, span);
    for (const Field& field : run_file::fields_with_words(file_.info()))
      if (field.weight == Weight::story) readChanges(field, first);
    readNotes(first, last);
    readMilestones(first);
    read_ = last;
  }
  if (!hasViolations_ && file_.completeness() == run_file::Completeness::complete) {
    hasViolations_ = true;
    readViolations();
    if (std::optional<RunResult> result = file_.result()) findings_ = std::move(result->findings);
  }
  std::stable_sort(all_.begin(), all_.end(), [](const Mark& a, const Mark& b) { return a.event < b.event; });
  return all_.size() != known;
}

void Marks::readFaults(RecordId first) {
  const auto told = [this](const Record& record) {
    for (const run_file::Note& note : file_.notes(record.id, record.id))
      if (note.who == "fault") return note.text;
    return std::string(file_.name(record.name));
  };
  for (const run_file::Event& event : file_.events_of(RecordKind::fault_began, kNoName, first, kMostMarks)) {
    FaultSpan span;
    span.began = event.record.id;
    span.from = event.record.time;
    span.id = event.record.name;
    span.verb = event.record.as<records::Fault>().verb;
    span.text = told(event.record);
    if (faults_.empty()) options_ = faultOptionsOf(file_);
    span.options = options_[span.id];
    const auto add = [&](std::vector<NodeId>& side, const std::string& name) {
      if (const auto node = file_.find_node(name)) return side.push_back(*node);
      const auto& nodes = file_.info().nodes;
      for (std::uint32_t i = 0; i < nodes.size(); ++i)
        if (nodes[i].group == name) side.push_back(NodeId{i});
    };
    const Description whom = event.description();
    for (const auto& [what, value] : whom.items()) {
      if (what == "hit") add(span.hit, value);
      if (what == "from") add(span.fromSide, value);
      if (what == "to") add(span.toSide, value);
      if (what == "way") span.bothWays = value == "<->";
    }
    const auto declared = std::ranges::find(file_.info().faults, file_.name(span.id), &RunInfo::FaultInfo::id);
    if (declared != file_.info().faults.end()) addLaterInstances(file_, declared->target, span);
    findSides(span);
    if (declared != file_.info().faults.end()) nameZones(span, *declared);
    if (!staysInForce(file_, event.record)) {
      span.ended = span.began;
      span.to = span.from;
    }
    all_.push_back({span.began, span.from, MarkKind::fault, event.record.peer, Tone::fault, span.text});
    faults_.push_back(std::move(span));
  }
  for (const run_file::Event& event : file_.events_of(RecordKind::fault_ended, kNoName, first, kMostMarks)) {
    const Record& record = event.record;
    // Of several strikes of one fault the first that struck ends first, unless they hit different nodes.
    const auto fits = [&](const FaultSpan& span) {
      return !span.ended && span.id == record.name && span.began < record.id;
    };
    auto span = std::find_if(faults_.begin(), faults_.end(), [&](const FaultSpan& one) {
      return fits(one) && (one.hit.empty() || one.hit.front() == record.peer);
    });
    if (span == faults_.end()) span = std::find_if(faults_.begin(), faults_.end(), fits);
    if (span == faults_.end()) continue;
    span->ended = record.id;
    span->to = record.time;
    all_.push_back({record.id, record.time, MarkKind::faultOver, record.peer, Tone::fault, told(record)});
  }
}

// Of faults that cut, as engine/faults/fault_verbs.cpp carries them out; Records say only whom they hit.
void Marks::findSides(FaultSpan& span) const {
  const auto& nodes = file_.info().nodes;
  const auto isHit = [&](NodeId node) { return std::find(span.hit.begin(), span.hit.end(), node) != span.hit.end(); };
  span.cuts = span.verb == kPartition.id();
  if (span.verb == kIsolateVerb.id() && !span.options.empty()) {
    span.cuts = true;
    span.bothWays = span.option("direction") == "both";
    span.fromSide = span.hit;
    for (std::uint32_t i = 0; i < nodes.size(); ++i) span.toSide.push_back(NodeId{i});
    if (span.option("direction") == "in") std::swap(span.fromSide, span.toSide);
  }
  if (span.verb == kBridge.id() && !span.hit.empty()) {
    span.cuts = span.bothWays = true;
    std::vector<NodeId> others;
    for (std::uint32_t i = 0; i < nodes.size(); ++i)
      if (nodes[i].group == nodes[index(span.hit.front())].group && !isHit(NodeId{i})) others.push_back(NodeId{i});
    const auto middle = others.begin() + static_cast<std::ptrdiff_t>((others.size() + 1) / 2);
    span.fromSide.assign(others.begin(), middle);
    span.toSide.assign(middle, others.end());
  }
}

void Marks::readChanges(const Field& field, RecordId first) {
  for (const run_file::Event& event : file_.events_of(RecordKind::state, field.id(), first, kMostMarks)) {
    const Record& record = event.record;
    const auto state = record.as<records::State>();
    const Standing standing = run_file::standing_of(file_.info(), record.node, record.name, state.value);
    // A node that starts and is in order is no change that anyone waits for.
    if (state.previous == 0 && standing == Standing::serving) continue;
    all_.push_back(
        {record.id, record.time, MarkKind::role, record.node, toneOf(standing),
         fmt::format("{}: {}", file_.node_name(record.node), state_text(file_.info(), record))});
  }
}

void Marks::readNotes(RecordId first, RecordId last) {
  for (const run_file::Note& note : file_.notes(first, last)) {
    if (note.who == "fault") continue;
    const auto node = file_.find_node(note.who);
    all_.push_back(
        {note.event, note.time, MarkKind::note, node.value_or(kNoNode), note.tone, note.who + " " + note.text});
  }
}

void Marks::readMilestones(RecordId first) {
  constexpr std::size_t kMost = 100;  // far more than a timeline has room for
  const auto& nodes = file_.info().nodes;
  if (reached_.size() >= kMost) return;
  for (const Milestone& milestone : milestones()) {
    if (!milestone.pattern.empty() && std::ranges::count(file_.head().patterns, milestone.pattern) == 0) continue;
    for (const run_file::Event& event : file_.events_of(RecordKind::event, milestone.event.id(), first, kMost)) {
      const Record& record = event.record;
      const std::string peer = index(record.peer) < nodes.size() ? nodes[index(record.peer)].group : "";
      reached_.push_back({record.id, record.time, MarkKind::note, record.node, milestone.event.tone,
                          fmt::format(fmt::runtime(milestone.chapter), peer)});
    }
  }
  std::ranges::sort(reached_, {}, &Mark::event);
}

void Marks::readViolations() {
  for (const run_file::StoredViolation& one : file_.violations())
    all_.push_back({one.event, one.time, MarkKind::violation, file_.find_node(one.node).value_or(kNoNode),
                    Tone::failing, scene::phrase::invariant(one.invariant) + " is violated: " + one.text});
}

const Mark* Marks::after(RecordId event) const {
  auto mark =
      std::upper_bound(all_.begin(), all_.end(), event, [](RecordId id, const Mark& one) { return id < one.event; });
  if (mark == all_.end()) return nullptr;
  while (std::next(mark) != all_.end() && std::next(mark)->time == mark->time) ++mark;
  return &*mark;
}

const Mark* Marks::before(RecordId event) const {
  auto mark =
      std::lower_bound(all_.begin(), all_.end(), event, [](const Mark& one, RecordId id) { return one.event < id; });
  if (mark == all_.begin()) return nullptr;
  // What stands at this very instant is where one is already.
  const bool isHere = mark != all_.end() && mark->event == event;
  const auto here = mark;
  do --mark;
  while (isHere && mark != all_.begin() && mark->time == here->time);
  return isHere && mark->time == here->time ? nullptr : &*mark;
}

std::vector<const FaultSpan*> Marks::inForce(RecordId event) const {
  std::vector<const FaultSpan*> spans;
  for (const FaultSpan& span : faults_)
    if (span.began <= event && (!span.ended || event < *span.ended)) spans.push_back(&span);
  return spans;
}

const Mark* Marks::latestNote(RecordId event) const {
  auto mark =
      std::upper_bound(all_.begin(), all_.end(), event, [](RecordId id, const Mark& one) { return id < one.event; });
  const Mark* latest = nullptr;
  while (mark != all_.begin()) {
    --mark;
    if (mark->kind == MarkKind::role) continue;
    if (latest == nullptr) latest = &*mark;
    if (mark->time != latest->time) break;
    if (mark->kind == MarkKind::note && mark->node != kNoNode) return &*mark;
  }
  return latest;
}

}  // namespace orrery::view
