#include "parts/server/key_locks.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/ascii.h"
#include "base/text/words.h"
#include "parts/calls/spans.h"
#include "parts/kit/steps.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/timer_key.h"

namespace orrery {

namespace {

constexpr Name kLockTimer{"lock-timeout"};

std::vector<std::string_view> operations_listed(const ParameterValues& values, const Parameter& list) {
  if (values.word(list.path) == "none") return {};
  std::vector<std::string_view> names = parts_between(values.word(list.path), ",");
  for (std::string_view& name : names) name = ascii::trimmed(name);
  return names;
}

// A bulk insert locks as the write that it stands for.
bool is_listed(const std::vector<NameId>& list, const Operation& operation) {
  return std::ranges::count(list, (operation.what == kBulkInsert ? client_history::kPut : operation.what).id()) > 0;
}

}  // namespace

KeyLocks::KeyLocks(const ParameterValues& values) : is_used_(values.has("lock")) {
  if (!is_used_) return;
  is_per_key_ = values.word("lock.per") == "key";
  if (values.has("lock.max_holders")) keys_max_ = values.integer("lock.max_holders");
  if (values.has("lock.timeout")) timeout_ = values.duration("lock.timeout");
  for (const std::string_view name : operations_listed(values, kLockSharedParameter)) shared_.push_back(name_id(name));
  for (const std::string_view name : operations_listed(values, kLockExemptParameter)) exempt_.push_back(name_id(name));
}

std::string KeyLocks::contradiction(const ParameterValues& values, std::span<const Name> operations) {
  if (!values.has("lock")) return {};
  std::vector<std::string_view> known;
  for (const Name operation : operations) known.push_back(operation.text());
  if (values.handlers())
    for (const steps::Handler& handler : *values.handlers())
      if (std::ranges::count(known, handler.name.text()) == 0) known.push_back(handler.name.text());
  const bool takes_any = known.empty() || std::ranges::count(known, steps::kOther.text()) > 0;
  std::vector<std::string_view> seen;
  for (const Parameter* list : {&kLockSharedParameter, &kLockExemptParameter})
    for (const std::string_view name : operations_listed(values, *list)) {
      if (!takes_any && std::ranges::count(known, name) == 0)
        return fmt::format("{} names '{}', but the operations are {}", list->path, name, fmt::join(known, ", "));
      if (std::ranges::count(seen, name) > 0)
        return fmt::format("{} names '{}' a second time: list each operation once", list->path, name);
      seen.push_back(name);
    }
  return {};
}

bool KeyLocks::admits(const Lock& lock, bool is_shared) const {
  return lock.holders == 0 ? keys_held_ < keys_max_ : is_shared && lock.is_shared;
}

void KeyLocks::grant(Lock& lock, bool is_shared) {
  if (lock.holders++ == 0) ++keys_held_;
  lock.is_shared = is_shared;
}

void KeyLocks::erase_if_unused(std::int64_t key) {
  if (const Lock& lock = locks_.at(key); lock.holders == 0 && lock.queue.empty()) locks_.erase(key);
}

bool KeyLocks::lock_or_wait(Context& ctx, std::int64_t job, const Operation& operation, const Origin& origin) {
  if (is_listed(exempt_, operation)) return true;
  const bool is_shared = is_listed(shared_, operation);
  Lock& lock = locks_[key_of(operation)];
  if (lock.queue.empty() && admits(lock, is_shared)) {
    grant(lock, is_shared);
    return true;
  }
  const TimerId timer = timeout_ ? ctx.set_timer(kLockTimer, *timeout_) : TimerId{};
  if (timeout_) timers_[table_key(timer)] = key_of(operation);
  lock.queue.push_back(
      {job, ++arrivals_, is_shared, origin, ctx.clock(), spans::begin_wait(ctx, origin.trace, spans::kLock), timer});
  return false;
}

void KeyLocks::release(const Operation& operation) {
  if (!is_used_ || is_listed(exempt_, operation)) return;
  if (--locks_.at(key_of(operation)).holders == 0) --keys_held_;
  erase_if_unused(key_of(operation));
}

std::optional<std::int64_t> KeyLocks::next(Context& ctx) {
  Lock* oldest = nullptr;
  for (auto& [key, lock] : locks_)
    if (!lock.queue.empty() && admits(lock, lock.queue.front().is_shared) &&
        (oldest == nullptr || lock.queue.front().arrival < oldest->queue.front().arrival))
      oldest = &lock;
  if (oldest == nullptr) return std::nullopt;
  Waiting first = oldest->queue.front();
  oldest->queue.pop_front();
  grant(*oldest, first.is_shared);
  if (timeout_) {
    timers_.erase(table_key(first.timer));
    ctx.cancel_timer(first.timer);
  }
  spans::end(ctx, first.wait);
  ctx.record(service::kLockAwaited,
             {.operation = first.origin.operation, .wait = ctx.clock() - first.since, .client = first.origin.client});
  return first.job;
}

std::optional<std::int64_t> KeyLocks::time_out(Context& ctx, TimerId timer) {
  const auto due = timers_.extract(table_key(timer));
  if (due.empty()) return std::nullopt;
  std::list<Waiting>& queue = locks_.at(due.mapped()).queue;
  const auto found = std::ranges::find(queue, timer, &Waiting::timer);
  Waiting late = *found;
  queue.erase(found);
  erase_if_unused(due.mapped());
  spans::end(ctx, late.wait);
  spans::record_reason(ctx, service::kLockTimedOut, kNoNode, late.origin, (ctx.clock() - late.since).nanoseconds());
  return late.job;
}

}  // namespace orrery
