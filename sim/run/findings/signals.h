// The first stage, and the only one that reads the run. It fills the logs of faults, clues and harmed requests.
#pragma once

#include <deque>
#include <vector>

#include "base/core/sink.h"
#include "run/findings/availability.h"
#include "run/findings/backlogs.h"
#include "run/findings/call_history.h"
#include "run/findings/callbacks.h"
#include "run/findings/instances.h"
#include "run/findings/queued_checks.h"
#include "run/findings/requests.h"
#include "run/findings/strikes.h"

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
  bool wants_spans() const override { return true; }
  void on_start(const RunInfo& info) override { info_ = info; }
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

  const SystemGraph& system() const { return system_; }
  const RunInfo& info() const { return info_; }
  const FaultLog& faults() const { return faults_; }
  void mark_idle(std::string_view fault) { faults_.mark_idle(fault); }
  // For a network that loses messages without a fault.
  void impair_from_start() {
    for (Client& client : clients_) client.log.is_impaired = true;
  }
  const ClueLog& clues() const { return clues_; }
  const BacklogLog& backlogs() const { return backlogs_; }
  const InstanceLog& instances() const { return instances_; }
  const AvailabilityLog& availability() const { return availability_; }
  const std::deque<Client>& clients() const { return clients_; }

 private:
  struct OpenRequest {
    std::int64_t number = 0;  // as in Case
    bool is_degraded = false;
  };

  void follow_fault(const Record& record, const RecordBatch& batch);
  void follow_held_message(const Record& delivered);
  void follow_stop(const Record& record);
  void follow_return(const Record& record);
  void follow_queue(const Record& record);
  void follow_event(const Record& record, const RecordBatch& batch);
  void follow_failed_check(const Record& record, const RecordBatch& batch);
  void follow_clue(const Record& record, const Clue* clue);
  void follow_span(const SpanNode& span);
  void follow_attempt(const SpanNode& attempt);

  const SystemGraph& system_;
  std::span<const Fault> planned_;
  RunInfo info_;
  FaultLog faults_;
  ClueLog clues_;
  BacklogLog backlogs_;
  InstanceLog instances_{system_};
  AvailabilityLog availability_{system_};
  CallbackWatch callbacks_{system_};
  QueuedCheckWatch queued_checks_{system_};
  CallHistory history_{system_, planned_, faults_, instances_};
  Instant healed_;  // when the latest fault of the network ended
  std::deque<Client> clients_;
  std::vector<ClientLog*> logs_;     // by node; nullptr unless it is a client
  FlatTable<OpenRequest> requests_;  // by operation
};

}  // namespace orrery::findings
