// A running world: nodes on a SimGrid platform, joined by the fabric. From a configuration to a stream of Records.
// One World a process: SimGrid's engine can be made only once (run/launch.h forks).
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <type_traits>
#include <vector>

#include <tl/expected.hpp>

#include "base/core/life_cycle.h"
#include "base/core/network_spec.h"
#include "base/core/node.h"
#include "base/core/program_world.h"
#include "base/core/resource_spec.h"
#include "base/core/sink.h"
#include "base/core/witness.h"

namespace orrery {

// What a node's disk takes in when its kind does not say: a SATA solid-state disk.
inline constexpr double kDefaultDiskBandwidth = 500e6;

// What a message is taken to cost a node without a service time. Slowed by a factor, the node handles each message
// (factor - 1) times this much later.
inline constexpr Duration kNominalProcessingTime = Duration::milliseconds(1);

struct NodeConfig {
  std::string name, group, kind, host;               // as RunInfo::NodeInfo
  std::function<std::unique_ptr<Node>()> make = {};  // called at the start and at every restart
  Distribution disk_sync = {};                    // how long a sync takes, in seconds, beside the bytes that it writes
  double disk_bandwidth = kDefaultDiskBandwidth;  // of small writes, bytes per second
  bool has_service_time = true;  // it applies Context::service_slowness(); otherwise the engine delays its messages
  // After a late start or a restart, its service times are multiplied by a factor that falls linearly from this to 1.
  double cold_factor = 1;
  Duration cold_for = {};
  // When it gives up any silent stream, and one within its group, if that is before StreamSpec::reset_after.
  Duration reset_after = Duration::max(), peer_reset_after = Duration::max();
  bool has_fsync = true;
};

struct WorldConfig {
  std::uint64_t seed = 1;
  Duration run_for;
  PlatformSpec platform;
  StreamSpec stream;
  bool flow_messages = false;
  std::vector<RunInfo::FaultInfo> faults;  // told to the sinks
  std::vector<NodeConfig> nodes;           // NodeIds are positions in this list; groups are contiguous
};

// How a run ended. A user's mistake that only the world can see (a host that the platform lacks) is an error too.
struct RunEnd {
  Instant when;
  std::string error;      // empty: it reached its end
  NodeId node = kNoNode;  // that the error is about
};

class World : public ProgramWorld {
 public:
  // Throws nothing. A platform that SimGrid refuses gives its message; call it before anything else of the engine.
  static tl::expected<std::unique_ptr<World>, std::string> create(WorldConfig config);

  // Sinks get every Record of the run; they must outlive it. Before run().
  virtual void add_sink(Sink& sink) = 0;
  virtual void report_load(NodeId node, const LoadSample& sample) = 0;
  // Unlike a sink, the tap sees each Record at once, in the middle of its event. It may only call schedule().
  virtual void set_tap(std::function<void(const Record&)> tap) = 0;
  // It must outlive the run. Before run().
  virtual void set_witness(Witness& witness) = 0;
  // Calls Node::audit of a running node. After the run, a node that is down is first recovered from its disk, which
  // makes no Record. False if the node has no answer.
  virtual bool audit(NodeId node, Audit& audit) = 0;
  // Calls Node::report_lag, unless the node is down.
  virtual void report_lag(NodeId node, LagSurvey& survey) = 0;
  virtual bool is_disk_condemned(NodeId node) const = 0;
  // The messages that are on their way, or wait for a paused or slow addressee.
  virtual void for_each_message(const std::function<void(NodeId to, const Envelope&)>& visit) const = 0;
  // Before run().
  virtual void limit_connections(NodeId server, std::int64_t limit) = 0;
  // Gives the node processors and memory, from its next start. The first call for a node precedes run().
  virtual void set_resources(NodeId node, const ResourceSpec& spec) = 0;
  // The node runs in the process of `owner`, with that node's cores and limits. Before run().
  virtual void share_resources(NodeId node, NodeId owner) = 0;
  // Of the node's whole process; zero without set_resources().
  virtual ResourceUse resource_use(NodeId node) = 0;
  // Runs to the end: events at the instant `run_for` are included. Call once.
  virtual RunEnd run() = 0;
  // The limits of the network model that the run has depended on.
  virtual std::vector<std::string> caveats() const = 0;

  // For a supervisor. The first two precede run(), and their arguments must outlive it.
  virtual void supervise(NodeId node, SupervisedProcess& process) = 0;
  virtual void set_rollouts(RolloutControl* rollouts) = 0;
  // Replaces the values of NodeConfig.
  virtual void set_cold_start(NodeId node, double factor, Duration time) = 0;
  // Valid until the next call, or until a handler runs.
  virtual Context& context_of(NodeId node) = 0;
  // The Record that began the node's pause; kNoCause if it is not paused.
  virtual RecordId pause_of(NodeId node) = 0;
  // Not after now() if the node's CPU quota lets it run.
  virtual Instant throttled_until(NodeId node) const = 0;
  // These three set the cause of what the current event does next.
  virtual void set_cause(RecordId cause) = 0;
  template <class Fields>
  void record_event(NodeId node, const EventOf<Fields>& event, const std::type_identity_t<Fields>& fields = {}) {
    record_words(node, event, fields.words());
  }
  virtual void end_process(NodeId node, life_cycle::End how) = 0;

 private:
  virtual void record_words(NodeId node, Name event, const RecordWords& words) = 0;
};

}  // namespace orrery
