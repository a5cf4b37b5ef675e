#include "run/supervisor/container.h"

#include <algorithm>
#include <utility>

#include "base/core/log_holds.h"
#include "parts/deployment/deployment_events.h"
#include "parts/deployment/resource_settings.h"
#include "parts/deployment/rollout_settings.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/stretched.h"
#include "parts/server/probes.h"
#include "run/supervisor/pod.h"

namespace orrery::supervisor {

using deployment::ProbeType;
using life_cycle::End;

namespace {

constexpr Duration kLeastGrace = Duration::milliseconds(2'000);       // the kubelet's minimumGracePeriodInSeconds
constexpr Duration kEvictionDelay = Duration::milliseconds(300'000);  // a pod's toleration of an unreachable node
constexpr std::int64_t kSyncsPerRetry = 10;  // the kubelet's backOffPeriod, in periods of its listing

// A pod that is not replaced in place takes its disk with it. Of the kinds in such pods, only readers keep data there.
bool loses_disk_with_pod(Deployment& member) {
  const GroupSpec& group = member.group();
  return group.spares > 0 && group.kind->consumer && group.kind->uses.disk &&
         !deployment::is_stateful_set(member.leader().group().values);
}

}  // namespace

void Container::add_node(Deployment& deployment, NodeId node) {
  if (nodes_.empty()) retry_draws_ = RandomStream(world_.seed(), world_.node_name(node), "restarts");
  nodes_.push_back(node);
  deployments_.push_back(&deployment);
  world_.supervise(node, *this);
  if (loses_disk_with_pod(deployment)) dynamic_cast<LogHolds&>(world_).expect(node, LogHolds::kDiskLoss);
  if (node != nodes_.front()) world_.share_resources(node, nodes_.front());
  if (deployment.settings(node).is_supervised)
    world_.set_resources(node, deployment::resource_spec(deployment.values(node)));
}

Deployment& Container::deployment_of(NodeId node) const {
  return *deployments_[static_cast<std::size_t>(std::ranges::find(nodes_, node) - nodes_.begin())];
}

std::vector<NodeId> Container::pod_nodes() const { return pod_.nodes(); }
bool Container::is_vacant() const { return pod_.is_vacant(); }

// A new pod's periods count from its creation. An initial pod was created at an unknown time.
void Container::apply_settings(bool is_initial) {
  settings_ = deployments_.front()->settings(nodes_.front());
  backoff_ = RestartBackoff(settings_.backoff, settings_.max_backoff);
  const auto phase_of = [&](std::string_view clock) {
    return RandomStream(world_.seed(), "", clock).uniform_positive();
  };
  clock_ = SyncClock(settings_.sync_period, phase_of("listings"), phase_of("stamps"));
  for (const NodeId node : nodes_) {
    const ParameterValues& values = deployment_of(node).values(node);
    const deployment::Lifecycle own = deployment_of(node).settings(node);
    world_.set_cold_start(node, own.cold_factor, own.cold_for);
    if (own.is_supervised) world_.set_resources(node, deployment::resource_spec(values));
    const double offset =
        is_initial ? RandomStream(world_.seed(), world_.node_name(node), "probes").uniform_positive() : 1;
    for (const deployment::ProbeSettings& probe : own.probes)
      probers_.emplace_back(world_, *this, node, probe, stretched(probe.period, offset));
  }
}

void Container::adopt() {
  apply_settings(true);
  state_ = State::running;
  is_ready_ = true;
}

void Container::announce() {
  if (state_ == State::due)
    set_phase(Phase::pending);
  else
    set_phase(pod_.is_ready() ? Phase::ready : Phase::not_ready);
}

void Container::create(int revision) {
  for (const NodeId node : nodes_) deployment_of(node).renew(node, revision);
  set_phase(Phase::pending);
  apply_settings(false);
}

void Container::vacate() {
  probers_.clear();
  process_.clear();
  sync_.clear();
  state_ = State::unstarted;
  is_ready_ = false;
  for (const NodeId node : nodes_)
    if (loses_disk_with_pod(deployment_of(node))) world_.condemn_disk(node);
  set_phase(Phase::vacant);
}

// The Record of the first node is the cause of what follows.
void Container::set_phase(Phase phase, Duration backoff) {
  const RecordId cause = world_.current_event();
  for (std::size_t i = nodes_.size(); i-- > 0;) {
    world_.set_cause(cause);
    deployments_[i]->set_phase(nodes_[i], phase, backoff);
  }
}

void Container::set_pod_ready(bool is_pod_ready) {
  const bool is_ready = is_pod_ready && is_ready_;
  if (pod_.is_terminating()) {
    if (!is_ready)
      for (const NodeId node : nodes_) deployment_of(node).stop_serving(node);
    return;
  }
  if (is_ready != deployments_.front()->instance(nodes_.front()).is_ready())
    set_phase(is_ready ? Phase::ready : Phase::not_ready);
}

void Container::launch(Duration delay) {
  if (state_ != State::unstarted) return;
  state_ = State::launching;
  process_.after(delay, [this] {
    state_ = State::due;
    start();
  });
}

void Container::start() {
  if (is_held()) return;
  process_.clear();
  state_ = State::booting;
  has_failed_probe_ = is_noticed_ = false;
  set_phase(Phase::starting);
  for (Prober& prober : probers_) prober.on_process_started(clock_.stamp_error(world_.now()));
  process_.after(settings_.start_time, [this] { finish_start(); });
  is_ready_ = false;
  after_listing([this] {
    is_noticed_ = true;
    sync();
  });
  pod_.update();
}

// The listing begins a synchronisation, which covers a requested one.
void Container::after_listing(std::function<void()> action) {
  sync_.clear();
  const Duration delay = clock_.until_noticed(world_.now());
  delay == Duration() ? action() : process_.after(delay, std::move(action));
}

void Container::request_sync() {
  sync_.clear();
  const Duration delay = clock_.until_sync(world_.now());
  delay == Duration() ? sync() : sync_.after(delay, [this] { sync(); });
}

// The kubelet stores a probe's initial verdict only now. That counts as a change, except for liveness. So a process
// that fails its first readiness probe gets a second one at the next listing.
void Container::on_first_turn(const Prober& prober) {
  if (prober.settings().type != ProbeType::liveness && settings_.sync_period > Duration()) request_sync();
}

// Whenever the kubelet updates the status of a started container that is not ready, it probes at once.
void Container::sync() {
  clock_.note_sync(world_.now());
  for (Prober& prober : probers_)
    if (prober.settings().type == ProbeType::readiness && !prober.has_passed() && passes(ProbeType::startup))
      prober.trigger();
  update_readiness();
}

void Container::finish_start() {
  state_ = State::running;
  for (const NodeId node : nodes_) {
    world_.restart(node, !world_.is_disk_condemned(node));
    load_policies(node);
    if (on_start_) on_start_(node);
  }
  pod_.update();
}

void Container::load_policies(NodeId node) {
  const Deployment& own = deployment_of(node);
  if (own.policies(node).empty()) return;
  const RecordId cause = world_.current_event();
  world_.record_event(node, deployment::kPoliciesLoaded, {.revision = own.instance(node).revision});
  world_.configure(node, own.policies(node));
  world_.set_cause(cause);
}

bool Container::passes(ProbeType type) const {
  return std::ranges::all_of(probers_,
                             [&](const Prober& one) { return one.settings().type != type || one.has_passed(); });
}

bool Container::may_probe(ProbeType type) const {
  if (!is_noticed() || (stop_ != Stop::none && type != ProbeType::readiness)) return false;
  // The only question about a terminating pod is whether it still serves.
  if (pod_.is_terminating() && (!is_ready_ || stop_ == Stop::signalled)) return false;
  return type == ProbeType::startup || passes(ProbeType::startup);
}

// Each message that waits for a paused process counts as one connection. Linux queues one more than the backlog.
bool Container::accepts_connection(NodeId node, std::int64_t listen_queue) {
  const RecordId pause = world_.pause_of(node);
  if (pause == kNoCause) return true;
  if (std::exchange(counted_pause_, pause) != pause) unaccepted_probes_ = 0;
  std::int64_t waiting = unaccepted_probes_;
  world_.for_each_message([&](NodeId to, const Envelope&) { waiting += to == node ? 1 : 0; });
  if (waiting > listen_queue) return false;
  ++unaccepted_probes_;
  return true;
}

void Container::update_readiness() {
  is_ready_ = is_noticed() && passes(ProbeType::startup) && passes(ProbeType::readiness);
  pod_.update();
}

void Container::on_verdict(Prober& prober, bool is_timeout) {
  const deployment::ProbeSettings& probe = prober.settings();
  if (prober.has_passed() || probe.type == ProbeType::readiness) {
    update_readiness();
    return request_sync();
  }
  world_.record_event(prober.node(),
                      probe.type == ProbeType::liveness ? deployment::kLivenessFailed : deployment::kStartupFailed,
                      {.failures = probe.failure_threshold, .is_timeout = is_timeout});
  has_failed_probe_ = true;
  begin_stop(probe.grace.value_or(settings_.grace));
}

// A kind that serves no requests responds as soon as it handles a message.
bool Container::intercepts(Context& ctx, const Envelope& envelope) {
  if (const auto* report = envelope.as<HealthReport>()) {
    for (Prober& prober : probers_) prober.on_report(*report);
    return true;
  }
  const auto* probe = envelope.as<HealthProbe>();
  if (probe == nullptr) return false;
  for (Prober& prober : probers_) prober.on_arrival(*probe);
  if (deployment_of(ctx.self()).group().kind->server) return false;
  ReceivedProbe{ctx.self(), *probe}.report(ctx, admits_probe(ctx));
  return true;
}

void Container::terminate(Duration grace) {
  set_phase(Phase::terminating);
  is_ready_ = is_ready_ && is_alive();
  if (!is_alive()) return process_.clear();
  if (stop_ == Stop::none) return begin_stop(grace);
  process_.after(std::max(grace, kLeastGrace), [this] { finish(nodes_.front(), End::forced); });
}

// The grace period includes the pre-stop hook and the wait for other containers.
void Container::begin_stop(Duration grace) {
  stop_ = Stop::pre_stop;
  stop_deadline_ = world_.now() + grace;
  process_.after(std::min(settings_.pre_stop, grace), [this] {
    if (stop_ != Stop::pre_stop) return;
    stop_ = Stop::awaiting_turn;
    if (!pod_.is_terminating()) return take_turn();
    pod_.update();
  });
  process_.after(grace, [this] { take_turn(); });
}

void Container::take_turn() {
  if (stop_ == Stop::awaiting_turn) signal(std::max(stop_deadline_ - world_.now(), kLeastGrace));
}

void Container::signal(Duration grace) {
  stop_ = Stop::signalled;
  if (state_ == State::booting) return finish(nodes_.front(), End::stop);
  for (const NodeId node : nodes_) world_.shut_down(node, grace);
}

void Container::on_down(NodeId node, End how) {
  if (state_ != State::running) return;
  if (how == End::stop && std::ranges::any_of(nodes_, [&](NodeId other) { return world_.is_up(other); })) return;
  process_.after({}, [this, node, how] { finish(node, how); });
}

// Takes down the nodes that are still up, beginning with `first`.
void Container::finish(NodeId first, End how) {
  state_ = State::ended;
  stop_ = Stop::none;
  process_.clear();
  sync_.clear();
  for (Prober& prober : probers_) prober.on_process_ended();
  world_.end_process(first, how);
  const RecordId cause = world_.current_event();
  for (const NodeId node : nodes_) {
    if (!world_.is_up(node)) continue;
    world_.record_event(node, deployment::kSharedProcessEnded, {.origin = first});
    world_.end_process(node, how == End::crash ? how : End::kill);
    world_.set_cause(cause);
  }
  if (is_machine_down_) return;
  // The supervisor waits for an exit that it has asked for.
  if (has_failed_probe_ || pod_.is_terminating()) return notice_exit();
  after_listing([this] { notice_exit(); });
}

void Container::notice_exit() {
  if (is_machine_down_) return;
  is_ready_ = false;
  if (!pod_.is_terminating()) restart_later();
  pod_.update();
}

void Container::restart_later() {
  if (is_held()) return set_phase(Phase::not_ready);
  const Duration delay = RestartBackoff::until_successful_try(
      has_failed_probe_ ? backoff_.after_failed_probe(world_.now()) : backoff_.after_exit(world_.now()),
      std::min(settings_.sync_period * kSyncsPerRetry, settings_.backoff), retry_draws_);
  if (delay > Duration()) set_phase(Phase::backing_off, delay);
  process_.after(delay, [this] { start(); });
}

void Container::end(NodeId node, End how, Duration grace) {
  if (how == End::crash) lose_machine(settings_.machine_timeout);
  const RecordId fault = world_.current_event();
  if (!is_alive())
    world_.end_process(node, how);
  else if (how == End::stop)
    signal(grace);
  else
    finish(node, how);
  if (how == End::crash) pod_.fail_with(node, settings_.machine_timeout);
  world_.set_cause(fault);
}

void Container::fail_with(NodeId node, Duration machine_timeout) {
  hold(node);
  lose_machine(machine_timeout);
  if (!is_alive()) return world_.end_process(nodes_.front(), End::crash);
  world_.record_event(nodes_.front(), deployment::kMachineFailed, {.origin = node});
  finish(nodes_.front(), End::crash);
}

// The machine's own supervisor has failed with it, so only the control plane's timeout changes the readiness.
void Container::lose_machine(Duration timeout) {
  if (std::exchange(is_machine_down_, true) || is_vacant()) return;
  machine_.after(timeout, [this] {
    update_readiness();
    machine_.after(kEvictionDelay, [this] {
      if (!pod_.is_terminating()) pod_.remove();
    });
  });
}

void Container::hold(NodeId node) {
  if (std::ranges::count(holders_, node) == 0) holders_.push_back(node);
  if (pod_.is_announced() || is_vacant()) return;
  state_ = State::due;
  is_ready_ = false;
  for (const NodeId member : nodes_) world_.hold_back(member);
}

void Container::release(NodeId node) { pod_.release(node); }

void Container::end_hold(NodeId node) {
  if (std::ranges::count(nodes_, node) + std::ranges::count(holders_, node) == 0) return;
  if (stop_ == Stop::signalled && holders_ == std::vector{node}) end(node, End::forced, {});
  std::erase(holders_, node);
  if (is_held()) return;
  machine_.clear();
  is_machine_down_ = false;
  if (is_vacant()) {
    Deployment& own = *deployments_.front();
    return own.leader().notify(own.leader().group().nodes[own.position(nodes_.front())]);
  }
  if (pod_.is_terminating()) return pod_.update();
  if (state_ == State::due || state_ == State::ended) process_.after({}, [this] { start(); });
}

}  // namespace orrery::supervisor
