#include "study/fuzz/swarm.h"

#include <algorithm>
#include <initializer_list>
#include <set>
#include <string_view>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/check.h"
#include "parts/deployment/deployment_settings.h"
#include "patterns/registry.h"
#include "scenario/faults/fault_reach.h"
#include "study/fuzz/catalog.h"

namespace orrery::fuzz {

namespace {

using namespace literals;

constexpr std::uint64_t kCommandWeight = 3;
constexpr Name kOutageVerbs[] = {"crash", "crash", "pause", "pause", "isolate", "partition", "partition"};

template <class T>
T pick(RandomStream& random, std::initializer_list<T> values) {
  return values.begin()[random.below(values.size())];
}

bool is_affected(const FaultVerb& verb, const Group& group, std::size_t nodes) {
  if (verb.name == Name("slow")) return true;  // its options are chosen to fit
  if (verb.needs_load && !group.kind->has_operations) return false;
  if (verb.needs_calls && !group.kind->server) return false;
  if (verb.name == Name("bridge")) return group.count >= 3;
  if (verb.takes != nullptr) return group.count >= 2 && !deployment::is_supervised(group.values);
  if (nodes < 2 && (verb.target == FaultTarget::link || verb.name == kIsolateVerb)) return false;
  Fault fault;
  fault.verb = &verb;
  return why_unaffected(fault, group).empty();
}

void set_option(Fault& fault, std::string_view option, std::string_view text) {
  const auto done = fault.options.set(option, text);
  ORRERY_CHECK(done.has_value(), "the fuzzer to choose valid fault options");
}

Fault fault_on(const FaultVerb& verb, const std::string& target) {
  Fault fault;
  fault.verb = &verb;
  fault.options = ParameterValues(*verb.options);
  const auto aim = [&](const auto& selector) {
    ORRERY_CHECK(selector.has_value(), "the fuzzer to write a valid target");
    fault.target = *selector;
  };
  verb.target == FaultTarget::link ? aim(read_link_selector(target)) : aim(read_selector(target));
  return fault;
}

std::string joined(const std::vector<std::string>& terms) { return fmt::format("{}", fmt::join(terms, " and ")); }

}  // namespace

std::vector<FaultKind> fault_kinds_of(const Draft& draft, const Scenario& scenario, bool destructive) {
  std::vector<FaultKind> kinds;
  for (const auto& [name, weight] : kGeneralKinds) {
    FaultKind kind{find_general_verb(name.id()), weight};
    for (std::size_t i = 0; i < scenario.groups.size(); ++i)
      if (is_affected(*kind.verb, scenario.groups[i], scenario.placements.size())) kind.groups.push_back(i);
    if (!kind.groups.empty()) kinds.push_back(std::move(kind));
  }
  for (Command& command : commands_of(draft, scenario)) {
    if (command.risk == CommandRisk::loses_data && !destructive) continue;
    if (kinds.back().verb != command.fault.verb)
      kinds.push_back({command.fault.verb, command.fault.verb->needs_configuration ? 1 : kCommandWeight});
    kinds.back().commands.push_back(std::move(command));
  }
  return kinds;
}

std::string_view role_in_charge(const Group& group) {
  for (const Field& field : group.kind->fields)
    for (const Word& word : field.words)
      if (field.name == kRoleField && word.standing == Standing::in_charge) return word.text();
  return {};
}

Duration draw_duration(RandomStream& random, Duration low, Duration high) {
  low = std::clamp(low, 1_ns, std::max(high, 1_ns));
  std::int64_t doublings = 0;
  while (low * (std::int64_t{2} << doublings) < high) ++doublings;
  const std::int64_t from = low.nanoseconds() << random.between(0, doublings);
  const std::int64_t drawn = random.between(from, std::clamp(high.nanoseconds(), from, 2 * from));
  std::int64_t step = 1;
  while (drawn / step >= 100) step *= 10;
  return Duration::nanoseconds(drawn / step * step);
}

Swarm::Swarm(const Scenario& scenario, const std::vector<FaultKind>& kinds, bool destructive, Duration window,
             std::uint64_t seed)
    : scenario_(scenario), window_(window) {
  RandomStream random(seed, "fuzz", "swarm");
  const double share = pick(random, {0.1, 0.25, 0.5});
  const double command_share = pick(random, {0.0, 0.3, 0.7});
  while (kinds_.empty())
    for (const FaultKind& kind : kinds) {
      const double chance = !kind.commands.empty()             ? std::max(command_share, 0.02)
                            : kind.verb->name == Name("crash") ? 0.7
                            : kind.weight > 1                  ? 1.5 * share
                                                               : share / 2;
      if (random.chance(chance)) kinds_.insert(kinds_.end(), kind.weight, &kind);
    }
  for (const Name verb : kOutageVerbs)
    for (const FaultKind& kind : kinds)
      if (kind.verb->name == verb) outages_.push_back(&kind);
  loses_disks_ = random.chance(0.5) && destructive;
  group_weights_.reserve(scenario.groups.size());
  for (const Group& group : scenario.groups) {
    const bool is_client = group.kind->has_operations;
    group_weights_.push_back(pick<std::uint64_t>(random, {1, 1, 8}) * (is_client ? 1 : 4));
  }
}

std::optional<Command> Swarm::draw(RandomStream random, const Focus& focus) const {
  constexpr int kTries = 6;
  for (int i = 0; i < kTries; ++i)
    if (auto drawn = make(*kinds_[random.below(kinds_.size())], random, focus)) return drawn;
  return std::nullopt;
}

std::optional<Command> Swarm::draw_background(RandomStream random) const {
  std::vector<const FaultKind*> conditions = kinds_;
  std::erase_if(conditions, [](const FaultKind* kind) {
    return kind->verb->target != FaultTarget::link || kind->verb->options->empty();
  });
  if (conditions.empty()) return std::nullopt;
  return make(*conditions[random.below(conditions.size())], random, {});
}

std::optional<Command> Swarm::draw_outage(RandomStream& random, NodeId node, Duration length) const {
  const FaultKind& kind = *outages_[random.below(outages_.size())];
  const auto victim = victim_of(node);
  if (!victim || std::ranges::count(kind.groups, victim->group) == 0) return std::nullopt;
  Fault fault =
      fault_on(*kind.verb, kind.verb->target == FaultTarget::link ? draw_link(*kind.verb, *victim, random, {node})
                                                                  : name_of(*victim));
  if (auto* link = std::get_if<LinkSelector>(&fault.target)) link->both_ways = true;
  fault.schedule.lasts = length;
  return Command{std::move(fault)};
}

std::optional<Command> Swarm::make(const FaultKind& kind, RandomStream& random, const Focus& focus) const {
  if (!kind.commands.empty()) {
    Command command = kind.commands[random.below(kind.commands.size())];
    // A bad version is always rolled back, so that the system can recover.
    if (kind.verb->needs_supervisor && (command.fault.version != nullptr || random.chance(0.25)))
      command.fault.schedule.lasts = draw_duration(random, window_ / 16, window_ / 2);
    return command;
  }
  // A node that is back before its peers notice is a case of its own.
  const bool ends_process = kind.verb->options->find("disk") != nullptr;
  const bool is_brief = random.chance(focus.node == kNoNode ? 0.1 : ends_process ? 0.5 : 0.15);
  const Duration longest = window_ / 2;
  const Duration lasts =
      is_brief ? draw_duration(random, 500_us, std::min(20_ms, longest))
               : draw_duration(random, std::min(random.chance(0.5) ? 20_ms : 300_ms, longest / 8), longest);
  const auto victim = draw_victim(kind, random, focus);
  if (!victim) return std::nullopt;
  Command drawn{fault_on(*kind.verb, kind.verb->target == FaultTarget::link
                                         ? draw_link(*kind.verb, *victim, random, focus)
                                         : draw_nodes(*kind.verb, *victim, random, focus))};
  Fault& fault = drawn.fault;
  fault.schedule.lasts = lasts;
  draw_options(fault, scenario_.groups[victim->group], random);
  if (ends_process && loses_disks_ && random.chance(0.5)) {
    set_option(fault, "disk", "lose");
    drawn.risk = CommandRisk::loses_data;
  }
  return drawn;
}

std::optional<Swarm::Victim> Swarm::victim_of(NodeId node) const {
  auto position = static_cast<std::int64_t>(index(node));
  for (std::size_t group = 0; group < scenario_.groups.size(); position -= scenario_.groups[group++].node_count())
    if (position < scenario_.groups[group].node_count()) return Victim{group, position + 1};
  return std::nullopt;
}

std::optional<Swarm::Victim> Swarm::draw_victim(const FaultKind& kind, RandomStream& random, const Focus& focus) const {
  const double aim = random.uniform();
  if (focus.node != kNoNode && aim < 0.85) {
    const auto victim = victim_of(aim < 0.65 || focus.peer == kNoNode ? focus.node : focus.peer);
    return victim && std::ranges::count(kind.groups, victim->group) > 0 ? victim : std::nullopt;
  }
  std::uint64_t total = 0;
  for (const std::size_t group : kind.groups) total += group_weights_[group];
  std::uint64_t at = random.below(total);
  for (const std::size_t group : kind.groups) {
    if (at < group_weights_[group]) return Victim{group, random.between(1, scenario_.groups[group].count)};
    at -= group_weights_[group];
  }
  return std::nullopt;
}

std::string Swarm::name_of(const Victim& victim) const {
  return fmt::format("{}-{}", scenario_.groups[victim.group].name, victim.number);
}

// A fault that follows no event often goes for the node in charge.
std::string Swarm::name_or_role(const Victim& victim, RandomStream& random, const Focus& focus) const {
  const Group& group = scenario_.groups[victim.group];
  // After a rollout, the instances run on other nodes.
  if (group.spares > 0 && focus.node == kNoNode && random.chance(0.5)) return "any " + group.name;
  const std::string_view role = role_in_charge(group);
  if (random.chance(0.5) || focus.node != kNoNode || group.count == 1 || role.empty()) return name_of(victim);
  return fmt::format("{}{} of {}", replica_set_size(*group.kind, group.values) > 1 ? "any " : "", role, group.name);
}

// The victim and others of its replica set, or of its group if that has no sets.
std::string Swarm::several_with(const Victim& victim, std::int64_t most, RandomStream& random) const {
  const Group& group = scenario_.groups[victim.group];
  const std::int64_t set_size = replica_set_size(*group.kind, group.values);
  const std::int64_t size = set_size > 1 ? set_size : group.node_count();
  const std::int64_t first = (victim.number - 1) / size * size + 1;
  std::set<std::int64_t> numbers{victim.number};
  while (std::ssize(numbers) < std::min(most, size)) numbers.insert(random.between(first, first + size - 1));
  std::vector<std::string> names;
  names.reserve(numbers.size());
  for (const std::int64_t number : numbers) names.push_back(name_of({victim.group, number}));
  return joined(names);
}

std::vector<std::string> Swarm::groups_except(std::size_t group) const {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < scenario_.groups.size(); ++i)
    if (i != group) names.push_back(scenario_.groups[i].name);
  return names;
}

std::string Swarm::draw_nodes(const FaultVerb& verb, const Victim& victim, RandomStream& random,
                              const Focus& focus) const {
  const Group& group = scenario_.groups[victim.group];
  const double scope = random.uniform();
  if (verb.takes != nullptr || verb.needs_load) return group.name;
  if (verb.name == Name("bridge")) return name_or_role(victim, random, focus);
  if (verb.name == Name("crash") && scope < 0.03) return joined(groups_except(scenario_.groups.size()));
  if (group.count > 1 && scope < (verb.needs_calls ? 0.5 : 0.18)) return group.name;
  if (scope < 0.3) return several_with(victim, random.between(2, 3), random);
  return name_or_role(victim, random, focus);
}

std::string Swarm::draw_link(const FaultVerb& verb, const Victim& victim, RandomStream& random,
                             const Focus& focus) const {
  const Group& group = scenario_.groups[victim.group];
  const bool is_cut = verb.name == Name("partition");
  const double scope = random.uniform();
  const double direction = random.uniform();
  const auto link = [&](const std::string& near, const std::string& far) {
    if (direction < 0.5) return fmt::format("{} <-> {}", near, far);
    return direction < 0.8 ? fmt::format("{} -> {}", near, far) : fmt::format("{} -> {}", far, near);
  };
  std::vector<std::string> others = groups_except(victim.group);
  if (!is_cut && scope < (focus.node == kNoNode ? 0.5 : 0.2)) {
    if (group.count == 1 || scope < 0.1) others.push_back(group.name);
    return fmt::format("{0} <-> {0}", group.count == 1 || scope < 0.1 ? joined(others) : group.name);
  }
  if (const auto peer = victim_of(focus.peer); peer && focus.peer != focus.node && scope < 0.45)
    if (const auto self = victim_of(focus.node)) return link(name_of(*self), name_of(*peer));
  if (!others.empty() && random.chance(0.35)) {
    const std::string near = random.chance(0.5) ? group.name : name_of(victim);
    return link(near, others[random.below(others.size())]);
  }
  if (group.count == 1) return link(name_of(victim), joined(others));
  if (random.chance(0.2))
    return link(name_of(victim),
                name_of({victim.group, (victim.number + random.between(0, group.count - 2)) % group.count + 1}));
  // Clients that still reach both sides see a split brain.
  if (random.chance(0.6)) others.clear();
  others.insert(others.begin(), "others of " + group.name);
  const bool is_several = group.count > 3 && random.chance(0.4);
  const std::string near = is_several ? several_with(victim, std::clamp(group.count / 2, 2, 4), random)
                                      : name_or_role(victim, random, focus);
  return link(near, joined(others));
}

void Swarm::draw_options(Fault& fault, const Group& group, RandomStream& random) const {
  const std::string_view kind = fault.verb->name.text();
  const auto choose = [&](std::string_view option, std::initializer_list<std::string_view> values) {
    set_option(fault, option, pick(random, values));
  };
  const Duration lasts = fault.schedule.lasts.value_or(window_);
  if (kind == "slow") {
    choose("factor", {"2", "5", "20", "100"});
    choose("what", {"service", "service", "disk", "cpu", "network"});
    if (!why_unaffected(fault, group).empty()) set_option(fault, "what", "service");
  } else if (kind == "rolling-restart") {
    choose("how", {"crash", "kill", "stop"});
    const std::string step = time_text(std::max(1_ms, rounded_down(lasts / (2 * std::int64_t{group.count}), 1_ms)));
    set_option(fault, "down", step);
    set_option(fault, "gap", step);
  } else if (kind == "overload") {
    choose("factor", {"2", "3", "5"});
  } else if (kind == "outage") {
    choose("rate", {"100%", "100%", "50%"});
  } else if (kind == "isolate") {
    choose("direction", {"both", "both", "in", "out"});
  } else if (kind == "loss") {
    choose("probability", {"5%", "20%", "50%"});
  } else if (kind == "duplicate" || kind == "reorder") {
    choose("probability", {"20%", "50%", "100%"});
    if (kind == "reorder") choose("by", {"uniform 1ms..10ms", "uniform 1ms..100ms", "uniform 10ms..500ms"});
  } else if (kind == "delay") {
    const std::string by = time_text(draw_duration(random, 5_ms, 640_ms));
    set_option(fault, "by", random.chance(0.5) ? by : "uniform 0ms.." + by);
  } else if (kind == "bandwidth") {
    choose("limit", {"100kB/s", "1MB/s"});
  } else if (kind == "skew") {
    choose("by", {"100ms", "-100ms", "2s", "-2s", "30s", "-30s"});
  } else if (kind == "drift") {
    choose("ppm", {"1000", "-1000", "50000", "-50000"});
  }
}

}  // namespace orrery::fuzz
