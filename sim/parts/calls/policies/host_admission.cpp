#include "parts/calls/policies/host_admission.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/calls/policies/host_values.h"

namespace orrery {

namespace {

constexpr Parameter kHostAdmissionRows[] = {
    {"backups", ParameterType::section, "none", "",
     "Instances that get requests only when the others, the primaries, cannot take them. A call with backups has no "
     "panic mode"},
    {"backups.hosts", ParameterType::text, "none", "",
     "Names of the backup instances, such as backend-3 backend-4 (nginx and HAProxy: backup)"},
    {"backups.mode", ParameterType::choice, "overflow", "overflow|first|all",
     "When backups are used. With `overflow`, they take an attempt if every primary is unhealthy, full or excluded as "
     "already tried, as in nginx. With `first`, the first healthy backup takes over while no primary is healthy, as in "
     "HAProxy. With `all`, they all do (HAProxy: option allbackups)"},
    {"host_limit", ParameterType::section, "none", "",
     "Limit on the requests in flight to each instance. The load balancer skips an instance that is full",
     against(harms::kFailures, "none")},
    {"host_limit.requests", ParameterType::text, "100", "",
     "Maximum requests in flight to one instance, written like `weights`; 0 means no limit (nginx: max_conns; HAProxy: "
     "maxconn)"},
    {"host_limit.queue_timeout", ParameterType::duration, "0s", "0s..24h",
     "Longest time that an attempt waits for an instance with room. With 0s it fails at once, as if no instance were "
     "healthy (HAProxy: timeout queue)"},
    {"host_limit.requeue_every", ParameterType::integer, "1", "0..2147483647",
     "If only one instance is in use, every nth retry gives up its place there and joins the queue. The other retries "
     "keep their place; with 0, all do (HAProxy: the interval of option redispatch)"},
    {"slow_start", ParameterType::duration, "0s", "0s..24h",
     "Time over which an instance that becomes healthy again regains its full weight and host_limit, in steps of one "
     "second (HAProxy: slowstart)"},
};

std::string contradiction_of_backups(const ParameterValues& policies) {
  if (policies.word("backups.hosts") == "none") return "backups requires hosts, such as hosts: backend-3";
  if (const std::string error = host_values_error(policies.word("backups.hosts"), kHostFlags); !error.empty())
    return "backups.hosts: " + error;
  const bool sets_panic =
      policies.number("panic_threshold") > 0 && policies.text("panic_threshold") != panic_rows.front().default_text;
  return sets_panic ? "panic_threshold has no effect with backups: remove it" : "";
}

}  // namespace

constinit const PolicyRows host_admission_rows = kHostAdmissionRows;

std::string contradiction_of_host_admission(const ParameterValues& policies) {
  const std::string_view balance = policies.form("balance").name;
  const bool follows_slow_start = balance == "weighted-round-robin" || balance == "spaced-round-robin" ||
                                  balance == "least-connections" || balance == "ring-random";
  if (policies.duration("slow_start") > Duration() && !follows_slow_start)
    return "slow_start requires balance weighted-round-robin, spaced-round-robin, least-connections or ring-random";
  for (const std::string_view policy : {"backups", "host_limit"}) {
    if (!policies.has(policy)) continue;
    if (balance == "own" || balance == "leader" || balance == "pick-first")
      return fmt::format("{} requires a choice of instances, but balance {} uses only one", policy, balance);
    if (policies.has("breaker") && policies.word("breaker.per") == "endpoint")
      return fmt::format("{} cannot be combined with a breaker per endpoint: use outlier_detection or max_fails",
                         policy);
  }
  if (policies.has("host_limit"))
    if (const std::string error = host_values_error(policies.word("host_limit.requests"), kHostLimits); !error.empty())
      return "host_limit.requests: " + error;
  return policies.has("backups") ? contradiction_of_backups(policies) : "";
}

std::shared_ptr<const HostAdmissionSettings> HostAdmissionSettings::of(const ParameterValues& policies) {
  const Duration slow_start = policies.duration("slow_start"), step = HostAdmission::kSlowStartStep;
  const bool tracks_all_retries = !policies.has("retry") || policies.boolean("retry.keeps_place");
  if (!policies.has("backups") && !policies.has("host_limit") && slow_start == Duration() && tracks_all_retries)
    return nullptr;
  auto settings = std::make_shared<HostAdmissionSettings>();
  settings->slow_start_steps = (slow_start + step - Duration::nanoseconds(1)) / step;
  if (policies.has("backups")) {
    settings->backups = host_values(policies.word("backups.hosts"), kHostFlags);
    if (policies.word("backups.mode") == "first") settings->backup_mode = BackupMode::first;
    if (policies.word("backups.mode") == "all") settings->backup_mode = BackupMode::all;
  }
  if (policies.has("host_limit")) {
    settings->limits = host_values(policies.word("host_limit.requests"), kHostLimits);
    settings->queue_timeout = policies.duration("host_limit.queue_timeout");
    settings->requeue_every = policies.integer("host_limit.requeue_every");
  }
  const std::string_view balance = policies.form("balance").name;
  settings->queues_in_order = balance == "spaced-round-robin" && policies.word("retry.previous_hosts") != "exclude";
  settings->queues_at_backup = settings->backup_mode == BackupMode::first && balance != "ring-random";
  settings->tracks_all_retries = tracks_all_retries;
  return settings;
}

HostAdmission::HostAdmission(const HostAdmissionSettings& settings, HostSet& hosts, std::size_t count)
    : settings_(settings), hosts_(hosts) {
  for (std::size_t position = 0; position < count; ++position)
    states_.push_back({host_value_at(settings.limits, position), host_value_at(settings.backups, position) != 0});
}

void HostAdmission::on_return(HostId removed) {
  states_.push_back({states_[index(removed)].limit, is_backup(removed), false, false});
}

void HostAdmission::update(Instant now) {
  if (version_ == hosts_.version() && now < next_step_) return;
  next_step_ = Instant::max();
  hosts_.set_standby(idle_backups());
  for (const HostId host : hosts_.members()) {
    State& state = states_[index(host)];
    const bool was_healthy = std::exchange(state.is_healthy, hosts_.health(host) == HostHealth::healthy);
    const bool was_eligible = std::exchange(state.is_eligible, hosts_.is_eligible(host));
    if (state.is_healthy && !was_healthy && settings_.slow_start_steps > 0) state.slow_start_began = now;
    if (state.is_eligible && ((!was_eligible && !was_healthy) || is_starting(host))) offer_queue_to(host);
    if (state.slow_start_began) advance_slow_start(host, *state.slow_start_began, now);
  }
  version_ = hosts_.version();
}

HostIds HostAdmission::idle_backups() const {
  using enum HostAdmissionSettings::BackupMode;
  if (settings_.backup_mode == overflow) return {};
  HostIds backups;
  for (const HostId host : hosts_.members())
    if (is_backup(host) && hosts_.health(host) == HostHealth::healthy) backups.insert(host);
  const bool has_primary = std::ssize(backups) < hosts_.healthy_count();
  if (has_primary || backups.empty()) return backups;
  backups.erase(backups.begin(), settings_.backup_mode == all ? backups.end() : backups.begin() + 1);
  return backups;
}

void HostAdmission::advance_slow_start(HostId host, Instant began, Instant now) {
  State& state = states_[index(host)];
  const std::int64_t steps = settings_.slow_start_steps, done = std::min(steps, (now - began) / kSlowStartStep);
  state.limit_percent = 100 * done / steps;
  hosts_.set_weight_scale(host, std::min(kFullWeightScale, 1 + kFullWeightScale * done / steps));
  if (done == steps)
    state.slow_start_began.reset();
  else
    next_step_ = std::min(next_step_, began + kSlowStartStep * (done + 1));
}

bool HostAdmission::is_full(HostId host, std::int64_t extra_requests) const {
  const State& state = states_[index(host)];
  return state.limit > 0 &&
         hosts_.assigned(host) + extra_requests >= std::max<std::int64_t>(1, state.limit * state.limit_percent / 100);
}

std::optional<HostId> HostAdmission::pick(Balancer& balancer, std::uint64_t key, RandomStream& random,
                                          const Retry& retry) const {
  if (must_queue()) return {};
  std::vector<HostId> candidates = hosts_.eligible_except(retry.excluded);
  if (balancer.skips_full_hosts()) std::erase_if(candidates, [&](HostId host) { return !has_room(host); });
  const auto backup = [&](HostId host) { return is_backup(host); };
  const auto avoided = [&](HostId host) { return std::ranges::count(retry.avoided, host) > 0; };
  // In nginx, a request that has reached the backups does not return to the primaries.
  if (std::ranges::any_of(retry.excluded, backup)) std::erase_if(candidates, std::not_fn(backup));
  if (!std::ranges::all_of(candidates, backup)) std::erase_if(candidates, backup);
  if (!std::ranges::all_of(candidates, avoided)) std::erase_if(candidates, avoided);
  if (candidates.empty()) return {};
  const HostId host = balancer.pick_except(key, hosts_, random, hosts_.eligible_except(candidates));
  return has_room(host) ? std::optional(host) : std::nullopt;
}

void HostAdmission::set_tracked(std::int64_t call, bool is_tracked) {
  if (is_tracked)
    untracked_.erase(call);
  else if (!settings_.tracks_all_retries)
    untracked_.insert(call);
}

void HostAdmission::on_untracked_end(HostId host) {
  ORRERY_CHECK(states_[index(host)].untracked > 0, "an untracked try that ends to have begun");
  --states_[index(host)].untracked;
  on_release(host);
}

// HAProxy's may_dequeue_tasks counts connections, so this is the one place where untracked tries matter.
void HostAdmission::on_release(HostId host) {
  if (!is_full(host, states_[index(host)].untracked)) offer_queue_to(host);
}

void HostAdmission::enqueue(std::uint32_t slot) {
  const HostList eligible = hosts_.eligible();
  const bool waits_for_backup =
      settings_.queues_at_backup && !must_queue() && !eligible.empty() && is_backup(eligible[0]);
  queue_.push_back({slot, waits_for_backup ? std::optional(eligible[0]) : std::nullopt});
  if (!waits_for_backup) ++waiting_for_any_;
}

bool HostAdmission::can_take(HostId host, const Waiter& waiter) const {
  if (waiter.backup && hosts_.is_member(*waiter.backup) && hosts_.health(*waiter.backup) == HostHealth::healthy)
    return host == waiter.backup;
  return hosts_.is_eligible(host);
}

void HostAdmission::remove_queued(std::uint32_t slot) {
  const auto found = std::ranges::find(queue_, slot, &Waiter::slot);
  ORRERY_CHECK(found != queue_.end(), "an attempt that leaves the queue to be in it");
  if (!found->backup) --waiting_for_any_;
  queue_.erase(found);
}

void HostAdmission::offer_queue_to(HostId host) {
  if (!queue_.empty()) taking_.insert(host);
}

std::optional<HostAdmission::Assignment> HostAdmission::dequeue(const std::function<bool(Assignment)>& is_allowed) {
  for (; !taking_.empty(); taking_.erase(taking_.begin())) {
    const HostId host = *taking_.begin();
    if (is_full(host)) continue;
    const auto oldest = std::ranges::find_if(
        queue_, [&](const Waiter& waiter) { return can_take(host, waiter) && is_allowed({waiter.slot, host}); });
    if (oldest == queue_.end()) continue;
    const Assignment assignment{oldest->slot, host};
    remove_queued(assignment.slot);
    return assignment;
  }
  return {};
}

}  // namespace orrery
