// ZooKeeper's election recipe: create an ephemeral sequential node, list the queue, and watch the next lower node. Its
// deletion may only mean that this neighbour has failed, so the candidate lists the queue again.
#pragma once

#include "parts/election/queued_candidate.h"

namespace orrery::election {

class ZooKeeperCandidate : public QueuedCandidate {
 public:
  explicit ZooKeeperCandidate(const ParameterValues& values) : QueuedCandidate(values) {}

 protected:
  void on_zookeeper_response(Context& ctx, std::uint64_t ticket, const zookeeper::Response& response) override;
  void on_zookeeper_event(Context& ctx, const zookeeper::WatchEvent& event) override;

 private:
  void enqueue(Context& ctx) override;
  void write_checkpoint(Context& ctx, std::string text) override;
  void list(Context& ctx);
  void on_listed(Context& ctx, const std::vector<std::string>& queue);
  std::string parent() const { return '/' + name(); }  // its data is the checkpoint

  std::string node_;  // its own, without the parent
};

}  // namespace orrery::election
