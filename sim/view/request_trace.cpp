#include "view/request_trace.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "base/core/field_values.h"
#include "patterns/registry.h"
#include "run/run_file/event_text.h"
#include "run/run_file/looks.h"
#include "run/run_file/span_messages.h"
#include "view/event_blocks.h"

namespace orrery::view {

namespace {

// The gaps of DomainEvent::told declare what an event is about.
bool hasGap(const Record& record, std::string_view gap) {
  const DomainEvent* declared = record.kind == RecordKind::event ? find_event(record.name) : nullptr;
  return declared != nullptr && declared->told.find(gap) != std::string_view::npos;
}

std::optional<std::int64_t> fieldOf(const Record& record, std::string_view name) {
  const auto field = find_field(fields_of(record), name, record.words());
  return field ? std::optional(field->value) : std::nullopt;
}

class RequestTracer {
 public:
  RequestTracer(const run_file::RunFile& file, const Record& invoked) : file_(file), teller_(file), invoked_(invoked) {}

  std::vector<Hop> trace(const requests::RequestTree& tree) {
    std::map<const SpanNode*, bool> isForEvent{{nullptr, false}};  // of the spans that are followed
    for (const SpanNode& span : tree.spans()) {
      if (!isForEvent.contains(span.above) || closesLoop(span)) continue;
      const bool isEvent = isForEvent[&span] = span.role == Span::Role::processing || isForEvent[span.above];
      if (span.role == Span::Role::attempt && span.peer != span.node) addAttempt(span, isEvent);
      if (span.role == Span::Role::processing) addEvent(span);
    }
    std::vector<Hop> hops;
    hops.reserve(hops_.size());
    for (auto& [id, hop] : hops_) hops.push_back(std::move(hop));
    return hops;
  }

 private:
  // The consumer gets an event that it has caused by processing the same one. All further rounds take the same path.
  bool closesLoop(const SpanNode& span) const {
    for (const SpanNode* one = span.above; one != nullptr && span.role == Span::Role::processing; one = one->above)
      if (one->role == span.role && one->name == span.name && groupOf(one->node) == groupOf(span.node)) return true;
    return false;
  }

  void addAttempt(const SpanNode& attempt, bool isEvent) {
    const SpanNode* serving = requests::serving_of(attempt);
    if (const auto call = run_file::call_of(file_, attempt, serving)) {
      Hop hop = hopOf(*call, isEvent ? Hop::Kind::event : Hop::Kind::request);
      hop.hasFailed = hop.hasFailed || attempt.is_error() || attempt.end == Span::End::conflict;
      add(std::move(hop), serving);
    }
    // The path goes on with the event, and not with the broker's acknowledgement.
    if (isEvent && attempt.form == Span::Form::protocol && attempt.end == Span::End::ok) return;
    if (const auto response = run_file::response_of(file_, attempt, serving))
      add(hopOf(*response, isEvent ? Hop::Kind::event : Hop::Kind::response), nullptr);
  }

  // An event that has waited at its consumer came with an earlier batch or poll, which the log does not name.
  void addEvent(const SpanNode& processing) {
    const NodeId source = requests::source_of(processing);
    const auto first = file_.event(processing.began_by);
    if (first && first->record.kind == RecordKind::delivered && groupOf(first->record.peer) == groupOf(source))
      return add(hopOf(*first, Hop::Kind::event), &processing);
    add({processing.began_by, source, processing.node, processing.began, processing.began, Hop::Kind::event, false,
         fmt::format("{} → {}: event", file_.node_name(source), file_.node_name(processing.node))},
        &processing);
  }

  Hop hopOf(const run_file::Event& message, Hop::Kind kind) const {
    const Record& record = message.record;
    const bool isLost = record.kind == RecordKind::dropped, isRefusal = run_file::is_refusal(message);
    return {record.id,
            record.peer,
            record.node,
            record.as<records::Traffic>().began,
            record.time,
            kind,
            isLost || isRefusal,
            fmt::format("{} → {}: {}{}", file_.node_name(record.peer), file_.node_name(record.node),
                        file_.name(record.name),
                        isLost      ? " (lost)"
                        : isRefusal ? " (error)"
                                    : "")};
  }

  void add(Hop hop, const Span* receiver) {
    if (const auto result = receiver != nullptr ? resultOf(file_, *receiver, invoked_) : std::nullopt)
      hop.text += fmt::format("; {} {}", file_.node_name(hop.to), teller_.tell(*result).text);
    hops_.try_emplace(hop.ends, std::move(hop));
  }

  const std::string& groupOf(NodeId node) const { return file_.info().nodes[index(node)].group; }

  const run_file::RunFile& file_;
  run_file::EventTeller teller_;
  const Record invoked_;
  std::map<RecordId, Hop> hops_;
};

std::optional<RecordId> invocationOf(const run_file::RunFile& file, std::int64_t request) {
  const std::vector<Span> spans = request > 0 ? file.spans_of(request) : std::vector<Span>();
  if (spans.empty() || spans.front().role != Span::Role::request) return std::nullopt;
  return spans.front().began_by;
}

}  // namespace

std::int64_t operationNamedBy(const run_file::Event& event) {
  const Record& record = event.record;
  if (is_of_operation(record.kind)) return record.as<records::OfOperation>().operation;
  if (!isMessage(record.kind)) return hasGap(record, "{operation}") ? fieldOf(record, "operation").value_or(0) : 0;
  constexpr std::string_view kNumber = "{\"number\":";
  std::int64_t number = 0;
  if (event.details.starts_with(kNumber))
    std::from_chars(event.details.data() + kNumber.size(), event.details.data() + event.details.size(), number);
  return number;
}

std::size_t RequestTrace::hopsBegun(RecordId event, Instant time) const {
  std::size_t begun = 0;
  while (begun < hops.size() && hops[begun].ends <= event) ++begun;
  return begun < hops.size() && hops[begun].sent < time ? begun + 1 : begun;
}

std::optional<run_file::Event> resultOf(const run_file::RunFile& file, const Span& span, const Record& invoked) {
  if (span.end == Span::End::unfinished) return std::nullopt;
  const auto request = invoked.as<records::Invoked>();
  std::vector<run_file::Event> named, versions;
  for (auto event = file.event(next(span.ended_by)); event && event->record.cause == span.ended_by;
       event = file.event(next(event->record.id))) {
    const Record& record = event->record;
    if (hasGap(record, "{operation}") && !hasGap(record, "{next}") && fieldOf(record, "operation") == request.operation)
      named.push_back(*event);
    if (span.role == Span::Role::processing && hasGap(record, "{version}") && fieldOf(record, "key") == request.key)
      versions.push_back(*event);
  }
  // A batch with several versions of the entity does not say which is that of the request.
  if (versions.size() == 1) return versions.front();
  return named.empty() ? std::nullopt : std::optional(named.back());
}

RequestTrace traceRequest(const run_file::RunFile& file, const Record& invoked, const requests::RequestTree& tree) {
  const auto request = invoked.as<records::Invoked>();
  return {invoked.id, invoked.time,
          fmt::format("Request {} from {}: {}, key {}", request.operation, file.node_name(invoked.node),
                      file.name(invoked.name), request.key),
          RequestTracer(file, invoked).trace(tree)};
}

RequestTrace traceRequest(const run_file::RunFile& file, RecordId invoked, Instant until) {
  const auto event = file.event(invoked);
  if (!event || event->record.kind != RecordKind::invoked) return {};
  RequestTrace trace = traceRequest(file, event->record, requests::RequestTree(file, event->record));
  std::erase_if(trace.hops, [&](const Hop& hop) { return hop.arrives > until; });
  return trace;
}

std::optional<RecordId> requestOf(const run_file::RunFile& file, RecordId id) {
  const auto event = file.event(id);
  if (!event) return std::nullopt;
  if (const auto named = invocationOf(file, operationNamedBy(*event)); named && *named <= id) return named;
  const RecordId handler = is_traffic(event->record.kind) ? id : event->record.cause;
  std::int64_t request = 0;
  file.for_each_span(event->record.time, event->record.time, [&](const Span& span) {
    const bool hasWorked = span.node == event->record.node && span.worked == event->record.time;
    if (request <= 0 && (span.began_by == handler || span.ended_by == handler || hasWorked)) request = span.request;
  });
  return invocationOf(file, request);
}

std::optional<RecordId> requestNear(const run_file::RunFile& file, RecordId event, std::optional<NodeId> node) {
  constexpr std::size_t kCandidates = 20;
  const auto at = file.event(std::max(event, RecordId{1}));
  const Instant now = at ? at->record.time : file.reached();
  std::vector<Span> near;
  for (Duration reach = Duration::seconds(1);; reach = reach * 4) {
    near.clear();
    file.for_each_span(now - reach, now + reach, [&](const Span& span) {
      if (span.request > 0 && (node ? span.node == *node && span.call == kNoSpan : span.role == Span::Role::request))
        near.push_back(span);
    });
    const auto earlier = std::ranges::count_if(near, [&](const Span& span) { return span.began_by <= event; });
    if (std::cmp_greater_equal(earlier, kCandidates) || reach >= file.reached().since_start()) break;
  }
  if (near.empty()) return node ? requestNear(file, event, std::nullopt) : std::nullopt;
  // The earlier ones come first, each half by its distance.
  std::ranges::sort(near, {}, &Span::began_by);
  std::reverse(near.begin(), std::ranges::upper_bound(near, event, {}, &Span::began_by));
  // A write travels farther than a read, which has no argument.
  const bool isClient = near.front().role == Span::Role::request;
  for (const Span& span : std::span(near).first(isClient ? std::min(near.size(), kCandidates) : 0))
    if (const auto invoked = file.event(span.began_by); invoked && invoked->record.as<records::Invoked>().value != 0)
      return span.began_by;
  return invocationOf(file, near.front().request);
}

}  // namespace orrery::view
