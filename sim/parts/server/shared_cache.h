// A cache server in front of a store, shared by all its callers. It serves a read from memory, and calls the store on a
// miss. A write goes to the store, and then removes or replaces the entry. A crash empties it.
#pragma once

#include <map>
#include <vector>

#include "base/core/slab.h"
#include "parts/calls/caller_set.h"
#include "parts/kit/metric.h"
#include "parts/kit/node_kind.h"
#include "parts/server/server.h"
#include "parts/server/worker_pool.h"

namespace orrery {

struct CacheLookup {
  NodeId caller = kNoNode;
  OperationNumber operation = 0;
  std::int64_t key = 0;
  ORRERY_FIELDS(caller, operation, key, _);
};
inline constexpr EventOf<CacheLookup> kEntryFound{"entry_found", Tone::plain, Weight::detail,
                                                  "serves key {key} from the cache"};
inline constexpr EventOf<CacheLookup> kEntryMissing{"entry_missing", Tone::undecided, Weight::detail,
                                                    "does not have key {key} in the cache"};

class SharedCache final : public Node, private CallOwner {
 public:
  static NodeKind kind();

  explicit SharedCache(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_reset(Context& ctx, NodeId peer) override { callers_.on_reset(ctx, peer); }
  void on_order(Context& ctx, const Order& order) override { callers_.on_order(ctx, order); }
  void on_configure(Context& ctx, std::span<const ConfigurationChange> changes) override {
    callers_.configure(ctx, changes);
  }
  bool has_drained() const override { return server_.is_idle(); }
  bool audit(Context& ctx, Audit& audit) override;

 private:
  struct Request {
    NodeId from = kNoNode;
    ServiceCall call;
    std::vector<std::uint32_t> joined = {};  // requests that wait for the result of this miss
  };

  void look_up(Context& ctx, std::uint32_t slot);
  void on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) override;
  void take_up(Context& ctx);

  const ParameterValues values_;
  const bool coalesces_;
  const std::string on_write_;
  Server server_;
  WorkerPool pool_;
  CallerSet callers_;
  AnswerCache<Result> entries_;
  Slab<Request, 8> requests_;
  std::map<std::int64_t, std::uint32_t> loading_;  // by key, with `coalesce`
};

extern const MetricFamily cache_metrics;

}  // namespace orrery
