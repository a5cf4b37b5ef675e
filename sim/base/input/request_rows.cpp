#include "base/input/request_rows.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/words.h"

namespace orrery {
namespace {

constexpr std::string_view kTcpRows = "of TCP connections", kUnsentRows = "of requests that reached no server";

// If no row would remain, the user presumably means these rows.
void leave_out(LogTable& log, std::vector<bool>& selected, std::string_view what,
               const std::function<bool(std::size_t)>& matches) {
  std::vector<std::size_t> rows;
  for (std::size_t i = 0; i < selected.size(); ++i)
    if (selected[i] && matches(i)) rows.push_back(i);
  if (rows.empty()) return;
  if (std::ssize(rows) == std::ranges::count(selected, true))
    return log.report.warnings.push_back(fmt::format("it has only rows {}, so they are used", what));
  for (const std::size_t row : rows) selected[row] = false;
  log.report.input.notes.push_back(fmt::format("left out {} {}", counted_noun(rows.size(), "row"), what));
}

}  // namespace

// Envoy logs a TCP connection with the status 0 and no request. After the status 101, as for a WebSocket, the duration
// is the lifetime of the connection.
Read<std::vector<bool>> select_access_requests(LogTable& log) {
  constexpr std::string_view kRequest = "request protocol method path";
  const auto columns = log.read_all({"response_code status", kRequest});
  if (!columns) return tl::unexpected(columns.error());
  const std::vector<std::string>&statuses = (*columns)[0].cells, &requests = (*columns)[1].cells;
  std::vector<bool> selected(statuses.size(), true);
  if (log.find(kRequest))
    leave_out(log, selected, kTcpRows, [&](std::size_t i) {
      return statuses[i] == "0" && requests[i].find_first_not_of("- ") == std::string::npos;
    });
  if (log.report.input.use == "samples")
    leave_out(log, selected, "of upgraded connections", [&](std::size_t i) { return statuses[i] == "101"; });
  return selected;
}

// A name in angle brackets, such as <NOSRV> or <STATS>, is no server.
Read<std::vector<bool>> select_haproxy_requests(LogTable& log) {
  enum : std::uint8_t { kStatus, kRequest, kServer, kConnect, kTotal };
  const auto columns = log.read_all({"status", "request", "server", "Tc", "Ta"});
  auto selected = columns.and_then([&](const auto&) { return select_access_requests(log); });
  if (!selected) return selected;
  const auto text = [&](std::size_t column, std::size_t row) {
    return std::string_view((*columns)[column].cells[row]);
  };
  leave_out(log, *selected, kTcpRows, [&](std::size_t i) { return text(kStatus, i).empty(); });
  leave_out(log, *selected, "without a request", [&](std::size_t i) { return text(kRequest, i) == "<BADREQ>"; });
  if (log.report.input.use != "samples") return selected;
  leave_out(log, *selected, kUnsentRows,
            [&](std::size_t i) { return text(kConnect, i).empty() || text(kServer, i).ends_with('>'); });
  if (std::ranges::any_of((*columns)[kTotal].cells, [](const std::string& cell) { return cell.starts_with('+'); }))
    log.report.input.notes.emplace_back("with option logasap, Ta ends at the response's headers");
  return selected;
}

// k6 writes one row for each metric of a request, all with the time at which the request ended (httpext.Trail).
Read<std::vector<bool>> select_k6_metric(LogTable& log) {
  const auto columns = log.read_all({"metricname metric", "type", log.format->durations, "status data.tags.status"});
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
  // The times leave out connecting, so they are 0 if that failed (httpext.Tracer).
  if (is_samples && log.metric.starts_with("http_req_"))
    leave_out(log, selected, kUnsentRows, [&](std::size_t i) {
      return (*columns)[3].cells[i] == "0" && (*columns)[2].cells[i].find_first_not_of("0.,") == std::string::npos;
    });
  return selected;
}

// A transaction row sums up other rows. So does a sample with redirects or embedded resources: its sub-samples follow
// it, labelled LABEL-0, LABEL-1 and so on (SampleResult, TransactionController).
Read<std::vector<bool>> select_jmeter_requests(LogTable& log) {
  enum : std::uint8_t { kLabel, kMessage, kThread, kStart, kElapsed, kDepth, kCount, kType, kUrl };
  const auto columns = log.read_all(
      {"label", "responsemessage", "threadname", "timestamp", "elapsed", "depth", "samplecount", "datatype", "url"});
  if (!columns) return tl::unexpected(columns.error());
  const auto text = [&](std::size_t column, std::size_t row) -> const std::string& {
    return (*columns)[column].cells[row];
  };
  const auto number = [&](std::size_t column, std::size_t row) {
    return is_plain_number(text(column, row)) ? read_number(text(column, row)).value_or(0) : 0;
  };
  std::vector<bool> selected(columns->front().cells.size());
  std::map<std::string_view, double> last_start;  // of each thread
  std::set<std::string_view> transaction_labels;
  std::size_t bare_transactions = 0;
  for (std::size_t i = 0; i < selected.size(); ++i) {
    const double start = number(kStart, i);
    const bool contains_next = i + 1 < selected.size() && text(kThread, i + 1) == text(kThread, i) &&
                               number(kStart, i + 1) < start + std::max(1.0, number(kElapsed, i));
    const bool is_parent = (contains_next && text(kLabel, i + 1) == text(kLabel, i) + "-0") ||
                           (i + 1 < selected.size() && number(kDepth, i + 1) > number(kDepth, i));
    // A transaction gets no message if its thread stops first (JMeterThread). A response may lack one too.
    const bool is_unfinished = text(kMessage, i).empty() && text(kType, i).empty() && is_missing_value(text(kUrl, i)) &&
                               number(kDepth, i) == 0 &&
                               (transaction_labels.contains(text(kLabel, i)) ||
                                (text(kUrl, i) == "null" && contains_next && number(kElapsed, i) > 0));
    const bool is_transaction = is_unfinished || text(kMessage, i).starts_with("Number of samples in transaction");
    if (is_transaction && !text(kLabel, i).empty()) transaction_labels.insert(text(kLabel, i));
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

}  // namespace orrery
