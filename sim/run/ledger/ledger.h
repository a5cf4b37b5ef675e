// One account of every acknowledged write (docs/repair/data.md). An entry is a client's operation. It is owed to each
// store that applies it or should have, and to each consumer downstream. Settled entries leave only counts. At the end,
// the audit asks the nodes about the rest.
#pragma once

#include "engine/world.h"
#include "run/ledger/background.h"
#include "run/ledger/book.h"
#include "run/ledger/deliveries.h"
#include "run/ledger/half_done.h"
#include "run/ledger/loops.h"
#include "run/ledger/refusals.h"
#include "run/ledger/sagas.h"
#include "run/ledger/side_effects.h"
#include "run/ledger/tracer.h"

namespace orrery::ledger {

class Ledger final : public Sink, private Witness, private Journal {
 public:
  // Both outlive the ledger. It observes the world from now on.
  Ledger(const SystemGraph& system, World& world);

  // Once, after the run.
  DataReport report();
  // After report().
  const LossTimes& loss_times() const { return book_.losses.times(); }
  // By client: the requests that the application has refused.
  const std::map<NodeId, std::int64_t>& declined() const { return refusals_.counts(); }

  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override {
    info_ = &info;
    tracer_.on_start(info);
  }
  void on_batch(const RecordBatch&) override {}

 private:
  Journal& journal() override { return *this; }
  void on_record(const Record& record) override;
  void on_restarted(NodeId node) override;

  void applied(NodeId store, const StoredEvent& event) override;
  void stamped(NodeId store, const Origin& origin, const Operation& operation, std::int64_t timestamp,
               bool is_confirmed) override;
  void abandoned(NodeId store, bool is_abandoned) override { book_.nodes[index(store)].is_abandoned = is_abandoned; }
  void called(NodeId target, const Origin& origin, IdempotencyKey key, const Operation& operation,
              bool is_fallback) override;
  void will_publish(NodeId service, const Origin& origin, std::optional<std::size_t> call) override;
  void will_write(NodeId target, const Origin& origin) override { tracer_.intended(target, origin); }
  void mirrors(NodeId node, const Mirroring& mirroring) override { tracer_.mirrored(node, mirroring); }
  void published(NodeId producer, const StoredEvent& message, NodeId broker, std::string_view topic) override;
  void forwarded(NodeId consumer, const StoredEvent& event, IdempotencyKey effect) override {
    loops_.forwarded(event, effect, tracer_.act(consumer));
  }
  void subscribed(NodeId reader, std::int32_t partition) override { deliveries_.subscribed(reader, partition); }
  void subscription_saved(NodeId reader, bool is_saved) override { deliveries_.subscription_saved(reader, is_saved); }
  void handled(NodeId node, const StoredEvent& event, Handling handling) override;
  bool is_owed(const Origin& origin) override;
  void refused(NodeId reader, const StoredEvent& event) override { tracer_.refused(reader, event); }
  void declined(NodeId /*client*/) override { refusals_.declined(); }
  void rebuilds(NodeId view, bool is_done) override { deliveries_.rebuilds(view, is_done); }
  void had_effect(NodeId service, const Origin& origin, IdempotencyKey key, bool is_promised_once) override;
  void saga_began(NodeId node, IdempotencyKey saga, const Origin& cause) override {
    tracer_.hindered(cause, {book_.topology.index_of(node), Anomaly::not_isolated});
    sagas_.began(book_, node, saga, cause, world_.now(), world_.current_event());
  }
  void saga_ended(NodeId node, IdempotencyKey saga, SagaEnd end) override {
    sagas_.ended(node, saga, end, world_.now(), world_.current_event());
  }
  void step_began(const StepOperation& step) override;
  void step_succeeded(const Origin& origin, bool is_duplicate) override;
  void step_failed(const FailedStep& step) override;
  bool wants_plans(NodeId node) const override { return book_.topology.of(node).has_several_effects; }
  HandlerId handler_began(const HandlerPlan& plan) override { return half_done_.began(plan, tracer_.act(plan.node)); }
  void call_done(HandlerId handler, std::int64_t position) override { half_done_.call_done(handler, position); }
  void handler_ended(NodeId node, HandlerId handler, bool has_succeeded) override {
    half_done_.ended(handler, has_succeeded, tracer_.act(node));
  }
  BackgroundId background_began(const HandlerPlan& plan, const steps::Step& step, BackgroundId parent) override {
    return background_.began(plan, step, parent);
  }
  void background_call_done(BackgroundId id, std::int64_t position) override { background_.call_done(id, position); }
  void background_ended(BackgroundId id) override {
    if (Entry* entry = book_.find(background_.ended(id))) settle_if_done(*entry);
  }

  // The server has confirmed the operation, so its store must apply it.
  void require_write(const Origin& origin, const GroupSpec& server, Name operation);
  void open(const Record& invoked);
  void close(const Record& outcome);
  void acknowledge(Entry& entry, RecordId record);
  void took_effect(NodeId node, const Origin& origin, IdempotencyKey key, std::optional<Application> place = {});
  // Of an acknowledged entry: counts its applications, once for each store.
  void count_applications(Entry& entry);
  void settle_if_done(Entry& entry);

  World& world_;
  const RunInfo* info_ = nullptr;
  Book book_;
  Tracer tracer_{book_, world_};
  Deliveries deliveries_{book_, tracer_, world_};
  SideEffects side_effects_;
  Sagas sagas_;
  HalfDone half_done_{book_};
  Background background_{book_, tracer_};
  Loops loops_{book_};
  Refusals refusals_;
  bool has_sagas_ = false;
};

}  // namespace orrery::ledger
