#include "parts/server/key_locks.h"

#include <algorithm>

#include "parts/calls/spans.h"
#include "parts/protocol/service_events.h"

namespace orrery {

KeyLocks::KeyLocks(const ParameterValues& values) : is_used_(values.has("lock")) {
  if (!is_used_) return;
  is_per_key_ = values.word("lock.per") == "key";
  if (values.has("lock.max_holders")) holders_max_ = values.integer("lock.max_holders");
}

bool KeyLocks::try_lock(std::int64_t key) {
  return (!holders_max_ || std::ssize(held_) < *holders_max_) && held_.insert(is_per_key_ ? key : 0).second;
}

bool KeyLocks::acquire(const Context& ctx, std::int64_t job, std::int64_t key, const Origin& origin) {
  if (!is_used_ || try_lock(key)) return true;
  waiting_.push_back({job, key, origin, ctx.clock(), spans::begin_wait(ctx, origin.trace, spans::kLock)});
  return false;
}

std::optional<std::int64_t> KeyLocks::next(Context& ctx) {
  const auto found = std::ranges::find_if(waiting_, [&](const Waiting& one) { return try_lock(one.key); });
  if (found == waiting_.end()) return std::nullopt;
  spans::end(ctx, found->wait);
  const Waiting first = *found;
  waiting_.erase(found);
  ctx.record(service::kLockAwaited, kNoNode, first.origin.operation, (ctx.clock() - first.since).nanoseconds(),
             index(first.origin.client));
  return first.job;
}

}  // namespace orrery
