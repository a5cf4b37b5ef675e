#include "view/cards/phrases.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/percent.h"
#include "base/text/words.h"
#include "parts/kit/captions.h"
#include "run/findings/thresholds.h"
#include "run/run_file/instances.h"

namespace orrery::scene::phrase {

std::string rate(double per_second) {
  if (per_second >= 999.5) return fmt::format("{:.1f}k/s", per_second / 1000);
  return per_second >= 9.95 ? fmt::format("{:.0f}/s", per_second) : fmt::format("{:.2g}/s", per_second);
}

std::string percent(double share) {
  if (share <= 0 || share >= 1) return share <= 0 ? "0%" : "100%";
  return share < 0.0095 || share > 0.9905 ? short_figure(MetricUnit::percent, share) : rounded_percent(share);
}

std::string amount(double share) { return share >= 1 ? "all" : share > 0.6 ? "most" : share > 0.25 ? "many" : "some"; }

std::string duration(Duration length) {
  const double seconds = std::max(0.0, length.seconds());
  const bool is_long = seconds >= 0.9995;
  const double value = is_long ? seconds : 1000 * seconds;
  return (value >= 9.95 || value < 0.001 ? fmt::format("{:.0f}", value) : fmt::format("{:.2g}", value)) +
         (is_long ? " s" : " ms");
}

std::string instant(Instant time) {
  const std::int64_t milliseconds = time.nanoseconds() / 1'000'000, step = milliseconds < 1000 ? 1 : 10;
  return fmt::format("{} s", static_cast<double>(milliseconds - milliseconds % step) / 1000);
}

std::string count(std::int64_t number, std::string_view noun) {
  return fmt::format("{} {}{}", number, noun, number == 1 ? "" : "s");
}

const std::string& node(const run_file::RunFile& file, NodeId id) {
  static const std::string unknown = "-";
  const auto& all = file.info().nodes;
  const std::size_t i = index(id);
  if (i >= all.size()) return unknown;
  const bool has_peers =
      (i > 0 && all[i - 1].group == all[i].group) || (i + 1 < all.size() && all[i + 1].group == all[i].group);
  return has_peers ? all[i].name : all[i].group;
}

std::string nodes(const run_file::RunFile& file, std::span<const NodeId> ids) {
  if (ids.empty()) return "no node";
  if (ids.size() == 1) return node(file, ids[0]);
  const auto& all = file.info().nodes;
  const std::string& group = all.at(index(ids[0])).group;
  const bool is_one_group = std::ranges::all_of(ids, [&](NodeId id) { return all.at(index(id)).group == group; });
  // The size of such a group changes during the run.
  if (is_one_group && ids.size() > 2 && run_file::is_supervised(file, ids[0]))
    return fmt::format("{} {} instances", ids.size(), group);
  const auto size = std::ranges::count(all, group, &RunInfo::NodeInfo::group);
  if (is_one_group && size == std::ssize(ids))
    return size == 2 ? fmt::format("both {} nodes", group) : fmt::format("all {} {} nodes", size, group);
  if (ids.size() == 2) return fmt::format("{} and {}", node(file, ids[0]), node(file, ids[1]));
  if (is_one_group) return fmt::format("{} of {} {} nodes", ids.size(), size, group);
  return fmt::format("{} and {} other nodes", node(file, ids[0]), ids.size() - 1);
}

std::string setting(std::string_view value) {
  if (value == "true" || value == "false") return value == "true" ? "on" : "off";
  if (const std::size_t dots = value.find(".."); dots != std::string_view::npos)
    return value.substr(0, dots) == value.substr(dots + 2)
               ? setting(value.substr(0, dots))
               : fmt::format("{} to {}", setting(value.substr(0, dots)), setting(value.substr(dots + 2)));
  if (const std::size_t space = value.find_first_of(" ="); space != std::string_view::npos)
    return fmt::format("{} {}", setting(value.substr(0, space)), setting(value.substr(space + 1)));
  const std::size_t unit = value.find_first_not_of("0123456789.");
  if (unit == 0 || unit == std::string_view::npos || value[unit] == '%' || value[unit] == '/')
    return std::string(value);
  if (value.substr(unit) == "m" || value.ends_with('i')) return std::string(value);  // "500m" of CPU, "256Mi"
  if (value == "0ns") return "0 s";
  return fmt::format("{} {}", value.substr(0, unit), value.substr(unit) == "us" ? "µs" : value.substr(unit));
}

std::string capitalised(std::string text) {
  if (!text.empty() && 'a' <= text[0] && text[0] <= 'z') text[0] = static_cast<char>(text[0] - 'a' + 'A');
  return text;
}

std::string uncapitalised(std::string label) {
  const auto is_capital = [](char letter) { return 'A' <= letter && letter <= 'Z'; };
  if (std::ranges::count_if(label.substr(0, label.find(' ')), is_capital) == 1 && is_capital(label[0]))
    label[0] = static_cast<char>(label[0] - 'A' + 'a');
  return label;
}

std::string spaced(std::string_view identifier) {
  const auto is_small = [](char letter) { return 'a' <= letter && letter <= 'z'; };
  if (std::ranges::none_of(identifier, is_small)) return std::string(identifier);
  std::string text;
  char previous = 0;
  for (const char letter : identifier) {
    const bool is_capital = 'A' <= letter && letter <= 'Z';
    if (is_capital && is_small(previous)) text += ' ';
    text += is_capital ? static_cast<char>(letter - 'A' + 'a') : letter == '_' ? ' ' : letter;
    previous = letter;
  }
  return text;
}

std::string timer(std::string_view name) {
  static constexpr std::pair<std::string_view, std::string_view> kAwaited[] = {
      {"acknowledge-due", "next acknowledgement"},
      {"append_fsync", "next disk sync"},
      {"arrival", "next request"},
      {"autosave-due", "next autosave"},
      {"backfill", "next backfill step"},
      {"lag-poll-due", "next lag check"},
      {"feed-end-late", "backlog check timeout"},
      {"balancer_round", "next balancer round"},
      {"breaker-due", "breaker's next change of state"},
      {"bully-answer-due", "election answer timeout"},
      {"capture-lag", "end of the replication lag"},
      {"certificate-expiry", "certificate expiry"},
      {"checkpoint-due", "next checkpoint"},
      {"commitlog-sync", "next commit log sync"},
      {"connect", "connect timeout"},
      {"decided", "command's decision"},
      {"delivery-due", "delivery deadline"},
      {"facade-overhead", "end of the facade's work"},
      {"failover-due", "failover check"},
      {"fetch-late", "fetch timeout"},
      {"gossip-round", "next gossip round"},
      {"hedge", "end of the hedging delay"},
      {"job-due", "job's next run"},
      {"job-work", "end of the job"},
      {"leader-silent", "leader timeout"},
      {"no-news", "end of the long poll"},
      {"outbox-due", "next outbox poll"},
      {"overhead", "end of the proxy's work"},
      {"position-due", "next commit of the position"},
      {"projecting", "view update"},
      {"quorum-late", "quorum timeout"},
      {"readers-waited", "end of the long poll"},
      {"relaying", "end of the relay's work"},
      {"result-due", "delivery deadline"},
      {"retry-due", "next retry"},
      {"retry-pause", "next retry"},
      {"ring-ack-due", "acknowledgement timeout"},
      {"served", "end of the service time"},
      {"step_delayed", "end of the delay"},
      {"step_worked", "end of the step"},
      {"thought", "end of the think time"},
      {"tls-handshake", "TLS handshake"},
      {"transit", "end of the call's delay"},
      {"worked-on", "end of the message's processing"},
  };
  for (const auto& [known, awaited] : kAwaited)
    if (name == known) return std::string(awaited);
  std::string words = spaced(name);
  std::ranges::replace(words, '-', ' ');
  const std::string last = words.substr(words.rfind(' ') + 1);
  if (last == "timeout" || last == "deadline" || last == "timer") return words;
  if (last == "heartbeat" || last == "keepalive" || last == "check" || last == "retry" || last == "renewal")
    return "next " + words;
  if (last == "backoff" || last == "delay" || last == "pause" || last == "interval") return "end of the " + words;
  return "timer “" + words + "”";
}

std::string invariant(std::string_view id) {
  std::string words(id);
  std::ranges::replace(words, '-', ' ');
  return "“" + words + "”";
}

std::string with_plain_invariants(std::string text) {
  constexpr std::string_view kBeforeId = "invariant ";
  for (std::size_t at = text.find(kBeforeId); at != std::string::npos; at = text.find(kBeforeId, at)) {
    at += kBeforeId.size();
    const std::string id = text.substr(at, text.find_first_of(" ,.:;)", at) - at);
    if (id.find('-') != std::string::npos) text.replace(at, id.size(), invariant(id));
  }
  return text;
}

std::string fitting(std::string full, std::string brief) {
  return words(full).size() <= findings::kHeadlineWords ? std::move(full) : std::move(brief);
}

}  // namespace orrery::scene::phrase
