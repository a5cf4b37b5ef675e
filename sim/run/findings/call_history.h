// What a span could meet at each time: long queues, faults in its way, and policies that react to earlier failures.
#pragma once

#include <map>
#include <span>
#include <vector>

#include "base/core/span.h"
#include "parts/calls/endpoint_history.h"
#include "run/findings/changes.h"
#include "run/findings/evidence.h"
#include "run/findings/instances.h"
#include "run/findings/strikes.h"

namespace orrery::findings {

class CallHistory {
 public:
  CallHistory(const SystemGraph& system, std::span<const Fault> planned, const FaultLog& faults,
              const InstanceLog& instances)
      : system_(system), planned_(planned), faults_(faults), instances_(instances) {}

  // These follow the run in the order of its times.
  void on_faults_changed(Instant time);
  void on_queue(NodeId node, const Clue* clue, std::int64_t length, Instant time);
  // Of a health check, or of the removal of an endpoint.
  void on_health(const Record& event) { endpoints_.follow(event); }
  void on_breaker_closed(NodeId caller, NodeId callee);
  void on_crash(const Record& crash);
  void on_failure(const Span& attempt, const Evidence& cause);
  void on_blocked(const Span& attempt);

  // A short queue has the length 0, because only the spans in it know its length.
  Queue queue_at(NodeId node, Instant time) const;
  // The latest call of the node that timed out during the same long queue.
  Trigger holder_at(NodeId node, Instant time) const;
  bool is_absent(NodeId node, Instant time) const { return faults_.absence(node, time, time) != nullptr; }
  // A node asks its replicas. To its caller, that is part of the node's own work.
  bool is_internal(const Span& attempt) const {
    return attempt.form == Span::Form::protocol && system_.group_of(attempt.node) == system_.group_of(attempt.peer);
  }
  // The faults that cut, slow or stop something.
  std::span<const Strike* const> obstacles_at(Instant time) const;
  // Why the caller's own policy has blocked an attempt.
  Evidence refusal_of(const Span& attempt) const;
  // The clue that stands for an event of the node, whose clue is `declared`.
  const Clue* refined(const Clue* declared, NodeId node, Instant time) const;

  const InstanceLog& instances() const { return instances_; }

 private:
  struct LongQueue {
    Instant since, until = Instant::max();
    std::shared_ptr<std::int64_t> peak;
    Trigger holder = {};
  };
  struct NodeQueue {
    const Clue* clue = nullptr;
    bool is_long = false;
    Changes<LongQueue> periods = {};
  };
  struct Rejection {
    const Clue* clue = nullptr;
    Trigger trigger;
    Instant since;  // when the caller began to reject calls

    bool operator==(const Rejection&) const = default;
  };
  // What a caller knows of a group, since its breaker last closed.
  struct Route {
    Trigger failure = {};  // the latest
    Instant rejecting = Instant::max();
    Changes<Rejection> rejections = {};
  };

  const LongQueue* long_queue_at(NodeId node, Instant time) const;
  bool has_background_errors(NodeId node, Instant time) const;
  bool has_removed_all(NodeId caller, Instant time) const;

  const SystemGraph& system_;
  std::span<const Fault> planned_;
  const FaultLog& faults_;
  const InstanceLog& instances_;
  std::vector<std::unique_ptr<NodeQueue>> queues_;  // by node
  Changes<std::vector<const Strike*>> obstacles_;
  std::size_t strikes_seen_ = 0;
  calls::EndpointHistory endpoints_;
  std::map<std::pair<NodeId, const GroupSpec*>, Route> routes_;
};

}  // namespace orrery::findings
