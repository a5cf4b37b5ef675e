// A lock for each key, local to one instance. Requests for a locked key wait in the order of their arrival.
#pragma once

#include <cstdint>
#include <list>
#include <optional>
#include <set>

#include "base/core/context.h"
#include "base/core/parameters.h"
#include "parts/protocol/service_call.h"

namespace orrery {

inline constexpr Parameter kLockParameter{
    "lock",
    ParameterType::section,
    "none",
    "",
    "Lock that an instance holds from the start of a request until its response. Other instances do not see it",
    against(harms::kWrong, "{ per: key }")};
inline constexpr Parameter kLockPerParameter{
    "lock.per", ParameterType::choice, "key", "key|instance",
    "What the lock covers. key: the request's key, such as an aggregate or a row; instance: all requests"};
inline constexpr Parameter kLockHoldersParameter{
    "lock.max_holders", ParameterType::integer, "none", "1..1000000",
    "Maximum number of keys that an instance has locked at once. If unset, there is no limit"};

class KeyLocks {
 public:
  // Without the setting `lock`, every request gets its lock at once.
  explicit KeyLocks(const ParameterValues& values);

  // False if the job must wait until next() gives it.
  bool acquire(const Context& ctx, std::int64_t job, std::int64_t key, const Origin& origin);
  void release(std::int64_t key) { held_.erase(is_per_key_ ? key : 0); }
  // After release(): a job that now has its lock.
  std::optional<std::int64_t> next(Context& ctx);

  bool is_used() const { return is_used_; }

 private:
  struct Waiting {
    std::int64_t job = 0, key = 0;
    Origin origin;
    Instant since;
    TraceContext wait;
  };

  bool try_lock(std::int64_t key);

  bool is_used_ = false, is_per_key_ = true;
  std::optional<std::int64_t> holders_max_;
  std::set<std::int64_t> held_;
  std::list<Waiting> waiting_;
};

}  // namespace orrery
