// The formats of servers and load generators. docs/model/traces.md describes them.
#include <algorithm>

#include "base/input/locust_tables.h"
#include "base/input/log_table.h"
#include "base/input/percentiles.h"
#include "base/input/request_rows.h"
#include "base/text/words.h"

namespace orrery {
namespace {

// Any export of metrics might have k6's first three headings.
bool is_written_by_k6(const LogTable& log) {
  const std::vector<std::string>& cells = log.table.first_row().cells;
  const std::size_t column = log.find("metricname").value_or(cells.size());
  if (column >= cells.size() || log.find("extratags")) return true;
  return std::ranges::any_of(words("http_req grpc_ ws_ vus data_sent data_received iteration checks group_duration"),
                             [&](std::string_view prefix) { return cells[column].starts_with(prefix); });
}

// Rows are selected only if the user has chosen a column.
Read<std::vector<bool>> select_percentile_rows(LogTable& log) {
  constexpr std::string_view kReason = "its rows are percentiles, not samples: remove column=";
  if (log.format->syntax != LogSyntax::table) return log.refuse(kReason);
  log.report.warnings.emplace_back(kReason);
  return {};
}

std::vector<LogFormat> make_log_formats() {
  using enum LogSyntax;
  constexpr std::string_view kJsonTimes = "msec timeiso8601 timestamp time timelocal ts starttime datetime date";
  constexpr std::string_view kMethods = "method requestmethod httpmethod request";
  constexpr std::string_view kRequestSizes = "requestlength requestsize bytes_received";
  constexpr std::string_view kJMeterReport = "it has no single requests; use the results file of jmeter -l FILE";
  constexpr std::string_view kLocustErrors = "it lists only errors; use PREFIX_stats.csv or PREFIX_stats_history.csv";
  const auto in = [](LogFormat format, std::string_view name, LogSyntax syntax,
                     std::vector<std::string_view> signatures) {
    format.name = name;
    format.syntax = syntax;
    format.signatures = std::move(signatures);
    return format;
  };
  const LogFormat envoy{.name = {},
                        .time = "starttime",
                        .durations = "duration upstreamservicetime",
                        .size = "bytes_received",
                        .operation = kMethods,
                        .unit = "ms",
                        .select_rows = select_access_requests};
  // nginx logs the end of a request. Apache logs the start, and its durations are whole numbers.
  const LogFormat nginx{
      .name = {},
      .time = "msec timeiso8601 timelocal timestamp time ts",
      .durations = "requesttime rt upstreamresponsetime urt upstreamheadertime uht upstreamconnecttime uct",
      .size = kRequestSizes,
      .operation = kMethods,
      .unit = "s",
      .needs_fraction = true,
      .time_is_end = true,
      .select_rows = select_access_requests};
  const LogFormat k6{.name = {},
                     .time = "timestamp data.time",
                     .durations = "metricvalue data.value",
                     .operation = "method data.tags.method",
                     .unit = "ms",
                     .time_is_end = true,
                     .has_metrics = true,
                     .confirms = is_written_by_k6,
                     .select_rows = select_k6_metric};
  // The column `bytes` is the size of the response.
  const LogFormat jmeter{.name = {},
                         .time = "timestamp",
                         .durations = "elapsed latency connect idletime",
                         .size = "sentBytes sent",
                         .unit = "ms",
                         .select_rows = select_jmeter_requests};
  const LogFormat hdr{.name = {},
                      .select_rows = select_percentile_rows,
                      .read_samples = read_hdr_percentiles,
                      .no_arrivals = "it has no times; use it for durations, with empirical file="};
  return {
      {.name = "HAProxy log",
       .syntax = haproxy_log,
       .time = "time",
       .durations = "Ta TR Tw Tc Tr",
       .operation = "request",
       .unit = "ms",
       .select_rows = select_haproxy_requests},
      in(hdr, "HdrHistogram percentiles", percentiles, {"value"}),
      in(hdr, "HdrHistogram CSV", table, {"value percentile totalcount"}),
      {.name = "wrk or HdrHistogram summary",
       .syntax = percentiles,
       .no_arrivals = hdr.no_arrivals,
       .no_samples = "it has no rows of Value, Percentile and TotalCount; use the whole output of wrk2 --latency"},
      in(envoy, "Envoy access log", access_log, {"start_time response_code"}),
      in(nginx, "nginx or Apache access log", access_log, {""}),
      in(k6, "k6 JSON", json_lines, {"metric type data.time", "metric type data.contains"}),
      in(envoy, "Envoy JSON access log", json_lines,
         {"start_time duration response_code", "start_time duration response_flags",
          "start_time duration upstream_host"}),
      in(nginx, "JSON access log", json_lines, {"request_time", "upstream_response_time"}),
      {.name = "JSON lines", .syntax = json_lines, .time = kJsonTimes, .size = kRequestSizes, .operation = kMethods},
      in(jmeter, "JMeter XML", xml, {""}),
      in(jmeter, "JMeter CSV", table, {"timeStamp elapsed", "elapsed responsecode label", "elapsed threadname"}),
      {.name = "JMeter report",
       .signatures = {"label samples average throughput"},
       .no_arrivals = kJMeterReport,
       .no_samples = kJMeterReport},
      in(k6, "k6 CSV", table, {"metricname timestamp metricvalue"}),
      {.name = "Locust history",
       .signatures = {"timestamp totalrequestcount"},
       .time = "timestamp",
       .unit = "ms",
       .select_rows = select_locust_totals,
       .read_arrivals = read_locust_arrivals,
       .no_samples = "it has no durations of single requests; use the percentiles in PREFIX_stats.csv"},
      {.name = "Locust statistics",
       .signatures = {"requestcount failurecount maxresponsetime"},
       .unit = "ms",
       .select_rows = select_locust_totals,
       .read_samples = read_locust_percentiles,
       .no_arrivals = "it has no times; use the request counts in PREFIX_stats_history.csv"},
      {.name = "Locust failures",
       .signatures = {"method name error occurrences", "count message traceback nodes"},
       .no_arrivals = kLocustErrors,
       .no_samples = kLocustErrors},
      {.name = "Azure Functions trace",
       .signatures = {"app func end_timestamp duration"},
       .time = "end_timestamp",
       .durations = "duration",
       .unit = "s",
       .time_is_end = true},
      {.name = "table"},
  };
}

}  // namespace

std::span<const LogFormat> log_formats() {
  static const std::vector<LogFormat> formats = make_log_formats();
  return formats;
}

}  // namespace orrery
