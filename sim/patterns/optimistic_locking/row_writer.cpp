#include "patterns/optimistic_locking/row_writer.h"

#include <algorithm>

#include <fmt/format.h>

#include "services/clients/client_events.h"
#include "services/data/key_value.h"

namespace orrery {

namespace {

constexpr Name kUpdate{"update"};
constexpr std::string_view kPolicies[] = {"retry", "retry.max_attempts", "retry.backoff", "retry.jitter", "timeout"};

}  // namespace

const Parameters RowWriter::parameters{};
const std::vector<DomainEvent> RowWriter::events{client::kRetried, client::kGaveUp};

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

RowWriter::RowWriter(const ParameterValues& values)
    : target_(values.calls().front().target), policies_(values.calls().front().policies) {}

void RowWriter::on_start(Context& ctx) {
  store_ = ctx.group(target_).front();
  operation_ = ctx.invoke(kUpdate, 0, 0);
  begin_attempt(ctx);
}

void RowWriter::begin_attempt(Context& ctx) {
  ++attempt_;
  has_written_ = false;
  if (attempt_ > 1) ctx.record(client::kRetried, store_, operation_, attempt_);
  timeout_ = ctx.set_timer(client::kTimeout, policies_.timeout);
  ask(ctx, {KeyValueStore::kGet});
}

// The read of an attempt is its first call, the write its second: an answer to any other came too late.
void RowWriter::ask(Context& ctx, const Operation& operation) {
  const Origin origin{ctx.self(), operation_, operation_ - 1};
  const std::int64_t number = 2 * attempt_ + (has_written_ ? 1 : 0);
  ctx.send(store_, ServiceCall{.from = {number},
                               .origin = origin,
                               .idempotency_key = idempotency_key(idempotency_key(origin), number),
                               .operation = operation,
                               .attempt = static_cast<std::int32_t>(attempt_)});
}

void RowWriter::on_message(Context& ctx, const Envelope& envelope) {
  match(envelope, [&](const ServiceAnswer& answer) { on_answer(ctx, answer); });
}

void RowWriter::on_answer(Context& ctx, const ServiceAnswer& answer) {
  if (timeout_ == TimerId{} || answer.to.number != 2 * attempt_ + (has_written_ ? 1 : 0)) return;
  const bool is_ok = answer.result.status == AnswerStatus::ok;
  if (is_ok && !has_written_) {
    has_written_ = true;
    return ask(ctx, {.what = KeyValueStore::kPut, .value = operation_, .expected = answer.result.version});
  }
  ctx.cancel_timer(timeout_);
  timeout_ = TimerId{};
  if (is_ok) return end(ctx, Outcome::ok);
  may_have_effect_ = may_have_effect_ || answer.has_effect;
  fail_attempt(ctx);
}

void RowWriter::on_timer(Context& ctx, TimerId timer) {
  if (timer == pause_) return begin_attempt(ctx);
  if (timer != timeout_) return;
  timeout_ = TimerId{};
  may_have_effect_ = may_have_effect_ || has_written_;
  fail_attempt(ctx);
}

void RowWriter::fail_attempt(Context& ctx) {
  if (attempt_ >= policies_.retry.attempts_max) {
    ctx.record(client::kGaveUp, store_, operation_, attempt_, may_have_effect_ ? 1 : 0);
    return end(ctx, may_have_effect_ ? Outcome::info : Outcome::failed);
  }
  pause_ = ctx.set_timer(client::kPause, backoff_.next(policies_.retry, ctx.random(client::kBackoffDraws)));
}

void RowWriter::end(Context& ctx, Outcome outcome) { ctx.complete(operation_, outcome); }

}  // namespace orrery
