#include "bridges/export/traces/otlp.h"

#include <iterator>
#include <map>

#include <fmt/format.h>

#include "base/core/trace_context.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/digest.h"
#include "run/run_file/json_text.h"

namespace orrery::traces {
namespace {

// A line ends with the span that passes this size. By default, the collector reads lines of up to 1 MiB from a file.
constexpr std::size_t kLineBytes = 500'000;

enum class OtlpKind : std::uint8_t { internal = 1, server, client, producer, consumer };

class OtlpAttributes {
 public:
  void add(std::string_view key, std::string_view value) {
    begin(key, "stringValue");
    run_file::append_json(json_, value);
    json_ += "}}";
  }
  void add(std::string_view key, std::int64_t value) {
    begin(key, "intValue");
    fmt::format_to(std::back_inserter(json_), R"("{}"}}}})", value);
  }
  void add_flag(std::string_view key) {
    begin(key, "boolValue");
    json_ += "true}}";
  }
  const std::string& json() const { return json_; }

 private:
  void begin(std::string_view key, std::string_view type) {
    json_.append(json_.empty() ? "" : ",").append(R"({"key":")").append(key);
    json_.append(R"(","value":{")").append(type).append(R"(":)");
  }

  std::string json_;
};

// What the semantic conventions prescribe for a span.
struct Convention {
  OtlpKind kind = OtlpKind::internal;
  std::string name;
  OtlpAttributes attributes = {};
};

Convention as_rpc(OtlpKind kind, std::string_view operation) {
  Convention span{kind, std::string(operation)};
  span.attributes.add("rpc.system.name", "orrery");
  span.attributes.add("rpc.method", operation);
  return span;
}

Convention as_query(std::string_view operation, const TracedNode& database) {
  Convention span{OtlpKind::client, fmt::format("{} {}", operation, database.service)};
  span.attributes.add("db.system.name", "orrery");
  span.attributes.add("db.namespace", database.service);
  span.attributes.add("db.operation.name", operation);
  return span;
}

Convention as_message(OtlpKind kind, std::string_view destination) {
  const std::string_view operation = kind == OtlpKind::producer ? "send" : "process";
  Convention span{kind, fmt::format("{} {}", operation, destination)};
  span.attributes.add("messaging.system", "orrery");
  span.attributes.add("messaging.operation.name", operation);
  span.attributes.add("messaging.operation.type", operation);
  span.attributes.add("messaging.destination.name", destination);
  return span;
}

bool is_publication(const Span& span, const TracedNode& callee) {
  return callee.role == TracedNode::Role::broker && span.name == store_operations::kPublish.id();
}

Convention as_attempt(const Span& attempt, std::string_view operation, const TracedNode& callee) {
  const auto topic = std::ranges::find(callee.topics, attempt.topic, name_id);
  Convention span = is_publication(attempt, callee)
                        ? as_message(OtlpKind::producer, topic != callee.topics.end() ? *topic : callee.topics.front())
                    : callee.role == TracedNode::Role::database ? as_query(operation, callee)
                                                                : as_rpc(OtlpKind::client, operation);
  span.attributes.add("service.peer.name", callee.service);
  span.attributes.add("server.address", callee.instance);
  if (attempt.attempt > 1) span.attributes.add("orrery.attempt", attempt.attempt);
  if (attempt.form == Span::Form::hedge) span.attributes.add_flag("orrery.hedge");
  return span;
}

Convention as_event(std::string_view event, const TracedNode& consumer) {
  Convention span = as_message(OtlpKind::consumer, consumer.reads);
  span.attributes.add("messaging.consumer.group.name", consumer.service);
  if (!event.empty()) span.attributes.add("orrery.event", event);
  return span;
}

class OtlpWriter {
 public:
  OtlpWriter(const RunSpans& spans, const OtlpRun& run, const TextOutput& out) : spans_(spans), run_(run), out_(out) {
    for (const char digit : run.fingerprint) ids_.add(digit);
    ids_.add(run.start);
  }

  std::size_t write() {
    std::map<SpanId, const Span*> roots;
    std::size_t traces = 0;
    for (const Span& span : spans_.all) {
      const auto above = roots.find(span.parent);
      const Span& root =
          *roots.emplace_hint(roots.end(), span.id, above != roots.end() ? above->second : &span)->second;
      if (root.began < run_.since || root.began > run_.until || is_hidden(span) || is_hidden(root)) continue;
      if (&root == &span) ++traces;
      if (line_bytes_ > kLineBytes) end_line();
      add(span, root);
    }
    end_line();
    return traces;
  }

 private:
  // The conventions have no span for a wait, for a message that a client library sends or withholds, or for a broker. A
  // consumer's parent is the producer.
  bool is_hidden(const Span& span) const {
    if (span.role == Span::Role::serving && span.parent != kNoSpan &&
        is_publication(span, run_.nodes[index(span.node)]))
      return true;
    return span.role == Span::Role::wait || span.form == Span::Form::protocol || span.end == Span::End::blocked ||
           span.request == kProbeRequest;
  }

  Convention convention_of(const Span& span) const {
    const TracedNode& node = run_.nodes[index(span.node)];
    const std::string_view name = spans_.names.text(span.name);
    switch (span.role) {
      case Span::Role::attempt: return as_attempt(span, name, run_.nodes[index(span.peer)]);
      case Span::Role::serving: return as_rpc(OtlpKind::server, name);
      case Span::Role::processing: return as_event(name, node);
      case Span::Role::request:
      case Span::Role::wait: break;
    }
    Convention request = span.name == store_operations::kPublish.id() && !node.publishes.empty()
                             ? as_message(OtlpKind::producer, node.publishes)
                             : Convention{OtlpKind::internal, std::string(name)};
    request.attributes.add("orrery.operation", span.request);
    return request;
  }

  // A Digest is a bijection of its last value, so the ids of one part are unique.
  std::uint64_t id(const Span& span, int part = 0) const {
    return static_cast<std::uint64_t>(Digest(ids_).add(part).add(static_cast<std::int64_t>(span.id)).value());
  }

  std::uint64_t unix_time(Instant time) const {
    return static_cast<std::uint64_t>(run_.start) + static_cast<std::uint64_t>(time.nanoseconds());
  }

  void add(const Span& span, const Span& root) {
    const NodeId node = span.node;
    std::string& json = line_[node];
    const std::size_t before = json.size();
    json += json.empty() ? resource_head(run_.nodes[index(node)]) : ",";
    append_span(json, span, fmt::format("{:016x}{:016x}", id(root, 1), id(root, 2)));
    line_bytes_ += json.size() - before;
  }

  void append_span(std::string& json, const Span& span, const std::string& trace) const {
    const auto to = std::back_inserter(json);
    auto [kind, name, attributes] = convention_of(span);
    fmt::format_to(to, R"({{"traceId":"{}","spanId":"{:016x}",)", trace, id(span));
    const Span* parent = spans_.parent_of(span);
    while (parent != nullptr && is_hidden(*parent)) parent = spans_.parent_of(*parent);
    if (parent != nullptr) {
      fmt::format_to(to, R"("parentSpanId":"{:016x}",)", id(*parent));
      if (kind == OtlpKind::consumer)
        fmt::format_to(to, R"("links":[{{"traceId":"{}","spanId":"{:016x}"}}],)", trace, id(*parent));
    }
    json += R"("name":)";
    run_file::append_json(json, name);
    if (span.end != Span::End::ok) attributes.add(span.is_error() ? "error.type" : "orrery.outcome", text_of(span.end));
    fmt::format_to(to, R"(,"kind":{},"startTimeUnixNano":"{}","endTimeUnixNano":"{}","attributes":[{}])",
                   static_cast<int>(kind), unix_time(span.began), unix_time(span.ended), attributes.json());
    json += span.is_error() ? R"(,"status":{"code":2}})" : "}";
  }

  static std::string resource_head(const TracedNode& node) {
    OtlpAttributes attributes;
    attributes.add("service.name", node.service);
    attributes.add("service.instance.id", node.instance);
    attributes.add("orrery.kind", node.kind);
    return R"({"resource":{"attributes":[)" + attributes.json() +
           R"(]},"scopeSpans":[{"scope":{"name":"orrery"},"spans":[)";
  }

  void end_line() {
    std::string text = R"({"resourceSpans":[)";
    for (const auto& [node, json] : line_) text.append(text.back() == '[' ? "" : ",").append(json).append("]}]}");
    out_(text += "]}\n");
    line_.clear();
    line_bytes_ = 0;
  }

  const RunSpans& spans_;
  const OtlpRun& run_;
  const TextOutput& out_;
  Digest ids_;
  std::map<NodeId, std::string> line_;  // each node's ResourceSpans, without the closing brackets
  std::size_t line_bytes_ = 0;
};

}  // namespace

std::size_t write_otlp(const RunSpans& spans, const OtlpRun& run, const TextOutput& out) {
  return OtlpWriter(spans, run, out).write();
}

}  // namespace orrery::traces
