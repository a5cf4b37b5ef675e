// The attributes that the import looks at, under their names in OpenTelemetry's old and new semantic conventions,
// OpenTracing, Zipkin's Brave and Envoy. All other attributes are ignored.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string_view>

namespace orrery::trace_import {

enum class Attribute : std::uint8_t {
  service,
  service_namespace,
  instance,
  process,  // on a span, its keys can describe a user's machine
  kind,
  method,
  route,
  url,
  path,
  user_agent,
  http_status,
  rpc_service,
  rpc_method,
  rpc_status,
  peer,
  peer_namespace,
  host,
  socket,
  port,
  db_system,
  db_name,
  db_summary,
  db_operation,
  db_table,
  db_statement,
  broker,
  topic,
  temporary_topic,
  message_operation,
  message_count,
  error,
  error_type,
  status,
  status_message,
  sampler,
  sampler_parameter,
  sample_rate,
  trace_state,
};

struct AttributeRow {
  Attribute attribute;
  std::string_view keys;  // with spaces between them; the preferred key comes first
  std::string_view use;   // for the manual
};
// One row for each attribute. The table in docs/model/traces.md is generated from it.
std::span<const AttributeRow> attribute_rows();

// It refers to the texts that it is given.
class Attributes {
 public:
  // If several keys give one attribute, the preferred key wins in any order.
  void add(std::string_view key, std::string_view value);
  // For a field of the format itself. Any key overrides it.
  void add(Attribute attribute, std::string_view value);
  std::string_view operator[](Attribute attribute) const { return values_[static_cast<std::size_t>(attribute)].text; }
  bool has(Attribute attribute) const { return !(*this)[attribute].empty(); }

 private:
  struct Ranked {
    std::string_view text;
    int rank = 0;
  };
  void offer(Attribute attribute, Ranked value);

  std::array<Ranked, static_cast<std::size_t>(Attribute::trace_state) + 1> values_ = {};
};

}  // namespace orrery::trace_import
