// An application and its sidecar in one box, the endpoints beside it, and the attempts of one request. Under heavy
// traffic the request is a sample, with a preference for those that were retried or failed.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "patterns/ambassador/ambassador_events.h"
#include "presentation/patterns/diagrams/recorded_diagram.h"

namespace orrery::picture::diagrams {

namespace {

constexpr Box kSidecarHost{1, kTop + 2, 330, 138};
constexpr Box kApplication{11, kTop + 28, 138, 102}, kSidecar{187, kTop + 28, 134, 102};
constexpr Box kEndpoints{478, kTop + 8, 160, 132};
constexpr double kAttemptsTop = kSidecarHost.y + kSidecarHost.height + 6, kHistoryTop = kBottom - 46;
constexpr std::size_t kEndpointsMax = 6, kAttemptRows = 4, kRecentRequests = 20;

// An event that changes how a sidecar regards an endpoint, or that makes it reject an attempt.
struct ProxyWord {
  Name event;
  std::string_view text;
};
constexpr ProxyWord kEndpointStates[] = {
    {ambassador::kCheckFailed, "unhealthy"},   {ambassador::kCheckPassed, "unhealthy"},
    {calls::kHostEjected, "ejected"},          {calls::kHostRestored, "ejected"},
    {ambassador::kEndpointRemoved, "removed"}, {ambassador::kEndpointAdded, "removed"}};  // pairs of begin and end
constexpr ProxyWord kRefusals[] = {{calls::kBreakerRefused, "circuit breaker open"},
                                   {calls::kThrottleRefused, "throttled"},
                                   {calls::kRateLimitRefused, "rate limit"},
                                   {calls::kBulkheadRefused, "bulkhead full"},
                                   {calls::kLimitRefused, "connection or request limit"},
                                   {calls::kNoHost, "no healthy endpoint"},
                                   {calls::kBudgetRefused, "retry budget exhausted"},
                                   {calls::kCacheHit, "from the cache"},
                                   {calls::kFellBack, "fallback"}};

std::vector<Name> proxy_events() {
  std::vector<Name> events{ambassador::kAccepted, calls::kAttempted, calls::kHedged};
  for (const DomainEvent& end : ambassador::kEnds) events.push_back(end);
  for (const ProxyWord& word : kEndpointStates) events.push_back(word.event);
  for (const ProxyWord& word : kRefusals) events.push_back(word.event);
  return events;
}

class AmbassadorDiagram final : public RecordedDiagram {
 public:
  AmbassadorDiagram(const DiagramInput& input, const GroupSpec& proxies);

 private:
  // The end of an attempt or of a request.
  struct Outcome {
    RecordId event{};  // 0: it has not ended
    Instant time = {};
    std::string_view text = {};
    Ink ink = Ink::quiet;
    bool is_known(RecordId now) const { return event != RecordId{} && event <= now; }
  };
  struct Attempt {
    Record sent;
    Outcome outcome = {};
  };
  struct Request {
    Record accepted;
    std::vector<Attempt> attempts = {};
    Outcome outcome = {};
    std::string_view remark = {};
    bool is_notable() const { return attempts.size() > 1 || outcome.ink == Ink::refusing; }
  };

  bool follow(const Record& record) override;
  bool follow_request(const Record& record);
  void end(std::size_t number, const Record& record, std::string_view text, bool is_ok);
  void consider(std::size_t number, const Record& record);
  void find_outcomes_before_retries(Request& request);

  void draw(Canvas& canvas, RecordId now) const override;
  void draw_host(Canvas& canvas, const Request* request, RecordId now) const;
  void draw_endpoints(Canvas& canvas, const Request* request, RecordId now) const;
  void draw_attempts(Canvas& canvas, const Request& request, RecordId now) const;
  void draw_history(Canvas& canvas, RecordId now) const;
  static std::span<const Attempt> attempts_of(const Request* request, RecordId now);

  const GroupSpec& proxies_;
  Duration common_scale_;  // room for two attempts that time out, and a backoff
  std::vector<NodeId> endpoints_;
  NodeId first_caller_ = kNoNode;
  std::size_t callers_ = 0;
  std::vector<Request> requests_;
  std::multimap<std::pair<NodeId, std::int64_t>, std::size_t> open_;  // by sidecar and operation
  Timeline<std::size_t> shown_, ended_;                               // indexes of requests
  Instant shown_since_;
  Tally accepted_, succeeded_, failed_, attempts_, retries_, hedges_;
  std::map<std::pair<NodeId, NodeId>, Timeline<std::set<std::string_view>>> exclusions_;  // by sidecar and endpoint
};

AmbassadorDiagram::AmbassadorDiagram(const DiagramInput& input, const GroupSpec& proxies)
    : RecordedDiagram(input, proxy_events()), proxies_(proxies) {
  for (const Call& call : proxies.values.calls()) {
    const std::vector<NodeId>& nodes = system().find(call.target)->nodes;
    endpoints_.insert(endpoints_.end(), nodes.begin(), nodes.end());
    if (call.policies.has("timeout")) common_scale_ = call.policies.duration("timeout") * 9 / 4;
  }
  for (const GroupSpec& group : system().groups())
    if (std::ranges::count(group.values.calls(), proxies.name, &Call::target) > 0) {
      first_caller_ = std::min(first_caller_, group.nodes.front());
      callers_ += group.nodes.size();
    }
}

bool AmbassadorDiagram::follow(const Record& record) {
  if (!contains(proxies_, record.node)) return false;
  if (record.kind == RecordKind::crashed) {
    std::erase_if(open_, [&](const auto& open) {
      if (open.first.first == record.node) end(open.second, record, "lost in the sidecar's crash", false);
      return open.first.first == record.node;
    });
    for (auto& [nodes, exclusions] : exclusions_)
      if (nodes.first == record.node) exclusions.set(record.id, {});
  }
  if (record.kind != RecordKind::event) return false;
  for (std::size_t n = 0; n < std::size(kEndpointStates); ++n) {
    if (record.name != kEndpointStates[n].event.id()) continue;
    std::set<std::string_view>& reasons = exclusions_[{record.node, record.peer}].change(record.id);
    if (n % 2 == 0)
      reasons.insert(kEndpointStates[n].text);
    else
      reasons.erase(kEndpointStates[n].text);
    return true;
  }
  return follow_request(record);
}

bool AmbassadorDiagram::follow_request(const Record& record) {
  if (record.name == ambassador::kAccepted.id()) {
    open_.emplace(std::pair(record.node, record.a), requests_.size());
    requests_.push_back({record});
    accepted_.add(record.id);
    consider(requests_.size() - 1, record);
    return true;
  }
  // An application that retries can have two requests of one operation open.
  const auto [first, last] = open_.equal_range({record.node, record.a});
  if (first == last) return false;
  if (const std::optional<std::size_t> way = ambassador::end_of(record)) {
    constexpr std::string_view kEnds[ambassador::kWaysToEnd] = {"succeeded", "failed", "timed out", "rejected"};
    const auto open = std::find_if(first, last, [&](const auto& one) {
      return (record.time - requests_[one.second].accepted.time).nanoseconds() == record.c;
    });
    if (open == last) return false;
    end(open->second, record, kEnds[*way], *way == 0);
    open_.erase(open);
    return true;
  }
  const std::size_t number = std::prev(last)->second;
  Request& request = requests_[number];
  for (const ProxyWord& refusal : kRefusals)
    if (record.name == refusal.event.id()) {
      request.remark = refusal.text;
      return false;
    }
  attempts_.add(record.id);
  if (!request.attempts.empty()) (record.name == calls::kHedged.id() ? hedges_ : retries_).add(record.id);
  request.attempts.push_back({record});
  consider(number, record);
  return true;
}

void AmbassadorDiagram::end(std::size_t number, const Record& record, std::string_view text, bool is_ok) {
  Request& request = requests_[number];
  request.outcome = {record.id, record.time, text, is_ok ? Ink::serving : Ink::refusing};
  (is_ok ? succeeded_ : failed_).add(record.id);
  ended_.set(record.id, number);
  consider(number, record);
  if (shown_.latest() != number) return;
  for (Attempt& attempt : request.attempts) {
    if (attempt.outcome.event != RecordId{}) continue;
    const bool is_decisive = attempt.sent.peer == record.peer || record.name == ambassador::kProxyTimedOut.id();
    attempt.outcome = is_decisive ? request.outcome : Outcome{record.id, record.time, "abandoned"};
  }
}

// Shows the request if the one shown has had its time, or is less instructive.
void AmbassadorDiagram::consider(std::size_t number, const Record& record) {
  Request& request = requests_[number];
  if (!shown_.is_empty() && shown_.latest() != number) {
    const Request& shown = requests_[shown_.latest()];
    const bool is_over =
        shown.outcome.event != RecordId{} && record.time - std::max(shown_since_, shown.outcome.time) >= hold_time();
    const bool is_new = record.id == request.accepted.id;
    if (!(is_over && (is_new || request.is_notable())) && !(request.is_notable() && !shown.is_notable())) return;
  }
  if (shown_.is_empty() || shown_.latest() != number) {
    shown_.set(record.id, number);
    shown_since_ = record.time;
  }
  find_outcomes_before_retries(request);
}

// A retry is caused by the response or the timeout that ended the attempt before it, perhaps after a pause.
void AmbassadorDiagram::find_outcomes_before_retries(Request& request) {
  for (auto retry = request.attempts.begin(); retry != request.attempts.end(); ++retry) {
    if (retry == request.attempts.begin() || retry->sent.name == calls::kHedged.id() ||
        std::prev(retry)->outcome.event != RecordId{})
      continue;
    std::optional<run_file::Event> cause = file().event(retry->sent.cause);
    if (cause && cause->record.kind == RecordKind::timer_fired && cause->record.name == calls::kPause.id())
      cause = file().event(cause->record.cause);
    const Record& reason = cause && cause->record.id > std::prev(retry)->sent.id ? cause->record : retry->sent;
    const bool is_timeout = reason.kind == RecordKind::timer_fired && reason.name == calls::kTimeout.id();
    for (Attempt& attempt : std::span(request.attempts.begin(), retry))
      if (attempt.outcome.event == RecordId{})
        attempt.outcome = {reason.id, reason.time, is_timeout ? "timed out" : "failed", Ink::refusing};
    add_change(reason.time);
  }
}

std::span<const AmbassadorDiagram::Attempt> AmbassadorDiagram::attempts_of(const Request* request, RecordId now) {
  if (request == nullptr) return {};
  return {request->attempts.begin(),
          std::ranges::upper_bound(request->attempts, now, {}, [](const Attempt& one) { return one.sent.id; })};
}

void AmbassadorDiagram::draw(Canvas& canvas, RecordId now) const {
  canvas.title("Ambassador: the application sends one request, the sidecar makes the attempts");
  const Request* request = shown_.until(now).empty() ? nullptr : &requests_[shown_.at(now)];
  draw_host(canvas, request, now);
  draw_endpoints(canvas, request, now);
  if (request != nullptr) draw_attempts(canvas, *request, now);
  draw_history(canvas, now);
}

void AmbassadorDiagram::draw_host(Canvas& canvas, const Request* request, RecordId now) const {
  const NodeId sidecar = request != nullptr ? request->accepted.node : proxies_.nodes.front();
  const NodeId caller = request != nullptr ? request->accepted.peer : first_caller_;
  const auto& nodes = file().info().nodes;
  const bool is_shared = index(caller) < nodes.size() && nodes[index(caller)].host == nodes[index(sidecar)].host;
  canvas.cell(kSidecarHost, {}, {Ink::quiet}).is_dashed = !is_shared;
  const std::string_view place = is_shared ? "One host" : "Two hosts";
  canvas.text(kSidecarHost.line(0),
              callers_ <= 1 ? std::string(place) : fmt::format("{}; the counts are of all {} callers", place, callers_),
              Ink::quiet);
  const std::int64_t failed = failed_.at(now), retries = retries_.at(now);
  canvas.card(kApplication, {.title = name_of(caller),
                             .condition = condition_of({&caller, 1}, now),
                             .lines = {{"application", Ink::quiet},
                                       {counted(accepted_.at(now), "request")},
                                       {fmt::format("{} succeeded", succeeded_.at(now))},
                                       {fmt::format("{} failed", failed), failed > 0 ? Ink::refusing : Ink::text}},
                             .subject = {.node = caller}});
  Card proxy{.title = name_of(sidecar),
             .condition = condition_of({&sidecar, 1}, now),
             .lines = {{"sidecar proxy", Ink::quiet},
                       {counted(attempts_.at(now), "attempt")},
                       {fmt::format("{} {}", retries, retries == 1 ? "retry" : "retries")}},
             .colour = {Ink::in_charge},
             .subject = {.node = sidecar}};
  if (const std::int64_t hedges = hedges_.at(now); hedges > 0) proxy.lines.push_back({counted(hedges, "hedge")});
  canvas.card(kSidecar, proxy);
  if (request == nullptr) return;
  const double y = kSidecar.centre().y;
  canvas.arrow({{kApplication.right(), y - 12}, {kSidecar.x, y - 12}}, {Ink::text});
  if (request->outcome.is_known(now))
    canvas.arrow({{kSidecar.x, y + 12}, {kApplication.right(), y + 12}}, {request->outcome.ink}, 3);
}

void AmbassadorDiagram::draw_endpoints(Canvas& canvas, const Request* request, RecordId now) const {
  const std::span<const Attempt> attempts = attempts_of(request, now);
  const NodeId sidecar = request != nullptr ? request->accepted.node : proxies_.nodes.front();
  const auto last_attempt_at = [&](NodeId node) {
    return std::find_if(attempts.rbegin(), attempts.rend(), [&](const Attempt& one) { return one.sent.peer == node; });
  };
  std::vector<NodeId> shown = endpoints_;
  if (shown.size() > kEndpointsMax) {
    std::ranges::stable_partition(shown, [&](NodeId node) { return last_attempt_at(node) != attempts.rend(); });
    shown.resize(kEndpointsMax - 1);
    std::ranges::sort(shown);
  }
  const std::size_t rows = std::min(endpoints_.size(), kEndpointsMax);
  if (shown.size() < rows)
    canvas.text(row_of(kEndpoints, shown.size(), rows, 70, 4),
                fmt::format("and {} more", endpoints_.size() - shown.size()), Ink::quiet);
  for (std::size_t n = 0; n < shown.size(); ++n) {
    const NodeId node = shown[n];
    const Box box = row_of(kEndpoints, n, rows, 70, rows <= 2 ? 12 : 4);
    const std::set<std::string_view> exclusions = value_at(exclusions_, {sidecar, node}, now);
    Card card{.title = name_of(node),
              .condition = condition_of({&node, 1}, now),
              .is_vacant = !exclusions.empty(),
              .subject = {.node = node}};
    for (const std::string_view reason : exclusions) card.lines.push_back({std::string(reason)});
    canvas.card(box, card);

    const Point from = kSidecar.right_middle(), bend{kSidecarHost.right() + 26, box.centre().y};
    const auto attempt = last_attempt_at(node);
    if (attempt == attempts.rend()) {
      canvas.line({from, bend, box.left_middle()}, {Ink::hairline}).is_dashed = !exclusions.empty();
      if (!exclusions.empty())
        canvas.text({bend.x, bend.y - kLine, box.x - bend.x}, std::string(*exclusions.begin()), Ink::refusing,
                    Align::centre);
      continue;
    }
    const bool has_ended = attempt->outcome.is_known(now);
    const Ink ink = has_ended ? attempt->outcome.ink : Ink::text;
    canvas.arrow({from, bend, box.left_middle()}, {ink}, 3).event = attempt->sent.id;
    canvas.text({bend.x, bend.y - kLine - 1, box.x - bend.x - 6},
                fmt::format("{}. {}", attempts.rend() - attempt, has_ended ? attempt->outcome.text : "waiting"),
                ink == Ink::refusing ? ink : Ink::text, Align::centre);
  }
}

// A waterfall from the request's start. An attempt in flight has no length yet, and is drawn as a stub.
void AmbassadorDiagram::draw_attempts(Canvas& canvas, const Request& request, RecordId now) const {
  const std::span<const Attempt> attempts = attempts_of(&request, now);
  const Instant start = request.accepted.time;
  std::string state = "in progress";
  if (request.outcome.is_known(now)) {
    state = fmt::format("{} after {} and {}", request.outcome.text, to_text(request.outcome.time - start),
                        counted(std::ssize(attempts), "attempt"));
    if (!request.remark.empty()) state += fmt::format(" ({})", request.remark);
  }
  Shape& heading = canvas.statement({0, kAttemptsTop, kWidth},
                                    fmt::format("Request {} at {}: {}", request.accepted.a, time_text(start), state));
  heading.is_bold = true;
  heading.event = request.accepted.id;

  constexpr double kAxis = 196, kAxisWidth = 220, kStub = 24;
  Duration length = Duration::milliseconds(1);
  for (const Attempt& attempt : attempts)
    length = std::max(length, (attempt.outcome.is_known(now) ? attempt.outcome.time : attempt.sent.time) - start);
  // Requests share one scale, so that their bars can be compared, unless these would be too short to see.
  if (length * 25 >= common_scale_) length = std::max(length, common_scale_);
  const auto x_of = [&](Instant time) { return kAxis + kAxisWidth * (time - start).seconds() / length.seconds(); };
  const std::size_t first = attempts.size() - std::min(attempts.size(), kAttemptRows);
  for (std::size_t n = first; n < attempts.size(); ++n) {
    const Attempt& attempt = attempts[n];
    const Outcome& outcome = attempt.outcome;
    const double y = kAttemptsTop + (kLine + 3) * static_cast<double>(n - first + 1), x = x_of(attempt.sent.time);
    const std::string_view kind = n == 0 ? "attempt" : attempt.sent.name == calls::kHedged.id() ? "hedge" : "retry";
    canvas.statement({8, y, kAxis - 10}, fmt::format("{}. {} to {}", n + 1, kind, name_of(attempt.sent.peer)));
    const bool has_ended = outcome.is_known(now);
    Shape& bar = canvas.cell({x, y + 2, has_ended ? std::max(2.0, x_of(outcome.time) - x) : kStub, kLine - 4},
                             {has_ended ? outcome.ink : Ink::quiet});
    bar.is_hatched = !has_ended;
    bar.event = attempt.sent.id;
    canvas.statement(
        {kAxis + kAxisWidth + kStub + 2, y, kWidth - kAxis - kAxisWidth - kStub - 2},
        has_ended ? fmt::format("{} after {}", outcome.text, to_text(outcome.time - attempt.sent.time)) : "waiting",
        has_ended && outcome.ink == Ink::refusing ? Ink::refusing : Ink::text);
  }
}

void AmbassadorDiagram::draw_history(Canvas& canvas, RecordId now) const {
  const auto recent = ended_.last(kRecentRequests, now);
  if (recent.empty()) return;
  canvas.text({0, kHistoryTop, kWidth}, "Attempts of each recent request (✓ it succeeded, × it failed)", Ink::quiet);
  double x = 3;
  for (const auto& entry : recent) {
    const Request& request = requests_[entry.value];
    const bool is_ok = request.outcome.ink == Ink::serving;
    canvas
        .cell({x, kHistoryTop + kLine + 2, 29, 22},
              {!is_ok                 ? Ink::refusing
               : request.is_notable() ? Ink::in_charge
                                      : Ink::serving,
               0, 0.5},
              {}, fmt::format("{}{}", request.attempts.size(), is_ok ? "✓" : "×"))
        .event = request.accepted.id;
    x += 31.7;
  }
}

}  // namespace

std::vector<NamedDiagram> ambassador_diagrams(const DiagramInput& input) {
  std::vector<NamedDiagram> made;
  for (const GroupSpec& group : input.system->groups())
    if (is_kind(group, "ambassador")) made.push_back({group.name, std::make_unique<AmbassadorDiagram>(input, group)});
  return made;
}

}  // namespace orrery::picture::diagrams
