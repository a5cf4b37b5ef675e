#include "study/fuzz/live_nemesis.h"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include <fmt/format.h>

#include "base/core/observed.h"
#include "engine/faults/fault_schedule.h"

namespace orrery::fuzz {

namespace {

using namespace literals;

constexpr std::size_t kMostFaults = 48;
constexpr int kSortShift = 32, kGroupShift = 36;
constexpr std::uint64_t kDomainEvent = 1;

std::int64_t one_of_counts(RandomStream& random, std::initializer_list<std::int64_t> counts) {
  return counts.begin()[random.below(counts.size())];
}

Duration uniform_below(RandomStream& random, Duration limit) {
  return Duration::nanoseconds(random.between(0, std::max<std::int64_t>(limit.nanoseconds() - 1, 0)));
}

}  // namespace

EventKinds::EventKinds(const Scenario& scenario) {
  for (std::uint32_t group = 0; group < scenario.groups.size(); ++group)
    groups_.insert(groups_.end(), static_cast<std::size_t>(scenario.groups[group].node_count()), group);
}

std::uint64_t EventKinds::of(const Record& record) const {
  std::uint64_t sort = 0;
  NameId name = record.name;
  switch (record.kind) {
    case RecordKind::event: sort = kDomainEvent; break;
    case RecordKind::delivered: sort = 2; break;
    case RecordKind::restarted: sort = 3; break;
    case RecordKind::ordered: sort = 4; break;
    case RecordKind::ok: sort = 5; break;
    case RecordKind::state:
      if (name != kRoleField.id()) return 0;
      sort = 6;
      name = NameId{static_cast<std::uint32_t>(record.as<records::State>().value)};
      break;
    default: return 0;
  }
  if (index(record.node) >= groups_.size()) return 0;
  return std::uint64_t{groups_[index(record.node)]} << kGroupShift | sort << kSortShift |
         static_cast<std::uint32_t>(name);
}

bool EventKinds::is_domain_event(std::uint64_t kind) { return (kind >> kSortShift & 15) == kDomainEvent; }
std::size_t EventKinds::group_of(std::uint64_t kind) { return kind >> kGroupShift; }

LiveNemesis::LiveNemesis(const Scenario& scenario, const Swarm& swarm, const EventCounts& usual, Duration window,
                         std::uint64_t seed, std::function<void(const Fault&)> on_fault)
    : scenario_(scenario),
      swarm_(swarm),
      usual_(usual),
      kinds_(scenario),
      window_(window),
      seed_(seed),
      on_fault_(std::move(on_fault)),
      random_(seed, "fuzz", "faults") {
  // The scenario may itself be the result of an earlier search.
  while (std::ranges::any_of(scenario.faults, [&](const Fault& fault) { return fault.id.starts_with(id_prefix_); }))
    id_prefix_ += "-again";
}

void LiveNemesis::start(FaultInjector& injector) {
  injector_ = &injector;
  double weights = 8;  // for the kinds that only faults bring about
  for (const auto& [kind, count] : usual_) weights += weight_of(kind);
  const std::int64_t armed = one_of_counts(random_, {0, 1, 2, 2, 4, 8});
  arming_ = static_cast<double>(armed) / weights;
  chain_chance_ = static_cast<double>(one_of_counts(random_, {0, 0, 3, 6})) / 10;

  if (random_.chance(0.5)) {
    std::optional<Command> background = swarm_.draw_background(RandomStream(seed_, "fuzz", "background"));
    if (background) background->fault.schedule.lasts = window_;
    inject(std::move(background), {});
  }
  const Duration grain = window_ >= 1_s ? 1_ms : 1_us;
  Duration at;
  for (std::int64_t i = 0, count = one_of_counts(random_, {1, 1, 2, 3, 5, 8, 14}); i < count; ++i) {
    // Faults come in bursts, so that one meets the recovery from another.
    const bool follows = i > 0 && random_.chance(0.4);
    at = follows ? at + draw_duration(random_, window_ / 1000, window_ / 8) : uniform_below(random_, window_);
    inject(swarm_.draw(RandomStream(seed_, random_.next())), rounded_down(at, grain));
  }
}

bool LiveNemesis::is_rare(std::uint64_t kind) const {
  const auto usual = usual_.find(kind);
  const auto nodes = static_cast<std::uint64_t>(scenario_.groups[EventKinds::group_of(kind)].count);
  return usual == usual_.end() || usual->second <= 20 + 4 * nodes;
}

double LiveNemesis::weight_of(std::uint64_t kind) const {
  return (is_rare(kind) ? 1.0 : 0.5) * (EventKinds::is_domain_event(kind) ? 1.0 : 0.3);
}

LiveNemesis::Trigger LiveNemesis::make_trigger(std::uint64_t kind) const {
  RandomStream random(seed_, kind);
  Trigger trigger{is_rare(kind)};
  if (!random.chance(arming_ * weight_of(kind))) return trigger;
  trigger.strikes = one_of_counts(random, {1, 1, 1, 2, 4, 12, 24});
  trigger.recipe = random.next();
  if (trigger.is_rare) {
    trigger.skips = one_of_counts(random, {0, 0, 0, 1, 2, 5});
    if (random.chance(0.25)) trigger.not_before = uniform_below(random, window_ / 2);
  } else {
    trigger.not_before = uniform_below(random, window_);
    if (random.chance(0.8)) trigger.pause = draw_duration(random, window_ / 500, window_ / trigger.strikes);
  }
  return trigger;
}

void LiveNemesis::on_record(const Record& record) {
  if (record.kind == RecordKind::fault_began && chain_left_ == 0 && random_.chance(chain_chance_))
    chain_left_ = random_.between(1, 2);
  const std::uint64_t kind = kinds_.of(record);
  if (kind == 0) return;
  auto found = triggers_.find(kind);
  if (found == triggers_.end()) found = triggers_.emplace(kind, make_trigger(kind)).first;
  Trigger& trigger = found->second;
  const Duration now = record.time.since_start();
  if (trigger.strikes > 0 && now >= trigger.not_before && trigger.skips-- <= 0) {
    --trigger.strikes;
    trigger.not_before = now + trigger.pause;
    follow(record, trigger.recipe);
  } else if (chain_left_ > 0 && trigger.is_rare && random_.chance(0.3 * weight_of(kind))) {
    --chain_left_;
    follow(record, random_.next());
  }
}

// One to three faults. The same recipe gives the same ones, each time aimed at the event's own nodes.
void LiveNemesis::follow(const Record& record, std::uint64_t recipe) {
  RandomStream random(seed_, recipe);
  Duration at = rounded_up(record.time.since_start() + 1_ns, 1_us);
  for (std::int64_t left = one_of_counts(random, {1, 1, 1, 1, 2, 2, 3}); left > 0; --left) {
    if (random.chance(0.5)) at += draw_duration(random, 100_us, random.chance(0.7) ? 10_ms : 300_ms);
    inject(swarm_.draw(RandomStream(seed_, random.next()), {record.node, record.peer}), at);
  }
}

void LiveNemesis::inject(std::optional<Command> drawn, Duration at) {
  if (!drawn || at >= window_ || faults_.size() == kMostFaults) return;
  // Copies of one fault would multiply its effect far beyond what was drawn.
  const auto is_repeated = [&](const Fault& earlier) {
    const Duration begin = earlier.schedule.when.begin.offset;
    return earlier.verb == drawn->fault.verb && earlier.target == drawn->fault.target && begin <= at &&
           at < begin + earlier.schedule.lasts.value_or(1_ms);
  };
  if (std::ranges::any_of(faults_, is_repeated)) return;
  if (std::optional<Duration>& lasts = drawn->fault.schedule.lasts) lasts = std::min(*lasts, window_ - at);
  add(*std::move(drawn), at);
}

void LiveNemesis::add(Command drawn, Duration at) {
  Fault& fault = faults_.emplace_back(std::move(drawn.fault));
  fault.id = fmt::format("{}-{}", id_prefix_, faults_.size());
  fault.optional = true;
  fault.schedule.when.begin.offset = at;
  risk_ = std::max(risk_, drawn.risk);
  if (on_fault_) on_fault_(fault);
  injector_->add(fault);
}

}  // namespace orrery::fuzz
