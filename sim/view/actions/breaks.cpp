#include "view/actions/breaks.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/election/elected_node.h"
#include "patterns/registry.h"
#include "run/run_file/closing.h"
#include "scenario/editing/supervised_groups.h"
#include "scenario/faults/fault_reach.h"
#include "view/charts/ticks.h"

namespace orrery::view {

namespace {

constexpr int kSlowFactor = 10;

std::string joined(const std::vector<std::string>& names) { return fmt::format("{}", fmt::join(names, " and ")); }

bool answersCalls(const NodeKind* kind) { return kind != nullptr && kind->server; }

// What of a node of this kind slows it down.
std::string_view slowed(const NodeKind* kind, bool hasDisk) {
  return answersCalls(kind) && !has_own_election(*kind) ? "service" : hasDisk ? "disk" : "network";
}

// A click on the only node in charge of its group means whichever node has that role, so that the fault tells the same
// story at other seeds. There the group can be without one.
std::string clickedTarget(const run_file::RunFile& file, const run_file::Frame& frame, NodeId node) {
  const auto& nodes = file.info().nodes;
  const RunInfo::NodeInfo& info = nodes[index(node)];
  const NodeKind* kind = find_node_kind(info.kind);
  const run_file::ShownField* own = frame.state.nodes[index(node)].field(kRoleField.id());
  if (kind == nullptr || own == nullptr) return info.name;
  const auto field = std::ranges::find(kind->fields, kRoleField.id(), &Field::id);
  const Word* role = field == kind->fields.end() ? nullptr : find_word(*field, own->value);
  if (role == nullptr || role->standing != Standing::in_charge) return info.name;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const run_file::ShownField* other = frame.state.nodes[i].field(kRoleField.id());
    if (other != nullptr && other != own && other->value == own->value && nodes[i].group == info.group) return info.name;
  }
  return fmt::format("{} of {}, optional: true", role->text(), info.group);
}

std::vector<Break> breaksOfTarget(const run_file::RunFile& file, NodeId node, const std::string& target) {
  const RunInfo::NodeInfo& info = file.info().nodes[index(node)];
  const std::optional<Scenario> scenario = run_file::scenario_of(file);
  const bool usesDisk = scenario && std::ranges::any_of(scenario->groups, [&](const Group& group) {
                          return group.name == info.group && uses_disk(group);
                        });
  return breaksOfKind(find_node_kind(info.kind), usesDisk, info.name, target);
}

void addRollouts(std::vector<Break>& all, const run_file::RunFile& file, const run_file::Frame& frame, NodeId node) {
  const std::optional<Scenario> scenario = run_file::scenario_of(file);
  if (!scenario) return;
  const auto group = std::ranges::find(scenario->groups, file.info().nodes[index(node)].group, &Group::name);
  if (group == scenario->groups.end() || !deployment::is_supervised(group->values)) return;
  all.push_back({"Rolling &update", "rolling update of " + group->name, {editing::rolloutFault(*group)}, false});
  all.push_back({"Roll out a &bad version", "bad version of " + group->name, {editing::badVersionFault(*group)}, false});
  const Marks marks(file);
  const auto isEarlierUpdate = [&](const FaultSpan& fault) {
    return fault.verb == kRollingUpdateVerb.id() && fault.began <= frame.event && !fault.hit.empty() &&
           file.info().nodes[index(fault.hit.front())].group == group->name;
  };
  if (std::ranges::any_of(marks.faults(), isEarlierUpdate))
    all.push_back({"Roll b&ack", "rollback of " + group->name, {"rollout-undo: " + group->name}, false});
}

}  // namespace

std::vector<Break> breaksOfKind(const NodeKind* kind, bool usesDisk, const std::string& name,
                                const std::string& target) {
  const bool hasDisk = usesDisk && kind != nullptr && kind->parameters->find("disk.sync") != nullptr;
  std::vector<Break> all{{"&Crash", fmt::format("crash {}", name), {"crash: " + target}},
                         {"&Pause", fmt::format("pause {}", name), {"pause: " + target}},
                         {"&Slow",
                          fmt::format("slow {}", name),
                          {fmt::format("slow: {}, what: {}, factor: {}", target, slowed(kind, hasDisk), kSlowFactor)}},
                         {"&Isolate", fmt::format("isolate {}", name), {"isolate: " + target}},
                         {"&Kill", fmt::format("kill {}", name), {"kill: " + target}},
                         {"Stop &gracefully", fmt::format("stop {}", name), {"stop: " + target}}};
  if (hasDisk)
    all.push_back({"Stall its &disk", fmt::format("stall the disk of {}", name), {"stall: " + target}});
  if (answersCalls(kind))
    all.push_back({"Return &errors", fmt::format("outage of {}", name), {"outage: " + target}});
  return all;
}

Break lastingFor(Break fault, std::optional<Duration> lasts) {
  if (!lasts || !fault.takesDuration) return fault;
  fault.told = fmt::format("{} for {}", fault.told, exact_text(*lasts));
  for (std::string& one : fault.faults) one += ", for: " + duration_text(*lasts);
  return fault;
}

Duration whileOf(Duration run) {
  const auto most = static_cast<double>((run / 5).nanoseconds());
  double found = 1;
  while (charts::round_step(1.5 * found) <= most) found = charts::round_step(1.5 * found);
  return Duration::nanoseconds(std::llround(found));
}

std::vector<std::optional<Duration>> durationsAround(Duration usual) {
  return {whileOf(usual / 2), whileOf(usual * 3), usual, whileOf(usual * 13), {}};
}

std::string lastingText(std::optional<Duration> lasts) {
  return lasts ? "for " + exact_text(*lasts) : "until the run ends";
}

std::optional<RecordId> latestChangeOf(NodeId node, const Marks& marks, const run_file::Frame& frame) {
  const RecordId now = frame.event;
  RecordId latest{};
  for (const Mark& mark : marks.all())
    if (mark.node == node && mark.event <= now) latest = mark.event;
  for (const FaultSpan* fault : marks.inForce(now))
    if (std::ranges::count(fault->hit, node) > 0) latest = std::max(latest, fault->began);
  if (latest != RecordId{}) return latest;
  for (const run_file::ShownField& field : frame.state.nodes[index(node)].fields)
    latest = std::max(latest, field.event);
  return latest == RecordId{} ? std::nullopt : std::optional(latest);
}

std::pair<std::string, std::string> endsOf(const run_file::RunFile& file, const picture::Subject& link) {
  constexpr std::string_view kArrow = " <-> ";
  const std::size_t arrow = link.name.find(kArrow);
  if (arrow != std::string::npos) return {link.name.substr(0, arrow), link.name.substr(arrow + kArrow.size())};
  return {std::string(file.node_name(link.node)), std::string(file.node_name(link.peer))};
}

Instant breakTime(const run_file::RunFile& file, const run_file::Frame& frame) {
  const auto last = file.event(frame.event);
  const bool isJustNow = last && last->record.time == frame.time;
  return isJustNow ? frame.time + Duration::nanoseconds(1) : frame.time;
}

std::vector<Break> breaksOf(const run_file::RunFile& file, const run_file::Frame& frame, NodeId node) {
  const std::string name(file.node_name(node));
  std::vector<Break> all{{"&Restart", fmt::format("restart {}", name), {"restart: " + name}, false}};
  if (frame.state.nodes[index(node)].up) all = breaksOfTarget(file, node, clickedTarget(file, frame, node));
  if (frame.state.nodes[index(node)].vacant) all.clear();
  addRollouts(all, file, frame, node);
  return all;
}

std::vector<Break> breaksOf(const run_file::RunFile& file, NodeId node) {
  return breaksOfTarget(file, node, std::string(file.node_name(node)));
}

std::vector<Break> breaksOfLink(const std::string& from, const std::string& to) {
  return {
      {"&Cut", fmt::format("cut {} ↔ {}", from, to), {fmt::format("partition: {} <-> {}", from, to)}},
      {"D&rop 50%",
       fmt::format("50% loss on {} ↔ {}", from, to),
       {fmt::format("loss: {} <-> {}, probability: 50%", from, to)}},
      {"&Delay 100 ms", fmt::format("delay {} ↔ {}", from, to), {fmt::format("delay: {} <-> {}, by: 100ms", from, to)}},
      {fmt::format("Cut only {} → {}", from, to),
       fmt::format("cut {} → {}", from, to),
       {fmt::format("partition: {} -> {}", from, to)}},
      {fmt::format("Cut only {} → {}", to, from),
       fmt::format("cut {} → {}", to, from),
       {fmt::format("partition: {} -> {}", to, from)}}};
}

std::vector<Break> breaksOfCut(const LineSides& sides, Duration lasts) {
  const std::string prose = exact_text(lasts);
  const std::string from = joined(sides.right), to = joined(sides.left);
  Break forAWhile, toEnd, oneWay, otherWay;
  forAWhile.takesDuration = toEnd.takesDuration = oneWay.takesDuration = otherWay.takesDuration = false;
  forAWhile.faults = {fmt::format("partition: {} <-> {}, for: {}", from, to, duration_text(lasts))};
  toEnd.faults = {fmt::format("partition: {} <-> {}", from, to)};
  oneWay.faults = {fmt::format("partition: {} -> {}", from, to)};
  otherWay.faults = {fmt::format("partition: {} -> {}", to, from)};
  const auto brief = [](const std::vector<std::string>& names) {
    constexpr std::size_t kMostNamed = 3;
    if (names.size() <= kMostNamed) return joined(names);
    return fmt::format("{}, {} and {} more", names[0], names[1], names.size() - 2);
  };
  const std::string first = brief(sides.right), what = fmt::format("{} from {}", first, brief(sides.left));
  forAWhile.title = fmt::format("&Cut {} for {}", what, prose);
  forAWhile.told = fmt::format("cut {} for {}", what, prose);
  toEnd.title = "Cut until the run &ends";
  toEnd.told = fmt::format("cut {}", what);
  oneWay.title = fmt::format("Cut only traffic &from {} until the run ends", first);
  oneWay.told = fmt::format("cut {}, one way", what);
  otherWay.title = fmt::format("Cut only traffic &to {} until the run ends", first);
  otherWay.told = fmt::format("cut traffic to {}", first);
  return {forAWhile, toEnd, oneWay, otherWay};
}

}  // namespace orrery::view
