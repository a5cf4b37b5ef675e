#include "parts/server/shared_cache.h"

#include <algorithm>

#include "parts/calls/call_events.h"
#include "parts/data/journal.h"
#include "parts/data/machines.h"
#include "parts/kit/measure_events.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/health_probe.h"

namespace orrery {

namespace {

constexpr Metric kOfCaches[] = {
    {.name = "hits",
     .unit = MetricUnit::count,
     .help = "Number of reads that a shared cache served from memory",
     .counts = {kEntryFound},
     .caption = {"cache hit~", Aggregation::total, Better::higher}},
    {.name = "misses",
     .unit = MetricUnit::count,
     .help = "Number of reads for which a shared cache had no fresh entry",
     .counts = {kEntryMissing},
     .caption = {"read~ missed the cache", Aggregation::total, Better::lower}},
    {.name = "hit_rate",
     .unit = MetricUnit::percent,
     .help = "Percentage of the reads that a shared cache served from memory; undefined without reads",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"of reads hit the cache", Aggregation::trailing, Better::higher}},
};

class CacheMeasure final : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    if (metric != "hit_rate") return EventMeasure::figure(metric, statistic);
    const double hits = EventMeasure::figure("hits", {}).value_or(0);
    return quotient_of(hits, hits + EventMeasure::figure("misses", {}).value_or(0));
  }
};

bool is_cache(const NodeKind& kind) {
  return std::ranges::count(kind.events, kEntryFound.id(), [](const DomainEvent& event) { return event.id(); }) > 0;
}

std::string cache_contradiction(const ParameterValues& values) {
  if (values.calls().size() != 1)
    return "a shared-cache must call exactly one group, its store: specify calls: { GROUP: { timeout: ... } }";
  if (std::string error = Scalability::contradiction(values); !error.empty()) return error;
  const Call& call = values.calls().front();
  if (call.policies.integer("times") != 1) return "a shared-cache makes one call per request: remove 'times'";
  return operation_of(call).empty() ? "" : "a shared-cache passes each request on as it is: remove 'operation'";
}

}  // namespace

constinit const MetricFamily cache_metrics{"a shared cache", is_cache, kOfCaches, make_measure<CacheMeasure>};

NodeKind SharedCache::kind() {
  static const Parameters parameters{
      {"ttl", ParameterType::duration, "60s", "1us..8760h", "Time for which an entry is served after it was stored",
       against(harms::kStale | harms::kRequests, "<ttl/10>|<ttl*10>")},
      {"capacity", ParameterType::integer, "10000", "1..100000000",
       "Maximum number of entries in each instance. The one that was used least recently is evicted",
       against(harms::kRequests, "<capacity*4>")},
      {"start_full", ParameterType::boolean, "false", "",
       "Whether each instance holds the keys 1 to `capacity` when the run starts. It is empty after a restart"},
      {"on_write", ParameterType::choice, "invalidate", "invalidate|update|keep",
       "What happens to a key's entry once the store has taken a write. invalidate: it is removed; update: it gets the "
       "new value (write-through); keep: it stays until its ttl ends",
       against(harms::kStale, "invalidate")},
      {"coalesce", ParameterType::boolean, "false", "",
       "Whether concurrent misses of one key share one call to the store, which prevents a cache stampede",
       described_as("false: sends every miss to {1}[, even for a key that it is already fetching]|"
                    "true: joins concurrent misses[ of a key into one fetch]")},
      kMaxConnectionsParameter,
      or_no_limit(
          "unlimited",
          {"workers", ParameterType::integer, "1", "1..1000000",
           "Number of requests that each instance looks up concurrently. A worker is free while the store is called"}),
      {"service_time", ParameterType::distribution, "50us", "0ns..24h", "Time that a worker spends on one request"},
      kScalabilityParameter,
      kContentionParameter,
      kCoherencyParameter,
  };
  return {.name = "shared-cache",
          .pattern = "services",
          .help =
              "Cache server that all its callers share. It serves reads from memory, calls its store on a miss, and "
              "passes writes on",
          .parameters = &parameters,
          .uses = {.service_time = true},
          .fields = {service::kQueueLength, service::kBusyWorkers, calls::kBreaker, calls::kProbesPermitted,
                     calls::kProbesDone, calls::kProbesFailed},
          .events = calls::events_with({kEntryFound, kEntryMissing, service::kErrorAnswered}),
          .messages = message_types<ServiceCall, ServiceAnswer, HealthReport>(),
          .make = [](const ParameterValues& values) { return std::make_unique<SharedCache>(values); },
          .contradiction = cache_contradiction,
          .server = ServerRole{.is_proxy = true, .serves_copies = true},
          .caller = CallerRole{},
          .orders = calls::orders_with({}),
          .main_settings = {"ttl", "capacity", "on_write", "coalesce"}};
}

SharedCache::SharedCache(const ParameterValues& values)
    : values_(values),
      coalesces_(values.boolean("coalesce")),
      on_write_(values.word("on_write")),
      pool_(values),
      callers_(values_.calls(), *this),
      entries_(values.duration("ttl"), values.integer("capacity")) {}

void SharedCache::on_start(Context& ctx) {
  if (values_.boolean("start_full")) {
    const auto stores = stores_behind(spec_of(values_));
    entries_.start_full(ctx, {AnswerStatus::ok, stores.empty() ? 0 : initial_value_of(stores.front()->values)});
  }
  callers_.start(ctx);
  pool_.expose(ctx);
}

void SharedCache::on_message(Context& ctx, const Envelope& envelope) {
  if (callers_.on_message(ctx, envelope)) return;
  if (pool_.on_probe(ctx, envelope)) return take_up(ctx);
  server_.on_message(ctx, envelope, [&](const ServiceCall& call) {
    pool_.push(ctx, requests_.add({envelope.from(), call}), call.origin);
  });
  take_up(ctx);
}

void SharedCache::on_timer(Context& ctx, TimerId timer) {
  const auto slot = pool_.on_timer(ctx, timer);
  if (!slot) return void(callers_.on_timer(ctx, timer));
  pool_.release();
  look_up(ctx, *slot);
  take_up(ctx);
}

void SharedCache::take_up(Context& ctx) {
  while (const auto slot = pool_.next(ctx)) pool_.start(ctx, *slot, requests_[*slot].call.origin);
  pool_.expose(ctx);
}

void SharedCache::look_up(Context& ctx, std::uint32_t slot) {
  const Request& request = requests_[slot];
  const ServiceCall& call = request.call;
  const std::int64_t key = call.operation.key;
  if (call.operation.what == client_history::kGet) {
    const auto entry = entries_.find(static_cast<std::uint64_t>(key), ctx.clock());
    const bool is_hit = entry && entry->is_fresh && entry->value.version >= call.operation.expected;
    ctx.record(is_hit ? kEntryFound : kEntryMissing,
               {.caller = request.from, .operation = call.origin.operation, .key = key});
    if (is_hit) {
      server_.respond(ctx, request.from, {call.from, entry->value});
      return requests_.release(slot);
    }
    // A call that began earlier may return less than a session has seen.
    if (coalesces_ && call.operation.expected == kAnyVersion)
      if (const auto [first, is_new] = loading_.emplace(key, slot); !is_new)
        return requests_[first->second].joined.push_back(slot);
  }
  CallRequest made{call.origin, call.idempotency_key, call.operation, call.size};
  made.deadline = call.deadline_left(ctx.clock());
  callers_[0].call(ctx, made, slot);
}

void SharedCache::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const Request request = requests_.take(static_cast<std::uint32_t>(ticket));
  const Operation& operation = request.call.operation;
  const auto key = static_cast<std::uint64_t>(operation.key);
  const bool is_read = operation.what == client_history::kGet;
  const bool writes_key = !is_query(operation.what) && operation.what != client_history::kCreate;
  if (end.is_ok && end.is_full && (is_read || (writes_key && on_write_ == "update")))
    entries_.put(key, end.result, ctx.clock());
  else if (writes_key && on_write_ != "keep")
    entries_.erase(key);
  if (const auto first = loading_.find(operation.key); first != loading_.end() && first->second == ticket)
    loading_.erase(first);
  server_.respond(ctx, request.from, request.call.from, operation, end);
  for (const std::uint32_t slot : request.joined) {
    const Request other = requests_.take(slot);
    server_.respond(ctx, other.from, other.call.from, operation, end);
  }
}

bool SharedCache::audit(Context&, Audit& audit) {
  requests_.for_each_acquired([&](const Request& request) { audit.carries(request.call.origin); });
  return true;
}

}  // namespace orrery
