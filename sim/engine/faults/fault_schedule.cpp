#include "engine/faults/fault_schedule.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "base/core/log_holds.h"
#include "base/core/supervised_process.h"
#include "base/core/value_text.h"
#include "engine/faults/fault_strikes.h"
#include "engine/faults/heal.h"

namespace orrery {

namespace {

// Those of both sides, each once, the first side first.
std::vector<NodeId> both_sides(const FaultHit& hit) {
  std::vector<NodeId> nodes = hit.from;
  const std::set<NodeId> first(hit.from.begin(), hit.from.end());
  for (const NodeId node : hit.to)
    if (!first.contains(node)) nodes.push_back(node);
  return nodes;
}

void separate_vacant(FaultHit& hit, const WorldControl& world) {
  for (const NodeId node : std::exchange(hit.nodes, {}))
    (world.is_vacant(node) ? hit.vacant : hit.nodes).push_back(node);
}

// A crash of the named nodes takes their pods down, so it is recorded and healed as a fault of all members.
FaultHit with_all_victims(const Fault& fault, FaultHit hit, const WorldControl& world) {
  if (fault.verb->strike != strike_crash) return hit;
  for (const NodeId named : std::vector(hit.nodes))
    if (const SupervisedProcess* const process = world.supervised(named))
      for (const NodeId member : process->pod_nodes())
        if (std::ranges::count(hit.nodes, member) == 0) hit.nodes.push_back(member);
  return hit;
}

bool draws(const Selector& selector) {
  const std::vector<const Selector*> terms = selector.terms();
  return std::any_of(terms.begin(), terms.end(), [](const Selector* term) {
    return term->pick == Selector::Pick::any || term->pick == Selector::Pick::number;
  });
}

// All of one or several groups whatever their state: no draw, role, zone or other side decides whom it means.
bool is_whole_groups(const Selector& selector) {
  const std::vector<const Selector*> terms = selector.terms();
  return std::all_of(terms.begin(), terms.end(), [](const Selector* term) {
    const bool is_all = term->pick == Selector::Pick::all || term->pick == Selector::Pick::each;
    return is_all && !term->group.empty() && term->role.empty() && term->zone.empty();
  });
}

void describe_side(Description& whom, std::string_view side, const Selector& selector, const std::vector<NodeId>& nodes,
                   const FaultHit& hit, const WorldControl& world) {
  if (is_whole_groups(selector)) {
    for (const Selector* term : selector.terms()) whom.add(side, term->group);
  } else {
    for (const NodeId node : nodes)
      if (std::ranges::count(hit.vacant, node) == 0) whom.add(side, world.node_name(node));
  }
}

// As WorldControl::record_fault wants it.
Description whom_it_hits(const Fault& fault, const FaultHit& hit, const WorldControl& world) {
  Description whom;
  if (const auto* link = std::get_if<LinkSelector>(&fault.target)) {
    describe_side(whom, "from", link->from, hit.from, hit, world);
    whom.add("way", link->both_ways ? "<->" : "->");
    describe_side(whom, "to", link->to, hit.to, hit, world);
  } else {
    for (const NodeId node : hit.nodes) whom.add("hit", world.node_name(node));
  }
  return whom;
}

void announce_hazards(const Fault& fault, WorldControl& world) {
  // Each verb that ends a process says what becomes of its disk, or is a rolling restart.
  const bool names_disk = fault.options.has("disk");
  LogHolds::Hazards hazards = is_admin_command(*fault.verb) ? LogHolds::kCommand : 0;
  if (names_disk || fault.verb->name == kRollingRestartVerb || fault.verb->needs_supervisor)
    hazards |= LogHolds::kRestart;
  if (names_disk && fault.options.word("disk") == "lose") hazards |= LogHolds::kDiskLoss;
  auto* holds = dynamic_cast<LogHolds*>(&world);
  const auto* selector = std::get_if<Selector>(&fault.target);
  if (hazards == 0 || holds == nullptr || selector == nullptr) return;
  for (const Selector* term : selector->terms())
    for (const NodeId node : world.group(term->instance.empty() ? term->group : group_of_instance(term->instance)))
      holds->expect(node, hazards);
}

}  // namespace

FaultInjector::FaultInjector(WorldControl& world, std::span<const Fault> faults, const FaultTimes& times,
                             std::function<void()> on_error)
    : world_(world), effects_(world), on_error_(std::move(on_error)) {
  for (std::size_t i = 0; i < faults.size(); ++i) {
    faults_.push_back({&faults[i], times.of(i).end, RandomStream(world.seed(), faults[i].id, "target")});
    if (!faults[i].is_enabled) continue;
    at({times.of(i).strike, Phase::strike, i}, [this, i] { strike(i); });
    announce_hazards(faults[i], world);
    has_heal_ = has_heal_ || faults[i].verb->name == kHealVerb;
    if (faults[i].verb->name != kStartVerb) continue;
    // Validation allows only selectors that mean the same nodes now and when the fault strikes.
    for (const NodeId node : resolve(std::get<Selector>(faults[i].target), world, faults_.back().target))
      effects_.hold_back(node);
  }
}

void FaultInjector::add(const Fault& fault) {
  const Instant begin = Instant::at(fault.schedule.when.begin.offset);
  const std::size_t position = faults_.size();
  const std::optional<Instant> end = fault.schedule.lasts ? std::optional(begin + *fault.schedule.lasts) : std::nullopt;
  faults_.push_back({&fault, end, RandomStream(world_.seed(), fault.id, "target")});
  at({begin, Phase::strike, position}, [this, position] { strike(position); });
}

void FaultInjector::at(const Turn& turn, std::function<void()> action) {
  if (std::get<Instant>(turn) > world_.end()) return;
  agenda_.emplace(turn, std::move(action));
  world_.schedule(std::get<Instant>(turn), [this] { take_turns(); });
}

void FaultInjector::take_turns() {
  while (!agenda_.empty() && std::get<Instant>(agenda_.begin()->first) <= world_.now()) {
    const auto turn = agenda_.extract(agenda_.begin());
    turn.mapped()();
  }
}

void FaultInjector::strike(std::size_t position) {
  Watched& watched = faults_[position];
  const Fault& fault = *watched.fault;
  if (fault.schedule.kind == FaultSchedule::Kind::every) strike_again(position);
  FaultHit hit;
  hit.strike = StrikeId{++strikes_};
  watched.strikes.push_back(hit.strike);
  if (!aim(watched, hit)) return;
  const bool heals = fault.verb->name == kHealVerb;
  const std::vector<StrikeId> healed = heals ? healed_by(fault, hit) : std::vector<StrikeId>();
  if (heals && healed.empty()) {
    const std::string& id = fault.options.word("fault");
    return report(fault, fmt::format("no fault {}is active on {}", id == kAnyFault ? "" : in_quotes(id) + " ",
                                     std::get<Selector>(fault.target).text()));
  }
  // The strikes of one repeated fault are apart in the draws of their conditions, as two faults are.
  hit.owner = fault.schedule.kind == FaultSchedule::Kind::every
                  ? fmt::format("{} at {}", fault.id, duration_text(world_.now().since_start()))
                  : fault.id;
  hit.set = fault.set;
  hit.has_end = watched.end || fault.schedule.lasts;
  hit.version = fault.version.get();
  const bool is_temporary_version = hit.version != nullptr && (watched.end || fault.schedule.lasts);
  if (fault.verb->needs_supervisor && !is_temporary_version) hit.finish = [this, id = hit.strike] { finish(id); };
  const FaultHit whole = with_all_victims(fault, hit, world_);
  world_.record_fault(RecordKind::fault_began, Name(fault.id), fault.verb->name, whole.nodes,
                      whom_it_hits(fault, whole, world_));
  const std::int64_t commands_before = world_.accepted_commands();
  end_later(watched, whole, fault.verb->strike(effects_, hit, fault.options));
  effects_.contacts().add(
      hit.strike, is_admin_command(*fault.verb) ? world_.accepted_commands() - commands_before : std::ssize(healed));
  for (const StrikeId strike : healed) end_strike(strike);
}

std::optional<std::int64_t> FaultInjector::contacts(std::size_t position) const {
  std::optional<std::int64_t> count;
  for (const StrikeId strike : faults_[position].strikes) count = count.value_or(0) + effects_.contacts().count(strike);
  return count;
}

std::vector<StrikeId> FaultInjector::healed_by(const Fault& heal, const FaultHit& hit) const {
  const std::string& id = heal.options.word("fault");
  std::vector<StrikeId> strikes;
  for (const auto& [strike, active] : active_)
    if ((id == kAnyFault || id == active.fault->id) &&
        std::ranges::find_first_of(active.hit.nodes, hit.nodes) != active.hit.nodes.end())
      strikes.push_back(strike);
  return strikes;
}

void FaultInjector::strike_again(std::size_t position) {
  const Duration every = faults_[position].fault->schedule.every;
  if (every > world_.end() - world_.now()) return;
  at({world_.now() + every, Phase::strike, position}, [this, position] { strike(position); });
}

bool FaultInjector::aim(Watched& watched, FaultHit& hit) {
  const Fault& fault = *watched.fault;
  const NodeFilter may_draw = [&](NodeId node) { return fault.verb->may_draw(effects_, node); };
  if (const auto* selector = std::get_if<Selector>(&fault.target)) {
    hit.nodes = resolve(*selector, world_, watched.target, may_draw);
    separate_vacant(hit, world_);
    if (hit.nodes.empty() && !hit.vacant.empty()) {
      report(fault, fmt::format("the deployment has no instance '{}' at this time", selector->text()));
      return false;
    }
    return is_there(fault, hit.nodes, *selector) && aim_at_peer(watched, hit) && makes_sense(fault, hit);
  }
  const auto& link = std::get<LinkSelector>(fault.target);
  LinkEnds ends = resolve(link, world_, watched.target, may_draw);
  if (!is_there(fault, ends.from, link.from) || !is_there(fault, ends.to, link.to)) return false;
  hit.link = &link;
  hit.from = std::move(ends.from);
  hit.to = std::move(ends.to);
  hit.nodes = both_sides(hit);
  separate_vacant(hit, world_);
  if (hit.nodes.size() > 1) return makes_sense(fault, hit);
  report(fault, fmt::format("'{}' does not connect two different nodes", link.text()));
  return false;
}

bool FaultInjector::aim_at_peer(Watched& watched, FaultHit& hit) {
  const Fault& fault = *watched.fault;
  if (!fault.to) return true;
  const NodeFilter may_draw = [&](NodeId node) {
    return fault.verb->may_draw(effects_, node) &&
           std::find(hit.nodes.begin(), hit.nodes.end(), node) == hit.nodes.end();
  };
  const std::vector<NodeId> peers = resolve(*fault.to, world_, watched.target, may_draw);
  if (!is_there(fault, peers, *fault.to)) return false;
  hit.peer = *std::ranges::find_if(peers, [&](NodeId node) { return !world_.is_vacant(node); });
  return true;
}

bool FaultInjector::is_there(const Fault& fault, const std::vector<NodeId>& nodes, const Selector& selector) {
  const bool is_empty = std::ranges::all_of(nodes, [&](NodeId node) { return world_.is_vacant(node); });
  if (is_empty)
    report(fault, draws(selector) ? fmt::format("'{}' matches no node that {} would affect", selector.text(),
                                                fault.verb->name.text())
                                  : fmt::format("'{}' matches no node", selector.text()));
  return !is_empty;
}

Instant FaultInjector::later(Duration after) const {
  return after > Instant::max() - world_.now() ? Instant::max() : world_.now() + after;
}

bool FaultInjector::makes_sense(const Fault& fault, const FaultHit& hit) {
  const std::string objection = fault.verb->objection != nullptr ? fault.verb->objection(effects_, hit) : "";
  if (!objection.empty()) report(fault, objection);
  return objection.empty();
}

void FaultInjector::end_later(const Watched& watched, const FaultHit& hit, FaultUndo undo) {
  const Fault& fault = *watched.fault;
  if (!undo) return;
  std::optional<Instant> end = watched.end;
  if (fault.schedule.kind == FaultSchedule::Kind::every && fault.schedule.lasts) end = later(*fault.schedule.lasts);
  if (fault.verb->takes != nullptr) {
    const Instant over = later(fault.verb->takes(hit.nodes.size(), fault.options));
    end = end ? std::min(*end, over) : over;
  }
  if (end || has_heal_ || hit.finish) active_.emplace(hit.strike, Active{&fault, hit, std::move(undo)});
  if (end)
    at({*end, Phase::end, static_cast<std::uint64_t>(hit.strike)}, [this, strike = hit.strike] { end_strike(strike); });
}

void FaultInjector::finish(StrikeId strike) {
  at({world_.now(), Phase::end, static_cast<std::uint64_t>(strike)}, [this, strike] {
    if (const auto active = active_.find(strike); active != active_.end()) active->second.undo = [] {};
    end_strike(strike);
  });
}

void FaultInjector::end_strike(StrikeId strike) {
  const auto entry = active_.extract(strike);
  if (entry.empty()) return;
  const auto& [fault, hit, undo] = entry.mapped();
  // Recorded first, so that what the undoing brings about has it as its cause.
  world_.record_fault(RecordKind::fault_ended, Name(fault->id), fault->verb->name, hit.nodes,
                      whom_it_hits(*fault, hit, world_));
  effects_.contacts().end(strike);
  undo();
}

void FaultInjector::report(const Fault& fault, std::string_view why) {
  if (fault.optional) return;
  errors_.push_back(fmt::format("the fault '{}' at {}: {}", fault.id, exact_text(world_.now().since_start()), why));
  missed_.push_back({&fault, std::string(why)});
  on_error_();
}

}  // namespace orrery
