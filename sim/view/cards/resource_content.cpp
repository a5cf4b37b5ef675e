// The processors and memory of supervised instances, against their limits.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/resource_events.h"
#include "run/state_text.h"
#include "view/cards/generic_content.h"
#include "view/cards/phrases.h"

namespace orrery::scene {

namespace {

// Of one process, or the mean CPU use and the fullest memory of several. A capacity or limit of 0 is unset.
struct Usage {
  double millicores = 0, capacity = 0;
  double throttled = 0;  // the share of the time
  std::int64_t memory = 0, memory_limit = 0;

  double memory_share() const {
    return memory_limit > 0 ? static_cast<double>(memory) / static_cast<double>(memory_limit) : 0;
  }
  bool is_throttled() const { return throttled >= 0.01; }
  bool is_near_limit() const { return memory_share() >= 0.85; }
};

std::int64_t present_value(const CardInput& input, NodeId node, const Field& field) {
  const run_file::ShownField* shown = input.state(node).field(field.id());
  return shown == nullptr ? 0 : shown->value;
}

// A card shows a mean, because single samples change too fast to be read.
double recent_mean(const CardInput& input, NodeId node, const Field& field, Instant earliest) {
  constexpr std::size_t kSamplesMax = 40;
  const Instant from = std::max(earliest, input.state(node).since), until = input.activity.until;
  Instant reached = until;
  double sum = 0;
  for (const auto& [sample, details] :
       input.file.latest_of(RecordKind::state, field.id(), node, input.activity.last, kSamplesMax)) {
    if (reached <= from || sample.time < input.state(node).since) break;
    const Instant begin = std::clamp(sample.time - resources::kSampleInterval, from, reached);
    sum += static_cast<double>(sample.as<records::State>().value) * (reached - begin).seconds();
    reached = begin;
  }
  return reached < until ? sum / (until - reached).seconds() : static_cast<double>(present_value(input, node, field));
}

Usage usage_of(const CardInput& input, NodeId node) {
  constexpr Duration kThrottlingWindow = Duration::milliseconds(5000);  // throttling comes in bursts
  return {recent_mean(input, node, resources::kCpuUse, input.activity.from),
          static_cast<double>(present_value(input, node, resources::kCpuCapacity)),
          recent_mean(input, node, resources::kCpuThrottled, input.activity.until - kThrottlingWindow) / 100,
          present_value(input, node, resources::kMemoryUse), present_value(input, node, resources::kMemoryLimit)};
}

// A gauge comes first on the card if it warns, and otherwise follows the warnings.
void show_usage(const Usage& usage, bool is_of_group, Card& card) {
  const auto add = [&](Part::Type type, std::string text, bool warns, double share) {
    const auto is_routine = [&](const Part& part) { return warns || !is_emphasised(part.label.ink); };
    card.parts.insert(std::ranges::find_if(card.parts, is_routine),
                      {type, {std::move(text), warns ? Ink::slow : Ink::quiet}, share});
  };
  const std::string_view cpu = is_of_group ? "mean CPU" : "CPU";
  if (usage.capacity > 0)
    add(Part::Type::gauge, fmt::format("{} {:.0f}m of {:.0f}m", cpu, usage.millicores, usage.capacity),
        usage.millicores > 0.95 * usage.capacity, usage.millicores / usage.capacity);
  else if (usage.millicores >= 1)
    card.parts.insert(card.parts.begin(), {.label = {fmt::format("{} {:.0f}m", cpu, usage.millicores)}});
  if (usage.memory > 0 && usage.memory_limit > 0)
    add(Part::Type::gauge,
        fmt::format("memory {}{} of {}", is_of_group ? "up to " : "", phrase::percent(usage.memory_share()),
                    memory_text(usage.memory_limit)),
        usage.is_near_limit(), usage.memory_share());
  else if (usage.memory > 0)
    add(Part::Type::text, "memory " + memory_text(usage.memory), false, 0);
  if (usage.is_throttled())
    add(Part::Type::text, fmt::format("throttled {} of the time", phrase::percent(usage.throttled)), true, 0);
}

void add_group_resources(const CardInput& input, const CardGroup& group, Content& content) {
  const auto running =
      static_cast<double>(std::ranges::count_if(group.nodes, [&](NodeId node) { return input.state(node).up; }));
  Usage all;
  std::vector<NodeId> near_limit;
  for (const NodeId node : group.nodes) {
    if (!input.state(node).up) continue;
    Usage usage = usage_of(input, node);
    if (!group.has_resources && usage.capacity == 0) usage.millicores = 0;  // the busy workers say the same
    Card& card = content.nodes[index(node)];
    show_usage(usage, false, card);
    if ((usage.is_near_limit() || usage.is_throttled()) && !is_emphasised(card.state.ink) &&
        input.is_in(node, run_file::InstancePhase::ready))
      card.state = {usage.is_near_limit() ? "low on memory" : "throttled", Ink::slow};
    if (usage.is_near_limit()) near_limit.push_back(node);
    all.millicores += usage.millicores / running;
    all.capacity += usage.capacity / running;
    all.throttled += usage.throttled / running;
    if (usage.memory_share() <= all.memory_share()) continue;
    all.memory = usage.memory;
    all.memory_limit = usage.memory_limit;
  }
  if (group.nodes.size() > 1) show_usage(all, true, content.groups[group.name]);
  const auto say = [&](std::string text) {
    content.conditions.insert(content.conditions.begin(), {Condition::Rank::fault, std::move(text), group.name});
  };
  if (all.is_throttled())
    say(fmt::format("The CPU limit throttles {} {} of the time", group.name, phrase::percent(all.throttled)));
  if (!near_limit.empty())
    say(fmt::format("{} {} near the memory limit", phrase::nodes(input.file, near_limit),
                    near_limit.size() == 1 ? "is" : "are"));
}

}  // namespace

void add_resources(const CardInput& input, Content& content) {
  for (const CardGroup& group : input.groups)
    if (group.pod_leader != kNoNode) add_group_resources(input, group, content);
}

}  // namespace orrery::scene
