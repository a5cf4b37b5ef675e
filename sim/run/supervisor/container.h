// One process of a pod: its starts, probes, stops and restarts. It has several nodes if groups share it.
//
//   unstarted --> booting --start_time--> running --> ended --back-off--> booting
//
// The supervisor learns of a start or an exit only later (sync_clock.h). Until then, it reports what it knew before.
#pragma once

#include <list>
#include <vector>

#include "base/core/supervised_process.h"
#include "run/supervisor/deployment.h"
#include "run/supervisor/prober.h"
#include "run/supervisor/restart_backoff.h"
#include "run/supervisor/sync_clock.h"

namespace orrery::supervisor {

class Container final : public SupervisedProcess {
 public:
  Container(World& world, Pod& pod) : world_(world), pod_(pod), process_(world), machine_(world), sync_(world) {}
  // The first node decides how the process starts, stops and restarts.
  void add_node(Deployment& deployment, NodeId node);

  // For the pod.
  const deployment::Lifecycle& settings() const { return settings_; }
  bool is_alive() const { return state_ == State::booting || state_ == State::running; }
  bool has_started() const { return state_ == State::running && is_noticed_ && passes(deployment::ProbeType::startup); }
  bool is_ready() const { return is_ready_; }
  bool is_held() const { return !holders_.empty(); }
  // Before the run: the process is running and ready.
  void adopt();
  // Records the first phase of an adopted process.
  void announce();
  void create(int revision);
  // Starts the first process after `delay`. Later calls do nothing.
  void launch(Duration delay);
  void set_pod_ready(bool is_pod_ready);
  // Begins the stop for the removal of the pod. The signal waits for take_turn(), but at most for `grace`.
  void terminate(Duration grace);
  void take_turn();
  void vacate();
  // A fault has crashed `node`, a member of the pod. It holds this process down too.
  void fail_with(NodeId node, Duration machine_timeout);
  // Does nothing unless the node belongs to this process or holds it.
  void end_hold(NodeId node);

  // For its probers.
  bool is_noticed() const { return is_noticed_ && is_alive(); }
  // The prober has its first turn since the supervisor noticed the process.
  void on_first_turn(const Prober& prober);
  // Whether the node's kernel completes one more connection, which then waits in the listen queue of a paused process.
  bool accepts_connection(NodeId node, std::int64_t listen_queue);
  bool may_probe(deployment::ProbeType type) const;
  std::int64_t next_probe_number() { return ++probe_count_; }
  void on_verdict(Prober& prober, bool is_timeout);

  // SupervisedProcess
  std::span<const NodeId> nodes() const override { return nodes_; }
  std::vector<NodeId> pod_nodes() const override;
  bool is_vacant() const override;
  const EndpointList& endpoints(NodeId node) const override { return deployment_of(node).endpoints(); }
  void hold(NodeId node) override;
  void release(NodeId node) override;
  void end(NodeId node, life_cycle::End how, Duration grace) override;
  void set_start_listener(std::function<void(NodeId)> listener) override { on_start_ = std::move(listener); }
  void record_vacancy(NodeId node) override { deployment_of(node).set_phase(node, Phase::vacant, {}); }
  void on_down(NodeId node, life_cycle::End how) override;
  bool intercepts(Context& ctx, const Envelope& envelope) override;

 private:
  // due: it would have started for the first time, but a fault holds it.
  enum class State : std::uint8_t { unstarted, launching, due, booting, running, ended };
  enum class Stop : std::uint8_t { none, pre_stop, awaiting_turn, signalled };

  Deployment& deployment_of(NodeId node) const;
  void apply_settings(bool is_initial);
  void set_phase(Phase phase, Duration backoff = {});
  bool passes(deployment::ProbeType type) const;
  void start();
  void finish_start();
  void load_policies(NodeId node);
  void after_listing(std::function<void()> action);
  void request_sync();
  void sync();
  void update_readiness();
  void begin_stop(Duration grace);
  void signal(Duration grace);
  void finish(NodeId first, life_cycle::End how);
  void notice_exit();
  void restart_later();
  void lose_machine(Duration timeout);

  World& world_;
  Pod& pod_;
  std::vector<NodeId> nodes_;
  std::vector<Deployment*> deployments_;  // of each node
  deployment::Lifecycle settings_;
  std::list<Prober> probers_;
  RestartBackoff backoff_;
  Agenda process_;  // cleared when a process starts or ends
  Agenda machine_;  // cleared when a failed machine is back
  Agenda sync_;     // the requested synchronisation
  SyncClock clock_;
  RandomStream retry_draws_{0, 0};  // of the first node
  State state_ = State::unstarted;
  Stop stop_ = Stop::none;
  Instant stop_deadline_;
  bool is_ready_ = false;   // as last reported; a failed machine reports nothing
  bool is_noticed_ = true;  // the supervisor has seen the latest process
  bool has_failed_probe_ = false;
  bool is_machine_down_ = false;
  std::vector<NodeId> holders_;
  std::int64_t probe_count_ = 0;
  RecordId counted_pause_ = kNoCause;
  std::int64_t unaccepted_probes_ = 0;  // the tcp probes that have connected during that pause
  std::function<void(NodeId)> on_start_;
};

}  // namespace orrery::supervisor
