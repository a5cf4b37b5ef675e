// The first stage, and the only one that reads Records. It fills the logs of faults, clues and harmed requests.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <vector>

#include "core/sink.h"
#include "core/slab.h"
#include "findings/background_calls.h"
#include "findings/backlogs.h"
#include "findings/callbacks.h"
#include "findings/instances.h"
#include "findings/requests.h"
#include "findings/strikes.h"

namespace orrery::findings {

// The length of a step of RunFinding::profile, in whole seconds.
Duration profile_step(Duration run_for);

class Signals final : public Sink {
 public:
  struct Client {
    const GroupSpec* group;
    GroupSet component;
    ClientLog log;
  };

  Signals(const SystemGraph& system, std::span<const Fault> planned, Duration run_for);

  // Before the run; see InstanceLog.
  void supervise(const GroupSpec& group, const GroupSpec* application) { instances_.supervise(group, application); }

  bool wants_loads() const override { return true; }
  void on_start(const RunInfo& info) override { info_ = info; }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

  const SystemGraph& system() const { return system_; }
  const RunInfo& info() const { return info_; }
  const FaultLog& faults() const { return faults_; }
  const ClueLog& clues() const { return clues_; }
  const BacklogLog& backlogs() const { return backlogs_; }
  const InstanceLog& instances() const { return instances_; }
  const std::deque<Client>& clients() const { return clients_; }

 private:
  struct NodeState {
    ClientLog* client = nullptr;
    NodeId only_target = kNoNode;  // if its group has one link, to a single node
    bool has_error_rate = false;
    bool is_absent = false;
    Queue queue = {};
    Trigger holder = {};              // its latest call that timed out, while it has a queue
    std::set<NodeId> unhealthy = {};  // by its health checks
    Record unblocked = {};            // its latest calls::kThreadUnblocked
  };

  // What a caller knows of a target, since its breaker last closed.
  struct Distrust {
    Trigger failure = {};                // the latest
    Instant rejecting = Instant::max();  // when it began to reject calls
  };

  void follow_fault(const Record& record, const RecordBatch& batch);
  void follow_held_message(const Record& delivered);
  void follow_stop(const Record& record);
  void follow_return(const Record& record);
  void follow_queue(const Record& record);
  void follow_event(const Record& record);
  void follow_attempt(const Record& record);
  Step::Obstacle obstacle_of(const Record& attempt);
  void follow_clue(const Record& record, const Clue* clue);
  bool has_background_errors(NodeId node, Instant time) const;
  bool has_removed_all(const NodeState& caller, Instant time) const;
  // How the attempt ended that `next` retries or gives up.
  Step failure_before(const Record& next) const;
  void remember_failure(std::int64_t operation, Step failure);
  // Tells the faults how long the request has waited since its last step, if that met an obstacle.
  void time_last_step(const Request& request, Instant now);
  void add_step(std::int64_t operation, const Step& step);
  Request* find_request(std::int64_t operation);

  void begin_request(const Record& invoked);
  void end_request(const Record& ended);
  void release(std::uint32_t slot);
  Evidence failure_of(const Request& request, const Record& ended) const;
  // Ends the open requests of a node, or of all with kNoNode.
  void abandon_requests(NodeId node, Instant time);

  const SystemGraph& system_;
  std::span<const Fault> planned_;
  RunInfo info_;
  FaultLog faults_;
  ClueLog clues_;
  BacklogLog backlogs_;
  InstanceLog instances_{system_};
  CallbackWatch callbacks_{system_};
  BackgroundCalls background_{system_};
  std::vector<const Strike*> obstacles_;  // those that cut or slow, until an attempt finds that they have ended
  Instant healed_;                        // when the latest fault of the network ended
  std::deque<Client> clients_;
  std::vector<NodeState> nodes_;
  std::map<std::pair<NodeId, const GroupSpec*>, Distrust> distrust_;  // by caller and target, or any
  Slab<Request> requests_;                // a slot keeps the capacity of its steps, so a request allocates nothing
  FlatTable<std::uint32_t> slots_;        // by operation
  std::deque<std::uint32_t> stragglers_;  // the slots of ended requests whose calls may go on, the oldest first
  // The steps of a saga are operations of their own. The failure of one passes through its undos to the response.
  std::map<RecordId, Evidence> saga_failures_;  // by the recent event whose handler ended the step
  FlatTable<Evidence> undone_failures_;         // by the operation that this handler began
};

}  // namespace orrery::findings
