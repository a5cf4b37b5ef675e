// A query router: commands go to the group that decides, queries to copies of its data, and where the copy that was
// asked does not have what the reader has seen before, it does what it is set to:
//   any       nothing: the reader gets what the copy has, whatever it asked for
//   wait      the copy waits for a while until it has it; then the primary is asked
//   another   each copy is asked once, then the primary
//   primary   the primary is asked
// What a reader has seen comes with its query (a client's `session`), so that the router keeps nothing.
#pragma once

#include <memory>
#include <vector>

#include "base/core/node.h"
#include "base/core/parameters.h"
#include "base/core/slab.h"
#include "parts/calls/caller_set.h"
#include "parts/server/server.h"

namespace orrery {

class QueryRouter final : public Node, private CallOwner {
 public:
  static const Parameters parameters;
  static const std::vector<DomainEvent> events;
  static const std::vector<Field> fields;
  static const std::vector<std::string_view> orders;
  static std::unique_ptr<Node> make(const ParameterValues& values) { return std::make_unique<QueryRouter>(values); }
  static std::string contradiction(const ParameterValues& values);

  explicit QueryRouter(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override;
  void on_order(Context& ctx, const Order& order) override;
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    callers_.configure(ctx, changes);
  }
  bool has_drained() const override { return server_.is_idle(); }
  bool audit(Context& ctx, Audit& audit) override;

 private:
  enum class WhenOld : std::uint8_t { any, wait, another, primary };
  struct Request {
    NodeId from = kNoNode;
    ReturnAddress to;
    CallRequest call;
    Instant deadline = Instant::max();
    std::size_t copies_left = 0;  // that may be asked yet
  };
  void on_call(Context& ctx, NodeId from, const ServiceCall& call);
  void ask(Context& ctx, std::uint32_t slot, std::size_t caller);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;

  const ParameterValues values_;
  const WhenOld when_old_;
  const bool asks_primary_;  // for everything
  const Duration patience_;
  Server server_;
  CallerSet callers_;
  const std::size_t primary_, copies_;  // of the callers
  Slab<Request, 8> requests_;
};

}  // namespace orrery
