// Sources: nginx's ngx_http_log_module, Apache's mod_log_config, the default formats of Envoy and Istio, and
// section 8.2 of HAProxy's configuration manual.
#include "base/input/access_log.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "base/input/table_values.h"
#include "base/input/timestamp_text.h"
#include "base/text/ascii.h"
#include "base/text/decimal.h"
#include "base/text/words.h"

namespace orrery {
namespace {

constexpr std::string_view kExtraPrefix = "extra";
constexpr std::string_view kLogBlanks = " \t";

struct LogToken {
  std::string_view key, value;
  bool is_quoted = false;
};

bool is_digits(std::string_view text) { return !text.empty() && ascii::leading_digits(text) == text.size(); }

// Apache escapes a quote with a backslash. Envoy does not escape it, so only one before a blank closes the text.
std::size_t closing_quote(std::string_view text) {
  for (std::size_t at = 1; at < text.size(); ++at) {
    if (text[at] == '\\')
      ++at;
    else if (text[at] == '"' && (at + 1 == text.size() || kLogBlanks.find(text[at + 1]) != std::string_view::npos))
      return at;
  }
  return text.size();
}

// nginx lists several upstream attempts as "0.1, 0.2 : 0.3", and "12.5 ms" is one value too.
std::size_t plain_token_size(std::string_view text) {
  const auto word_end = [&](std::size_t from) { return std::min(text.find_first_of(kLogBlanks, from), text.size()); };
  std::size_t end = word_end(0);
  while (end < text.size()) {
    const std::string_view next = text.substr(end + 1, word_end(end + 1) - end - 1);
    const bool is_list = text[end - 1] == ',' || next == ":" || text.substr(0, end).ends_with(" :");
    if (next.find('=') != std::string_view::npos || (!is_list && next != "ms")) break;
    end += 1 + next.size();
  }
  return end;
}

std::vector<LogToken> log_tokens(std::string_view rest) {
  std::vector<LogToken> tokens;
  while (!(rest = ascii::trimmed(rest)).empty()) {
    LogToken token;
    if (const std::size_t at = rest.find_first_of("=\" \t"); at < rest.size() && at > 0 && rest[at] == '=') {
      token.key = rest.substr(0, at);
      rest.remove_prefix(at + 1);
    }
    token.is_quoted = rest.starts_with('"');
    const bool is_empty = rest.empty() || kLogBlanks.find(rest[0]) != std::string_view::npos;
    const std::size_t end = is_empty ? 0 : token.is_quoted ? closing_quote(rest) : plain_token_size(rest);
    token.value = token.is_quoted ? rest.substr(1, end - 1) : rest.substr(0, end);
    rest.remove_prefix(std::min(end + (token.is_quoted ? 1 : 0), rest.size()));
    tokens.push_back(token);
  }
  return tokens;
}

// The text in the first brackets that hold a date. An IPv6 address or a user name before it may have brackets too.
std::string_view bracketed_date(std::string_view line) {
  constexpr std::size_t kLongest = 40;
  for (std::size_t open = line.find('['); open != std::string_view::npos; open = line.find('[', open + 1)) {
    const std::string_view rest = line.substr(open + 1, kLongest), text = rest.substr(0, rest.find(']'));
    const auto time = read_timestamp(text);
    if (text.size() < rest.size() && time && time->kind != LogTime::Kind::time_of_day) return text;
  }
  return {};
}

// Envoy follows the status with flags, and then BYTES_RECEIVED BYTES_SENT DURATION UPSTREAM_SERVICE_TIME "...".
// Istio has three more fields before the numbers.
std::span<const LogToken> envoy_numbers(std::span<const LogToken> tokens) {
  const auto is_number = [](const LogToken& token) { return !token.is_quoted && is_digits(token.value); };
  if (tokens.empty() || is_number(tokens[0])) return {};
  const std::span rest(std::ranges::find_if(tokens, is_number), tokens.end());
  const bool fits = rest.size() > 4 && is_number(rest[1]) && is_number(rest[2]) &&
                    (is_number(rest[3]) || rest[3].value == "-") && !rest[3].is_quoted && rest[4].is_quoted;
  return fits ? rest.first(4) : std::span<const LogToken>();
}

}  // namespace

std::vector<LogField> read_access_line(std::string_view line) {
  const std::string_view time = bracketed_date(line);
  if (time.empty() || !std::string_view(time.end(), line.end()).starts_with("] ")) return {};
  std::vector<LogToken> tokens = log_tokens({time.end() + 1, line.end()});
  const auto request = std::ranges::adjacent_find(tokens, [](const LogToken& text, const LogToken& status) {
    return text.is_quoted && ((is_digits(status.value) && status.value.size() <= 3) || status.value == "-");
  });
  if (request == tokens.end()) return {};
  std::vector<LogField> fields;
  const auto add = [&](std::string_view name, std::string_view value) {
    fields.push_back({std::string(name), std::string(value)});
  };
  const std::span<const LogToken> rest(request + 2, tokens.end());
  const auto envoy = ascii::leading_digits(time) == 4 ? envoy_numbers(rest) : std::span<const LogToken>();
  add(envoy.empty() ? "time_local" : "start_time", time);
  add("request", request[0].value);
  add(envoy.empty() ? "status" : "response_code", request[1].value);
  std::size_t taken = 0;
  if (!envoy.empty()) {
    for (const std::string_view name : {"bytes_received", "bytes_sent", "duration", "upstream_service_time"})
      add(name, envoy[taken++].value);
    return fields;
  }
  if (!rest.empty() && rest[0].key.empty() && (is_digits(rest[0].value) || rest[0].value == "-"))
    add("bytes_sent", rest[taken++].value);
  for (const std::string_view name : {"referer", "user_agent"})
    if (taken < rest.size() && rest[taken].is_quoted && rest[taken].key.empty() && !is_plain_number(rest[taken].value))
      add(name, rest[taken++].value);
  tokens.erase(request, request + 2 + static_cast<std::ptrdiff_t>(taken));
  int extras = 0;
  for (const LogToken& token : tokens)
    add(token.key.empty() ? fmt::format("{}{}", kExtraPrefix, ++extras) : std::string(token.key), token.value);
  return fields;
}

// [TIME] FRONTEND BACKEND/SERVER TR/Tw/Tc/Tr/Ta STATUS BYTES ... "REQUEST". A TCP connection has only Tw/Tc/Tt.
std::vector<LogField> read_haproxy_line(std::string_view line) {
  const std::string_view time = bracketed_date(line);
  if (time.empty()) return {};
  const std::vector<LogToken> tokens = log_tokens({time.end() + 1, line.end()});
  if (tokens.size() < 7 || tokens[1].value.find('/') == std::string_view::npos) return {};
  std::string_view timers = tokens[2].value;
  const bool is_http = std::ranges::count(timers, '/') == 4;
  std::vector<LogField> fields{{"time", std::string(time)}, {"server", std::string(tokens[1].value)}};
  for (const std::string_view name : words(is_http ? "TR Tw Tc Tr Ta" : "Tw Tc Ta")) {
    const std::string_view timer = timers.substr(0, name == "Ta" ? timers.size() : timers.find('/'));
    if (timer != "-1" && !is_digits(timer.substr(timer.starts_with('+') ? 1 : 0))) return {};
    fields.push_back({std::string(name), std::string(timer == "-1" ? "" : timer)});
    timers.remove_prefix(std::min(timer.size() + 1, timers.size()));
  }
  if (is_http) fields.push_back({"status", std::string(tokens[3].value)});
  const auto is_request = [](const LogToken& token) { return token.is_quoted && token.key.empty(); };
  if (const auto request = std::ranges::find_if(tokens, is_request); request != tokens.end())
    fields.push_back({"request", std::string(request->value)});
  return fields;
}

std::vector<std::string_view> attempt_durations(std::string_view cell) {
  std::vector<std::string_view> durations;
  while (!cell.empty()) {
    const std::size_t end = std::min({cell.find(", "), cell.find(" : "), cell.size()});
    if (const std::string_view one = ascii::trimmed(cell.substr(0, end)); !is_missing_value(one))
      durations.push_back(one);
    cell.remove_prefix(std::min(end + 2, cell.size()));
  }
  return durations;
}

void ExtraFields::observe(const std::vector<LogField>& fields) {
  std::size_t position = 0;
  for (const auto& [name, value] : fields) {
    if (!name.starts_with(kExtraPrefix) || name != fmt::format("{}{}", kExtraPrefix, position + 1)) continue;
    extras_.resize(std::max(extras_.size(), ++position));
    if (is_missing_value(value)) continue;
    Extra& extra = extras_[position - 1];
    const auto seconds = read_seconds(value, {});
    const bool is_plain = is_plain_number(value);
    extra.is_milliseconds = extra.is_milliseconds && is_plain && value.size() > 4 && value[value.size() - 4] == '.';
    extra.is_whole = extra.is_whole && is_digits(value);
    extra.has_unit = extra.has_unit && seconds && !is_plain;
    extra.count += 1;
    extra.sum += seconds.value_or(0);
  }
}

void ExtraFields::rename(std::vector<std::string>& headings) const {
  const auto name_as = [&](std::size_t position, const std::string& name) {
    if (std::ranges::count(headings, name) == 0)
      std::ranges::replace(headings, fmt::format("{}{}", kExtraPrefix, position + 1), name);
  };
  std::vector<std::size_t> times, with_unit, whole;
  for (std::size_t i = 0; i < extras_.size(); ++i) {
    const Extra& extra = extras_[i];
    if (extra.count == 0) continue;
    const bool is_unix_time = extra.sum / extra.count >= 1e9;
    if (extra.is_milliseconds && is_unix_time) name_as(i, "msec");
    if (extra.is_milliseconds && !is_unix_time) times.push_back(i);
    if (extra.has_unit) with_unit.push_back(i);
    if (extra.is_whole) whole.push_back(i);
  }
  // $request_time includes each of the upstream times, so it is the largest.
  if (!times.empty() && std::ranges::count(headings, "rt") == 0)
    name_as(std::ranges::max(times, {}, [&](std::size_t i) { return extras_[i].sum; }), "request_time");
  else if (const auto& others = with_unit.empty() ? whole : with_unit; others.size() == 1)
    name_as(others.front(), "duration");
}

}  // namespace orrery
