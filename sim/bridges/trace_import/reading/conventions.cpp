#include "bridges/trace_import/reading/conventions.h"

#include <charconv>

#include "base/text/ascii.h"
#include "base/text/decimal.h"
#include "base/text/words.h"
#include "bridges/trace_import/reading/names.h"

namespace orrery::trace_import {

namespace {

std::string joined(std::string_view first, std::string_view separator, std::string_view second) {
  return std::string(first).append(first.empty() || second.empty() ? "" : separator).append(second);
}

std::string_view first_word(std::string_view text) { return text.substr(0, text.find_first_of(" \t\n")); }

SpanKind declared_kind(std::string_view text) {
  if (is_one_of(text, "2 server span_kind_server")) return SpanKind::server;
  if (is_one_of(text, "3 client span_kind_client")) return SpanKind::client;
  if (is_one_of(text, "1 internal span_kind_internal")) return SpanKind::internal;
  if (is_one_of(text, "4 producer span_kind_producer")) return SpanKind::producer;
  return is_one_of(text, "5 consumer span_kind_consumer") ? SpanKind::consumer : SpanKind::unknown;
}

// The type of a messaging operation. Older conventions, and the names of operations, have other words for the types.
bool is_receive(const Attributes& attributes) {
  return is_one_of(attributes[Attribute::message_operation], "poll receive");
}
bool is_settle(const Attributes& attributes) {
  return is_one_of(attributes[Attribute::message_operation], "abandon ack commit complete nack settle");
}

// The conventions allow the kind "client" for sending, receiving and settling a message.
SpanKind span_kind(const Attributes& attributes) {
  const std::string_view operation = attributes[Attribute::message_operation];
  if (is_one_of(operation, "create publish send")) return SpanKind::producer;
  if (is_one_of(operation, "deliver process") || is_receive(attributes)) return SpanKind::consumer;
  return is_settle(attributes) ? SpanKind::internal : declared_kind(attributes[Attribute::kind]);
}

PeerKind peer_kind_of(SpanKind kind, const Attributes& attributes) {
  if (kind == SpanKind::producer || kind == SpanKind::consumer) return PeerKind::topic;
  const bool is_database = attributes.has(Attribute::db_system) || attributes.has(Attribute::db_statement) ||
                           is_store(attributes[Attribute::peer]);
  return is_database && kind != SpanKind::server ? PeerKind::database : PeerKind::service;
}

std::string_view request_path(const Attributes& attributes) {
  return split_url(attributes[attributes.has(Attribute::path) ? Attribute::path : Attribute::url]).path;
}

struct ChosenName {
  std::string text;
  NameSource source;
};

// Many drivers name a span after its whole statement.
bool is_statement(std::string_view name) { return std::ranges::count(name, ' ') >= 3 && !sql_summary(name).empty(); }

ChosenName query_name(std::string_view name, const Attributes& attributes) {
  const std::string_view operation = attributes[Attribute::db_operation];
  if (attributes.has(Attribute::db_summary))
    return {std::string(attributes[Attribute::db_summary]), NameSource::declared};
  // The words after a command are keys and values.
  if (is_one_of(attributes[Attribute::db_system], kKeyValueStores) ||
      is_one_of(attributes[Attribute::peer], kKeyValueStores))
    return {std::string(first_word(operation.empty() ? name : operation)), NameSource::span};
  if (const std::string_view table = attributes[Attribute::db_table]; !operation.empty() && !table.empty()) {
    const bool is_sql = sql_summary(operation) == operation;  // other stores distinguish the case of a name
    return {joined(operation, " ", is_sql ? ascii::lower(table) : std::string(table)), NameSource::declared};
  }
  if (std::string summary = sql_summary(attributes[Attribute::db_statement]); !summary.empty())
    return {std::move(summary), NameSource::declared};
  if (is_statement(name)) return {sql_summary(name), NameSource::declared};
  if (name == attributes[Attribute::db_statement]) name = first_word(name);
  // Brackets hold arguments.
  return {std::string(name.substr(0, name.find_first_of("({", 1))), NameSource::span};
}

// True for "/shop.Cart/Add", but not for "/Ann.Lee/Documents".
bool is_grpc_name(std::string_view name) {
  if (name.starts_with('/')) name.remove_prefix(1);
  const std::size_t slash = name.find('/');
  return slash != std::string_view::npos && slash + 1 < name.size() && slash == name.rfind('/') &&
         name.find('.') < slash && ascii::is_upper(name[name.rfind('.', slash) + 1]) && ascii::is_lower(name[0]) &&
         ascii::is_upper(name[slash + 1]) && name.find(' ') == std::string_view::npos;
}

std::string_view http_method(std::string_view name, const Attributes& attributes) {
  const std::string_view method = attributes.has(Attribute::method) ? attributes[Attribute::method] : first_word(name);
  return is_http_method(method) ? method : "";
}

// Empty if the span has no path.
std::string name_from_url(std::string_view name, const Attributes& attributes) {
  std::string path(request_path(attributes));
  std::ranges::replace(path, ' ', '+');
  return path.empty() ? path : joined(http_method(name, attributes), " ", path);
}

// The conventions call each method that they do not know "HTTP". Empty if the span has no method.
std::string method_label(const Attributes& attributes) {
  std::string method(attributes[Attribute::method]);
  if (!is_http_method(method) && method != "QUERY") return method.empty() ? "" : "HTTP";
  for (char& letter : method)
    if (ascii::is_lower(letter)) letter = static_cast<char>(letter - 'a' + 'A');
  return method;
}

ChosenName request_name(std::string_view name, PeerKind kind, const Attributes& attributes) {
  const std::string_view route = attributes[Attribute::route];
  const std::string_view rpc = attributes[Attribute::rpc_method] == "_OTHER" ? "" : attributes[Attribute::rpc_method];
  const bool is_generic = is_generic_name(name);
  if (!is_generic_name(route) && (is_generic || name.ends_with(route) || route.find('/') != std::string_view::npos))
    return {joined(http_method(name, attributes), " ", route), NameSource::declared};
  // Libraries add different prefixes to the same method.
  if (std::string full = joined(attributes[Attribute::rpc_service], "/", rpc);
      !rpc.empty() && (is_generic || name.ends_with(rpc)))
    return {is_generic || name.ends_with(full) ? std::move(full) : std::string(name), NameSource::declared};
  // Zipkin writes names in lower case, so only a name that lacks the method in any case is replaced.
  if (!rpc.empty() && kind == PeerKind::service && ascii::lower(name).find(ascii::lower(rpc)) == std::string::npos)
    return {joined(attributes[Attribute::rpc_service], "/", rpc), NameSource::declared};
  if (is_statement(name) && contains_one_of(name, "from into = '")) return {sql_summary(name), NameSource::declared};
  if (!is_generic) return {std::string(name), is_grpc_name(name) ? NameSource::declared : NameSource::span};
  const std::string_view path = request_path(attributes);
  if (path.empty()) return {std::string(name), NameSource::generic};
  if (is_grpc_name(path)) return {std::string(path.substr(1)), NameSource::declared};
  return {name_from_url(name, attributes), NameSource::url};
}

// A gRPC target names the server in its path, as in "dns:///cart:80" and "zk://zookeeper:2181/cart". The host before
// that path is a registry. A list of addresses and the path of a socket have no name, and stay whole.
UrlParts split_target(std::string_view target) {
  if (target.starts_with('/') || is_one_of(target.substr(0, target.find(':')), "ipv4 ipv6 unix unix-abstract"))
    return {target, "", ""};
  if (target.starts_with("dns:") && std::ranges::count(target, ':') == 2 && target.find('/') == std::string_view::npos)
    target.remove_prefix(target.find(':') + 1);
  const UrlParts parts = split_url(target);
  const bool has_resolver = target.find("://") != std::string_view::npos && !target.starts_with("http");
  const std::string_view server = parts.path.substr(parts.path.rfind('/') + 1);
  return has_resolver && !server.empty() ? split_url(server) : parts;
}

UrlParts peer_address(PeerKind kind, const Attributes& attributes) {
  std::string_view host = attributes[attributes.has(Attribute::host) ? Attribute::host : Attribute::socket];
  host.remove_prefix(host.rfind('|') + 1);  // Istio names a cluster "outbound|80||HOST"
  UrlParts address = kind == PeerKind::service ? split_target(host) : split_url(host);
  const UrlParts url = split_url(attributes[Attribute::url]);
  if (!url.host.empty() && (address.host.empty() || is_ip_address(address.host))) address = url;
  if (address.port.empty()) address.port = attributes[Attribute::port];
  return address;
}

// Empty for an address that names no service. OpenTracing allows an IPv4 address as one number.
std::string_view host_name(std::string_view host) {
  const bool is_number = host.find_first_not_of("-0123456789") == std::string_view::npos;
  const bool is_target = host.find_first_of("/:") != std::string_view::npos;
  return is_number || is_target || is_ip_address(host) || host == "localhost" ? "" : host.substr(0, host.find(".svc."));
}

// A server's span often omits the default port.
std::uint32_t address_hash(const UrlParts& address) {
  return address.host.empty()
             ? 0
             : hash32(joined(address.host, ":", is_one_of(address.port, "80 443") ? "" : address.port));
}

ServerAddress server_address(PeerKind kind, const UrlParts& address, const Attributes& attributes, TextTable& texts) {
  const std::string_view name = host_name(address.host), peer = attributes[Attribute::peer];
  const bool is_database_host = attributes.has(Attribute::host) && (peer.empty() || is_store(peer));
  if (address.host.empty() || (kind == PeerKind::database ? !is_database_host : !name.empty() || !peer.empty()))
    return {};
  ServerAddress server{texts.add(without_ids(name)), hash32(name.empty() ? address.host : name)};
  std::from_chars(address.port.data(), address.port.data() + address.port.size(), server.port);
  return server;
}

// The peer can be a whole connection string. Empty if it has only settings.
std::string_view without_credentials(std::string_view peer) {
  if (peer.find('=') < peer.find('@')) peer = peer.substr(0, peer.find_first_of(";?"));
  if (peer.find('=') < peer.find('@')) return {};
  peer.remove_prefix(peer.rfind('@') + 1);
  return peer.substr(0, peer.find_first_of(";?"));
}

std::string peer_name(PeerKind kind, std::string_view host, const Attributes& attributes) {
  if (kind == PeerKind::topic && attributes[Attribute::temporary_topic] == "true") return "temporary queue";
  if (kind == PeerKind::topic && attributes.has(Attribute::topic)) return without_ids(attributes[Attribute::topic]);
  const std::string_view peer = without_credentials(attributes[Attribute::peer]);
  const std::string_view named = host_name(peer.find(':') == std::string_view::npos ? peer : split_url(peer).host);
  if (!named.empty()) return safe_name(named);
  if (kind == PeerKind::topic) return safe_name(attributes[Attribute::broker]);
  if (kind == PeerKind::service) return without_ids(host_name(host));
  // Redis numbers its databases, and SQLite names them by their paths.
  const std::string_view system = attributes[Attribute::db_system], database = attributes[Attribute::db_name];
  if (ascii::leading_digits(database) < database.size() && database.find_first_of("/\\:") == std::string_view::npos)
    return without_ids(joined(system, " ", database));
  return without_ids(host_name(host).empty() ? system : host_name(host));
}

// By the conventions, these codes are errors only in a client's span. The first ones say that the server has refused
// or not finished the request, so the call has failed. With the others, it has answered that the request is wrong.
bool is_refusal(const Attributes& attributes) {
  return is_one_of(attributes[Attribute::http_status], "408 429") ||
         is_one_of(attributes[Attribute::rpc_status], "1 8 canceled cancelled resource_exhausted");
}
bool is_client_error(const Attributes& attributes) {
  return (attributes[Attribute::http_status].starts_with('4') && !is_refusal(attributes)) ||
         is_one_of(attributes[Attribute::rpc_status],
                   "3 5 6 7 9 10 11 16 invalid_argument not_found already_exists permission_denied "
                   "failed_precondition aborted out_of_range unauthenticated");
}

Status span_status(SpanKind kind, const Attributes& attributes) {
  const std::string_view http = attributes[Attribute::http_status], rpc = attributes[Attribute::rpc_status];
  if (is_one_of(attributes[Attribute::status], "1 ok status_code_ok")) return Status::ok;
  if (kind == SpanKind::client && is_client_error(attributes)) return Status::ok;
  const bool has_expired = rpc == "4" || mentions_timeout(rpc);
  const bool has_failed = has_expired || is_one_of(attributes[Attribute::status], "2 error status_code_error") ||
                          (attributes.has(Attribute::error) && !is_one_of(attributes[Attribute::error], "0 false")) ||
                          attributes.has(Attribute::error_type) || http.starts_with('5') ||
                          (kind == SpanKind::client && is_refusal(attributes)) ||
                          is_one_of(rpc, "2 12 13 14 15 unknown unimplemented internal unavailable data_loss");
  if (!has_failed) return Status::ok;
  if (has_expired) return Status::timeout;
  // A caller that got an answer did not time out, whatever the answer says.
  if (kind == SpanKind::client && http.size() == 3) return Status::error;
  for (const Attribute detail : {Attribute::error, Attribute::error_type, Attribute::status_message})
    if (mentions_timeout(attributes[detail])) return Status::timeout;
  return Status::error;
}

// Takes a path or the name of a span. A word that an application could also use counts only as the whole path.
Purpose purpose_of_name(std::string_view name) {
  if (contains_one_of(name, "grpc.health.v1 actuator/health")) return Purpose::health_check;
  if (contains_one_of(name, "opentelemetry.proto.collector jaeger.api_v2 actuator/prometheus /debug/pprof"))
    return Purpose::telemetry;
  if (name.find('/') != std::string_view::npos || is_http_method(first_word(name)))
    name.remove_prefix(name.rfind(' ') + 1);
  if (name.ends_with('/')) name.remove_suffix(1);
  if (name.ends_with("/v1/traces") ||
      is_one_of(name, "/api/v2/spans /metrics /q/metrics /stats/prometheus /v1/logs /v1/metrics"))
    return Purpose::telemetry;
  if (is_one_of(name, "/-/ready /alive /api/ping /heartbeat /live /ping /ready /up")) return Purpose::health_check;
  if (name.find_first_of("{:<") != std::string_view::npos) return Purpose::request;
  const auto last_segment = [&] { return name.substr(name.rfind('/') + 1); };
  if (is_one_of(last_segment(), "check live ready started startup status")) name = name.substr(0, name.rfind('/'));
  const bool is_probe = is_one_of(
      last_segment(),
      "_health _healthz health health-check health_check healthcheck healthy healthz liveness livez readiness readyz");
  return is_probe ? Purpose::health_check : Purpose::request;
}

Purpose span_purpose(const Span& span, std::string_view name, const Attributes& attributes) {
  if (is_receive(attributes)) return Purpose::poll;
  if (is_settle(attributes)) return Purpose::settlement;
  if (span.peer_kind != PeerKind::service) return Purpose::request;
  if (attributes[Attribute::http_status] == "101") return Purpose::stream;
  const std::string_view agent = attributes[Attribute::user_agent];
  if (contains_one_of(agent, "kube-probe healthcheck health-check googlehc envoy/hc") || agent == "Consul Health Check")
    return Purpose::health_check;
  if (agent.starts_with("Prometheus/")) return Purpose::telemetry;
  return purpose_of_name(name);
}

// OpenTelemetry's "ot=th:HEX" is the share of rejected traces as a hexadecimal fraction. The older "p:N" means 2^-N.
double trace_state_probability(std::string_view state) {
  for (std::string_view member : parts_between(state, ",")) {
    member = ascii::trimmed(member);
    if (!member.starts_with("ot=")) continue;
    for (const std::string_view field : parts_between(member.substr(3), ";")) {
      const std::string_view digits = field.substr(field.find(':') + 1);
      const bool is_threshold = field.starts_with("th:");
      std::uint64_t value = 0;
      std::from_chars(digits.data(), digits.data() + digits.size(), value, is_threshold ? 16 : 10);
      if (is_threshold && digits.size() <= 14)
        return 1 - static_cast<double>(value) / static_cast<double>(1ULL << (4 * digits.size()));
      if (field.starts_with("p:") && value < 63) return 1 / static_cast<double>(1ULL << value);
    }
  }
  return 1;
}

double number_or_zero(std::string_view text) {
  const auto parts = split_number(text);
  return parts && parts->rest.empty() ? nearest_double(parts->number, 0).value_or(0) : 0;
}

float sampling_probability(const Attributes& attributes) {
  constexpr double kSmallestCredible = 1e-7;
  double probability = 1;
  if (is_one_of(attributes[Attribute::sampler], "lowerbound ratelimiting")) return 0;
  if (attributes[Attribute::sampler] == "probabilistic")
    probability = number_or_zero(attributes[Attribute::sampler_parameter]);
  else if (attributes.has(Attribute::sample_rate))
    probability = 1 / std::max(1.0, number_or_zero(attributes[Attribute::sample_rate]));
  else if (attributes.has(Attribute::trace_state))
    probability = trace_state_probability(attributes[Attribute::trace_state]);
  return probability >= kSmallestCredible && probability <= 1 ? static_cast<float>(probability) : 0;
}

}  // namespace

bool mentions_timeout(std::string_view text) {
  return contains_one_of(text, "timeout timedout timed_out deadline") ||
         text.find("imed out") != std::string_view::npos;
}

void describe_span(Span& span, std::string_view name, const Attributes& attributes, TextTable& texts) {
  name = ascii::trimmed(name);
  // OpenTelemetry for Node.js records the phases of opening a connection as spans.
  span.kind = is_one_of(name, "dns.lookup tcp.connect tls.connect") ? SpanKind::internal : span_kind(attributes);
  // A conversion through Zipkin's format moves the attributes of the process to its spans.
  if (attributes.has(Attribute::instance)) span.instance = hash32(attributes[Attribute::instance]);
  span.service_namespace = texts.add(safe_name(attributes[Attribute::service_namespace]));
  span.peer_kind = peer_kind_of(span.kind, attributes);
  const ChosenName chosen = span.peer_kind == PeerKind::database ? query_name(name, attributes)
                                                                 : request_name(name, span.peer_kind, attributes);
  const std::string safe = without_ids(chosen.text);
  span.name = texts.add(safe);
  span.name_source = chosen.source;
  span.has_placeholder = safe != chosen.text && safe.find('{') != std::string::npos;
  span.method = texts.add(method_label(attributes));
  const bool has_address = span.is_outgoing() || span.kind == SpanKind::server || span.peer_kind == PeerKind::database;
  const UrlParts address = has_address ? peer_address(span.peer_kind, attributes) : UrlParts();
  span.address = address_hash(address);
  // The peer of a server span is its caller, which can be a user's machine.
  if (span.kind != SpanKind::server) {
    span.peer = texts.add(peer_name(span.peer_kind, address.host, attributes));
    span.peer_namespace = texts.add(safe_name(attributes[Attribute::peer_namespace]));
    if (span.peer_kind != PeerKind::topic) span.server = server_address(span.peer_kind, address, attributes, texts);
  }
  span.creates_message = attributes[Attribute::message_operation] == "create";
  if (attributes.has(Attribute::message_count))
    span.is_batch = number_or_zero(attributes[Attribute::message_count]) > 1;
  span.is_client_error = span.kind == SpanKind::client && is_client_error(attributes);
  span.status = span_status(span.kind, attributes);
  span.has_response = attributes[Attribute::http_status].size() == 3 || attributes.has(Attribute::rpc_status);
  span.purpose = span_purpose(span, safe, attributes);
  if (chosen.source == NameSource::span && span.peer_kind == PeerKind::service && safe.find('/') == std::string::npos) {
    const std::string url_name = without_ids(name_from_url(name, attributes));
    if (span.kind == SpanKind::server) span.url_name = texts.add(url_name);
    if (span.purpose == Purpose::request && !url_name.empty()) span.purpose = purpose_of_name(url_name);
  }
  span.sampling = sampling_probability(attributes);
}

SpanProcess describe_process(const Attributes& attributes, TextTable& texts) {
  const std::string_view instance =
      attributes[attributes.has(Attribute::instance) ? Attribute::instance : Attribute::process];
  return {texts.add(safe_name(attributes[Attribute::service])),
          texts.add(safe_name(attributes[Attribute::service_namespace])), instance.empty() ? 0 : hash32(instance)};
}

}  // namespace orrery::trace_import
