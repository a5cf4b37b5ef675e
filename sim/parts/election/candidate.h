// One instance's part in an election through a coordination service. A subclass implements a recipe.
//
//   candidate --registered--> follower --wins--> leader --renew deadline, lease lost, or fenced--> follower or
//   candidate
//
// Leadership is a belief. It ends by a timer, so a paused leader acts on it until that timer has been handled.
//
// A leader can leave a checkpoint in the coordinator for its successor. The write is unconditional: a deposed leader
// can move the checkpoint back, which repeats work but loses none.
#pragma once

#include <string>
#include <vector>

#include "parts/coordination/coordination_client.h"
#include "parts/election/candidate_events.h"
#include "parts/election/election_settings.h"

namespace orrery::election {

using Checkpoint = std::vector<std::int64_t>;

class Candidate : protected coordination::ClientOwner {
 public:
  virtual ~Candidate() = default;

  void start(Context& ctx);
  // False if the message or timer is not the candidate's.
  virtual bool on_message(Context& ctx, const Envelope& envelope) { return client_.on_message(ctx, envelope); }
  virtual bool on_timer(Context& ctx, TimerId timer);
  void on_reset(Context& ctx, NodeId peer) { client_.on_reset(ctx, peer); }

  // Leaves the election for good. If it releases the lease, the successor need not wait for it to expire.
  void resign(Context& ctx);
  bool has_left() const { return has_resigned_ && client_.is_idle(); }
  // A store has seen a higher token.
  void on_fenced(Context& ctx);

  const std::string& name() const { return name_; }  // of the election, which is that of the group
  std::int64_t token() const { return token_; }      // 0 unless it believes that it leads
  const Checkpoint& checkpoint() const { return checkpoint_; }
  // Does nothing unless it leads. One write is in flight at a time, and the next one covers all changes meanwhile.
  void save(Context& ctx, const Checkpoint& checkpoint);

 protected:
  // What a request was for.
  enum class Step : std::uint8_t { other, enqueue, list, watch, confirm, poll, acquire, renew, save };

  explicit Candidate(const ParameterValues& values);

  virtual void join(Context& ctx) = 0;
  virtual void leave(Context& ctx) = 0;
  // Sends the request with Step::save. By default it is an etcd Put.
  virtual void write_checkpoint(Context& ctx, std::string text);

  template <class Request>
  void send(Context& ctx, Step step, Request request) {
    client_.send(ctx, std::move(request), static_cast<std::uint64_t>(step));
  }
  // The lease was renewed by a request that was sent at `sent`, so it lasts at least until `sent` + lease duration.
  void extend(Context& ctx, Instant sent);
  // Does nothing if the renew deadline has passed, as it may have during a pause.
  void become_leader(Context& ctx, std::int64_t token);
  void step_down(Context& ctx, StepDownReason reason);
  // Leaves, and joins again at the end of the queue.
  void rejoin(Context& ctx);
  void load_checkpoint(const std::string& text);
  // The same from an etcd transaction whose last operation was read_checkpoint().
  void load_checkpoint(const etcd::Response& transaction);
  etcd::Get read_checkpoint() const { return {.range = {checkpoint_key()}}; }
  void on_saved(Context& ctx);

  const Settings& settings() const { return settings_; }
  coordination::Client& client() { return client_; }
  bool has_resigned() const { return has_resigned_; }

 private:
  std::string checkpoint_key() const { return name_ + ".checkpoint"; }
  void flush(Context& ctx);
  void record_lease(Context& ctx);
  void set_timers(Context& ctx);

  const ParameterValues values_;  // keeps the system graph alive
  const Settings settings_;
  coordination::Client client_;
  std::string name_;
  std::int64_t token_ = 0;
  Instant deadline_;  // the renew deadline
  TimerId deadline_timer_, expiry_timer_;
  Checkpoint checkpoint_;
  bool is_saving_ = false;
  bool has_unsaved_ = false;
  bool has_resigned_ = false;
};

}  // namespace orrery::election
