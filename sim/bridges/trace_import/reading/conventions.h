// What the attributes of a span mean. Only this file copies text from them, and only through names.h.
#pragma once

#include <string_view>

#include "bridges/trace_import/reading/attributes.h"
#include "bridges/trace_import/reading/text_table.h"
#include "bridges/trace_import/spans.h"

namespace orrery::trace_import {

// Sets all but the span's ids, times and service. Its links must have been read.
void describe_span(Span& span, std::string_view name, const Attributes& attributes, TextTable& texts);

struct SpanProcess {
  TextId service = 0, service_namespace = 0;
  std::uint32_t instance = 0;
};
SpanProcess describe_process(const Attributes& attributes, TextTable& texts);

bool mentions_timeout(std::string_view text);

}  // namespace orrery::trace_import
