// Plants a bug in a node whose class has no suitable virtual function: the real node runs inside a wrapper that sees
// its inputs and, through a Context of its own, its outputs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <utility>

#include "base/core/node.h"

namespace orrery::planted {

// Forwards everything unchanged. A bug overrides a handler of Node, or a function of Context or Storage.
class WrappedNode : public Node, protected Context, protected Storage {
 public:
  explicit WrappedNode(std::unique_ptr<Node> real) : real_(std::move(real)) {}

  void on_start(Context& ctx) override { handle(ctx, &Node::on_start); }
  void on_restart(Context& ctx) override { handle(ctx, &Node::on_restart); }
  void on_message(Context& ctx, const Envelope& envelope) override { handle(ctx, &Node::on_message, envelope); }
  void on_timer(Context& ctx, TimerId timer) override { handle(ctx, &Node::on_timer, timer); }
  void on_synced(Context& ctx, SyncId id) override { handle(ctx, &Node::on_synced, id); }
  void on_work_done(Context& ctx, WorkId work, bool done) override { handle(ctx, &Node::on_work_done, work, done); }
  void on_order(Context& ctx, const Order& order) override { handle(ctx, &Node::on_order, order); }
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    handle(ctx, &Node::on_configure, changes);
  }
  void on_load_changed(Context& ctx, double before) override { handle(ctx, &Node::on_load_changed, before); }
  void on_stop(Context& ctx) override { handle(ctx, &Node::on_stop); }
  void on_reset(Context& ctx, NodeId peer) override { handle(ctx, &Node::on_reset, peer); }
  bool has_drained() const override { return real_->has_drained(); }
  bool audit(Context& ctx, Audit& audit) override { return real_->audit(ctx, audit); }

 protected:
  template <class Handler, class... Arguments>
  void handle(Context& ctx, Handler handler, const Arguments&... arguments) {
    ctx_ = &ctx;
    ((*real_).*handler)(static_cast<Context&>(*this), arguments...);
    after_handler(ctx);
  }
  virtual void after_handler(Context&) {}
  void replace(std::unique_ptr<Node> real) { real_ = std::move(real); }

  NodeId self() const override { return ctx_->self(); }
  Journal* journal() const override { return ctx_->journal(); }
  std::span<const NodeId> group(std::string_view name) const override { return ctx_->group(name); }
  std::span<const NodeId> peers() const override { return ctx_->peers(); }
  std::string_view zone(NodeId node) const override { return ctx_->zone(node); }
  Instant clock() const override { return ctx_->clock(); }
  Instant wall_clock() const override { return ctx_->wall_clock(); }
  TimerId set_timer(Name what, Duration after) override { return ctx_->set_timer(what, after); }
  TimerId set_work_timer(Name what, Duration time) override { return ctx_->set_work_timer(what, time); }
  void reset_timer(TimerId& timer, Name what, Duration after) override { ctx_->reset_timer(timer, what, after); }
  void cancel_timer(TimerId timer) override { ctx_->cancel_timer(timer); }
  RandomStream& random(Name purpose) override { return ctx_->random(purpose); }
  Storage& storage() override { return *this; }
  WorkId start(Work work, double amount) override { return ctx_->start(work, amount); }
  double service_slowness() const override { return ctx_->service_slowness(); }
  double outage() const override { return ctx_->outage(); }
  double load() const override { return ctx_->load(); }
  bool is_stopping() const override { return ctx_->is_stopping(); }
  ResetCause reset_cause() const override { return ctx_->reset_cause(); }
  void reject_order(std::string_view reason) override { ctx_->reject_order(reason); }
  void exit_with_error(Duration restart_after) override { ctx_->exit_with_error(restart_after); }
  void expose(const Field& field, std::int64_t value) override { ctx_->expose(field, value); }
  void record(Name event, NodeId peer, std::int64_t a, std::int64_t b, std::int64_t c) override {
    ctx_->record(event, peer, a, b, c);
  }
  std::int64_t invoke(Name operation, std::int64_t key, std::int64_t value) override {
    return ctx_->invoke(operation, key, value);
  }
  std::int64_t invoke_on(NodeId target, Name operation, std::int64_t key, std::int64_t value) override {
    return ctx_->invoke_on(target, operation, key, value);
  }
  void complete(std::int64_t operation, Outcome outcome, std::int64_t value, std::int64_t version) override {
    ctx_->complete(operation, outcome, value, version);
  }
  PayloadPool& payloads() override { return (ctx_->*&OpenContext::payloads)(); }
  void send_payload(NodeId to, Payload payload, Bytes size, Transport transport) override {
    (ctx_->*&OpenContext::send_payload)(to, std::move(payload), size, transport);
  }
  std::int64_t intern(Name value) override { return (ctx_->*&OpenContext::intern)(value); }

  std::size_t first(Name log) const override { return disk().first(log); }
  std::size_t length(Name log) const override { return disk().length(log); }
  void truncate(Name log, std::size_t to) override { disk().truncate(log, to); }
  void discard(Name log, std::size_t before) override { disk().discard(log, before); }
  SyncId sync() override { return disk().sync(); }
  const StoredValue& read_cell(NameId cell) const override { return (disk().*&OpenStorage::read_cell)(cell); }
  void write_cell(NameId cell, StoredValue value, Bytes size) override {
    (disk().*&OpenStorage::write_cell)(cell, std::move(value), size);
  }
  const StoredValue& read_entry(NameId log, std::size_t at) const override {
    return (disk().*&OpenStorage::read_entry)(log, at);
  }
  void append_entry(NameId log, StoredValue value, Bytes size) override {
    (disk().*&OpenStorage::append_entry)(log, std::move(value), size);
  }

 private:
  // These name protected functions, so that they can be called on another object.
  struct OpenContext : Context {
    using Context::intern, Context::payloads, Context::send_payload;
  };
  struct OpenStorage : Storage {
    using Storage::append_entry, Storage::read_cell, Storage::read_entry, Storage::write_cell;
  };

  Storage& disk() const { return ctx_->storage(); }

  std::unique_ptr<Node> real_;
  Context* ctx_ = nullptr;  // of the handler that is running
};

}  // namespace orrery::planted
