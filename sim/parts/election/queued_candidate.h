// What the recipes of etcd and ZooKeeper share. Each candidate opens a session and creates an entry that ends with it.
// The oldest entry leads, and the revision that created it is the fencing token.
//
// A leader that misses its renew deadline keeps its entry. If the session turns out to have survived, it leads again
// with the same token, as Curator's LeaderLatch does after a reconnect.
#pragma once

#include "parts/election/candidate.h"

namespace orrery::election {

class QueuedCandidate : public Candidate {
 protected:
  using Candidate::Candidate;

  // Creates the entry; the session is open.
  virtual void enqueue(Context& ctx) = 0;
  void on_queued(Context& ctx, std::int64_t revision);
  // The entry exists and is the oldest.
  void on_first(Context& ctx);

  std::int64_t revision() const { return revision_; }
  bool is_waiting() const { return revision_ != 0 && !is_first_; }

 private:
  void join(Context& ctx) override;
  void leave(Context& ctx) override;
  void on_session_opened(Context& ctx) override { enqueue(ctx); }
  void on_session_renewed(Context& ctx, Instant valid_until) override;
  void on_session_expired(Context& ctx) override;

  std::int64_t revision_ = 0;  // of the entry; 0: none
  bool is_first_ = false;
  bool has_session_ = false;  // granted or requested
};

}  // namespace orrery::election
