#include "bridges/trace_import/catalog.h"

#include <filesystem>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "base/input/gzip.h"
#include "base/text/text_encoding.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/library.h"

namespace orrery::trace_import {

bool looks_like_traces(std::string_view first_bytes) {
  constexpr std::size_t kUnpackedBytesMax = 65536;
  std::string text;
  if (is_gzip(first_bytes))
    GzipDecoder().unpack(first_bytes, text, kUnpackedBytesMax);
  else
    text = first_bytes;
  text = decode_text(std::move(text));
  const std::size_t first = text.find_first_not_of(std::string_view(" \t\r\n\0", 5));
  if (first == std::string::npos || (text[first] != '{' && text[first] != '[')) return false;
  const auto has = [&](std::string_view key) { return text.find(fmt::format("\"{}\"", key)) != std::string::npos; };
  for (const char* key : {"resourceSpans", "resource_spans", "scopeSpans", "instrumentationLibrarySpans"})
    if (has(key)) return true;
  // An application's log can have trace ids too.
  return (has("spanID") && has("operationName")) || (has("processes") && has("serviceName")) ||
         (has("traceId") && has("id"));
}

bool is_trace_file(const std::string& path) {
  constexpr std::size_t kHeadBytes = 65536;
  const std::string head = read_file_start(path, kHeadBytes).value_or("");
  // A scenario in JSON can contain the same words.
  return looks_like_traces(head) && !has_top_key(head, "orrery");
}

std::string trace_file_path(const std::string& name) {
  std::error_code ignored;
  if (std::filesystem::exists(name, ignored)) return name;
  const std::string shipped = fmt::format("{}/{}.jaeger.json.gz", library_directory(), name);
  return std::filesystem::exists(shipped, ignored) ? shipped : name;
}

}  // namespace orrery::trace_import
