// One span in each format. The sources are OTLP's JSON encoding of trace.proto, Jaeger's model/json and Zipkin's API
// v2.
#pragma once

#include <string_view>

#include <tl/expected.hpp>

#include "bridges/trace_import/reading/conventions.h"
#include "bridges/trace_import/reading/json_tree.h"

namespace orrery::trace_import {

// The error says what is wrong with the span.
using ParsedSpan = tl::expected<Span, std::string_view>;

// OTLP and Jaeger name the process outside the span.
ParsedSpan parse_otlp_span(JsonValue object, TextTable& texts);
SpanProcess parse_otlp_resource(JsonValue resource, TextTable& texts);
ParsedSpan parse_jaeger_span(JsonValue object, TextTable& texts);
SpanProcess parse_jaeger_process(JsonValue process, TextTable& texts);
ParsedSpan parse_zipkin_span(JsonValue object, TextTable& texts);
bool is_zipkin_v1_span(JsonValue object);

}  // namespace orrery::trace_import
