#include "patterns/optimistic_locking/row_writer.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/data/journal.h"
#include "parts/data/key_value.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

constexpr Name kUpdate{"update"};

// Without retries: after a failure the writer must read again.
std::vector<Call> single_attempt(const Call& call) {
  return {{call.target,
           ParameterValues(call_policies, {{"timeout", call.policies.text("timeout")}, {"balance", "leader"}})}};
}

bool has_separate_rows(const GroupSpec* target) {
  return target == nullptr || target->kind->name == "service" || target->kind->name == "versioned-row";
}

}  // namespace

const Parameters RowWriter::parameters{};
const std::vector<DomainEvent> RowWriter::events = calls::events_with({client::kRetried});

std::unique_ptr<Node> RowWriter::make(const ParameterValues& values) { return std::make_unique<RowWriter>(values); }

std::string RowWriter::contradiction(const ParameterValues& values) {
  if (values.calls().size() != 1)
    return fmt::format("a row-writer calls one store, found {}: name it with calls: {{ GROUP: {{ timeout: ... }} }}",
                       values.calls().empty() ? "none" : fmt::format("{}", values.calls().size()));
  const ParameterValues& policies = values.calls().front().policies;
  for (const Parameter& row : call_policies) {
    const bool is_known = std::find(std::begin(kPolicies), std::end(kPolicies), row.path) != std::end(kPolicies);
    if (is_known || !policies.has(row.path) || policies.text(row.path) == row.default_text) continue;
    return fmt::format("a row-writer does not support '{}': its policies are retry and timeout", row.path);
  }
  return {};
}

std::string RowWriter::misfit(const GroupSpec& group) {
  const SystemGraph& system = system_of(group.values);
  const GroupSpec& target = *system.find(group.values.calls().front().target);
  const auto is_leaderless = [](const GroupSpec* store) {
    return replication_of(*store->kind) == StoreRole::Replication::leaderless;
  };
  if (!is_view(*target.kind) && std::ranges::none_of(stores_behind(target), is_leaderless)) return {};
  return fmt::format("calls: '{}' does not support conditional writes", target.name);
}

RowWriter::RowWriter(const ParameterValues& values)
    : target_(values.calls().front().target),
      policies_(values.calls().front().policies),
      has_separate_rows_(has_separate_rows(system_of(values).find(target_))),
      callers_(single_attempt(values.calls().front()), *this) {}

void RowWriter::on_start(Context& ctx) {
  callers_.start(ctx);
  store_ = ctx.group(target_).front();
  operation_ = ctx.invoke(kUpdate, 0, 0);
  begin_attempt(ctx);
}

void RowWriter::begin_attempt(Context& ctx) {
  ++attempt_;
  has_written_ = false;
  if (attempt_ > 1) ctx.record(client::kRetried, store_, operation_, attempt_);
  ask(ctx, {KeyValueStore::kGet});
}

void RowWriter::ask(Context& ctx, const Operation& operation) {
  const Origin origin = spans::origin_of(ctx, operation_, operation_ - 1);
  const std::int64_t number = 2 * attempt_ + (has_written_ ? 1 : 0);
  callers_[0].call(ctx, {origin, idempotency_key(idempotency_key(origin), number), operation}, 0);
}

void RowWriter::on_call_end(Context& ctx, std::uint64_t, const CallEnd& call) {
  if (!call.is_ok) {
    may_have_effect_ = may_have_effect_ || (has_written_ && call.may_have_effect);
    if (call.is_conflict() && attempt_ >= policies_.retry.attempts_max) journal(ctx).declined(ctx.self());
    return fail_attempt(ctx);
  }
  if (std::exchange(has_written_, true)) return end(ctx, Outcome::ok);
  ask(ctx, {.what = KeyValueStore::kPut, .value = operation_, .expected = call.result.version});
}

void RowWriter::on_timer(Context& ctx, TimerId timer) {
  if (timer == pause_) return begin_attempt(ctx);
  callers_.on_timer(ctx, timer);
}

void RowWriter::fail_attempt(Context& ctx) {
  if (attempt_ >= policies_.retry.attempts_max) {
    ctx.record(client::kGaveUp, store_, operation_, attempt_, may_have_effect_ ? 1 : 0);
    return end(ctx, may_have_effect_ ? Outcome::info : Outcome::failed);
  }
  pause_ = ctx.set_timer(client::kPause, backoff_.next(policies_.retry, ctx.random(client::kBackoffDraws)));
}

void RowWriter::end(Context& ctx, Outcome outcome) { ctx.complete(std::exchange(operation_, 0), outcome); }

}  // namespace orrery
