// An operator's orders that a shard passes on. They are repeated, also after a crash, until the directory has them on
// its disk.
#pragma once

#include <algorithm>
#include <vector>

#include "base/core/node.h"
#include "parts/sharding/sharding_messages.h"

namespace orrery::sharding {

class PendingOrders {
 public:
  void start(Context& ctx, NodeId directory) {
    directory_ = directory;
    if (const auto* kept = ctx.storage().read<std::vector<ShardOrder>>(kOrders)) orders_ = *kept;
    if (!orders_.empty()) timer_ = ctx.set_timer(kOrderAgain, Duration());
  }
  void pass_on(Context& ctx, const Order& order) {
    // The clock keeps the numbers rising over a crash.
    last_number_ = std::max(last_number_ + 1, ctx.clock().nanoseconds());
    orders_.push_back({order.what, order.peer, order.value, last_number_, orders_.empty() ? 0 : orders_.back().number});
    ctx.storage().write(kOrders, orders_, kOrdersSize);
    ctx.storage().sync();
    ctx.send(directory_, orders_.back());
    if (orders_.size() == 1) ctx.reset_timer(timer_, kOrderAgain, kPatience);
  }
  void on_kept(const OrdersKept& kept) {
    std::erase_if(orders_, [&](const ShardOrder& order) { return order.number <= kept.up_to; });
  }
  // False where the timer is another's.
  bool on_timer(Context& ctx, TimerId timer) {
    if (timer != timer_) return false;
    for (const ShardOrder& order : orders_) ctx.send(directory_, order);
    if (!orders_.empty()) timer_ = ctx.set_timer(kOrderAgain, kPatience);
    return true;
  }

 private:
  static constexpr Name kOrderAgain{"order_again"}, kOrders{"pending_orders"};
  static constexpr Bytes kOrdersSize = 24;
  static constexpr Duration kPatience = Duration::seconds(1);

  NodeId directory_ = kNoNode;
  std::vector<ShardOrder> orders_;
  std::int64_t last_number_ = 0;
  TimerId timer_;
};

}  // namespace orrery::sharding
