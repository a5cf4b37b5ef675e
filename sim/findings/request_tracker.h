// Collects the steps of each request. When a request ends, it goes to the log of its client.
#pragma once

#include <deque>
#include <map>
#include <vector>

#include "core/sink.h"
#include "core/slab.h"
#include "findings/background_calls.h"
#include "findings/instances.h"
#include "findings/requests.h"
#include "findings/strikes.h"

namespace orrery::findings {

class RequestTracker {
 public:
  RequestTracker(const SystemGraph& system, const RunInfo& info, FaultLog& faults, const InstanceLog& instances)
      : info_(info), faults_(faults), instances_(instances), background_(system) {}

  // Before the run, for each group in order. `client` is nullptr unless the group is a client.
  void add_group(const GroupSpec& group, ClientLog* client);

  void begin(const Record& invoked);
  void add_step(std::int64_t operation, const Step& step);
  void end(const Record& ended);
  // Ends the open requests of a node, or of all with kNoNode.
  void abandon(NodeId node, Instant time);

  // nullptr if the request is no longer followed.
  Request* find(std::int64_t operation);

 private:
  struct Sender {
    ClientLog* client = nullptr;
    NodeId only_target = kNoNode;  // if its group has one link, to a single node
  };

  // Tells the faults how long the request has waited since its last step, if that met an obstacle.
  void time_last_step(const Request& request, Instant now);
  void release(std::uint32_t slot);
  Evidence failure_of(const Request& request, const Record& ended) const;

  const RunInfo& info_;
  FaultLog& faults_;
  const InstanceLog& instances_;
  BackgroundCalls background_;
  std::vector<Sender> senders_;           // by node
  Slab<Request> requests_;                // a slot keeps the capacity of its steps, so a request allocates nothing
  FlatTable<std::uint32_t> slots_;        // by operation
  std::deque<std::uint32_t> stragglers_;  // the slots of ended requests whose calls may go on, the oldest first
  // The steps of a saga are operations of their own. The failure of one passes through its undos to the response.
  std::map<RecordId, Evidence> saga_failures_;  // by the recent event whose handler ended the step
  FlatTable<Evidence> undone_failures_;         // by the operation that this handler began
};

}  // namespace orrery::findings
