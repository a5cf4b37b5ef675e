// etcd's election recipe (clientv3/concurrency): campaign with a lease, and wait until no older key is left.
#pragma once

#include "parts/election/queued_candidate.h"

namespace orrery::election {

class EtcdCandidate : public QueuedCandidate {
 public:
  explicit EtcdCandidate(const ParameterValues& values) : QueuedCandidate(values) {}

 protected:
  void on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) override;
  void on_elected(Context& ctx, const etcd::Elected& elected) override;

 private:
  void enqueue(Context& ctx) override;
  void confirm(Context& ctx);

  std::string key_;
};

}  // namespace orrery::election
