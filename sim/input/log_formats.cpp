// The formats of servers and load generators. docs/reference/input-files.md describes them.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "input/locust_tables.h"
#include "input/log_table.h"
#include "text/words.h"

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

// k6 writes one row for each metric of a request, all with the time at which the request ended (httpext.Trail).
Read<std::vector<bool>> select_k6_metric(LogTable& log) {
  const auto columns = log.read_all({"metricname metric", "type"});
  if (!columns) return tl::unexpected(columns.error());
  const std::vector<std::string>&names = (*columns)[0].cells, &types = (*columns)[1].cells;
  const std::set<std::string_view> metrics(names.begin(), names.end());
  const bool is_samples = log.report.input.use == "samples";
  for (const std::string_view name : {"http_req_duration", "grpc_req_duration", "http_reqs"})
    if (log.metric.empty() && metrics.contains(name)) log.metric = name;
  if (log.metric.empty() && metrics.size() == 1) log.metric = *metrics.begin();
  if (!metrics.contains(log.metric)) {
    std::vector<std::string> shown;
    for (const std::string_view name : metrics)
      if (shown.size() < 30) shown.push_back(in_quotes(name));
    return log.refuse(fmt::format("there is no metric {}: choose one of {} with column=",
                                  in_quotes(log.metric.empty() ? "http_req_duration" : log.metric),
                                  fmt::join(shown, ", ")));
  }
  constexpr std::string_view kCounts =
      "http_reqs http_req_failed checks vus vus_max iterations dropped_iterations data_sent data_received";
  if (is_samples && std::ranges::count(words(kCounts), log.metric) > 0)
    return log.refuse(fmt::format("the metric {} holds counts: durations are in http_req_duration", log.metric));
  log.has_durations = log.metric.ends_with("_duration");
  log.report.input.notes.push_back("only the metric " + in_quotes(log.metric));
  std::vector<bool> selected(names.size());
  // In JSON, a line of the type Metric declares one.
  for (std::size_t i = 0; i < names.size(); ++i) selected[i] = names[i] == log.metric && types[i] != "Metric";
  return selected;
}

// A transaction row sums up other rows. So does a sample with redirects or embedded resources: its sub-samples follow
// it, labelled LABEL-0, LABEL-1 and so on (SampleResult, TransactionController).
Read<std::vector<bool>> select_jmeter_requests(LogTable& log) {
  enum : std::uint8_t { kLabel, kMessage, kThread, kStart, kElapsed, kDepth, kCount };
  const auto columns =
      log.read_all({"label", "responsemessage", "threadname", "timestamp", "elapsed", "depth", "samplecount"});
  if (!columns) return tl::unexpected(columns.error());
  const auto text = [&](std::size_t column, std::size_t row) -> const std::string& {
    return (*columns)[column].cells[row];
  };
  const auto number = [&](std::size_t column, std::size_t row) {
    return is_plain_number(text(column, row)) ? read_number(text(column, row)).value_or(0) : 0;
  };
  std::vector<bool> selected(columns->front().cells.size());
  std::map<std::string_view, double> last_start;  // of each thread
  std::size_t bare_transactions = 0;
  for (std::size_t i = 0; i < selected.size(); ++i) {
    const double start = number(kStart, i);
    const bool contains_next = i + 1 < selected.size() && text(kThread, i + 1) == text(kThread, i) &&
                               number(kStart, i + 1) < start + std::max(1.0, number(kElapsed, i));
    const bool is_parent = (contains_next && text(kLabel, i + 1) == text(kLabel, i) + "-0") ||
                           (i + 1 < selected.size() && number(kDepth, i + 1) > number(kDepth, i));
    const bool is_transaction = text(kMessage, i).starts_with("Number of samples in transaction");
    double& before = last_start[text(kThread, i)];
    if (is_transaction && !is_parent && !contains_next && before < start && number(kElapsed, i) > 0)
      ++bare_transactions;
    before = start;
    selected[i] = !is_parent && !is_transaction;
    if (selected[i] && number(kCount, i) > 1)
      return log.table.error(columns->front().lines[i], "this row sums up several requests: record with mode=Standard");
  }
  const auto left_out = static_cast<std::size_t>(std::ranges::count(selected, false));
  constexpr std::string_view kFix = "to record their requests, turn off 'Generate parent sample' in JMeter";
  if (left_out == selected.size()) {
    log.report.warnings.push_back(fmt::format("it has only transactions, so each counts as one request; {}", kFix));
    return std::vector<bool>();
  }
  if (bare_transactions > 0)
    log.report.warnings.push_back(fmt::format("left out {} with no rows for the requests inside; {}",
                                              counted_noun(bare_transactions, "transaction"), kFix));
  if (left_out > 0)
    log.report.input.notes.push_back(
        fmt::format("left out {} of transactions and parent samples", counted_noun(left_out, "row")));
  return selected;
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
                        .unit = "ms"};
  // nginx logs the end of a request. Apache logs the start, and its durations are whole numbers.
  const LogFormat nginx{
      .name = {},
      .time = "msec timeiso8601 timelocal timestamp time ts",
      .durations = "requesttime rt upstreamresponsetime urt upstreamheadertime uht upstreamconnecttime uct",
      .size = kRequestSizes,
      .operation = kMethods,
      .unit = "s",
      .needs_fraction = true,
      .time_is_end = true};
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
  return {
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
