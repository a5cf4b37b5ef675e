// What the call policies of any caller do at the moment: retries, hedges, limits, fallbacks, caches, fan-out and sagas.

#include <fmt/format.h>

#include "parts/clients/client_events.h"
#include "parts/protocol/service_events.h"
#include "parts/server/shared_cache.h"
#include "patterns/ambassador/connection_events.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "run/run_file/instances.h"
#include "view/patterns/call_cards.h"
#include "view/patterns/diagrams/timeline.h"
#include "view/record_feed.h"

namespace orrery::scene {
namespace call_cards {
namespace {

// An event whose rate is shown while it occurs. The most telling come first.
struct RateSign {
  Name event;
  Ink ink;
  std::string_view label;          // with the rate
  std::string_view sentence = {};  // with the group, the share of its attempts, and of its requests
};
constexpr RateSign kRateSigns[] = {
    {ambassador::kRequestDenied, Ink::refusing, "denies {}", "{} denies callers that are not authorized"},
    {calls::kBulkheadRefused, Ink::undecided, "bulkhead rejects {}",
     "The bulkhead of {} is full and rejects further calls"},
    {calls::kRateLimitRefused, Ink::undecided, "rate limit rejects {}", "The rate limit of {} rejects the excess"},
    {calls::kThrottleRefused, Ink::undecided, "throttle rejects {}",
     "{0} drops {2} of its requests before sending them, to spare the backend"},
    {calls::kLimitRefused, Ink::refusing, "limit rejects {}", "{} is at its request limit"},
    {calls::kNoEndpoint, Ink::refusing, "none is ready, {}", "{} has no ready instance to call"},
    {calls::kTooManyConnections, Ink::refusing, "no connection, {}", "{} is refused a connection"},
    {calls::kNoHost, Ink::refusing, "no healthy host, {}", "{} has no healthy host to call"},
    {calls::kBudgetRefused, Ink::undecided, "budget denies retries, {}", "The retry budget of {} holds retries back"},
    {calls::kFellBack, Ink::undecided, "fallback {}"},
    {calls::kHedged, Ink::undecided, "hedges {}",
     "{0} hedges {1} of its calls with a second request, for {1} more load"},
    {ambassador::kConnectFailed, Ink::refusing, "cannot connect, {}"},
    {ambassador::kStaleConnection, Ink::refusing, "stale connections, {}"},
    {ambassador::kConnectionOpened, Ink::slow, "handshakes {}", "{} pays a handshake for each new connection"},
    {service::kLockAwaited, Ink::slow, "{} wait for a lock"},
    {strangler::kHalfWritten, Ink::refusing, "half-written {}"},
    {strangler::kEpochRefused, Ink::undecided, "fenced {}"},
    {strangler::kWaitsForMove, Ink::slow, "holds requests, {}"},
    {strangler::kTooLargeToCopy, Ink::undecided, "{} too large to mirror"},
    {strangler::kShadowSkipped, Ink::undecided, "{} not mirrored"},
    {strangler::kDriftFound, Ink::refusing, "finds drift {}"},
    {strangler::kDriftRepaired, Ink::good, "repairs {}"},
    {strangler::kChangeCopied, Ink::quiet, "replicates {}"},
    {calls::kCacheHit, Ink::quiet, "cache hits {}"}};
// A proxy's `limits.retries` records the same event as a budget.
constexpr RateSign kRetryLimitSign{calls::kBudgetRefused, Ink::undecided, "limit denies retries, {}",
                                   "{} is at its limit of retries"};

double ratio_of(std::int64_t part, std::int64_t whole) {
  return static_cast<double>(part) / static_cast<double>(std::max<std::int64_t>(1, whole));
}

// Attempts per call. A window also holds the retries of earlier calls, so their ratio can exceed the policy's limit.
double retry_factor(const RunInput& input, const Link& link, const LinkActivity& calls) {
  const double factor = ratio_of(calls.sent, calls.sent - calls.retries);
  const bool may_change = std::ranges::count(input.marks.faults(), name_id("configure"), &view::FaultSpan::verb) > 0;
  if (may_change || link.call == nullptr || !link.call->policies.has("retry.max_attempts")) return factor;
  return std::min(factor, static_cast<double>(link.call->policies.integer("retry.max_attempts")));
}

class PolicyCards final : public Contributor {
 public:
  explicit PolicyCards(const RunInput& input)
      : input_(input),
        feed_(input.file, {client::kRetried, calls::kAttempted},
              std::ranges::any_of(input.system.groups(), contends)
                  ? std::vector{RecordKind::ok}
                  : std::vector{RecordKind::failed, RecordKind::info}) {}

  void refresh() override {
    if (!is_small(input_.system) || std::ranges::none_of(input_.system.groups(), explains_by_retries)) return;
    feed_.read_all([&](const run_file::Event& event) {
      const Record& record = event.record;
      const GroupSpec* group = input_.system.group_of(record.node);
      if (group == nullptr) return;
      if (record.kind == RecordKind::ok)
        writes_[group->name].set(record.id, {writes_[group->name].latest().first + 1, record.time});
      else if (record.kind != RecordKind::event)
        failures_.add(record.id);
      else if (client::is_retry(record))
        retries_[group->name].add(record.id);
    });
  }

  void add(const run_file::Frame& frame, Content& content) override {
    const Activity& activity = input_.activity->at(frame);
    for (const GroupSpec& group : input_.system.groups()) {
      if (!any_runs(frame, group.nodes)) continue;
      const Moment moment{group, frame, activity, content};
      show_update(moment);
      show_compensations(moment);
      if (!has_own_claim(input_.scenario)) show_ignored_failures(moment);
      const bool has_budget =
          std::ranges::any_of(group.values.calls(), [](const Call& call) { return call.policies.has("retry_budget"); });
      for (const RateSign& sign : kRateSigns)
        show_rate(moment, sign.event == kRetryLimitSign.event && !has_budget ? kRetryLimitSign : sign);
      show_held_workers(moment);
      show_late_answers(moment);
      contends(group) ? show_contention(moment) : show_hidden_failures(moment);
      show_cache(moment);
      for (const Link& link : group.links)
        if (link.call != nullptr) show_calls(moment, link);
    }
    if (has_own_claim(input_.scenario)) show_amplification(activity, content);
    show_queueing_theory(content);
    if (activity.is_sparse) show_only_request(frame, content);
  }

 private:
  struct Moment {
    const GroupSpec& group;
    const run_file::Frame& frame;
    const Activity& activity;
    Content& content;

    std::string rate(std::int64_t count) const { return phrase::rate(activity.rate(count)); }
    void say(std::string text, Condition::Rank rank = Condition::Rank::transition, Fact fact = Fact::other) const {
      content.conditions.push_back({.rank = rank, .text = std::move(text), .group = group.name, .fact = fact});
    }
    // On each card whose nodes have a count.
    template <class Count>
    void show(const GroupSpec& on, std::string_view label, Ink ink, const Count& count_at) const {
      for_each_card(on, frame, content, [&](Card& card, std::span<const NodeId> nodes) {
        if (const std::int64_t count = count_at(nodes); count > 0)
          put_after_warnings(card, {.label = {fmt::format(fmt::runtime(label), rate(count)), ink}});
      });
    }
    void note(const Text& text) const {
      for_each_card(group, frame, content, [&](Card& card, auto) { put_after_warnings(card, {.label = text}); });
    }
  };

  static void show_rate(const Moment& now, const RateSign& sign) {
    const auto count = [&](std::span<const NodeId> nodes) { return now.activity.count(sign.event, nodes); };
    if (count(now.group.nodes) == 0) return;
    // A budget that denies the odd retry is not what holds the load down.
    if (sign.event == calls::kBudgetRefused.name &&
        10 * count(now.group.nodes) < now.activity.count(calls::kRetryAdmitted, now.group.nodes))
      return;
    now.show(now.group, sign.label, sign.ink, count);
    const std::int64_t events = count(now.group.nodes),
                       attempts = now.activity.count(calls::kAttempted, now.group.nodes);
    if (!sign.sentence.empty())
      now.say(fmt::format(fmt::runtime(sign.sentence), now.group.name, phrase::percent(ratio_of(events, attempts)),
                          phrase::percent(ratio_of(events, events + attempts))));
  }

  // A slow dependency takes a service down by occupying its workers.
  void show_held_workers(const Moment& now) const {
    if (now.group.kind->name != "service" || !now.group.values.boolean("hold_worker")) return;
    const std::int64_t workers = now.group.values.integer("workers");
    for (const NodeId node : now.group.nodes)
      if (const auto* busy = now.frame.state.nodes[index(node)].field(service::kBusyWorkers.id());
          busy == nullptr || 10 * busy->value < 9 * workers)
        return;
    for (const view::FaultSpan* fault : input_.marks.inForce(now.frame.event))
      for (const Link& link : now.group.links) {
        if (link.call == nullptr || fault->verb != name_id("slow") ||
            std::ranges::find_first_of(fault->hit, link.to->nodes) == fault->hit.end() ||
            (now.group.values.calls().size() > 1 && now.activity.between(now.group.nodes, link.to->nodes).sent == 0))
          continue;
        now.content.links.push_back({now.group.name, link.to->name, {"holds the workers", Ink::slow}});
        return now.say(fmt::format("Calls to {} hold the workers of {}", link.to->name, now.group.name));
      }
  }

  void show_update(const Moment& now) const {
    const view::FaultSpan* update = reconfiguration_of(input_, now.group, now.frame.event);
    if (update == nullptr) return;
    const auto refusals =
        input_.file.latest_of(RecordKind::event, calls::kPoliciesRefused.id(), update->hit[0], now.frame.event, 1);
    const auto is_hit = [&](NodeId node) { return std::ranges::count(update->hit, node) > 0; };
    const bool is_refused = !refusals.empty() && refusals[0].record.time >= update->from;
    std::string change = "new policies";
    for (const Fault& fault : input_.scenario.faults)
      if (name_id(fault.id) == update->id && fault.set.size() == 1)
        change = fmt::format("{} set to {}", fault.set[0].path.substr(fault.set[0].path.find('.') + 1),
                             phrase::setting(fault.set[0].text));
    now.show(now.group, (is_refused ? "update rejected" : change) + " at " + phrase::instant(update->from),
             is_refused ? Ink::refusing : Ink::text,
             [&](auto nodes) { return std::ranges::all_of(nodes, is_hit) ? 1 : 0; });
    now.say((update->hit.size() < run_file::occupied(input_.file, now.group.nodes, update->began).size()
                 ? phrase::node(input_.file, update->hit[0])
                 : now.group.name) +
            (is_refused ? " has rejected new call policies" : " runs with new call policies, without a restart"));
  }

  // Erlang's C formula, in service times.
  static double mean_latency(double utilisation, std::int64_t workers) {
    const auto count = static_cast<double>(workers);
    double blocked = 1;
    for (std::int64_t n = 1; n <= workers; ++n)
      blocked = utilisation * count * blocked / (static_cast<double>(n) + utilisation * count * blocked);
    return 1 + blocked / (1 - utilisation * (1 - blocked)) / (count * (1 - utilisation));
  }

  // Of a system that is an M/M/c queue and nothing more.
  void show_queueing_theory(Content& content) const {
    const GroupSpec &client = input_.system.groups().front(), *server = client.linked(LinkType::calls);
    const ParameterValues* arrivals = arrivals_of(client, "poisson");
    if (input_.system.groups().size() != 2 || server == nullptr || arrivals == nullptr || server->nodes.size() != 1 ||
        server->kind->name != "service" || !input_.marks.faults().empty() || server->values.has("queue.limit") ||
        server->values.word("data") != "none" || server->values.handlers() != nullptr ||
        server->values.number("error_rate") > 0 || !server->values.text("service_time").starts_with("exponential"))
      return;
    const std::int64_t workers = server->values.integer("workers");
    const double work = server->values.distribution("service_time").mean(),
                 rate = arrivals->number("rate") * static_cast<double>(client.nodes.size()),
                 capacity = static_cast<double>(workers) / work;
    if (rate >= capacity || rate <= 0.6 * capacity) return;
    const auto latency = [&](double share) {
      return phrase::duration(Duration::from_seconds(work * mean_latency(share, workers)));
    };
    content.links.push_back({client.name, server->name, {phrase::rate(rate) + " on average", Ink::serving}});
    content.settings[server->name].push_back({"can serve " + phrase::rate(capacity), Ink::text});
    content.conditions.push_back(
        {Condition::Rank::transition,
         fmt::format("Random arrivals queue at {}, {} utilised. M/M/{} predicts a mean latency of {}, "
                     "against {} at 50%",
                     server->name, phrase::percent(rate / capacity), workers, latency(rate / capacity), latency(0.5)),
         server->name});
  }

  // A single request has no rate, so its calls are counted.
  void show_only_request(const run_file::Frame& frame, Content& content) const {
    constexpr std::size_t kCallsMax = 2000;
    const auto requests = input_.file.events_of(RecordKind::invoked, kNoName, RecordId{1}, 2);
    if (requests.size() != 1) return;
    std::map<std::pair<std::string, std::string>, std::int64_t> counts;
    const auto attempts = input_.file.events_of(RecordKind::event, calls::kAttempted.id(), RecordId{1}, kCallsMax);
    const auto& nodes = input_.file.info().nodes;
    const OperationNumber operation = requests[0].record.as<records::Invoked>().operation;
    for (const auto& [call, details] : attempts)
      if (const auto sent = calls::kAttempted.of(call);
          call.id <= frame.event && sent.operation == operation && index(std::max(call.node, sent.next)) < nodes.size())
        ++counts[{nodes[index(call.node)].group, nodes[index(sent.next)].group}];
    if (counts.empty() || attempts.size() == kCallsMax) return;
    for (const auto& [link, count] : counts)
      content.links.push_back(
          {link.first, link.second, {phrase::count(count, "call"), count > 1 ? Ink::refusing : Ink::serving}});
    const auto& [link, most] = *std::ranges::max_element(counts, {}, [](const auto& one) { return one.second; });
    if (most > 1)
      content.conditions.push_back({Condition::Rank::fault,
                                    fmt::format("One request has become {} calls to {}", most, link.second),
                                    link.second});
  }

  void show_late_answers(const Moment& now) const {
    const auto count = [&](std::span<const NodeId> nodes) {
      std::int64_t late = 0;
      for (const NodeId node : nodes)  // a stray late answer does not describe a node
        if (const auto& calls = now.activity.nodes[index(node)].incoming;
            10 * calls.late_answers >= calls.arrived && calls.endings.of(Ending::timeout) > 0)
          late += calls.late_answers;
      return late;
    };
    if (count(now.group.nodes) > 2 && !input_.marks.inForce(now.frame.event).empty() &&
        replication_of(*now.group.kind) == StoreRole::Replication::none)
      now.show(now.group, "answers arrive too late", Ink::slow, count);
  }

  static bool contends(const GroupSpec& group) { return meets_needs(group, "read_modify_write"); }

  // A client that retries for itself is the subject of other scenarios.
  static bool explains_by_retries(const GroupSpec& group) {
    return contends(group) ||
           (!group.kind->has_operations && std::ranges::any_of(group.values.calls(), [](const Call& call) {
             return call.policies.has("retry.max_attempts");
           }));
  }

  // Retries that are over would otherwise leave no trace in the picture.
  void show_hidden_failures(const Moment& now) const {
    const std::int64_t retries = picture::diagrams::value_at(retries_, now.group.name, now.frame.event);
    if (retries == 0 || !explains_by_retries(now.group) || failures_.at(now.frame.event) > 0 ||
        !std::ranges::any_of(input_.marks.faults(), [&](const auto& fault) { return fault.began <= now.frame.event; }))
      return;
    const std::string count = fmt::format("{} {}", retries, retries == 1 ? "retry" : "retries");
    if (Card& card = run_file::used_count(input_.file, now.group.nodes) > 1
                         ? now.content.groups[now.group.name]
                         : now.content.nodes[index(now.group.nodes[0])];
        !now.activity.is_sparse)
      card.parts.push_back({.label = {count + " so far", Ink::text}});
    now.say(fmt::format("No request has failed, with {} by {} so far", count, now.group.name),
            Condition::Rank::averted);
  }

  // Each writer has one update to make, so totals say more than rates.
  void show_contention(const Moment& now) const {
    const std::int64_t retries = picture::diagrams::value_at(retries_, now.group.name, now.frame.event);
    const auto [done, last] = picture::diagrams::value_at(writes_, now.group.name, now.frame.event);
    const std::int64_t writers = static_cast<std::int64_t>(now.group.count());
    if (writers == 1 || retries < 2) return;
    Card& card = now.content.groups[now.group.name];
    put_first(card, {.label = {fmt::format("{} retries so far", retries), Ink::undecided}});
    Part progress{Part::Type::chart, {fmt::format("{} of {} have written", done, writers)}};
    for (std::int64_t writer = 0; writer < writers; ++writer)
      progress.items.push_back(
          {.colour = {writer < done ? Ink::good : Ink::undecided}, .share = writer < done ? 1 : 0.4});
    put_first(card, std::move(progress));
    if (const GroupSpec* row = now.group.linked(LinkType::calls); row != nullptr && row->nodes.size() == 1)
      now.content.nodes[index(row->nodes[0])].parts = {
          {.label = {phrase::count(done, "write") + " accepted"}},
          {Part::Type::bar,
           {"one writer wins each version, and the others must retry", Ink::text},
           0,
           {{.colour = {Ink::good}, .share = static_cast<double>(done)},
            {.text = "retries", .colour = {Ink::undecided}, .share = static_cast<double>(retries)}}}};
    now.say(done < writers ? fmt::format("Writers contend for one row: {} of {} have written, after {} retries", done,
                                         writers, retries)
                           : fmt::format("{} writes to one row took {} attempts and {}", writers, writers + retries,
                                         phrase::instant(last)));
  }

  void show_cache(const Moment& now) const {
    constexpr double kCold = 0.7;
    if (now.activity.count(kEntryFound, now.group.nodes) + now.activity.count(kEntryMissing, now.group.nodes) == 0)
      return;
    for_each_card(now.group, now.frame, now.content, [&](Card& card, std::span<const NodeId> nodes) {
      const std::int64_t hits = now.activity.count(kEntryFound, nodes),
                         lookups = hits + now.activity.count(kEntryMissing, nodes);
      if (lookups == 0) return;
      const double share = ratio_of(hits, lookups);
      put_first(card,
                {Part::Type::gauge, {phrase::percent(share) + " hits", share < kCold ? Ink::slow : Ink::quiet}, share});
      const bool is_group = nodes.size() == now.group.nodes.size();
      const GroupSpec* store = now.group.linked(LinkType::calls);
      const Endings refills = store == nullptr ? Endings() : now.activity.between(nodes, store->nodes).endings;
      const auto has_restarted = [&](NodeId one) { return now.frame.state.nodes[index(one)].since > Instant::start(); };
      if (share < kCold && refills.of(Ending::timeout) > 0 && std::ranges::all_of(nodes, has_restarted) &&
          is_group == std::ranges::all_of(now.group.nodes, has_restarted))
        return now.say(fmt::format("{} restarted empty, and {} calls to refill it {}",
                                   is_group ? now.group.name : phrase::node(input_.file, nodes[0]),
                                   phrase::amount(refills.failing()),
                                   refills.of(Ending::timeout) == refills.failed() ? "time out" : "fail"),
                       Condition::Rank::fault);
      if (!is_group) return;
      now.say(fmt::format("{} misses {} of its lookups", now.group.name, phrase::percent(1 - share)),
              share < kCold ? Condition::Rank::transition : Condition::Rank::routine);
    });
  }

  // A call is known to compensate if no ordinary step sends the same operation to the same group.
  static void show_compensations(const Moment& now) {
    std::map<std::pair<std::size_t, NameId>, std::int64_t> ordinary;
    std::map<std::pair<std::size_t, NameId>, Name> undoing;
    for (const steps::Handler& handler : now.group.handlers)
      steps::for_each_call(handler, [&](const steps::Step& call, std::int64_t, bool) {
        ++ordinary[{call.call, call.operation.id()}];
        for (const steps::Step& undo : call.undo) {
          if (undo.type != steps::Step::Type::call) continue;
          --ordinary[{undo.call, undo.operation.id()}];
          undoing[{undo.call, undo.operation.id()}] = undo.operation;
        }
      });
    for (const auto& [key, operation] : undoing) {
      const GroupSpec& target = *now.group.links[key.first].to;
      const auto count_from = [&, name = key.second](std::span<const NodeId> callers) {
        std::int64_t count = 0;
        for (const NodeId from : callers)
          for (const NodeId to : target.nodes)
            if (const auto found = now.activity.operations.find({from, to, name});
                found != now.activity.operations.end())
              count += found->second;
        return count;
      };
      if (count_from(now.group.nodes) == 0 || ordinary[key] > 0) continue;
      now.show(now.group, "compensates {} at " + target.name, Ink::undecided, count_from);
      if (now.activity.between(now.group.nodes, target.nodes).endings.of(Ending::timeout) == 0) {
        now.say(fmt::format("{} undoes the steps of failed sagas at {}", now.group.name, target.name),
                Condition::Rank::routine);
        continue;
      }
      now.say(fmt::format("{} undoes timed-out steps that may still run", now.group.name));
      now.content.links.push_back(
          {now.group.name, target.name, {fmt::format("step times out, {} follows", operation.text()), Ink::refusing}});
    }
  }

  // Clients see a success, so nothing else says which step their requests lack.
  static void show_ignored_failures(const Moment& now) {
    std::map<std::size_t, bool> is_needed;  // by link
    for (const steps::Handler& handler : now.group.handlers)
      steps::for_each_call(handler,
                           [&](const steps::Step& call, auto...) { is_needed[call.call] |= !call.on_failure.ignores; });
    const auto occurs = [&](Name event) { return now.activity.count(event, now.group.nodes) > 0; };
    for (const auto& [link, needed] : is_needed) {
      const GroupSpec& target = *now.group.links[link].to;
      const bool is_open = std::ranges::any_of(now.content.links, [&](const LinkNote& note) {
        return note.from == now.group.name && note.to == target.name && note.breaker > LinkNote::Switch::closed;
      });
      const bool fails = now.activity.between(now.group.nodes, target.nodes).endings.failing() > 0.25;
      if (!needed && ((is_open && occurs(calls::kBreakerRefused)) || (fails && occurs(calls::kGaveUp))))
        now.say(fmt::format("{} carries on without {}", now.group.name, target.name), Condition::Rank::failing);
    }
  }

  std::string load_text(const GroupSpec& from, const GroupSpec& to) const {
    const bool has_others = input_.system.linked_to(to, LinkType::calls).size() > 1;
    return fmt::format("the load{} on {}", has_others ? " from " + from.name : "", to.name);
  }

  void show_calls(const Moment& now, const Link& link) const {
    const LinkActivity all = now.activity.between(now.group.nodes, link.to->nodes);
    if (all.sent == 0) return;
    const ParameterValues& policies = link.call->policies;
    if (all.retries > (now.activity.is_sparse ? 5 : 2)) {
      now.show(now.group, now.group.values.calls().size() > 1 ? "retries {} (" + link.to->name + ")" : "retries {}",
               Ink::undecided, [&](auto nodes) { return now.activity.between(nodes, link.to->nodes).retries; });
      const double factor = retry_factor(input_, link, all);
      // Retries at a replicated store search for its leader, which the store's own condition explains.
      const bool is_news = replication_of(*link.to->kind) == StoreRole::Replication::none &&
                           now.activity.count(calls::kAttempted, now.group.nodes) > 0;
      if (is_news && factor >= 1.7 && all.sent > all.retries)
        now.say(has_own_claim(input_.scenario)
                    ? fmt::format("Retries multiply {} by {:.1f}", load_text(now.group, *link.to), factor)
                    : fmt::format("{} makes {:.1f} attempts per call to {}", now.group.name, factor, link.to->name),
                Condition::Rank::transition, Fact::retry_load);
      else if (is_news)
        now.say(fmt::format("{} retries calls to {}", now.group.name, link.to->name));
    }
    if (reconfiguration_of(input_, now.group, now.frame.event) != nullptr) return;
    if (const std::int64_t times = policies.has("times") ? policies.integer("times") : 1; times > 1) {
      now.note({fmt::format("{} calls for each request", times), Ink::text});
      if (const double failing = all.endings.failing(); failing > 0)
        now.content.links.push_back(
            {now.group.name, link.to->name, {fmt::format("×{}, {} fail", times, phrase::percent(failing)), Ink::slow}});
      if (const std::int64_t slow = all.endings.of(Ending::timeout); slow > 0)
        now.say(fmt::format("A request needs all {} calls to {}, and {} of those time out", times, link.to->name,
                            phrase::percent(all.endings.share(slow))));
      else
        now.say(fmt::format("Each request waits for {} calls to {}", times, link.to->name), Condition::Rank::steady);
    }
  }

  // Retries in several layers multiply, which says more than the factor of any one layer.
  void show_amplification(const Activity& activity, Content& content) const {
    for (const GroupSpec& origin : input_.system.groups()) {
      if (!origin.kind->has_operations) continue;
      double factor = 1;
      std::int64_t layers = 0;
      const GroupSpec *last = &origin, *loaded = last;
      for (std::size_t depth = 0; depth < input_.system.groups().size() && !last->links.empty(); ++depth) {
        // The calls of a shared layer may be those of another origin.
        if (input_.system.linked_to(*last, LinkType::calls).size() > 1) break;
        const auto calls_on = [&](const Link& one) { return activity.between(last->nodes, one.to->nodes); };
        const Link& busiest =
            *std::ranges::max_element(last->links, {}, [&](const Link& one) { return calls_on(one).sent; });
        const LinkActivity link = calls_on(busiest);
        if (link.sent == 0 || (link.retries == 0 && last->links.size() > 1)) break;
        last = busiest.to;
        if (20 * link.retries <= link.sent || link.retries == link.sent) continue;
        factor *= retry_factor(input_, busiest, link);
        loaded = last;
        ++layers;
      }
      if (layers < 2 || factor < 2) continue;
      std::erase_if(content.conditions, [](const Condition& one) { return one.fact == Fact::retry_load; });
      content.conditions.insert(content.conditions.begin(), {Condition::Rank::transition,
                                                             fmt::format("Retries in {} layers multiply {} by {:.0f}",
                                                                         layers, load_text(origin, *loaded), factor),
                                                             origin.name});
    }
  }

  const RunInput input_;
  picture::RecordFeed feed_;
  picture::diagrams::Tally failures_;  // of clients' requests
  // By group; the writes with the time of the last.
  std::map<std::string, picture::diagrams::Tally> retries_;
  std::map<std::string, picture::diagrams::Timeline<std::pair<std::int64_t, Instant>>> writes_;
};

}  // namespace
}  // namespace call_cards

std::unique_ptr<Contributor> policy_cards(const RunInput& input) {
  return std::make_unique<call_cards::PolicyCards>(input);
}

}  // namespace orrery::scene
