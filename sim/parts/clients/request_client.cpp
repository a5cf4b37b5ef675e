#include "parts/clients/request_client.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/clients/workload.h"
#include "parts/data/journal.h"
#include "parts/kit/client_records.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"

namespace orrery {

namespace {

// The operations of a mix that do not send the setting `value`.
constexpr Name kWithoutAmount[] = {client_history::kGet,    client_history::kPut,      client_history::kAdd,
                                   client_history::kCreate, store_operations::kDelete, store_operations::kGetMany,
                                   store_operations::kCount};

}  // namespace

const Parameters RequestClient::parameters{
    {"arrivals", ParameterType::form, "poisson rate=100/s", "",
     "Timing of the operations that each client instance starts, such as at fixed intervals, at random or in bursts",
     kNoEffects, &arrival_forms},
    {"operation", ParameterType::label, "request", "",
     "Name of the operation that the client sends. Operation types given in the `mix` setting or in a trace file of "
     "recorded requests take precedence"},
    {"value", ParameterType::integer, "0", "0..1000000000",
     "Number that the client sends with each operation, such as the amount of a deposit. If the `mix` setting chooses "
     "the operation types, only deposit, withdraw, place, pay, ship, cancel, publish and names of your own use this "
     "number"},
    {"mix", ParameterType::shares, "none",
     "get|put|add|create|delete|get-many|count|deposit|withdraw|place|pay|ship|cancel|publish|...",
     "Percentage of each operation type that the client sends. `add` increments a value by 1, `get-many` reads several "
     "keys, and `count` counts all keys. Any other name must be one that a service `handles`. If unset, the client "
     "always sends the type given by its `operation` setting"},
    {"many", ParameterType::integer, "10", "1..10000", "Number of consecutive keys read by one get-many operation"},
    {"session", ParameterType::boolean, "false", "",
     "When reading a key, the client asks for a version at least as new as any it has already read or written "
     "(read-your-writes and monotonic reads). Applies only if the client's `mix` setting includes get operations",
     against(harms::kStale, "true")},
    {"read_modify_write", ParameterType::boolean, "false", "",
     "Whether each operation reads its key, and then writes it on the condition that its version is unchanged "
     "(optimistic locking). After a conflict, the client repeats both as the call's `retry` says"},
    {"keys", ParameterType::form, "uniform items=1000", "", "Distribution of the keys that operations access",
     kNoEffects, &key_forms},
    {"request_size", ParameterType::size_distribution, "128B", "1B..1GiB",
     "Size of a request on the network, including headers. If requests are replayed from a trace file, sizes in that "
     "file take precedence"},
};
const std::vector<Field> RequestClient::fields{calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone,
                                               calls::kProbesFailed};
const std::vector<DomainEvent> RequestClient::events =
    calls::events_with({calls::kPartAnswered, client::kStartedLate, client::kRetried});

const std::vector<std::string_view> RequestClient::orders = calls::orders_with({});

std::unique_ptr<Node> RequestClient::make(const ParameterValues& values) {
  return std::make_unique<RequestClient>(values);
}

std::string RequestClient::contradiction(const ParameterValues& values) {
  const auto calls = values.calls();
  if (calls.empty()) return "a client must call at least one group: specify calls: { GROUP: { timeout: ... } }";
  for (const Call& call : calls)
    if (call.policies.integer("times") != 1) return "a client makes one call per operation: remove 'times'";
  if (values.boolean("read_modify_write") && values.has("mix"))
    return "read_modify_write makes each operation a get and a put: remove 'mix'";
  return {};
}

std::string RequestClient::misfit(const GroupSpec& group) {
  if (!group.values.boolean("read_modify_write")) return {};
  const auto is_leaderless = [](const GroupSpec* store) {
    return replication_of(*store->kind) == StoreRole::Replication::leaderless;
  };
  for (const Call& call : group.values.calls())
    if (const GroupSpec& target = *system_of(group.values).find(call.target);
        is_view(*target.kind) || std::ranges::any_of(stores_behind(target), is_leaderless))
      return fmt::format("read_modify_write: '{}' does not support conditional writes", target.name);
  return {};
}

std::vector<Name> RequestClient::sends(const ParameterValues& values, const Call&) {
  if (values.boolean("read_modify_write")) return {workload::kGet, workload::kPut};
  std::vector<Name> sent;
  const auto add = [&](Name operation) {
    if (std::ranges::count(sent, operation) == 0) sent.push_back(operation);
  };
  const FormValue& arrivals = values.form("arrivals");
  bool uses_settings = arrivals.name != "trace";
  if (!uses_settings)
    for (const Trace::Arrival& arrival : arrivals.arguments->trace("file")->arrivals) {
      uses_settings = uses_settings || arrival.operation.empty();
      if (!arrival.operation.empty()) add(Name(arrival.operation));
    }
  if (uses_settings && !values.has("mix")) add(Name(values.word("operation")));
  if (uses_settings && values.has("mix")) std::ranges::for_each(workload::operations_in(values.shares("mix")), add);
  return sent;
}

RequestClient::RequestClient(const ParameterValues& values)
    : values_(values),
      operation_(values_.word("operation")),
      mix_(values_.has("mix") ? std::optional(values_.shares("mix")) : std::nullopt),
      has_session_(values.boolean("session")),
      request_size_(values.distribution("request_size")),
      value_(values.integer("value")),
      pacer_(values.form("arrivals")),
      callers_(values_.calls(), *this),
      choice_(values_.calls(), Routing::by_key) {
  if (values.boolean("read_modify_write")) updates_ = std::make_unique<OptimisticUpdates>(callers_);
}

void RequestClient::on_start(Context& ctx) {
  keys_.emplace(values_.form("keys"), static_cast<std::int64_t>(ctx.position()),
                static_cast<std::int64_t>(ctx.peers().size()));
  callers_.start(ctx);
  serial_ = ctx.clock().nanoseconds();
  pacer_.start(ctx);
}

void RequestClient::on_message(Context& ctx, const Envelope& envelope) { callers_.on_message(ctx, envelope); }

void RequestClient::on_timer(Context& ctx, TimerId timer) {
  if (const auto beginning = pacer_.on_timer(ctx, timer)) return invoke(ctx, *beginning);
  if (!updates_ || !updates_->on_timer(ctx, timer)) callers_.on_timer(ctx, timer);
}

void RequestClient::on_order(Context& ctx, const Order& order) { callers_.on_order(ctx, order); }

void RequestClient::on_reset(Context& ctx, NodeId peer) { callers_.on_reset(ctx, peer); }

void RequestClient::invoke(Context& ctx, const Pacer::Beginning& beginning) {
  Operation operation;
  if (mix_) {
    operation = workload::next_operation(ctx, *mix_, *keys_, ++serial_);
    if (operation.what == store_operations::kGetMany) operation.value = values_.integer("many");
    const std::int64_t* seen = seen_.find(static_cast<std::uint64_t>(operation.key));
    if (has_session_ && seen != nullptr && operation.what == workload::kGet) operation.expected = *seen;
    if (std::ranges::count(kWithoutAmount, operation.what) == 0) operation.value = value_;
  } else {
    operation.what = operation_;
    operation.key = keys_->next(ctx.random(workload::kKeys), ++serial_);
    operation.value = value_;
  }
  const Trace::Arrival* const recorded = beginning.recorded;
  if (recorded != nullptr && !recorded->operation.empty()) operation.what = Name(recorded->operation);
  const OperationNumber number = ctx.invoke(operation.what, operation.key, operation.value);
  ++in_flight_;
  pacer_.on_begun(ctx, number);
  if (const Duration late = ctx.clock() - beginning.intended; late > client::kLateness)
    ctx.record(client::kStartedLate, {.operation = number, .delay = late});
  if (mix_ || updates_) open_.insert(number);
  const Origin origin = spans::origin_of(ctx, number, open_.empty() ? 0 : *open_.begin() - 1);
  const Bytes size =
      recorded != nullptr && recorded->size != 0 ? recorded->size : request_size_.next(ctx, workload::kRequestSizes);
  const std::span<const std::size_t> calls = choice_.calls_for(operation.what);
  ORRERY_CHECK(!calls.empty(), "a call that carries the operation");
  const std::size_t call = calls[static_cast<std::size_t>(KeyShare::group_of(operation.key, std::ssize(calls)))];
  const CallRequest request{origin, idempotency_key(origin), std::move(operation), size, Duration::max()};
  if (updates_) return updates_->begin(ctx, call, request);
  callers_[call].call(ctx, request, static_cast<std::uint64_t>(number));
}

void RequestClient::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  if (!updates_) return complete(ctx, ticket, end);
  if (const auto last = updates_->on_call_end(ctx, ticket, end)) complete(ctx, ticket, *last);
}

void RequestClient::complete(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const auto number = static_cast<std::int64_t>(ticket);
  if (end.is_ok && !end.is_full)
    ctx.record(calls::kPartAnswered, {.operation = number, .attempts = end.attempts, .client = ctx.self()});
  --in_flight_;
  open_.erase(number);
  if (has_session_ && end.is_ok) {
    const auto key = static_cast<std::uint64_t>(end.key);
    const std::int64_t* seen = seen_.find(key);
    if (seen == nullptr || *seen < end.result.version) seen_.set(key, end.result.version);
  }
  if (end.is_conflict()) journal(ctx).declined(ctx.self());
  const Outcome outcome = end.is_ok ? Outcome::ok : end.may_have_effect ? Outcome::info : Outcome::failed;
  ctx.complete(number, outcome, end.is_ok ? end.result.value : 0, end.is_ok ? end.result.version : 0);
  pacer_.on_end(ctx, number);
}

}  // namespace orrery
