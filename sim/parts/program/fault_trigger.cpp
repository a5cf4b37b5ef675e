#include "parts/program/fault_trigger.h"

#include <utility>

#include <fmt/format.h>

#include "base/core/supervised_process.h"

namespace orrery::program {

namespace {

void cut_power(ProgramWorld& world, NodeId node) {
  SupervisedProcess* const process = world.supervised(node);
  if (process == nullptr) return world.crash(node);
  process->hold(node);
  process->end(node, life_cycle::End::crash, {});
}

void restore_power(ProgramWorld& world, NodeId node) {
  if (SupervisedProcess* const process = world.supervised(node)) return process->release(node);
  world.restart(node, true);
}

}  // namespace

FaultTrigger::FaultTrigger(ProgramWorld& world, const std::string& group, const ParameterValues& values)
    : world_(world), group_(group), values_(values), random_(world.seed(), group, "trigger") {}

void FaultTrigger::reach(NodeId node, std::string_view point) {
  const DurationRange window = values_.duration_range("trigger.during");
  const Duration now = world_.now().since_start();
  if (node == target_ || strikes_ == values_.integer("trigger.times") || now < window.low || now >= window.high) return;
  if (!random_.chance(values_.number(fmt::format("trigger.{}", point)))) return;
  target_ = node;
  world_.print(node, fmt::format("trigger: {} after this {}", values_.word("trigger.fault"), point), false);
  world_.schedule(world_.now() + Duration::nanoseconds(1), [this, node, number = ++strikes_] { strike(node, number); });
}

void FaultTrigger::strike(NodeId node, std::int64_t number) {
  end();
  if (values_.word("trigger.fault") == "partition") {
    std::vector<NodeId> others(world_.group(group_).begin(), world_.group(group_).end());
    std::erase(others, node);
    LinkCondition cut;
    cut.cut = true;
    if (!others.empty())
      cuts_ = {world_.add_condition(group_, {node}, others, cut), world_.add_condition(group_, others, {node}, cut)};
  } else if (world_.is_up(node)) {
    crashed_ = node;
    cut_power(world_, node);
  }
  world_.schedule(world_.now() + values_.duration("trigger.for"), [this, number] {
    if (number != strikes_) return;
    target_ = kNoNode;
    end();
  });
}

void FaultTrigger::end() {
  for (const ConditionId cut : std::exchange(cuts_, {})) world_.remove_condition(cut);
  if (crashed_ != kNoNode) restore_power(world_, std::exchange(crashed_, kNoNode));
}

}  // namespace orrery::program
