// The lease election of Kubernetes (client-go's leaderelection), on etcd without an API server in between. One record
// names the holder, who rewrites it every retry period. The others poll it, and take it over by compare-and-swap once
// they have seen it unchanged for a lease duration on their own clocks. Nothing expires in etcd. With
// `clock: wall`, they compare a timestamp that the holder writes beside the record with their wall clocks instead.
//
// Kubernetes has no fencing token; here it is the revision of the takeover. The renew deadline counts from the last
// successful renewal, whereas client-go counts from the attempt after it.
#pragma once

#include "parts/election/candidate.h"

namespace orrery::election {

class KubernetesCandidate : public Candidate {
 public:
  explicit KubernetesCandidate(const ParameterValues& values) : Candidate(values) {}

  bool on_timer(Context& ctx, TimerId timer) override;

 protected:
  void on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) override;

 private:
  void join(Context& ctx) override;
  void leave(Context& ctx) override;
  void poll(Context& ctx);
  void on_polled(Context& ctx, const std::vector<etcd::KeyValue>& keys);
  std::vector<etcd::TxnOperation> writes(Context& ctx, const std::string& holder) const;
  void write_if_holder(Context& ctx, Step step, const std::string& holder);
  void wait(Context& ctx);
  std::string key() const { return "/registry/leases/" + name(); }

  std::string identity_;  // differs after a restart
  etcd::Revision observed_ = 0;
  Instant observed_at_;
  Instant sent_;  // the latest takeover or renewal
  bool may_hold_ = false;
  bool is_held_by_other_ = false;  // at the latest poll
  TimerId retry_timer_;
};

}  // namespace orrery::election
