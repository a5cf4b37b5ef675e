#include "patterns/circuit_breaker/breaker_follower.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "engine/faults/fault.h"
#include "parts/calls/call_events.h"

namespace orrery {

using namespace calls;

namespace {

// What a gate further in refuses an attempt that may have waited at it.
constexpr DomainEvent kWaitRefusals[] = {kRateLimitRefused, kBulkheadRefused, kLimitRefused, kNoEndpoint};

}  // namespace

BreakerFollower::BreakerFollower(std::vector<NodeId> nodes, std::vector<CheckedBreaker> breakers)
    : nodes_(std::move(nodes)), settings_(std::move(breakers)) {
  for (const CheckedBreaker& one : settings_) shared_ += one.per == CheckedBreaker::Per::caller ? 1 : 0;
}

void BreakerFollower::on_start(const RunInfo& info) {
  nodes_.on_start(info);
  std::map<std::string, NodeId> first;
  for (std::uint32_t i = 0; i < info.nodes.size(); ++i) {
    const std::string& group = info.nodes[i].group;
    first_of_group_.push_back(first.try_emplace(group, NodeId{i}).first->second);
    const auto found = std::find_if(settings_.begin(), settings_.end(),
                                    [&](const CheckedBreaker& one) { return one.target == group; });
    settings_by_node_.push_back(static_cast<std::size_t>(found - settings_.begin()));
  }
}

const CheckedBreaker* BreakerFollower::settings_of(NodeId callee) const {
  const bool is_known = index(callee) < settings_by_node_.size() && settings_by_node_[index(callee)] < settings_.size();
  return is_known ? &settings_[settings_by_node_[index(callee)]] : nullptr;
}

BreakerFollower::Breaker& BreakerFollower::at(NodeId node, NodeId on, const CheckedBreaker& settings) {
  Breaker& breaker = breakers_[{node, on}];
  breaker.settings = &settings;
  return breaker;
}

BreakerFollower::Breaker* BreakerFollower::on_behalf_of(NodeId node, NodeId callee) {
  const CheckedBreaker* settings = unknown_.contains(node) ? nullptr : settings_of(callee);
  if (settings == nullptr) return nullptr;
  if (settings->per == CheckedBreaker::Per::endpoint) return &at(node, callee, *settings);
  const bool is_shared = settings->per == CheckedBreaker::Per::caller && shared_ > 1;
  return &at(node, is_shared ? kNoNode : first_of_group_[index(callee)], *settings);
}

BreakerFollower::Breaker* BreakerFollower::of_event(const Record& record) {
  if (const NodeId target = record.as<OfBreaker>().target; target != kNoNode) return on_behalf_of(record.node, target);
  const auto found = std::find_if(settings_.begin(), settings_.end(),
                                  [](const CheckedBreaker& one) { return one.per == CheckedBreaker::Per::caller; });
  return found == settings_.end() || unknown_.contains(record.node) ? nullptr : &at(record.node, kNoNode, *found);
}

BreakerFollower::Step BreakerFollower::look_at(const Record& record) {
  if (record.kind != RecordKind::event || !nodes_.position(record.node)) return {};
  const auto step = [&](What what) { return Step{what, of_event(record)}; };
  const auto set = [&](State to) { return Step{What::set, of_event(record), false, to}; };
  if (record.name == kBreakerOpened.id()) return step(What::opened);
  if (record.name == kBreakerProbing.id()) return step(What::probing);
  if (record.name == kBreakerReopened.id()) return step(What::reopened);
  if (record.name == kBreakerOverdue.id()) return step(What::overdue);
  if (record.name == kBreakerClosed.id()) return step(What::closed);
  if (record.name == kBreakerForcedOpen.id()) return set(State::forced_open);
  if (record.name == kBreakerDisabled.id()) return set(State::disabled);
  if (record.name == kBreakerMetricsOnly.id()) return set(State::metrics_only);
  if (record.name == kBreakerReset.id()) return set(State::closed);
  const bool is_refused = record.name == kBreakerRefused.id();
  const bool is_first = record.name == kAttempted.id();
  const bool is_further = record.name == kHedged.id() || record.name == kRedirected.id();
  if ((!is_refused && !is_first && !is_further) || ages_.may_be_old(record)) return {};
  if (is_refused) return step(What::refused);
  Step sent{What::sent, on_behalf_of(record.node, record.as<CallAttempt>().target)};
  if (sent.breaker == nullptr) return {};
  // A hedge or a redirect is part of an attempt that was let through; only an endpoint's own breaker is asked again.
  const bool is_asked = sent.breaker->settings->lets_attempts &&
                        (is_first || sent.breaker->settings->per == CheckedBreaker::Per::endpoint);
  if (!is_asked) return {};
  sent.had_waited = is_first && waiting_.contains(attempt_of(record));
  return sent;
}

void BreakerFollower::apply(const Record& record, const Step& step) {
  if (record.kind == RecordKind::fault_began && record.as<records::Fault>().verb == kDriftVerb.id())
    clocks_are_right_ = false;
  if (!nodes_.position(record.node)) return;
  ages_.read(record);
  if (record.kind == RecordKind::crashed || RequestAges::is_change(record)) {
    std::erase_if(breakers_, [&](const auto& one) { return one.first.first == record.node; });
    std::erase_if(waiting_, [&](const auto& one) { return std::get<0>(one) == record.node; });
    unknown_.erase(record.node);
    if (const auto policies = kPoliciesSet.in(record); policies && (policies->change & kBreakerChanged) != 0)
      unknown_.insert(record.node);
  } else if (record.kind == RecordKind::paused) {
    for (auto& [key, breaker] : breakers_) breaker.was_paused |= key.first == record.node;
  } else if (record.kind == RecordKind::ordered) {
    if (record.name == kForceBreakerOpen.id()) set_by_order(record, State::forced_open);
    if (record.name == kDisableBreaker.id()) set_by_order(record, State::disabled);
    if (record.name == kMeasureOnly.id()) set_by_order(record, State::metrics_only);
    if (record.name == kResetBreaker.id()) set_by_order(record, State::closed);
  } else if (record.kind == RecordKind::event) {
    follow(record);
    if (step.breaker != nullptr) take(record, step);
  }
}

void BreakerFollower::follow(const Record& record) {
  const bool ends_wait = std::ranges::any_of(kWaitRefusals, [&](Name refusal) { return record.name == refusal.id(); });
  if (ends_wait || record.name == kThrottleRefused.id()) is_rejecting_ = true;
  if (record.name == kGaveUp.id() || record.name == kBreakerReleased.id()) is_rejecting_ = false;
  if (record.name == kQueued.id()) {
    waiting_.insert(attempt_of(record));
  } else if (record.name == ambassador::kEndpointAdded.id() || record.name == ambassador::kEndpointRemoved.id() ||
             record.name == kHostListed.id() || record.name == kHostUnlisted.id()) {
    forget_own(record.node, record.as<OfEndpoint>().endpoint);
  } else if (record.name == kBreakerHeard.id()) {
    if (Breaker* breaker = of_event(record)) hear(record, *breaker);
  } else if (record.name == kBreakerReleased.id()) {
    if (Breaker* breaker = of_event(record)) ++breaker->permits_returned;
  } else if (ends_wait) {
    end_wait(attempt_of(record));
  }
}

BreakerFollower::Attempt BreakerFollower::attempt_of(const Record& record) {
  const auto attempt = record.as<CallAttempt>();
  return {record.node, attempt.client, attempt.operation, attempt.attempt};
}

void BreakerFollower::end_wait(const Attempt& attempt) {
  if (const auto one = waiting_.find(attempt); one != waiting_.end()) waiting_.erase(one);
}

void BreakerFollower::forget_own(NodeId node, NodeId endpoint) {
  const auto known = breakers_.find({node, endpoint});
  if (known != breakers_.end() && known->second.settings->per == CheckedBreaker::Per::endpoint) breakers_.erase(known);
}

void BreakerFollower::hear(const Record& record, Breaker& breaker) {
  ++breaker.heard;
  // A breaker may count an attempt that a gate further in rejects, although it was not sent.
  if (std::exchange(is_rejecting_, false)) ++breaker.sent;
  breaker.was_paused = false;
  if (breaker.state == State::forced_open || breaker.state == State::disabled) return;
  const CheckedBreaker& settings = *breaker.settings;
  const BreakerHeard call = kBreakerHeard.of(record);
  const std::int64_t now = call.clock.nanoseconds();
  const bool is_slow = settings.judges_calls && call.duration > settings.slow_call;
  breaker.window.push_back({now, call.is_error, is_slow});
  // No window looks further back.
  const auto most = static_cast<std::size_t>(std::max(settings.window_calls, settings.half_open_calls));
  if (!settings.window_time && breaker.window.size() > 2 * most)
    breaker.window.erase(breaker.window.begin(), breaker.window.end() - static_cast<std::ptrdiff_t>(most));
  constexpr std::size_t kTidiedAt = 4096;
  if (settings.window_time && breaker.window.size() % kTidiedAt == 0)
    std::erase_if(breaker.window, [&](const Heard& one) { return one.at < now - settings.window_time->nanoseconds(); });
}

void BreakerFollower::take(const Record& record, const Step& step) {
  Breaker& breaker = *step.breaker;
  switch (step.what) {
    case What::sent:
      ++breaker.sent;
      if (!step.had_waited) ++breaker.permits_taken;
      if (step.had_waited) end_wait(attempt_of(record));
      break;
    case What::opened:
    case What::reopened:
    case What::overdue: breaker.state = State::open; break;
    case What::probing:
      breaker.state = State::half_open;
      breaker.permits_taken = breaker.permits_returned = 0;
      if (!breaker.settings->judges_calls) break;
      breaker.window.clear();
      breaker.counts_probes = true;
      break;
    case What::closed: set(breaker, State::closed); break;
    default: break;
  }
}

void BreakerFollower::set(Breaker& breaker, State state) {
  breaker.state = state;
  breaker.window.clear();
  breaker.counts_probes = false;
}

void BreakerFollower::set_by_order(const Record& record, State state) {
  const NodeId subject = record.as<records::Ordered>().subject;
  if (subject == kNoNode) return;
  const NodeId group = first_of_group_[index(subject)];
  for (std::uint32_t node = 0; node < first_of_group_.size(); ++node)
    if (first_of_group_[node] == group)
      if (Breaker* breaker = on_behalf_of(record.node, NodeId{node})) set(*breaker, state);
}

bool BreakerFollower::has_waiting(NodeId node) const {
  constexpr std::int64_t kLeast = std::numeric_limits<std::int64_t>::min();
  const auto next = waiting_.lower_bound({node, NodeId{0}, kLeast, kLeast});
  return next != waiting_.end() && std::get<0>(*next) == node;
}

std::optional<BreakerFollower::Counts> BreakerFollower::recount(const Breaker& breaker, const Record& record) const {
  constexpr std::int64_t kSecond = 1'000'000'000;
  const CheckedBreaker& settings = *breaker.settings;
  const bool by_time = settings.window_time && !breaker.counts_probes;
  if (!settings.judges_calls && (!clocks_are_right_ || breaker.was_paused)) return std::nullopt;
  // resilience4j counts whole seconds up to that of the latest call; Hystrix the whole window before the snapshot.
  const std::int64_t end = !settings.judges_calls   ? record.time.since_start().nanoseconds()
                           : breaker.window.empty() ? 0
                                                    : (breaker.window.back().at / kSecond + 1) * kSecond;
  const auto size = static_cast<std::size_t>(breaker.counts_probes ? settings.half_open_calls : settings.window_calls);
  Counts counts;
  for (std::size_t i = 0; i < breaker.window.size(); ++i) {
    const Heard& one = breaker.window[i];
    const bool is_within = by_time ? one.at < end && end - one.at <= settings.window_time->nanoseconds()
                                   : breaker.window.size() - i <= size;
    if (!is_within) continue;
    ++counts.calls;
    counts.failed += one.failed ? 1 : 0;
    counts.slow += one.slow ? 1 : 0;
  }
  return counts;
}

std::int64_t BreakerFollower::calls_min(const Breaker& breaker) {
  const CheckedBreaker& settings = *breaker.settings;
  if (breaker.counts_probes) return std::min(settings.calls_min, settings.half_open_calls);
  return settings.window_time ? settings.calls_min : std::min(settings.calls_min, settings.window_calls);
}

bool BreakerFollower::reaches_threshold(const CheckedBreaker& settings, const Counts& counts) {
  // In percents of single precision, as resilience4j has it.
  const auto reaches = [&](std::int64_t part, double threshold) {
    return static_cast<float>(part) * 100.0F / static_cast<float>(counts.calls) >=
           static_cast<float>(threshold * 100.0);
  };
  return reaches(counts.failed, settings.failure_rate) ||
         (settings.judges_calls && reaches(counts.slow, settings.slow_rate));
}

std::string BreakerFollower::name(const Record& record) const {
  const auto position = nodes_.position(record.node);
  return (position ? nodes_.name(*position) : std::string("a node")) + "'s breaker";
}

}  // namespace orrery
