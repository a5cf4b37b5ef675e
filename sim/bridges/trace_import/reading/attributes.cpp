#include "bridges/trace_import/reading/attributes.h"

#include <limits>

#include "base/core/flat_table.h"
#include "base/core/hash.h"
#include "base/text/words.h"

namespace orrery::trace_import {

namespace {

constexpr AttributeRow kAttributeRows[] = {
    {Attribute::service, "service.name k8s.deployment.name faas.name", "Names the service"},
    {Attribute::service_namespace, "service.namespace", "Separates services with the same name"},
    {Attribute::instance, "service.instance.id k8s.pod.uid k8s.pod.name container.id host.name", "Counts instances"},
    {Attribute::process, "hostname ip client-uuid", "Counts instances, in a process of Jaeger"},
    {Attribute::kind, "span.kind", "Gives the kind of a span of Jaeger"},
    {Attribute::method, "http.request.method http.method", "Separates operations with the same name"},
    {Attribute::route, "http.route url.template", "Names the operation"},
    {Attribute::url, "url.full http.url http.uri", "Gives the host and the path"},
    {Attribute::path, "url.path http.target http.path", "Names an operation that has no better name"},
    {Attribute::user_agent, "user_agent.original http.user_agent user_agent", "Identifies probes and scrapes"},
    {Attribute::http_status, "http.response.status_code http.status_code", "Gives the outcome of an HTTP request"},
    {Attribute::rpc_service, "rpc.service", "Precedes the RPC method"},
    {Attribute::rpc_method, "rpc.method", "Names the operation, unless it is `_OTHER`"},
    {Attribute::rpc_status,
     "rpc.status_code rpc.response.status_code rpc.grpc.status_code rpc.connect_rpc.error_code grpc.status_code "
     "grpc.code response_code",
     "Gives the outcome of an RPC"},
    {Attribute::peer, "service.peer.name peer.service", "Names a callee without spans"},
    {Attribute::peer_namespace, "service.peer.namespace", "Separates callees with the same name"},
    {Attribute::host, "upstream_cluster server.address net.peer.name peer.hostname http.host",
     "Names a callee without spans, and separates databases. It can be a gRPC target"},
    {Attribute::socket, "network.peer.address net.sock.peer.addr net.peer.ip peer.ipv4",
     "Replaces a missing host, but does not separate databases"},
    {Attribute::port, "server.port net.peer.port peer.port network.peer.port net.sock.peer.port",
     "Separates callees on one host"},
    {Attribute::db_system, "db.system.name db.system db.type", "Marks a query, and names the database"},
    {Attribute::db_name, "db.namespace db.name db.instance", "Names the database"},
    {Attribute::db_summary, "db.query.summary", "Names the query"},
    {Attribute::db_operation, "db.operation.name db.operation", "Gives the verb of a query without a summary"},
    {Attribute::db_table,
     "db.collection.name db.stored_procedure.name db.sql.table db.mongodb.collection db.cassandra.table",
     "Gives the table of such a query"},
    {Attribute::db_statement, "db.query.text db.statement sql.query cassandra.query",
     "Gives a missing verb and table. The rest is not copied"},
    {Attribute::broker, "messaging.system", "Names a topic that has no other name"},
    {Attribute::topic,
     "messaging.destination.template messaging.destination.name messaging.destination messaging.source.name "
     "message_bus.destination kafka.topic jms.topic jms.queue rabbit.queue rabbit.exchange",
     "Names the topic"},
    {Attribute::temporary_topic,
     "messaging.destination.temporary messaging.destination.anonymous messaging.temp_destination",
     "Joins all temporary queues into one topic"},
    {Attribute::message_operation, "messaging.operation.type messaging.operation messaging.operation.name",
     "Says whether the span creates, sends, receives, processes or settles a message"},
    {Attribute::message_count, "messaging.batch.message_count", "Marks a batch of messages"},
    {Attribute::error, "error", "Marks a failure"},
    {Attribute::error_type, "error.type", "Marks a failure, and can name a timeout"},
    {Attribute::status, "otel.status_code", "Gives the status of a span of Jaeger or Zipkin"},
    {Attribute::status_message, "otel.status_description status.message error.message", "Can name a timeout"},
    {Attribute::sampler, "sampler.type", "Says how Jaeger has sampled"},
    {Attribute::sampler_parameter, "sampler.param", "Gives Jaeger's sampling probability"},
    {Attribute::sample_rate, "SampleRate sampleRate", "Gives the number of requests for each sampled trace"},
    {Attribute::trace_state, "w3c.tracestate", "Gives OpenTelemetry's sampling probability"},
};
static_assert(std::size(kAttributeRows) == static_cast<std::size_t>(Attribute::trace_state) + 1);

using KeyMeanings = FlatTable<std::pair<Attribute, int>>;

KeyMeanings key_meanings() {
  KeyMeanings meanings;
  int rank = 0;
  for (const AttributeRow& row : kAttributeRows)
    for (const std::string_view key : words(row.keys)) meanings.set(hash64(key), {row.attribute, rank++});
  return meanings;
}

}  // namespace

std::span<const AttributeRow> attribute_rows() { return kAttributeRows; }

void Attributes::add(std::string_view key, std::string_view value) {
  static const KeyMeanings meanings = key_meanings();
  if (const auto* meaning = meanings.find(hash64(key))) offer(meaning->first, {value, meaning->second});
}

void Attributes::add(Attribute attribute, std::string_view value) {
  offer(attribute, {value, std::numeric_limits<int>::max()});
}

void Attributes::offer(Attribute attribute, Ranked value) {
  Ranked& kept = values_[static_cast<std::size_t>(attribute)];
  if (!value.text.empty() && (kept.text.empty() || value.rank < kept.rank)) kept = value;
}

}  // namespace orrery::trace_import
