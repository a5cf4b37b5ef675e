#include "view/patterns/ambassador/proxy_requests.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "parts/calls/ambassador_events.h"
#include "parts/calls/call_events.h"
#include "view/patterns/recording_groups.h"

namespace orrery::view {

namespace {

constexpr std::pair<Name, std::string_view> kProxyRemarks[] = {{calls::kBreakerRefused, "circuit breaker open"},
                                                               {calls::kThrottleRefused, "throttled"},
                                                               {calls::kRateLimitRefused, "rate limit"},
                                                               {calls::kBulkheadRefused, "bulkhead full"},
                                                               {calls::kLimitRefused, "connection or request limit"},
                                                               {calls::kNoEndpoint, "no ready endpoint"},
                                                               {calls::kNoHost, "no healthy endpoint"},
                                                               {calls::kBudgetRefused, "retry budget exhausted"},
                                                               {calls::kCacheHit, "from the cache"},
                                                               {calls::kFellBack, "fallback"}};

// What a proxy's events about a request share. Those in ambassador::kEnds have no client.
struct OfProxyRequest {
  OperationNumber operation = 0;
  std::int64_t client = 0;  // its index; a NodeId would truncate the value of an unrelated event
  ORRERY_FIELDS(_, operation, _, client);
};

std::vector<Name> proxyEvents() {
  std::vector<Name> events{ambassador::kAccepted, calls::kAttempted, calls::kHedged, calls::kRedirected};
  events.insert(events.end(), std::begin(ambassador::kEnds), std::end(ambassador::kEnds));
  for (const auto& [event, remark] : kProxyRemarks) events.push_back(event);
  return events;
}

ProxyOutcome outcomeOfAttempt(const Span& span) {
  const auto outcome = [&](AttemptEnd end) { return ProxyOutcome{end, span.ended_by, span.ended}; };
  switch (span.end) {
    case Span::End::unfinished: return {};
    case Span::End::ok:
    case Span::End::conflict: return outcome(AttemptEnd::answered);
    case Span::End::redirected:
    case Span::End::cancelled: return outcome(AttemptEnd::givenUp);
    case Span::End::expired:
    case Span::End::timeout: return outcome(AttemptEnd::timedOut);
    case Span::End::crashed: return outcome(AttemptEnd::lost);
    default: return outcome(AttemptEnd::failed);
  }
}

}  // namespace

// The spans that each handler has begun or ended. A handler makes its Records in the same order.
class ProxyRequests::HandlerSpans {
 public:
  enum class Step : std::uint8_t { arrival, attempt, response };

  HandlerSpans(const run_file::RunFile& file, Instant from, Instant to, const std::set<NodeId>& proxies) {
    std::uint64_t ends = 0;
    file.for_each_span(from, to, [&](const Span& span) {
      if (!proxies.contains(span.node)) return;
      const auto id = static_cast<std::uint64_t>(span.id);
      const bool isServing = span.role == Span::Role::serving;
      const bool wasSent = span.role == Span::Role::attempt && span.end != Span::End::blocked;
      if ((isServing || wasSent) && span.began >= from)
        spans_[{span.began_by, isServing ? Step::arrival : Step::attempt, id}] = span;
      if (isServing && span.ended <= to && span.end != Span::End::unfinished)
        spans_[{span.ended_by, Step::response, ++ends}] = span;
    });
  }

  // The next span of that step in the Record's handler; nullptr if the file lacks it.
  const Span* find(const Record& record, Step step) const {
    const auto found = spans_.lower_bound({record.cause, step, 0});
    const bool exists = found != spans_.end() && found->first < Key{record.cause, step, UINT64_MAX};
    return exists ? &found->second : nullptr;
  }
  std::optional<Span> take(const Record& record, Step step) {
    if (find(record, step) == nullptr) return std::nullopt;
    return spans_.extract(spans_.lower_bound({record.cause, step, 0})).mapped();
  }

 private:
  using Key = std::tuple<RecordId, Step, std::uint64_t>;
  std::map<Key, Span> spans_;
};

std::string_view ProxyOutcome::text() const {
  constexpr std::string_view kTexts[] = {
      "succeeded", "failed", "timed out", "abandoned", "in flight", "rejected", "lost in the sidecar's crash"};
  return kTexts[static_cast<std::size_t>(end)];
}

std::span<const ProxyAttempt> ProxyRequest::attemptsUntil(RecordId now) const {
  return {attempts.begin(), std::ranges::upper_bound(attempts, now, {}, &ProxyAttempt::event)};
}

ProxyRequests::ProxyRequests(const run_file::RunFile& file, Listener listener)
    : file_(file), feed_(file, proxyEvents(), {RecordKind::crashed}), listener_(std::move(listener)) {}

bool ProxyRequests::readOn(std::size_t count) {
  if (!std::exchange(isWaiting_, false))
    feed_.read(count, [&](const run_file::Event& event) { pending_.push_back(event.record); });
  const bool hasMore = feed_.position() != file_.last();
  if (pending_.empty()) return hasMore;
  const bool isRecording = file_.completeness() == run_file::Completeness::recording;
  std::set<NodeId> proxies;
  for (const Record& record : pending_) proxies.insert(record.node);
  HandlerSpans spans(file_, pending_.front().time, pending_.back().time, proxies);
  for (; !pending_.empty(); pending_.pop_front()) {
    const Record& record = pending_.front();
    // The latest handler can have further Records.
    if ((hasMore || isRecording) && record.cause == pending_.back().cause) break;
    isWaiting_ = isRecording && record.name == ambassador::kAccepted.id() &&
                 spans.find(record, HandlerSpans::Step::arrival) == nullptr;
    if (isWaiting_) return false;
    follow(record, spans);
  }
  return hasMore;
}

RecordId ProxyRequests::position() const {
  return pending_.empty() ? feed_.position() : RecordId{static_cast<std::uint64_t>(pending_.front().id) - 1};
}

void ProxyRequests::follow(const Record& record, HandlerSpans& spans) {
  using enum HandlerSpans::Step;
  if (record.kind == RecordKind::crashed) {
    std::erase_if(open_, [&](const auto& open) {
      const bool isLost = requests_[open.second].proxy == record.node;
      if (isLost) end(open.second, record, AttemptEnd::lost);
      return isLost;
    });
  } else if (record.name == ambassador::kAccepted.id()) {
    if (const std::optional<Span> serving = spans.take(record, arrival)) open_[serving->id] = requests_.size();
    const auto accepted = ambassador::kAccepted.of(record);
    requests_.push_back({record.id, record.node, accepted.caller, accepted.client, accepted.operation, record.time});
    if (listener_) listener_(requests_.size() - 1, record);
  } else if (const std::optional<std::size_t> way = ambassador::end_of(record)) {
    constexpr AttemptEnd kWays[ambassador::kWaysToEnd] = {AttemptEnd::answered, AttemptEnd::failed,
                                                          AttemptEnd::timedOut, AttemptEnd::rejected};
    const std::optional<Span> serving = spans.take(record, response);
    if (const auto open = open_.extract(serving ? serving->id : kNoSpan)) end(open.mapped(), record, kWays[*way]);
  } else if (const auto* remark =
                 std::ranges::find(kProxyRemarks, record.name, [](auto one) { return one.first.id(); });
             remark != std::end(kProxyRemarks)) {
    const Span* serving = spans.find(record, response);
    if (serving != nullptr && open_.contains(serving->id)) requests_[open_[serving->id]].remark = remark->second;
  } else if (const std::optional<Span> span = spans.take(record, attempt); span && open_.contains(span->parent)) {
    const std::size_t number = open_[span->parent];
    requests_[number].attempts.push_back({record.id, span->peer, span->attempt, span->form == Span::Form::hedge,
                                          span->form == Span::Form::redirect, span->began, outcomeOfAttempt(*span)});
    if (listener_) listener_(number, record);
  }
}

void ProxyRequests::end(std::size_t number, const Record& record, AttemptEnd how) {
  requests_[number].outcome = {how, record.id, record.time};
  if (listener_) listener_(number, record);
}

std::span<const ProxyRequest> ProxyRequests::until(RecordId event) const {
  return {requests_.begin(), std::ranges::upper_bound(requests_, event, {}, &ProxyRequest::accepted)};
}

std::span<const ProxyRequest> ProxyRequests::between(Instant from, Instant to) const {
  const auto first = std::ranges::lower_bound(requests_, from, {}, &ProxyRequest::from);
  return {first, std::ranges::upper_bound(first, requests_.end(), to, {}, &ProxyRequest::from)};
}

std::optional<RecordId> ProxyRequests::arrivalOf(RecordId event) const {
  const auto about = file_.event(event);
  if (!about || about->record.kind != RecordKind::event) return std::nullopt;
  const Record& record = about->record;
  const auto named = record.as<OfProxyRequest>();
  const std::span<const ProxyRequest> earlier = until(event);
  const auto found = std::find_if(earlier.rbegin(), earlier.rend(), [&](const ProxyRequest& request) {
    if (request.proxy != record.node || request.operation != named.operation) return false;
    return ambassador::end_of(record) ? request.outcome.event == event : index(request.client) == named.client;
  });
  return found == earlier.rend() ? std::nullopt : std::optional(found->accepted);
}

std::vector<NodeId> ProxyRequests::hosts() const {
  std::set<std::string> groups;
  const std::vector<std::string> proxies = groupsRecording(file_, ambassador::kAccepted.id());
  for (const run_file::Link& link : file_.links())
    if (link.what == "calls" && std::ranges::count(proxies, link.from) > 0) groups.insert(link.to);
  std::vector<NodeId> hosts;
  for (std::uint32_t i = 0; i < file_.info().nodes.size(); ++i)
    if (groups.contains(file_.info().nodes[i].group)) hosts.push_back(NodeId{i});
  return hosts;
}

}  // namespace orrery::view
