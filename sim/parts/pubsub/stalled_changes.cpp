#include "parts/pubsub/stalled_changes.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/events/failure_policy.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/handout_events.h"

namespace orrery {

using namespace cqrs;

namespace {

// A consumer that has known of unapplied changes for this long is working on them, or waits at a gap in the log.
constexpr Duration kLongBehind = Duration::seconds(1);

bool can_fail_at_events(const ParameterValues& values) {
  const GroupSpec& group = spec_of(values);
  return !group.handlers.empty() || !values.calls().empty() || values.has(FailurePolicy::kPoisonKey.path) ||
         (values.has(FailurePolicy::kPoisonRate.path) && values.number(FailurePolicy::kPoisonRate.path) > 0);
}

bool keeps_poison(const ParameterValues& view) {
  FailurePolicy policy;
  policy.exhausted = FailurePolicy::action_of(view.word("projection.on_failure"));
  return policy.keeps_event();
}

std::string producer_names(const EventPath& path) {
  std::vector<std::string_view> names;
  for (const GroupSpec* group : path.stores) names.push_back(group->name);
  if (path.has_publishers) names.push_back(path.topics.back().broker->name);
  return fmt::format("{}", fmt::join(names, " and "));
}

}  // namespace

StalledChanges::StalledChanges(const CheckedGroup& group)
    : group_(group.name),
      effect_(effect_of(*group.kind)),
      path_(*group.values, group.nodes.size()),
      can_fail_(effect_ == ConsumerRole::Effect::calls && can_fail_at_events(*group.values)),
      stops_at_poison_(is_view(*group.kind) && keeps_poison(*group.values)),
      deployed_(Instant::start() +
                (effect_ == ConsumerRole::Effect::calls ? group.values->duration("begins_at") : Duration())),
      instances_(group.nodes),
      health_(path_, *group.values, group.nodes),
      behind_since_(group.nodes.size()) {}

void StalledChanges::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    health_.follow(record);
    const auto instance = instances_.position(record.node);
    if (!instance) {
      is_relay_stuck_ = is_relay_stuck_ || kPositionGone.is(record);
      continue;
    }
    latest_ = record;
    follow_work(record, *instance);
    is_stuck_ = is_stuck_ || kPositionGone.is(record) || (stops_at_poison_ && consuming::kWorkFailed.is(record));
  }
}

void StalledChanges::follow_work(const Record& record, std::size_t instance) {
  if (!is_traffic(record.kind)) active_ = record.time;
  open_calls_ += record.kind == RecordKind::invoked ? 1 : ends_operation(record.kind) ? -1 : 0;
  std::optional<Instant>& behind_since = behind_since_[instance];
  if (record.kind == RecordKind::restarted) behind_since.reset();
  if (record.kind != RecordKind::state) return;
  if (record.name == pubsub::kMembership.id()) {
    joining_.erase(record.node);
    if (record.as<records::State>().value == pubsub::kJoining.value()) joining_[record.node] = record.time;
  }
  const bool is_backlog = record.name == kBehind.name.id() || record.name == pubsub::kLag.name.id();
  knows_backlog_ = knows_backlog_ || is_backlog;
  if (is_backlog || record.name == pubsub::kHeld.name.id())
    behind_since =
        record.as<records::State>().value > 0 ? std::optional(behind_since.value_or(record.time)) : std::nullopt;
}

std::string StalledChanges::changes_text(std::int64_t count) const {
  return fmt::format("{} change{} of {}", count, count == 1 ? "" : "s", producer_names(path_));
}

bool StalledChanges::is_catching_up() const {
  // A rebalance can wait for a member's next heartbeat, or for its timeout.
  for (const auto& [node, since] : joining_)
    if (latest_.time - since <= health_.patience() + health_.timeout()) return true;
  // A failed event may be waiting at the source, until the consumer has been idle for longer than a backoff.
  if (can_fail_ && !knows_backlog_ &&
      (open_calls_ > 0 || latest_.time - active_ <= health_.patience() + health_.backoff()))
    return true;
  return std::ranges::any_of(
      behind_since_, [&](const std::optional<Instant>& since) { return since && latest_.time - *since > kLongBehind; });
}

void StalledChanges::read(const DataReport& report) {
  const auto account = std::ranges::find(report.accounts, group_, &DataAccount::group);
  const Instant end = latest_.time;
  if (account == report.accounts.end()) return;
  health_.allow_for(account->longest_delay);

  const Instant held_back = health_.held_back_since(end);
  const auto is_stalled = [&](Instant since) {
    return is_stuck_ || (end - std::max(since, deployed_) > health_.patience() && since < held_back);
  };
  const std::int64_t stalled = std::ranges::count_if(account->resting_since, is_stalled);
  if (stalled == 0) return;
  const PathHealth::State state =
      is_relay_stuck_ || is_catching_up() ? PathHealth::State::disturbed : health_.state(end);
  if (is_stuck_ || state == PathHealth::State::healthy) {
    violate(latest_, fmt::format("{} never reached {}{}", changes_text(stalled),
                                 effect_ == ConsumerRole::Effect::relay ? "the topic of " : "", group_));
  } else if (state == PathHealth::State::recovering && joining_.empty()) {
    doubt(latest_,
          fmt::format("{} did not move after the faults ended, but a timeout on the way may still be running; a "
                      "longer run decides whether they are lost",
                      changes_text(stalled)));
  }
}

}  // namespace orrery
