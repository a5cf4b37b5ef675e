// The relay's side of transactional outboxes: it takes one batch of unsent rows from each store at a time, and marks
// the batch as sent once the relay has published it.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "base/core/parameters.h"
#include "parts/data/outbox.h"

namespace orrery {

class OutboxPoller {
 public:
  // `values` are the relay's. Stores are numbered in the order of `stores`.
  OutboxPoller(const ParameterValues& values, std::span<const NodeId> stores, KeyShare keys);

  void poll(Context& ctx);
  // The number of the store, if this is the response that it waits for.
  std::optional<std::size_t> accept(NodeId from, const Unsent& unsent);
  // The store's batch is published.
  void mark_sent(Context& ctx, std::size_t store);
  bool on_timer(Context& ctx, TimerId timer);
  void on_reset(NodeId peer);

 private:
  struct Table {
    NodeId store = kNoNode;
    std::vector<std::int64_t> batch = {};  // the positions that were taken and are not marked yet
    std::optional<Instant> requested = {};
  };

  const Duration interval_;
  const Duration lock_;
  const std::int64_t batch_max_;
  const KeyShare keys_;
  std::vector<Table> tables_;
  TimerId timer_;
};

}  // namespace orrery
