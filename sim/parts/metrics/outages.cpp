#include "parts/metrics/outages.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/protocol/service_events.h"

namespace orrery {

namespace {

// A wait for a success is told once it is this many times the usual one. A reader would not notice a shorter wait.
constexpr std::int64_t kWaitFactor = 10;
constexpr Duration kWaitMin = Duration::milliseconds(300);
// A stall must also exceed the longest normal wait by this factor. With fewer samples, the tail is still unknown, and
// the second factor applies. With fewer than kEndsMin, the waits of the other groups count too.
constexpr std::int64_t kLongestFactor = 3, kUncertainFactor = 5, kTailSamplesMin = 100;
// At an error rate of 30%, so many failures in a row occur once in 15,000 operations.
constexpr std::int64_t kBackgroundRunMin = 8;
// The operations that ended within this span decide whether a group is served. Fewer than kEndsMin decide nothing.
constexpr Duration kRecentSpan = Duration::seconds(1);
constexpr std::int64_t kEndsMin = 10;
// Failures go on while their share exceeds this multiple of the usual share.
constexpr std::int64_t kShareFactor = 3;

}  // namespace

void Outages::RecentEnds::add(Instant now, bool is_answer) {
  const std::int64_t present = now.since_start() / (kRecentSpan / kParts);
  // Those in between are as empty as the present one.
  for (std::int64_t part = std::max(latest_, present - kParts) + 1; part <= present; ++part) {
    Ends& past = parts_[static_cast<std::size_t>(part % kParts)];
    sum_.answered -= past.answered;
    sum_.failed -= past.failed;
    past = {};
  }
  latest_ = present;
  for (Ends* ends : {&parts_[static_cast<std::size_t>(present % kParts)], &sum_})
    ++(is_answer ? ends->answered : ends->failed);
}

Outages::Outages(const std::vector<std::uint32_t>& groups, StoryClock clock)
    : groups_(groups), open_(groups.size()), clock_(clock) {
  followed_.resize(groups.empty() ? 0 : *std::max_element(groups.begin(), groups.end()) + 1);
}

// A few background errors in a row are chance.
bool Outages::is_failing(const Group& group) {
  return group.failed > group.background || group.failed >= kBackgroundRunMin;
}

// A group that is not failing waits only while it has an open operation, and a background error ends that wait.
Instant Outages::wait_begin(const Group& group) {
  const Instant since = group.since.value_or(Instant());
  return is_failing(group) ? since : std::max({since, group.failed_at, group.busy_since});
}

Duration Outages::patience(const Group& group) const {
  const Duration usual = std::max(kWaitMin, group.waited / std::max<std::int64_t>(1, group.waits) * kWaitFactor);
  if (is_failing(group)) return usual;
  if (group.calm.answered >= kTailSamplesMin) return std::max(usual, group.longest * kLongestFactor);
  Duration longest = group.longest * kUncertainFactor;
  if (group.calm.answered < kEndsMin)
    for (const Group& other : followed_) longest = std::max(longest, other.longest * kLongestFactor);
  return std::max(usual, longest);
}

// Without a fault or a failure, a long wait may be the system's normal speed.
Instant Outages::due(const Group& group) const {
  if (!group.since || (!is_failing(group) && !first_fault_)) return Instant::max();
  return std::max({wait_begin(group) + patience(group), group.failed_at, first_fault_.value_or(Instant())});
}

std::vector<Outages::Told> Outages::settle(Instant now) {
  std::vector<Told> told;
  if (!is_due(now)) return told;
  earliest_ = Instant::max();
  for (std::size_t i = 0; i < followed_.size(); ++i) {
    Group& group = followed_[i];
    if (!group.since || group.outage || (group.open.all == 0 && !is_failing(group))) continue;
    const Instant when = due(group);
    if (when > now) {
      earliest_ = std::min(earliest_, when);
      continue;
    }
    group.outage = Outage{wait_begin(group)};
    if (!first_fault_) group.calm.failed -= std::min(group.calm.failed, group.failed);
    if (is_failing(group)) group.outage->last_failure = group.failed_at;
    told.push_back({when, i, false, waits_text(group)});
  }
  std::stable_sort(told.begin(), told.end(), [](const Told& a, const Told& b) { return a.time < b.time; });
  return told;
}

std::string Outages::waits_text(const Group& group) const {
  const std::string since = clock_.text(wait_begin(group));
  if (!is_failing(group)) return fmt::format("is stalled: no response since {}", since);
  return fmt::format("has had no success since {}: {} operation{} failed", since, group.failed,
                     group.failed == 1 ? "" : "s");
}

std::optional<Outages::Told> Outages::follow(const Record& record) {
  if (record.kind == RecordKind::fault_began && !first_fault_) first_fault_ = earliest_ = record.time;
  if (!is_of_operation(record.kind) && record.kind != RecordKind::crashed) return std::nullopt;
  const std::size_t position = groups_[index(record.node)];
  Group& group = followed_[position];
  Open& own = open_[index(record.node)];
  std::optional<Told> told;
  if (record.kind == RecordKind::crashed) {
    group.open = {group.open.all - own.all, group.open.waiting - own.waiting};
    own = {};
    if (group.open.all == 0) group.since.reset();
  } else if (record.kind == RecordKind::invoked) {
    ++own.all;
    if (++group.open.all == 1) group.busy_since = record.time;
    last_operation_ = record.as<records::Invoked>().operation;
    if (!group.since) group.since = record.time;
  } else if (own.all > 0) {
    const std::int64_t operation = record.as<records::Completed>().operation;
    const bool has_waited = group.outage && operation <= group.outage->last_waiting && own.waiting > 0;
    for (Open* open : {&own, &group.open}) *open = {open->all - 1, open->waiting - (has_waited ? 1 : 0)};
    told = on_end(position, record);
  }
  if (group.since && !group.outage) earliest_ = std::min(earliest_, *group.since + kWaitMin);
  return told;
}

std::optional<Outages::Told> Outages::on_end(std::size_t position, const Record& record) {
  Group& group = followed_[position];
  const bool is_answer = record.kind == RecordKind::ok;
  group.ends.add(record.time, is_answer);
  if (is_answer) {
    end_wait(position, record.time);
  } else {
    ++group.failed;
    if (record.name == service::kErrorAnswered.id()) ++group.background;
    group.failed_at = record.time;
  }
  if (group.outage) {
    Ends& later = group.outage->later;
    ++(is_answer ? later.answered : later.failed);
    const auto is_unusual = [&](const Ends& ends) {
      return ends.failed >= ends.answered ||
             ends.failed * group.calm.answered >= kShareFactor * group.calm.failed * ends.answered;
    };
    if (record.name == service::kErrorAnswered.id()) {
      // A background error (run/background_errors.h) prolongs only an outage that consists of such errors.
      if ((later.answered == 0 && (group.outage->last_failure || is_failing(group))) ||
          (later.failed >= kEndsMin && is_unusual(later) && is_unusual(group.ends.sum())))
        group.outage->last_failure = record.time;
    } else if (!is_answer && is_unusual(later)) {
      group.outage->last_failure = record.time;
      later = {};
    }
  } else if (!first_fault_ && group.waits > 0) {
    ++(is_answer ? group.calm.answered : group.calm.failed);
  }
  if (const auto text = error_rate_text(group, record.time)) return Told{record.time, position, false, *text};
  const auto recovery = is_answer ? recovery_text(position, record.time) : std::nullopt;
  if (!recovery) return std::nullopt;
  group.outage.reset();
  return Told{record.time, position, true, *recovery};
}

void Outages::end_wait(std::size_t position, Instant now) {
  Group& group = followed_[position];
  if (!group.outage) {
    const Duration wait = group.since ? now - wait_begin(group) : Duration();
    if (group.waits > 0 && !is_failing(group) && !first_fault_) group.longest = std::max(group.longest, wait);
    group.waited += wait;
    ++group.waits;
  } else if (!group.outage->answered || now >= due(group)) {
    group.outage->answered = now;
    await_open(position);
  }
  group.failed = group.background = 0;
  group.since = group.open.all > 0 ? std::optional(now) : std::nullopt;
}

// The operations that are still open may yet fail.
void Outages::await_open(std::size_t position) {
  Group& group = followed_[position];
  group.outage->last_waiting = last_operation_;
  group.open.waiting = group.open.all;
  for (std::size_t node = 0; node < open_.size(); ++node)
    if (groups_[node] == position) open_[node].waiting = open_[node].all;
}

std::optional<std::string> Outages::error_rate_text(Group& group, Instant now) {
  const Ends ends = group.ends.sum();
  // Whether half of them failed may go to and fro; that less than a third did says that it is over.
  const bool fails = ends.all() >= kEndsMin && ends.failed >= ends.answered;
  if (ends.all() < kEndsMin || ends.failed * 3 < ends.all()) group.failing_since.reset();
  if (!fails) return std::nullopt;
  if (!group.failing_since) group.failing_since = now;
  const Instant since = group.outage ? group.outage->answered.value_or(now) : Instant();
  if (group.failed_at - std::max(*group.failing_since, since) < kRecentSpan / 2) return std::nullopt;
  if (!group.outage) group.outage = Outage{.begin = now, .last_failure = group.failed_at};
  if (std::exchange(group.outage->is_told_to_fail, true)) return std::nullopt;
  return fmt::format("sees a high error rate: {} of {} operations failed in the last second", ends.failed, ends.all());
}

std::optional<std::string> Outages::recovery_text(std::size_t position, Instant now) {
  Group& group = followed_[position];
  if (!group.outage || group.open.waiting > 0) return std::nullopt;
  Outage& outage = *group.outage;
  if (!outage.last_failure) return fmt::format("recovers after {} of long waits", clock_.between(outage.begin, now));
  if (group.failing_since || outage.later.answered < kEndsMin || now - *outage.last_failure < kRecentSpan)
    return std::nullopt;
  // A failure can take longer than that span, so the operations that began in it must end too.
  if (std::exchange(outage.awaited_failure, outage.last_failure) != outage.last_failure) await_open(position);
  if (group.open.waiting > 0) return std::nullopt;
  return fmt::format("has recovered: the failures ended at {}", clock_.text(*outage.last_failure));
}

}  // namespace orrery
