// What `broker` and `topic` have in common on the producer's side: requests that publish, outages, and the records that
// identify a message.
#pragma once

#include <optional>

#include "base/core/context.h"
#include "parts/data/journal.h"
#include "parts/pubsub/message_batch.h"
#include "parts/server/server.h"

namespace orrery::pubsub {

inline constexpr Parameter kDeduplicateCalls{
    "deduplicate",
    ParameterType::boolean,
    "false",
    "",
    "Whether a call that publishes is stored once for each idempotency key. If false, every attempt becomes a message",
    against(harms::kRepeats, "true")};

// The message that a request publishes.
StoredEvent message_of(const ServiceCall& call);
// The batch of one message that a request publishes; nothing for a read. A StoredEvent in the operation's body is
// published unchanged.
std::optional<MessageBatch> batch_of(const ServiceCall& call, bool deduplicates);
// Records that the request's message is durable, and returns the response. `stored` is the message in the log, which an
// earlier request with the same idempotency key may have published.
ServiceAnswer confirm(Context& ctx, const MessageBatch& batch, const StoredEvent& stored, ReturnAddress to);
// Records the error, and returns the response.
ServiceAnswer refuse(Context& ctx, NodeId caller, const ServiceCall& call);

// Draws whether an `outage` fails a producer's batch, and records the error if so.
bool meets_outage(Context& ctx, NodeId producer, const MessageBatch& batch);

// A publisher's message is identified by its operation. One operation can cause several messages of relays, services
// and consumers; these are identified by their content, so that a copy under a new idempotency key is a duplicate.
bool is_from_publisher(const StoredEvent& message);
std::int64_t message_id(const StoredEvent& message);
void record_stored(Context& ctx, NodeId producer, const StoredEvent& message, std::int32_t partition, Offset offset);

// Reports the messages that producers have sent to the node and that have not arrived.
void audit_inbound(Audit& audit);
// The same of the messages that a Kafka broker has sent to a reader.
void audit_fetched(NodeId reader, Audit& audit);

}  // namespace orrery::pubsub
