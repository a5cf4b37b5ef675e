// An application and its sidecar in one box, the endpoints beside it, and the attempts of one request. Under heavy
// traffic the request is a sample, with a preference for those that were retried or failed.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "run/run_file/instances.h"
#include "view/cards/phrases.h"
#include "view/patterns/ambassador/proxy_requests.h"
#include "view/patterns/ambassador/proxy_spans.h"
#include "view/patterns/diagrams/recorded_diagram.h"

namespace orrery::picture::diagrams {

namespace {

constexpr Box kSidecarHost{1, kTop + 2, 330, 138};
constexpr Box kApplication{11, kTop + 28, 138, 102}, kSidecar{187, kTop + 28, 134, 102};
constexpr Box kEndpoints{478, kTop + 8, 160, 132};
constexpr double kHistoryTop = kTop + 148, kAttemptsTop = kHistoryTop + 54;
constexpr std::size_t kEndpointsMax = 6, kAttemptRows = 4, kRecentRequests = 20;

class AmbassadorDiagram final : public RecordedDiagram {
 public:
  AmbassadorDiagram(const DiagramInput& input, const GroupSpec& proxies);

 private:
  using Outcome = view::ProxyOutcome;
  using Attempt = view::ProxyAttempt;
  using Request = view::ProxyRequest;

  static bool is_notable(const Request& request) { return request.attempts.size() > 1 || request.outcome.isFailure(); }
  static Ink outcome_ink(const Outcome& outcome) {
    return outcome.isFailure() ? Ink::refusing : outcome.end == view::AttemptEnd::answered ? Ink::serving : Ink::quiet;
  }

  void read_model() override;
  void on_change(std::size_t number, const Record& record);
  void consider(std::size_t number, const Record& record);

  void draw(Canvas& canvas, RecordId now) const override;
  void draw_host(Canvas& canvas, const Request* request, RecordId now) const;
  void draw_endpoints(Canvas& canvas, const Request* request, RecordId now) const;
  void draw_attempts(Canvas& canvas, const Request& request, RecordId now) const;
  void draw_history(Canvas& canvas, RecordId now) const;

  const GroupSpec& proxies_;
  Duration common_scale_;  // room for two attempts that time out, and a backoff
  std::vector<NodeId> endpoints_;
  NodeId first_caller_ = kNoNode;
  std::vector<NodeId> callers_;
  view::ProxyRequests requests_;
  view::ProxySpans exclusions_;
  Timeline<std::size_t> shown_, ended_;  // indexes of requests
  Instant shown_since_;
  Tally accepted_, succeeded_, failed_, attempts_, retries_, hedges_;
};

AmbassadorDiagram::AmbassadorDiagram(const DiagramInput& input, const GroupSpec& proxies)
    : RecordedDiagram(input, {}),
      proxies_(proxies),
      requests_(input.file, [this](std::size_t number, const Record& record) { on_change(number, record); }),
      exclusions_(input.file) {
  for (const Call& call : proxies.values.calls()) {
    const std::vector<NodeId>& nodes = system().find(call.target)->nodes;
    endpoints_.insert(endpoints_.end(), nodes.begin(), nodes.end());
    if (call.policies.has("timeout")) common_scale_ = call.policies.duration("timeout") * 9 / 4;
  }
  for (const GroupSpec& group : system().groups())
    if (std::ranges::count(group.values.calls(), proxies.name, &Call::target) > 0) {
      first_caller_ = std::min(first_caller_, group.nodes.front());
      callers_.insert(callers_.end(), group.nodes.begin(), group.nodes.end());
    }
}

void AmbassadorDiagram::read_model() {
  while (requests_.readOn(kEventsPerRead)) {
  }
  exclusions_.refresh();
  for (const view::ProxySpan& span : exclusions_.all())
    for (const Instant time : {span.from, span.to})
      if (time != Instant::max()) add_change(time);
}

void AmbassadorDiagram::on_change(std::size_t number, const Record& record) {
  if (!contains(proxies_, record.node)) return;
  const Request& request = requests_.all()[number];
  if (record.id == request.accepted) {
    accepted_.add(record.id);
  } else if (record.id == request.outcome.event) {
    (request.outcome.isFailure() ? failed_ : succeeded_).add(record.id);
    ended_.set(record.id, number);
  } else {
    attempts_.add(record.id);
    if (request.attempts.size() > 1 && !request.attempts.back().isRedirect)
      (request.attempts.back().isHedge ? hedges_ : retries_).add(record.id);
  }
  consider(number, record);
  add_change(record.time);
}

// Shows the request if the one shown has had its time, or is less instructive.
void AmbassadorDiagram::consider(std::size_t number, const Record& record) {
  const Request& request = requests_.all()[number];
  if (!shown_.is_empty() && shown_.latest() != number) {
    const Request& shown = requests_.all()[shown_.latest()];
    const bool is_over =
        shown.outcome.event != RecordId{} && record.time - std::max(shown_since_, shown.outcome.time) >= hold_time();
    const bool is_new = record.id == request.accepted;
    if (!(is_over && (is_new || is_notable(request))) && !(is_notable(request) && !is_notable(shown))) return;
  }
  if (shown_.is_empty() || shown_.latest() != number) {
    shown_.set(record.id, number);
    shown_since_ = record.time;
  }
  for (const Attempt& attempt : request.attempts)
    if (attempt.outcome.isKnown(record.id)) add_change(attempt.outcome.time);
}

void AmbassadorDiagram::draw(Canvas& canvas, RecordId now) const {
  canvas.title("Ambassador: the application sends one request, the sidecar makes the attempts");
  const Request* request = shown_.until(now).empty() ? nullptr : &requests_.all()[shown_.at(now)];
  draw_host(canvas, request, now);
  draw_endpoints(canvas, request, now);
  if (request != nullptr) draw_attempts(canvas, *request, now);
  draw_history(canvas, now);
}

void AmbassadorDiagram::draw_host(Canvas& canvas, const Request* request, RecordId now) const {
  const NodeId sidecar = request != nullptr ? request->proxy : proxies_.nodes.front();
  const NodeId caller = request != nullptr ? request->caller : first_caller_;
  const auto& nodes = file().info().nodes;
  const bool is_shared = index(caller) < nodes.size() && nodes[index(caller)].host == nodes[index(sidecar)].host;
  canvas.cell(kSidecarHost, {Ink::hairline, 0, 0.4}, {Ink::quiet, 0, 0.4}).is_dashed = !is_shared;
  const std::size_t callers = run_file::occupied(file(), callers_, now).size();
  const std::string_view place = is_shared ? "One host" : "Two hosts";
  canvas.text({kSidecarHost.x + 7, kSidecarHost.y + 4, kSidecarHost.width - 10},
              callers <= 1 ? std::string(place) : fmt::format("{}; the counts are of all {} callers", place, callers),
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
  if (request->outcome.isKnown(now))
    canvas.arrow({{kSidecar.x, y + 12}, {kApplication.right(), y + 12}}, {outcome_ink(request->outcome)}, 3);
}

void AmbassadorDiagram::draw_endpoints(Canvas& canvas, const Request* request, RecordId now) const {
  const std::span<const Attempt> attempts =
      request == nullptr ? std::span<const Attempt>() : request->attemptsUntil(now);
  const NodeId sidecar = request != nullptr ? request->proxy : proxies_.nodes.front();
  const auto last_attempt_at = [&](NodeId node) {
    return std::find_if(attempts.rbegin(), attempts.rend(), [&](const Attempt& one) { return one.host == node; });
  };
  const std::vector<NodeId> endpoints = run_file::occupied(file(), endpoints_, now);
  std::vector<NodeId> shown = endpoints;
  if (shown.size() > kEndpointsMax) {
    std::ranges::stable_partition(shown, [&](NodeId node) { return last_attempt_at(node) != attempts.rend(); });
    shown.resize(kEndpointsMax - 1);
    std::ranges::sort(shown);
  }
  const std::size_t rows = std::min(endpoints.size(), kEndpointsMax);
  if (shown.size() < rows)
    canvas.text(row_of(kEndpoints, shown.size(), rows, 70, 4),
                fmt::format("and {} more", endpoints.size() - shown.size()), Ink::quiet);
  for (std::size_t n = 0; n < shown.size(); ++n) {
    const NodeId node = shown[n];
    const Box box = row_of(kEndpoints, n, rows, 70, rows <= 2 ? 12 : 4);
    std::set<std::string_view> exclusions;
    for (const view::ProxySpan& span : exclusions_.at(now))
      if (span.excludesHost() && span.caller == sidecar && span.host == node) exclusions.insert(span.text());
    Card card{.title = name_of(node),
              .condition = condition_of({&node, 1}, now),
              .is_vacant = !exclusions.empty(),
              .subject = {.node = node}};
    for (const std::string_view reason : exclusions) card.lines.push_back({std::string(reason)});
    if (exclusions.empty()) card.lines.push_back({"endpoint", Ink::quiet});
    canvas.card(box, card);

    const Point from = kSidecar.right_middle(), bend{kSidecarHost.right() + 26, box.centre().y};
    const auto attempt = last_attempt_at(node);
    if (attempt == attempts.rend()) {
      canvas.line({from, bend, box.left_middle()}, {Ink::quiet, 0, 0.35}).is_dashed = !exclusions.empty();
      if (!exclusions.empty())
        canvas.text({bend.x, bend.y - kLine, box.x - bend.x}, std::string(*exclusions.begin()), Ink::refusing,
                    Align::centre);
      continue;
    }
    const bool has_ended = attempt->outcome.isKnown(now);
    const Ink ink = has_ended ? outcome_ink(attempt->outcome) : Ink::text;
    canvas.arrow({from, bend, box.left_middle()}, {ink}, 3).event = attempt->event;
    canvas.text({bend.x, bend.y - kLine - 1, box.x - bend.x - 6},
                std::string(has_ended ? attempt->outcome.text() : "waiting"), ink == Ink::refusing ? ink : Ink::text,
                Align::centre);
  }
}

// A waterfall from the request's start. An attempt in flight has no length yet, and is drawn as a stub.
void AmbassadorDiagram::draw_attempts(Canvas& canvas, const Request& request, RecordId now) const {
  const std::span<const Attempt> attempts = request.attemptsUntil(now);
  const Instant start = request.from;
  std::string state = "in progress";
  if (request.outcome.isKnown(now)) {
    state =
        fmt::format("{} after {} and {}", request.outcome.text(), scene::phrase::duration(request.outcome.time - start),
                    counted(std::ssize(attempts), "attempt"));
    if (!request.remark.empty()) state += fmt::format(" ({})", request.remark);
  }
  const std::size_t rows = std::min(attempts.size(), kAttemptRows);
  canvas.cell({1, kAttemptsTop, kWidth - 2, 32 + kLine * static_cast<double>(rows)}, {Ink::surface}, {Ink::hairline});
  Shape& heading = canvas.statement({8, kAttemptsTop + 5, kWidth - 12},
                                    fmt::format("Request {} at {}: {}", request.operation, time_text(start), state));
  heading.is_bold = true;
  heading.event = request.accepted;

  constexpr double kAxis = 186, kAxisWidth = 230, kStub = 24;
  Duration length = Duration::milliseconds(1);
  for (const Attempt& attempt : attempts)
    length = std::max(length, (attempt.outcome.isKnown(now) ? attempt.outcome.time : attempt.from) - start);
  // Requests share one scale, so that their bars can be compared, unless these would be too short to see.
  if (length * 25 >= common_scale_) length = std::max(length, common_scale_);
  const auto x_of = [&](Instant time) { return kAxis + kAxisWidth * (time - start).seconds() / length.seconds(); };
  const std::size_t first = attempts.size() - rows;
  for (std::size_t n = first; n < attempts.size(); ++n) {
    const Attempt& attempt = attempts[n];
    const Outcome& outcome = attempt.outcome;
    const double y = kAttemptsTop + 6 + kLine * static_cast<double>(n - first + 1), x = x_of(attempt.from);
    const std::string_view kind = n == 0               ? "attempt"
                                  : attempt.isHedge    ? "hedge"
                                  : attempt.isRedirect ? "redirect"
                                                       : "retry";
    canvas.statement({8, y, kAxis - 10}, fmt::format("{}. {} to {}", n + 1, kind, name_of(attempt.host)));
    const bool has_ended = outcome.isKnown(now);
    canvas.cell({kAxis, y + 4, kAxisWidth + kStub, kLine - 8}, {Ink::hairline, 0, 0.5});
    Shape& bar = canvas.cell({x, y + 4, has_ended ? std::max(2.0, x_of(outcome.time) - x) : kStub, kLine - 8},
                             {has_ended ? outcome_ink(outcome) : Ink::quiet});
    bar.is_hatched = !has_ended;
    bar.event = attempt.event;
    canvas.statement(
        {kAxis + kAxisWidth + kStub + 6, y, kWidth - kAxis - kAxisWidth - kStub - 10},
        has_ended ? fmt::format("{} after {}", outcome.text(), scene::phrase::duration(outcome.time - attempt.from))
                  : "waiting",
        has_ended && outcome_ink(outcome) == Ink::refusing ? Ink::refusing : Ink::text);
  }
}

void AmbassadorDiagram::draw_history(Canvas& canvas, RecordId now) const {
  const auto recent = ended_.last(kRecentRequests, now);
  canvas.text({0, kHistoryTop, kWidth}, "Attempts of each recent request (✓ it succeeded, × it failed)", Ink::quiet);
  double x = 3;
  for (const auto& entry : recent) {
    const Request& request = requests_.all()[entry.value];
    const bool is_ok = outcome_ink(request.outcome) == Ink::serving;
    canvas
        .cell({x, kHistoryTop + kLine + 2, 29, 22},
              {!is_ok                ? Ink::refusing
               : is_notable(request) ? Ink::in_charge
                                     : Ink::serving,
               0, 0.3},
              {}, fmt::format("{}{}", request.attempts.size(), is_ok ? "✓" : "×"))
        .event = request.accepted;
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
