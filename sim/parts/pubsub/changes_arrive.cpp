#include "parts/pubsub/changes_arrive.h"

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

bool shares_messages(const ParameterValues& values) {
  return values.has("shares") && values.word("shares") == "messages";
}

bool loses_at_crashes(const EventPath& path, const CheckedGroup& consumer) {
  return (is_view(*consumer.kind) && consumer.values->word("projection.commit") == "before-view") ||
         std::ranges::any_of(path.stores,
                             [](const GroupSpec* group) { return !as_source(*group).is_atomic(group->values); });
}

bool can_fail_at_events(const ParameterValues& values) {
  const GroupSpec& group = spec_of(values);
  return !group.handlers.empty() || !values.calls().empty() || values.has(FailurePolicy::kPoisonKey.path) ||
         (values.has(FailurePolicy::kPoisonRate.path) && values.number(FailurePolicy::kPoisonRate.path) > 0);
}

std::string at_most_once_reason(const CheckedGroup& group) {
  for (const Risk& risk : group.kind->risks)
    if (risk.is_at_most_once && group.values->has(risk.setting) && group.values->text(risk.setting) == risk.value)
      return fmt::format("{} {} ({}: {})", group.name, risk.text, risk.setting, risk.value);
  return {};
}

std::string producer_names(const EventPath& path) {
  std::vector<std::string_view> names;
  for (const GroupSpec* group : path.stores) names.push_back(group->name);
  if (path.has_publishers) names.push_back(path.topics.back().broker->name);
  return fmt::format("{}", fmt::join(names, " and "));
}

}  // namespace

ChangesArrive::ChangesArrive(const CheckedGroup& group)
    : group_(group.name),
      effect_(effect_of(*group.kind)),
      path_(*group.values, group.nodes.size()),
      keeps_key_order_(!shares_messages(*group.values) &&
                       std::ranges::none_of(path_.carriers, shares_messages, &GroupSpec::values)),
      reads_log_(path_.topics.empty() && effect_ != ConsumerRole::Effect::relay &&
                 !shares_work(*group.kind, *group.values)),
      loses_at_crashes_(loses_at_crashes(path_, group)),
      can_fail_(effect_ == ConsumerRole::Effect::calls && can_fail_at_events(*group.values)),
      unpromised_(effect_ == ConsumerRole::Effect::calls ? at_most_once_reason(group) : ""),
      deployed_(Instant::start() +
                (effect_ == ConsumerRole::Effect::calls ? group.values->duration("begins_at") : Duration())),
      instances_(group.nodes),
      health_(path_, *group.values, group.nodes),
      behind_since_(group.nodes.size()) {}

std::string ChangesArrive::name() const {
  return effect_ == ConsumerRole::Effect::relay   ? "all-relayed"
         : effect_ == ConsumerRole::Effect::calls ? "all-handled"
                                                  : "all-projected";
}

std::string ChangesArrive::claim() const {
  if (effect_ == ConsumerRole::Effect::calls)
    return "Every committed change is eventually processed, dead-lettered, parked or skipped by its consumer";
  return effect_ == ConsumerRole::Effect::relay ? "Every committed change is eventually published to the topic"
                                                : "Every committed change is eventually applied to the read model";
}

void ChangesArrive::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    health_.follow(record);
    const bool is_event = record.kind == RecordKind::event;
    const auto instance = instances_.position(record.node);
    if (!instance) {
      is_relay_stuck_ = is_relay_stuck_ || (is_event && record.name == kPositionGone.id());
      continue;
    }
    latest_ = record;
    follow_work(record, *instance);
    has_met_poison_ = has_met_poison_ ||
                      (is_event && record.name == consuming::kWorkFailed.id() && effect_ == ConsumerRole::Effect::view);
    is_stuck_ = is_stuck_ || has_met_poison_ || (is_event && record.name == kPositionGone.id());
  }
}

void ChangesArrive::follow_work(const Record& record, std::size_t instance) {
  if (!is_traffic(record.kind)) active_ = record.time;
  open_calls_ += record.kind == RecordKind::invoked ? 1 : ends_operation(record.kind) ? -1 : 0;
  std::optional<Instant>& behind_since = behind_since_[instance];
  if (record.kind == RecordKind::restarted) behind_since.reset();
  if (record.kind != RecordKind::state) return;
  if (record.name == pubsub::kMembership.id()) {
    joining_.erase(record.node);
    if (record.as<records::State>().value == pubsub::kJoining.value()) joining_.insert(record.node);
  }
  const bool is_backlog = record.name == kBehind.name.id() || record.name == pubsub::kLag.name.id();
  knows_backlog_ = knows_backlog_ || is_backlog;
  if (is_backlog || record.name == pubsub::kHeld.name.id())
    behind_since =
        record.as<records::State>().value > 0 ? std::optional(behind_since.value_or(record.time)) : std::nullopt;
}

// What a store has lost or never had is no committed change.
bool ChangesArrive::concerns(const DataIncident& loss) const {
  if (loss.is_expected || loss.cause == LossCause::erased || loss.cause == LossCause::fallback ||
      loss.cause == LossCause::never_written || loss.cause == LossCause::letter_erased)
    return false;
  if (loss.place != group_) return !is_relay_stuck_;
  return loss.cause != LossCause::discarded || effect_ != ConsumerRole::Effect::calls;
}

std::string ChangesArrive::changes_text(std::int64_t count) const {
  return fmt::format("{} change{} of {}", count, count == 1 ? "" : "s", producer_names(path_));
}

bool ChangesArrive::is_catching_up() const {
  // A failed event may be waiting at the source, until the consumer has been idle for longer than a backoff.
  if (can_fail_ && !knows_backlog_ &&
      (open_calls_ > 0 || latest_.time - active_ <= health_.patience() + health_.backoff()))
    return true;
  return std::ranges::any_of(
      behind_since_, [&](const std::optional<Instant>& since) { return since && latest_.time - *since > kLongBehind; });
}

void ChangesArrive::read(const DataReport& report) {
  const auto account = std::ranges::find(report.accounts, group_, &DataAccount::group);
  const Instant end = latest_.time;
  if (account == report.accounts.end()) return;
  health_.allow_for(account->longest_delay);
  const bool is_judged = !loses_at_crashes_ || health_.state(end) == PathHealth::State::healthy;
  for (std::int64_t arrived = 0; arrived < account->kept; ++arrived) exercise();

  const Instant held_back = health_.held_back_since(end);
  const auto is_stalled = [&](Instant since) {
    return end - std::max(since, deployed_) > health_.patience() && since < held_back;
  };
  std::int64_t stalled = std::ranges::count_if(account->resting_since, is_stalled);
  std::int64_t lost = 0;
  for (const DataIncident& loss : account->losses) {
    if (!concerns(loss)) continue;
    if (!loss.is_chosen || (is_judged && has_met_poison_) ||
        (is_judged && keeps_key_order_ && (loss.is_overtaken || reads_log_)))
      lost += loss.count;
    else if (is_stalled(loss.resting_since))
      stalled += loss.count;
  }
  const PathHealth::State state =
      is_relay_stuck_ || is_catching_up() ? PathHealth::State::disturbed : health_.state(end);
  if (!is_judged) stalled = 0;
  if (is_stuck_ || state == PathHealth::State::healthy) lost += std::exchange(stalled, 0);
  if (is_judged && has_met_poison_ && account->losses.empty())
    lost = std::max<std::int64_t>({lost, account->set_aside, 1});
  if (lost > 0) {
    exercise();
    violate(latest_, fmt::format("{} never reached {}{}", changes_text(lost),
                                 effect_ == ConsumerRole::Effect::relay ? "the topic of " : "", group_));
  } else if (stalled > 0 && state == PathHealth::State::recovering && joining_.empty()) {
    doubt(latest_,
          fmt::format("{} did not move after the faults ended, but a timeout on the way may still be running; a "
                      "longer run decides whether they are lost",
                      changes_text(stalled)));
  }
}

}  // namespace orrery
