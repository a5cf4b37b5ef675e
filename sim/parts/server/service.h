// A service: workers that take requests from a queue, work on each for its service time, call further services where
// they need them, and answer.
//
//   arrived --free worker--> working --served--> calling --all answered--> answered ok
//      |  ^                     |                   |
//      |  | worker free         error               one not answered
//      v  |                     v                   v
//    waiting                  answered failed     answered failed
//      |
//      queue full, dropped by CoDel: answered rejected; too late: answered expired
//
// With `effects` each request that is carried out leaves an effect in the world, such as a charge; a Record tells of
// each. With `idempotent` the service remembers the keys of the effects that it has had, and has none twice: it answers
// a key that it knows without working for it. What it remembers is its own and is gone when it crashes.
// With `durable_idempotency` the keys are in a store outside the instances, and each is written atomically with its
// effect. As with Checkout.com's Cko-Idempotency-Key, only a success is remembered, by default for 24 hours.
// A caller that hangs up is not noticed: what has been begun is carried out.
//
// With `data` it is a store: what a request asks for is done to the data, which are on its disk before it answers, and
// others can follow its changes. Without `data`, the response carries the result of the call that holds the data.
//
// Calls after the commit, such as publishing (parts/kit/steps.h), follow a successful write and precede the response. If one
// fails, the response is an error although the write stands; a retry of the request then repeats only those calls.
//
// A handler's leading delays pass before the request queues, and its trailing ones just before the response leaves.
// During any other delay the request lends its worker, and then gets the next free one ahead of the queue.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/node.h"
#include "base/core/parameters.h"
#include "base/core/ring.h"
#include "base/core/slab.h"
#include "parts/calls/step_runner.h"
#include "parts/data/store_copy.h"
#include "parts/kit/roles.h"
#include "parts/server/key_locks.h"
#include "parts/server/server.h"
#include "parts/server/worker_pool.h"

namespace orrery {

class Service : public Node, private StepOwner {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;  // service_events.h and call_events.h say what each holds
  static const std::vector<std::string_view> orders;
  static std::vector<Name> answers(const ParameterValues& values);  // as of NodeKind
  static Routing routing(const ParameterValues& values);
  static std::unique_ptr<Node> make(const ParameterValues& values);
  // Empty where the values agree; otherwise what must hold between which.
  static std::string contradiction(const ParameterValues& values);

  explicit Service(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    steps_.callers().configure(ctx, changes);
  }
  void on_synced(Context& ctx, SyncId sync) override;
  bool has_drained() const override { return server_.is_idle(); }
  bool audit(Context& ctx, Audit& audit) override;

 protected:
  // A request that is not answered yet.
  struct Request {
    enum class Stage : std::uint8_t { handling, before_queue, undoing, before_response };

    NodeId from = kNoNode;
    ReturnAddress to;
    Origin origin;
    IdempotencyKey idempotency_key = 0;
    Operation operation;
    Result result;                      // of the data; where no call holds data, of the latest call
    Instant deadline = Instant::max();  // that travels on to its calls
    const steps::Handler* handler = nullptr;
    HandlerId announced = kNoHandler;
    Stage stage = Stage::handling;
    bool is_probe = false;  // `to` then has the number of the HealthProbe
    bool has_lock = false;
    bool has_failed = false;
    bool is_committed = false;  // it makes the calls after the commit
    bool is_full = true;
    bool has_effect = false;  // something that it needed was done, or may have been
    bool has_worker = false;
    std::optional<std::int64_t> position;  // of the change that it begins (Store::begin)
    StoredValue event;                     // the StoredEvent of its write, if that is to be published
  };

  const ParameterValues& values() const { return values_; }
  Request& request(std::uint32_t slot) { return requests_[slot]; }
  void answer(Context& ctx, std::uint32_t slot, AnswerStatus status);

  // A request was worked on, and all that it calls was well: it is answered now or later, from the data that there are.
  // A service without data answers at once.
  virtual void serve(Context& ctx, std::uint32_t slot);
  // A rule of a store, so that a broken one can be put in its place and the checkers be held against it.
  virtual bool may_be_told(SyncedDisk::Write write) const { return store_->is_durable(write); }

 private:
  // The keys of effects, the oldest first, each kept for a time.
  struct Memory {
    Duration keeps;
    std::deque<std::pair<Instant, IdempotencyKey>> order;
    FlatTable<bool> keys;
    bool knows(IdempotencyKey key, Instant now);
    void add(IdempotencyKey key, Instant now);
  };

  void on_call(Context& ctx, NodeId from, const ServiceCall& call);
  std::uint32_t add_request(NodeId from, const ServiceCall& call);
  void enqueue(Context& ctx, std::uint32_t slot);
  void serve_probe(Context& ctx, const ReceivedProbe& received);
  bool prepare_call(Context& ctx, std::uint64_t ticket, const steps::Step& step, CallRequest& made) override;
  void on_step_end(Context& ctx, std::uint64_t ticket, const steps::Step& step, const CallEnd& end) override;
  void on_step_error(Context& ctx, std::uint64_t ticket) override;
  void on_steps_end(Context& ctx, std::uint64_t ticket, CallsOutcome outcome) override;
  std::uint64_t begin_background(std::uint64_t ticket) override;
  void end_background(std::uint64_t ticket) override { requests_.release(static_cast<std::uint32_t>(ticket)); }

  // Gives work to every worker that is free, as long as there is any.
  void take_up(Context& ctx);
  void begin(Context& ctx, std::uint32_t slot);
  void on_served(Context& ctx, std::uint32_t slot);
  void work(Context& ctx, std::uint32_t slot);
  void grant_locks(Context& ctx);
  StepRunner::Job job_of(std::uint32_t slot) const;
  void will_publish(Context& ctx, const Request& request, const steps::Step& part);
  // False if the request has no calls to make after its commit.
  bool call_after_commit(Context& ctx, std::uint32_t slot);
  void finish(Context& ctx, std::uint32_t slot);
  // The keys, and the time by their clock. nullptr if there are none, or if partitions cut off their store.
  std::pair<Memory*, Instant> idempotency_keys(Context& ctx);
  void apply_effect(Context& ctx, Request& request);
  void answer_what_is_durable(Context& ctx);
  void respond(Context& ctx, std::uint32_t slot);
  void exchange_workers(Context& ctx);
  void free_worker(Request& request);
  static void tell_effect(Context& ctx, bool is_known, const Request& request);
  // Records an event that makes the request fail.
  static void blame(Context& ctx, Name event, const Request& request, std::int64_t detail = 0);
  void end_handler(Context& ctx);

  const ParameterValues values_;
  const double error_rate_;
  const double error_rate_min_;  // that of a new version also applies to the handlers that have their own
  const bool calls_by_key_;
  const bool holds_worker_;
  const bool has_effects_;
  const bool has_durable_keys_;
  const bool is_idempotent_;
  const bool is_audited_;
  const bool remembers_undo_;
  const std::span<const steps::Handler> handlers_;  // of `handles`
  const std::vector<steps::Handler> short_forms_;   // without `handles`; otherwise one, with no steps

  Server server_;
  WorkerPool pool_;
  KeyLocks locks_;
  Memory memory_;
  FlatTable<bool> is_undone_;     // by the idempotency key of an effect, with `remembers_undo`
  std::unique_ptr<Store> store_;  // with `data`
  std::vector<Name> operations_;  // that the store supports
  std::unique_ptr<StoreCopy> copy_;
  struct Unanswered {
    SyncedDisk::Write write;  // that it waits for
    std::uint32_t slot;
    AnswerStatus status;
  };
  Ring<Unanswered> unanswered_;
  StepRunner steps_;
  Slab<Request, 2> requests_;  // most instances of a large group hold one or two
  std::int64_t in_flight_ = 0;
};

}  // namespace orrery
