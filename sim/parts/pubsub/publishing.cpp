#include "parts/pubsub/publishing.h"

#include "parts/calls/spans.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"
#include "parts/pubsub/kafka/broker_messages.h"

namespace orrery::pubsub {

StoredEvent message_of(const ServiceCall& call) {
  const Operation& operation = call.operation;
  if (!operation.body.holds<StoredEvent>())
    return {operation.what, operation.key, 0, operation.value, call.origin, call.idempotency_key};
  StoredEvent message = *operation.body.as<StoredEvent>();
  message.origin.trace = call.origin.trace;
  return message;
}

std::optional<MessageBatch> batch_of(const ServiceCall& call, bool deduplicates) {
  if (is_query(call.operation.what)) return {};
  MessageBatch batch;
  if (deduplicates) batch.request = call.idempotency_key;
  batch.size = call.size;
  batch.messages = std::make_shared<const std::vector<StoredEvent>>(1, message_of(call));
  return batch;
}

ServiceAnswer confirm(Context& ctx, const MessageBatch& batch, const StoredEvent& stored, ReturnAddress to) {
  ctx.record(kMessageConfirmed,
             {.broker = ctx.self(), .operation = stored.origin.operation, .message_id = message_id(stored)});
  ServiceAnswer answer{to};
  answer.result.is_duplicate = stored.origin.operation != batch.messages->front().origin.operation;
  return answer;
}

ServiceAnswer refuse(Context& ctx, NodeId caller, const ServiceCall& call) {
  spans::record_reason(ctx, service::kErrorAnswered, caller, call.origin);
  return {call.from, AnswerStatus::failed};
}

bool meets_outage(Context& ctx, NodeId producer, const MessageBatch& batch) {
  const double outage = ctx.outage();
  if (outage <= 0 || !ctx.random(service::kOutageDraws).chance(outage)) return false;
  const Origin& origin = batch.messages->front().origin;
  ctx.record(service::kErrorAnswered,
             {.caller = producer, .operation = origin.operation, .is_outage = true, .client = origin.client});
  return true;
}

bool is_from_publisher(const StoredEvent& message) {
  return message.what == kPublish && message.effect == idempotency_key(message.origin);
}

std::int64_t message_id(const StoredEvent& message) {
  const OperationNumber operation = message.origin.operation;
  if (is_from_publisher(message)) return operation;
  return Digest()
      .add(operation != 0 ? operation : message.effect)
      .add(static_cast<std::uint32_t>(message.what.id()))
      .add(message.key)
      .add(message.version)
      .add(message.value)
      .value();
}

void record_stored(Context& ctx, NodeId producer, const StoredEvent& message, std::int32_t partition, Offset offset) {
  const Origin& origin = message.origin;
  if (!is_from_publisher(message))
    ctx.record(
        kMessageReceived,
        {.producer = producer, .operation = origin.operation, .message_id = message_id(message), .key = message.key});
  ctx.record(
      kMessageStored,
      {.producer = producer, .operation = origin.operation, .place = {partition, offset}, .client = origin.client});
}

void audit_inbound(Audit& audit) {
  for (const Envelope& envelope : audit.inbound())
    if (const auto* produce = envelope.as<Produce>())
      for (const StoredEvent& message : *produce->batch.messages) audit.carries(message.origin);
}

void audit_fetched(NodeId reader, Audit& audit) {
  for (const Envelope& envelope : audit.inbound())
    if (const auto* fetched = envelope.as<FetchedMessages>())
      for (const FetchedMessages::Message& message : fetched->messages) audit.offers_to(reader, message.event);
}

}  // namespace orrery::pubsub
