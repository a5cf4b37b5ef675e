#include "bridges/trace_import/reading/span_collector.h"

#include <algorithm>

#include <fmt/format.h>

#include "bridges/trace_import/reading/names.h"

namespace orrery::trace_import {

bool SpanCollector::take(JsonValue object, bool is_cut) {
  const std::string_view key = object.key();
  if (key == "spans") return is_cut || take_span(object);
  if (key == "scopeSpans" || key == "scope_spans") return true;
  const bool is_outer = key.empty() || key == "data" || key == "traces" || key == "trace" || key == "_source";
  if (!is_outer && key != "resourceSpans" && key != "resource_spans" && key != "batches") return false;

  if (!is_outer || (!waiting_.empty() && object["resource"])) {
    assign_resource(object["resource"]);
  } else if (object["spans"]) {
    assign_processes(object["processes"]);
  } else if (object["spanID"] || (object["traceId"] && object["id"]) || object["localEndpoint"]) {
    return is_cut || take_span(object);
  } else {
    bool is_known = !object.first() || !key.empty();
    for (const JsonValue member : object)
      is_known =
          is_known || is_one_of(member.key(),
                                "batches data errors resource_spans resourcelogs resourcemetrics resourcespans result");
    has_foreign_object_ = has_foreign_object_ || !is_known;
    return true;
  }
  finish_group(is_cut);
  return true;
}

bool SpanCollector::take_span(JsonValue object) {
  TextTable& texts = collected_.texts;
  const std::size_t position = collected_.set.spans.size();
  if (object.either("spanID", "operationName")) {
    if (!add(parse_jaeger_span(object, texts))) return true;
    if (object["process"])
      assign(position, parse_jaeger_process(object["process"], texts));
    else
      waiting_.push_back({position, hash64(object["processID"].text())});
  } else if (!object.either("id", "localEndpoint")) {
    if (add(parse_otlp_span(object, texts))) waiting_.push_back({position, 0});
  } else if (is_zipkin_v1_span(object)) {
    stream_.fail("this is version 1 of Zipkin's JSON. Download version 2 from Zipkin's /api/v2/traces");
  } else {
    add(parse_zipkin_span(object, texts));
  }
  return true;
}

bool SpanCollector::add(ParsedSpan span) {
  SpanSet& set = collected_.set;
  ++collected_.seen;
  if (!span) {
    collected_.tallies.add(Mess::invalid_spans);
    if (collected_.first_invalid.empty())
      collected_.first_invalid =
          fmt::format("{}:{}: the span that ends here {}", set.files.back(), stream_.location(), span.error());
    return false;
  }
  span->file = static_cast<std::uint32_t>(set.files.size() - 1);
  set.spans.push_back(*span);
  return true;
}

void SpanCollector::assign(std::size_t span, SpanProcess process) {
  Span& own = collected_.set.spans[span];
  own.service = process.service;
  if (own.service_namespace == 0) own.service_namespace = process.service_namespace;
  if (own.instance == 0) own.instance = process.instance;
}

void SpanCollector::assign_resource(JsonValue resource) {
  const SpanProcess process = parse_otlp_resource(resource, collected_.texts);
  for (const Waiting& waiting : waiting_) assign(waiting.span, process);
}

void SpanCollector::assign_processes(JsonValue processes) {
  FlatTable<SpanProcess> table;
  for (const JsonValue process : processes)
    table.set(hash64(process.key()), parse_jaeger_process(process, collected_.texts));
  for (const Waiting& waiting : waiting_)
    if (const SpanProcess* process = table.find(waiting.process)) assign(waiting.span, *process);
}

void SpanCollector::finish_group(bool is_cut) {
  std::vector<Span>& spans = collected_.set.spans;
  // With only some of its services, a trace would seem to skip calls, so the whole group is left out.
  if (is_cut &&
      std::ranges::any_of(waiting_, [&](const Waiting& waiting) { return spans[waiting.span].service == 0; })) {
    collected_.tallies.add(Mess::cut_spans, static_cast<std::int64_t>(spans.size() - waiting_.front().span));
    spans.resize(waiting_.front().span);
  }
  waiting_.clear();
}

}  // namespace orrery::trace_import
