#include "patterns/event_sourcing/command_handler.h"

#include <algorithm>
#include <utility>

#include "parts/calls/call_events.h"
#include "parts/calls/spans.h"
#include "parts/data/journal.h"
#include "parts/events/event_sourcing_events.h"
#include "parts/kit/client_records.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/stretched.h"
#include "parts/protocol/timer_key.h"
#include "patterns/event_sourcing/store_orders.h"

namespace orrery {

using namespace event_sourcing;

namespace {

constexpr Name kSchemaCell{"schema"};

// A migration's request that the handler passes to its store. It is no command.
bool is_for_store(const Operation& operation) { return operation.what == kRaise || operation.what == kBulkInsert; }

}  // namespace

const Parameters CommandHandler::parameters{
    as_link(LinkType::stores_in,
            {"store", ParameterType::group_name, "", "event-store", "Event store group that holds the event streams. To change the policies of the handler's requests, name it "
             "under `calls` too. By default, they have a timeout of 1s and five attempts"}),
    {"data", ParameterType::choice, "accounts", "accounts|orders",
     "Business domain to simulate, which determines the commands and events. accounts: bank accounts; orders: shop "
     "orders"},
    {"decide_time", ParameterType::distribution, "1ms", "0ns..1h",
     "Time that the handler spends processing a command, excluding the time to load past events"},
    {"expects", ParameterType::choice, "version", "version|nothing",
     "What the event store checks before it appends the handler's events to a stream. version: the stream has not "
     "changed since the handler loaded it (optimistic concurrency); nothing: no check",
     against(harms::kWrong, "version", "nothing: appends without a version check|checks the version on each append")},
    {"answers", ParameterType::choice, "stored", "stored|handled",
     "When the handler acknowledges a command to the client. stored: once the command's events are on disk; handled: "
     "once every event handler group has also processed them",
     against(harms::kRequests | harms::kStale, "stored|handled",
             "handled: waits for all event handlers|stored: answers once the event is stored")},
    {"conflicts", ParameterType::integer, "10", "0..1000000",
     "Maximum times the handler retries a command after a version conflict (another command changed the same event "
     "stream first). With 0, the first conflict is returned to the client",
     against(harms::kFailures, "10")},
    {"event_ids", ParameterType::choice, "command", "command|fresh",
     "How event ids are generated. command: a retried command reuses the same ids, so duplicates are detected; fresh: "
     "each attempt gets new ids, so a retried command can be stored twice",
     against(harms::kRepeats, "command",
             "fresh: gives each retry new event ids[, so a lost response can cause a duplicate]|"
             "derives event ids from the command[, so a retry carries the same ones]")},
    {"snapshot_every", ParameterType::integer, "none", "1..1000000000",
     "Number of events between snapshots. A snapshot saves the state of one entity, such as an account, so that "
     "loading it replays only later events. If unset, no snapshots are taken",
     against(harms::kRequests, "100", "none: takes no snapshots|takes a snapshot every {0} events")},
    {"cached_aggregates", ParameterType::integer, "0", "0..1000000",
     "Number of recently used aggregates that each handler keeps in memory, so that a command need not load its "
     "events. "
     "If another handler has written meanwhile, the append conflicts. Reads and rejected commands always load",
     against(harms::kRequests, "1000")},
    kLockParameter,
    kLockPerParameter,
    kLockHoldersParameter,
    kLockSharedParameter,
    kLockExemptParameter,
    kLockTimeoutParameter,
    {"schema", ParameterType::integer, "1", "1..2",
     "Schema version of the events and snapshots that the handler writes; snapshots of another version are ignored"},
    {"upcast", ParameterType::boolean, "true", "",
     "Convert events of an older schema to the current one when loading (upcasting). If false, the handler skips "
     "events of unknown types",
     against(harms::kFailures | harms::kWrong, "true", "false: does not upcast old events|true: upcasts old events")},
};
const std::vector<DomainEvent> CommandHandler::events =
    calls::events_with({kAggregateLoaded, kDecidedAgain, kCommandRecognised, kRebuildFailed, kCommandAcknowledged,
                        kEventIdsGenerated, kAggregateReused, service::kErrorAnswered, service::kLockAwaited, service::kLockTimedOut});
const std::vector<Field> CommandHandler::fields{calls::kBreaker, calls::kProbesPermitted, calls::kProbesDone,
                                                calls::kProbesFailed};
const std::vector<std::string_view> CommandHandler::orders = calls::orders_with({kUpgrade});

std::unique_ptr<Node> CommandHandler::make(const ParameterValues& values) {
  return std::make_unique<CommandHandler>(values);
}

std::string CommandHandler::contradiction(const ParameterValues& values) {
  if (values.integer("cached_aggregates") > 0 && values.word("expects") != "version")
    return "cached_aggregates requires expects: version, or a stale aggregate is never detected";
  for (const Call& call : values.calls())
    if (call.target != values.word("store"))
      return "calls: a command-handler calls only its event store '" + values.word("store") + "'";
  return KeyLocks::contradiction(values, event_domain(values.word("data")).operations);
}

CommandHandler::CommandHandler(const ParameterValues& values)
    : values_(values),
      domain_(event_domain(values.word("data"))),
      expects_version_(values.word("expects") == "version"),
      waits_for_handlers_(values.word("answers") == "handled"),
      names_effects_(values.word("event_ids") == "command"),
      conflicts_max_(values.integer("conflicts")),
      schema_(values.integer("schema")),
      cache_(static_cast<std::size_t>(values.integer("cached_aggregates"))),
      callers_(values_.calls(), *this),
      locks_(values) {
  server_.set_key_rules(KeyRules(values, true));
}

void CommandHandler::on_start(Context& ctx) {
  store_ = ctx.group(values_.word("store")).front();
  last_ = ctx.clock().nanoseconds();
  callers_.start(ctx);
  if (const auto* upgraded = ctx.storage().read<std::int64_t>(kSchemaCell)) schema_ = *upgraded;
}

void CommandHandler::on_message(Context& ctx, const Envelope& envelope) {
  if (server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, envelope.from(), call); })) return;
  match(
      envelope, [&](const StreamLoaded& loaded) { on_response(ctx, envelope, loaded.ticket, AnswerStatus::ok); },
      [&](const EventsAppended& reply) {
        on_response(ctx, envelope, reply.ticket, reply.is_stored() ? AnswerStatus::ok : AnswerStatus::conflict);
      });
}

// An upgrade installs the new version of the program on the disk.
void CommandHandler::on_order(Context& ctx, const Order& order) {
  if (order.what != kUpgrade) return callers_.on_order(ctx, order);
  if (schema_ == domain_.schemas) return ctx.reject_order("it already uses the latest schema");
  schema_ = domain_.schemas;
  ctx.storage().write(kSchemaCell, schema_, sizeof(std::int64_t));
  ctx.storage().sync();
}

void CommandHandler::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  if (std::ranges::count(domain_.operations, call.operation.what) == 0 && !is_for_store(call.operation)) {
    spans::record_reason(ctx, service::kErrorAnswered, from, call.origin);
    return server_.respond(ctx, from, {call.from, AnswerStatus::failed});
  }
  Command& command = commands_[++last_];
  command.from = from;
  command.call = call;
  if (is_for_store(call.operation))
    return call_store(ctx, last_, call.operation.what == kRaise ? RaiseFence::name : ImportRows::name);
  if (!names_effects_) {
    command.call.idempotency_key = idempotency_key(call.idempotency_key, last_);
    ctx.record(kEventIdsGenerated, {.caller = from,
                                    .operation = call.origin.operation,
                                    .generated_key = command.call.idempotency_key,
                                    .request_key = call.idempotency_key});
  }
  if (locks_.acquire(ctx, last_, call.operation, call.origin)) begin(ctx, last_);
}

void CommandHandler::begin(Context& ctx, std::int64_t number) {
  Command& command = commands_.at(number);
  const ServiceCall& call = command.call;
  const AggregateCache::Entry* cached = cache_.find(call.operation.key);
  if (cached == nullptr || cached->state.schema != schema_ || call.operation.what == client_history::kGet)
    return load(ctx, number);
  ctx.record(kAggregateReused, {.cached_version = cached->state.version, .stream = call.operation.key});
  command.is_cached = true;
  command.entity = std::make_unique<Aggregate>(domain_, schema_, values_.boolean("upcast"));
  command.entity->restore(cached->state);
  command.snapshot_version = cached->snapshot_version;
  begin_deciding(ctx, number);
}

void CommandHandler::load(Context& ctx, std::int64_t number) {
  Command& command = commands_.at(number);
  command.is_writing = command.is_cached = false;
  command.asked = ctx.clock();
  call_store(ctx, number, LoadStream::name);
}

void CommandHandler::call_store(Context& ctx, std::int64_t number, Name request) {
  const ServiceCall& call = commands_.at(number).call;
  callers_[0].call(ctx,
                   {.origin = call.origin,
                    .operation = {request, call.operation.key, number},
                    .deadline = call.deadline_left(ctx.clock())},
                   static_cast<std::uint64_t>(number));
}

void CommandHandler::send_try(Context& ctx, NodeId store, const ServiceCall& call) {
  const Command& command = commands_.at(call.operation.value);
  const std::int64_t key = call.operation.key;
  const Operation& asked = command.call.operation;
  const Fence fence = asked.body.holds<Fence>() ? *asked.body.as<Fence>() : Fence();
  if (asked.what == kRaise)
    ctx.send(store, RaiseFence{call.from, {key, asked.value}});
  else if (asked.what == kBulkInsert)
    ctx.send(store, ImportRows{call.from, inserted_bytes(asked)});
  else if (!command.is_writing)
    ctx.send(store, LoadStream{call.from, key, schema_, fence});
  else if (command.decision.events.empty())
    ctx.send(store, AwaitHandlers{call.from, key, command.entity->version()});
  else
    ctx.send(store, AppendEvents{call.from, key, expects_version_ ? command.entity->version() : kAnyVersion,
                                 command.decision.events, waits_for_handlers_, fence});
}

void CommandHandler::on_response(Context& ctx, const Envelope& response, ReturnAddress to, AnswerStatus status) {
  const ServiceAnswer translated{to, status};
  response_ = &response;
  callers_.on_message(ctx, Envelope(response.from(), message_type<ServiceAnswer>, &translated));
  response_ = nullptr;
}

// The call has no cache and no fallback, so only a response ends it well.
void CommandHandler::on_call_end(Context& ctx, std::uint64_t ticket, const CallEnd& end) {
  const auto number = static_cast<std::int64_t>(ticket);
  Command& command = commands_.at(number);
  if (!end.is_ok && !end.is_conflict())
    return answer(ctx, number, AnswerStatus::failed,
                  command.is_writing && (end.may_have_effect || command.decision.is_known));
  if (is_for_store(command.call.operation)) {
    const EventLog::Appended& done = response_->as<EventsAppended>()->appended;
    return answer(ctx, number, {AnswerStatus::ok, done.position, done.version});
  }
  if (!command.is_writing) return on_loaded(ctx, number, *response_->as<StreamLoaded>());
  const EventsAppended& reply = *response_->as<EventsAppended>();
  if (end.may_have_effect && reply.may_be_repeated) command.may_have_effect = true;
  on_appended(ctx, number, reply);
}

void CommandHandler::on_loaded(Context& ctx, std::int64_t number, const StreamLoaded& loaded) {
  Command& command = commands_.at(number);
  const std::int64_t key = command.call.operation.key;
  if (loaded.is_fenced) return answer(ctx, number, AnswerStatus::rejected);
  ctx.record(kAggregateLoaded, {.store = store_,
                                .events = std::ssize(loaded.events),
                                .duration = ctx.clock() - command.asked,
                                .stream = key});
  if (loaded.is_buried || !loaded.is_complete) cache_.erase(key);
  if (loaded.is_buried) return answer(ctx, number, AnswerStatus::conflict);
  if (!loaded.is_complete) {
    ctx.record(kRebuildFailed, {.store = store_, .stream = key});
    spans::blame(ctx, command.call.origin, kRebuildFailed);
    return answer(ctx, number, AnswerStatus::failed);
  }
  command.entity = std::make_unique<Aggregate>(domain_, schema_, values_.boolean("upcast"));
  if (loaded.snapshot != nullptr) command.entity->restore(*loaded.snapshot);
  command.snapshot_version = command.entity->version();
  for (const StoredEvent& event : loaded.events) command.entity->evolve(event);
  cache_.put(key, *command.entity, command.snapshot_version);
  begin_deciding(ctx, number);
}

void CommandHandler::begin_deciding(Context& ctx, std::int64_t number) {
  const Duration time = values_.distribution("decide_time").sample_duration(ctx.random(kDecideDraws));
  timers_.set(table_key(ctx.set_work_timer(kDecided, stretched(time, ctx.service_slowness()))), number);
}

void CommandHandler::on_decided(Context& ctx, std::int64_t number) {
  Command& command = commands_.at(number);
  const ServiceCall& call = command.call;
  command.decision = command.entity->decide(call.operation, call.origin, call.idempotency_key);
  if (command.is_cached && command.decision.events.empty()) return load(ctx, number);
  if (command.decision.is_known)
    ctx.record(kCommandRecognised,
               {.caller = command.from, .operation = call.origin.operation, .stream = call.operation.key});
  if (command.decision.events.empty() && !(command.decision.is_known && waits_for_handlers_))
    return answer(ctx, number, command.decision.result);
  command.is_writing = true;
  call_store(ctx, number, command.decision.events.empty() ? AwaitHandlers::name : AppendEvents::name);
}

void CommandHandler::on_appended(Context& ctx, std::int64_t number, const EventsAppended& reply) {
  Command& command = commands_.at(number);
  if (command.decision.events.empty()) return answer(ctx, number, command.decision.result);
  if (reply.is_fenced) return answer(ctx, number, command.may_have_effect ? AnswerStatus::failed : AnswerStatus::rejected);
  const EventLog::Appended& appended = reply.appended;
  if (reply.is_stored()) {
    command.decision.result.version = appended.version;
    command.decision.result.is_duplicate = reply.is_duplicate;
    if (!reply.is_duplicate) keep_state(ctx, command);
    return answer(ctx, number, command.decision.result);
  }
  cache_.erase(command.call.operation.key);
  if (++command.conflicts > conflicts_max_) return answer(ctx, number, {AnswerStatus::conflict, 0, appended.version});
  ctx.record(kDecidedAgain, {.store = store_,
                             .operation = command.call.origin.operation,
                             .conflicts = command.conflicts,
                             .stream = command.call.operation.key});
  load(ctx, number);
}

void CommandHandler::keep_state(Context& ctx, Command& command) {
  const bool takes_snapshots = values_.has("snapshot_every");
  if ((!takes_snapshots && !cache_.is_enabled()) || !expects_version_) return;
  Aggregate& entity = *command.entity;
  for (const StoredEvent& event : command.decision.events) {
    StoredEvent kept = event;
    kept.version = entity.version() + 1;
    entity.evolve(kept);
  }
  const std::int64_t key = command.call.operation.key;
  if (takes_snapshots && entity.version() - command.snapshot_version >= values_.integer("snapshot_every")) {
    ctx.send(store_, KeepSnapshot{key, std::make_shared<const Aggregate::Snapshot>(entity.snapshot())});
    command.snapshot_version = entity.version();
  }
  cache_.put(key, entity, command.snapshot_version);
}

void CommandHandler::on_timer(Context& ctx, TimerId timer) {
  if (const auto late = locks_.on_timer(ctx, timer)) {
    const auto ended = commands_.extract(*late);
    server_.respond(ctx, ended.mapped().from, {ended.mapped().call.from, AnswerStatus::failed});
    return pass_locks(ctx);
  }
  if (const auto number = timers_.take(table_key(timer))) return on_decided(ctx, *number);
  callers_.on_timer(ctx, timer);
}

void CommandHandler::answer(Context& ctx, std::int64_t number, Result result, bool has_effect) {
  const auto ended = commands_.extract(number);
  const Command& command = ended.mapped();
  const ServiceCall& call = command.call;
  if (is_for_store(call.operation)) return server_.respond(ctx, command.from, {call.from, result});
  // A direct client's own history already holds the acknowledgement.
  const bool is_direct = command.from == call.origin.client && call.origin.answered_to != kRedeliverable;
  if (result.status == AnswerStatus::ok && call.operation.what != client_history::kGet && !is_direct)
    ctx.record(kCommandAcknowledged, {.caller = command.from,
                                      .operation = call.origin.operation,
                                      .idempotency_key = call.idempotency_key,
                                      .client = call.origin.client});
  server_.respond(ctx, command.from,
                  {.to = call.from, .result = result, .has_effect = has_effect || command.may_have_effect});
  locks_.release(call.operation);
  pass_locks(ctx);
}

// An open breaker fails each waiting command at once, which must not nest these calls.
void CommandHandler::pass_locks(Context& ctx) {
  if (std::exchange(is_passing_locks_, true)) return;
  while (const auto next = locks_.next(ctx)) begin(ctx, *next);
  is_passing_locks_ = false;
}

bool CommandHandler::audit(Context&, Audit& audit) {
  for (const auto& [number, command] : commands_) audit.carries(command.call.origin);
  return true;
}

}  // namespace orrery
