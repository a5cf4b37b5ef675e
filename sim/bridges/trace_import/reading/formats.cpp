#include "bridges/trace_import/reading/formats.h"

#include <charconv>

#include "base/text/ascii.h"
#include "base/text/decimal.h"

namespace orrery::trace_import {

namespace {

// The year 2100, and 30 days. Within these bounds, sums and differences of times do not overflow.
constexpr std::int64_t kSpanStartMax = 4'102'444'800'000'000'000, kSpanDurationMax = 2'592'000'000'000'000;
constexpr std::int64_t kInvalidTime = -2;
constexpr std::int64_t kMicrosecondUnit = 1000;

int hex_value(char c) {
  if (ascii::is_digit(c)) return c - '0';
  return c >= 'a' && c <= 'f' ? c - 'a' + 10 : c >= 'A' && c <= 'F' ? c - 'A' + 10 : -1;
}

int base64_value(char c) {
  if (ascii::is_letter(c)) return ascii::is_upper(c) ? c - 'A' : c - 'a' + 26;
  return ascii::is_digit(c) ? c - '0' + 52 : c == '+' || c == '-' ? 62 : c == '/' || c == '_' ? 63 : -1;
}

// An id has the same value in hex and in base64, which generic protobuf encoders write. Any other text is hashed.
std::uint64_t parse_id(JsonValue value) {
  const std::string_view text = value.text(), digits = text.substr(0, text.find('='));
  const bool is_base64 = digits.size() < text.size();
  const std::size_t digit_bits = is_base64 ? 6 : 4;
  std::size_t bits_left = is_base64 ? digits.size() * 6 / 8 * 8 : digits.size() * 4;
  if (bits_left > 128) return hash64(text);
  std::uint64_t high = 0, low = 0;
  for (const char c : digits) {
    const int digit = is_base64 ? base64_value(c) : hex_value(c);
    const std::size_t bits = std::min(digit_bits, bits_left);
    if (digit < 0 || bits == 0) return hash64(text);
    high = high << bits | low >> (64 - bits);
    low = low << bits | static_cast<std::uint64_t>(digit) >> (digit_bits - bits);
    bits_left -= bits;
  }
  return low + high * 0x9e3779b97f4a7c15;
}

// Reads the digits exactly, because nanoseconds exceed the precision of a double.
std::int64_t parse_time(JsonValue value, std::int64_t unit) {
  if (!value) return kNoTime;
  const std::string_view text = value.text();
  std::int64_t whole = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), whole);
  if (error == std::errc() && end == text.data() + text.size())
    return whole >= 0 && whole <= kSpanStartMax / unit ? whole * unit : kInvalidTime;
  const auto parts = split_number(text);
  if (!parts || !parts->rest.empty()) return kInvalidTime;
  const auto scaled = scale_to_whole(parts->number, unit);
  return scaled && scaled->nearest >= 0 && scaled->nearest <= kSpanStartMax ? scaled->nearest : kInvalidTime;
}

ParsedSpan validated(const Span& span) {
  using Invalid = tl::unexpected<std::string_view>;
  if (span.trace == 0) return Invalid("has no trace id");
  if (span.id == 0) return Invalid("has no span id");
  if (span.start == kInvalidTime)
    return Invalid("has a start that is not a time from 1970 to 2100 in the format's unit");
  if (span.duration == kInvalidTime || span.duration > kSpanDurationMax)
    return Invalid("has no duration from 0 to 30 days");
  return span;
}

// Takes a list of {"key", "value"}, or an object. OTLP wraps each value in an object that names its type.
void add_attributes(Attributes& attributes, JsonValue list) {
  for (const JsonValue entry : list) {
    const JsonValue value = entry["value"];
    if (value)
      attributes.add(entry["key"].text(), (value.first() ? value.first() : value).text());
    else
      attributes.add(entry.key(), entry.text());
  }
}

// Many libraries give the cause of an error only in an event. A stack trace can mention timeouts for other reasons.
void find_timeout(Span& span, JsonValue events) {
  if (span.status != Status::error || span.has_response) return;
  for (const JsonValue event : events)
    for (const JsonValue field : event.either("attributes", "fields")) {
      const JsonValue value = field["value"];
      const bool is_stack = field["key"].text().find("stack") != std::string_view::npos;
      if (!is_stack && mentions_timeout((value.first() ? value.first() : value).text())) span.status = Status::timeout;
    }
}

// Jaeger stores OpenTelemetry's links as references too. The parent is in the same trace, and CHILD_OF is preferred.
void read_jaeger_references(Span& span, JsonValue references) {
  bool has_further_links = false;
  for (const JsonValue reference : references) {
    const std::uint64_t trace = reference["traceID"] ? parse_id(reference["traceID"]) : span.trace;
    const std::uint64_t id = parse_id(reference["spanID"]);
    if (span.parent == 0 && trace == span.trace && reference["refType"].text() != "FOLLOWS_FROM") {
      span.parent = id;
    } else if (span.linked_id == 0 && (id != span.parent || trace != span.trace)) {
      span.linked_trace = trace;
      span.linked_id = id;
    } else if (id != span.parent && id != span.linked_id) {
      has_further_links = true;
    }
  }
  if (span.parent == 0 && span.linked_trace == span.trace) span.parent = span.linked_id;
  span.is_batch = has_further_links;
}

}  // namespace

ParsedSpan parse_otlp_span(JsonValue object, TextTable& texts) {
  Span span;
  span.trace = parse_id(object.either("traceId", "trace_id"));
  span.id = parse_id(object.either("spanId", "span_id"));
  span.parent = parse_id(object.either("parentSpanId", "parent_span_id"));
  const JsonValue link = object["links"].first();
  span.linked_trace = parse_id(link.either("traceId", "trace_id"));
  span.linked_id = parse_id(link.either("spanId", "span_id"));
  for (const JsonValue other : object["links"]) {
    const std::uint64_t id = parse_id(other.either("spanId", "span_id"));
    if (id != span.linked_id && id != span.parent && span.linked_id != span.parent) span.is_batch = true;
  }
  span.start = parse_time(object.either("startTimeUnixNano", "start_time_unix_nano"), 1);
  const std::int64_t end = parse_time(object.either("endTimeUnixNano", "end_time_unix_nano"), 1);
  if (span.start == kNoTime || end == kNoTime || (end == 0 && span.start > 0))
    span.duration = kNoTime;
  else
    span.duration = end >= span.start ? end - span.start : kInvalidTime;

  Attributes attributes;
  add_attributes(attributes, object["attributes"]);
  attributes.add(Attribute::kind, object["kind"].text());
  attributes.add(Attribute::status, object["status"]["code"].text());
  attributes.add(Attribute::status_message, object["status"]["message"].text());
  attributes.add(Attribute::trace_state, object.either("traceState", "trace_state").text());
  describe_span(span, object["name"].text(), attributes, texts);
  find_timeout(span, object["events"]);
  return validated(span);
}

SpanProcess parse_otlp_resource(JsonValue resource, TextTable& texts) {
  Attributes attributes;
  add_attributes(attributes, resource["attributes"]);
  return describe_process(attributes, texts);
}

ParsedSpan parse_jaeger_span(JsonValue object, TextTable& texts) {
  Span span;
  span.trace = parse_id(object["traceID"]);
  span.id = parse_id(object["spanID"]);
  span.parent = parse_id(object["parentSpanID"]);
  read_jaeger_references(span, object["references"]);
  span.start = parse_time(object["startTime"], kMicrosecondUnit);
  span.duration = parse_time(object["duration"], kMicrosecondUnit);

  Attributes attributes;
  add_attributes(attributes, object["tags"]);
  describe_span(span, object["operationName"].text(), attributes, texts);
  find_timeout(span, object["logs"]);
  return validated(span);
}

SpanProcess parse_jaeger_process(JsonValue process, TextTable& texts) {
  Attributes attributes;
  attributes.add("service.name", process["serviceName"].text());
  add_attributes(attributes, process["tags"]);
  return describe_process(attributes, texts);
}

ParsedSpan parse_zipkin_span(JsonValue object, TextTable& texts) {
  Span span;
  span.trace = parse_id(object["traceId"]);
  span.id = parse_id(object["id"]);
  span.parent = parse_id(object["parentId"]);
  span.start = parse_time(object["timestamp"], kMicrosecondUnit);
  span.duration = parse_time(object["duration"], kMicrosecondUnit);

  const JsonValue local = object["localEndpoint"], remote = object["remoteEndpoint"];
  Attributes attributes;
  attributes.add("service.name", local["serviceName"].text());
  add_attributes(attributes, object["tags"]);
  if (object["tags"]["error"]) attributes.add(Attribute::error, "true");  // even an empty tag marks an error
  attributes.add(Attribute::kind, object["kind"].text());
  if (object["shared"].text() == "true") attributes.add(Attribute::kind, "server");
  attributes.add(Attribute::instance, local.either("ipv4", "ipv6").text());
  attributes.add(Attribute::peer, remote["serviceName"].text());
  attributes.add(Attribute::socket, remote.either("ipv4", "ipv6").text());
  attributes.add(Attribute::port, remote["port"].text());
  describe_span(span, object["name"].text(), attributes, texts);
  span.service = describe_process(attributes, texts).service;
  if (span.peer_kind == PeerKind::topic && span.duration == kNoTime) span.duration = 0;  // optional for messages
  return validated(span);
}

bool is_zipkin_v1_span(JsonValue object) {
  return object["binaryAnnotations"] || object["annotations"].first()["endpoint"];
}

}  // namespace orrery::trace_import
