// What the call policies of any caller do at the moment: retries, hedges, limits, fallbacks, caches, fan-out and sagas.
#include <fmt/format.h>

#include "patterns/ambassador/connection_events.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "presentation/patterns/call_cards.h"
#include "services/calls/call_events.h"
#include "services/protocol/service_events.h"

namespace orrery::scene {
namespace call_cards {
namespace {

// An event whose rate is shown while it occurs. The most telling come first.
struct RateSign {
  Name event;
  Ink ink;
  std::string_view label;          // with the rate
  std::string_view sentence = {};  // with the group, and the share of its attempts
};
constexpr RateSign kRateSigns[] = {
    {ambassador::kRequestDenied, Ink::refusing, "denies {}", "{} denies callers that are not authorized"},
    {calls::kBulkheadRefused, Ink::undecided, "bulkhead rejects {}",
     "The bulkhead of {} is full and rejects further calls"},
    {calls::kRateLimitRefused, Ink::undecided, "rate limit rejects {}", "The rate limit of {} rejects the excess"},
    {calls::kThrottleRefused, Ink::undecided, "throttle rejects {}", "{} sheds load before sending it"},
    {calls::kLimitRefused, Ink::refusing, "limit rejects {}", "{} is at its request limit"},
    {calls::kNoHost, Ink::refusing, "no healthy host, {}", "{} has no healthy host to call"},
    {calls::kBudgetRefused, Ink::undecided, "budget denies retries, {}", "The retry budget of {} holds retries back"},
    {calls::kFellBack, Ink::undecided, "fallback {}", "{} answers with a fallback"},
    {calls::kHedged, Ink::undecided, "hedges {}", "{} hedges the slowest {} of calls with a second request"},
    {ambassador::kConnectFailed, Ink::refusing, "cannot connect, {}"},
    {ambassador::kConnectionOpened, Ink::slow, "handshakes {}", "{} pays a handshake for each new connection"},
    {service::kRequestExpired, Ink::slow, "drops {} as expired"},
    {service::kLockAwaited, Ink::slow, "{} wait for a lock"},
    {"write_conflicted", Ink::refusing, "write conflicts {}", "Writes to {} conflict, and their clients try again"},
    {strangler::kHalfWritten, Ink::refusing, "half-written {}"},
    {strangler::kEpochRefused, Ink::undecided, "fenced {}"},
    {strangler::kWaitsForMove, Ink::slow, "holds {} for the cutover"},
    {strangler::kTooLargeToCopy, Ink::undecided, "{} too large to mirror"},
    {strangler::kTooManyCopies, Ink::undecided, "{} not mirrored"},
    {strangler::kDriftFound, Ink::refusing, "finds drift {}"},
    {strangler::kDriftMended, Ink::good, "repairs {}"},
    {strangler::kChangeCopied, Ink::quiet, "replicates {}"},
    {calls::kCacheHit, Ink::quiet, "cache hits {}"}};

double ratio_of(std::int64_t part, std::int64_t whole) {
  return static_cast<double>(part) / static_cast<double>(std::max<std::int64_t>(1, whole));
}

class PolicyCards final : public Contributor {
 public:
  explicit PolicyCards(const RunInput& input) : input_(input) {}

  void refresh() override {}

  void add(const run_file::Frame& frame, Content& content) override {
    const Activity& activity = input_.activity->at(frame);
    for (const GroupSpec& group : input_.system.groups()) {
      if (!any_runs(frame, group.nodes)) continue;
      const Moment moment{group, frame, activity, content};
      show_update(moment);
      show_compensations(moment);
      for (const RateSign& sign : kRateSigns) show_rate(moment, sign);
      show_cache(moment);
      for (const Link& link : group.links)
        if (link.call != nullptr) show_calls(moment, link);
    }
    show_amplification(activity, content);
  }

 private:
  struct Moment {
    const GroupSpec& group;
    const run_file::Frame& frame;
    const Activity& activity;
    Content& content;

    std::string rate(std::int64_t count) const { return phrase::rate(activity.rate(count)); }
    void say(std::string text, Condition::Rank rank = Condition::Rank::transition) const {
      content.conditions.push_back({rank, std::move(text), group.name});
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
    now.show(now.group, sign.label, sign.ink, count);
    if (!sign.sentence.empty())
      now.say(fmt::format(
          fmt::runtime(sign.sentence), now.group.name,
          phrase::percent(ratio_of(count(now.group.nodes), now.activity.count(calls::kAttempted, now.group.nodes)))));
  }

  void show_update(const Moment& now) const {
    const gui::FaultSpan* update = reconfiguration_of(input_, now.group, now.frame.event);
    if (update == nullptr) return;
    const auto refusals =
        input_.file.latest_of(RecordKind::event, calls::kPoliciesRefused.id(), update->hit[0], now.frame.event, 1);
    const bool is_refused = !refusals.empty() && refusals[0].record.time >= update->from;
    now.note({fmt::format("{} at {}", is_refused ? "update rejected" : "new policies",
                          phrase::duration(update->from.since_start())),
              is_refused ? Ink::refusing : Ink::good});
    now.say(now.group.name +
                (is_refused ? " has rejected new call policies" : " runs with new call policies, without a restart"),
            Condition::Rank::steady);
  }

  static void show_cache(const Moment& now) {
    constexpr Name kHit{"entry_found"}, kMiss{"entry_missing"};
    constexpr double kCold = 0.7;
    if (now.activity.count(kHit, now.group.nodes) + now.activity.count(kMiss, now.group.nodes) == 0) return;
    for_each_card(now.group, now.frame, now.content, [&](Card& card, std::span<const NodeId> nodes) {
      const std::int64_t hits = now.activity.count(kHit, nodes), lookups = hits + now.activity.count(kMiss, nodes);
      if (lookups == 0) return;
      const double share = ratio_of(hits, lookups);
      put_first(card,
                {Part::Type::gauge, {phrase::percent(share) + " hits", share < kCold ? Ink::slow : Ink::quiet}, share});
      if (share < kCold && nodes.size() == now.group.nodes.size())
        now.say(fmt::format("{} misses {} of its lookups", now.group.name, phrase::percent(1 - share)));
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
      std::int64_t count = 0;
      for (const NodeId from : now.group.nodes)
        for (const NodeId to : target.nodes)
          if (const auto found = now.activity.operations.find({from, to, key.second});
              found != now.activity.operations.end())
            count += found->second;
      if (count == 0 || ordinary[key] > 0) continue;
      now.note({fmt::format("compensates {} ({})", now.rate(count), operation.text()), Ink::undecided});
      now.say(now.activity.between(now.group.nodes, target.nodes).endings.of(Ending::timeout) > 0
                  ? fmt::format("{} undoes timed-out steps that may still run", now.group.name)
                  : fmt::format("{} undoes the steps of failed sagas at {}", now.group.name, target.name));
    }
  }

  void show_calls(const Moment& now, const Link& link) const {
    const LinkActivity all = now.activity.between(now.group.nodes, link.to->nodes);
    if (all.calls() == 0) return;
    const ParameterValues& policies = link.call->policies;
    if (all.retries > 2) {
      now.show(now.group, "retries {}", Ink::undecided,
               [&](auto nodes) { return now.activity.between(nodes, link.to->nodes).retries; });
      const double factor = ratio_of(all.sent, all.sent - all.retries);
      if (factor >= 1.7 && all.sent > all.retries)
        now.say(fmt::format("Retries multiply the load on {} by {:.1f}", link.to->name, factor));
      else
        now.say(fmt::format("{} retries the calls that {}", now.group.name,
                            all.endings.main_failure() == Ending::timeout ? "time out" : "fail"));
    }
    if (all.late_answers > 2)
      now.show(*link.to, "{} answered too late", Ink::slow,
               [&](auto nodes) { return now.activity.between(now.group.nodes, nodes).late_answers; });
    if (reconfiguration_of(input_, now.group, now.frame.event) != nullptr) return;
    if (const std::int64_t times = policies.has("times") ? policies.integer("times") : 1; times > 1) {
      now.note({fmt::format("{} calls for each request", times), Ink::text});
      if (const std::int64_t slow = all.endings.of(Ending::timeout); slow > 0)
        now.say(fmt::format("Each needs all of {} calls to {}, and {} of those time out", times, link.to->name,
                            phrase::percent(all.endings.share(slow))));
      else
        now.say(fmt::format("Each request waits for {} calls to {}", times, link.to->name), Condition::Rank::steady);
    }
    show_balancing(now, link);
  }

  // Only among interchangeable instances: others are chosen by key or by role.
  void show_balancing(const Moment& now, const Link& link) const {
    const NodeKind& target = *link.to->kind;
    if (link.to->nodes.size() < 2 || input_.scenario.patterns.size() > 1 || !has_all_policies(*now.group.kind) ||
        !is_without_data(target, link.to->values) || !link.call->policies.has("balance"))
      return;
    const std::string rule(link.call->policies.form("balance").name);
    if (rule == "own") return;
    now.note({rule + " balancing"});
    now.say(fmt::format("{} spreads calls over {} by {} balancing", now.group.name, link.to->name, rule),
            Condition::Rank::steady);
  }

  // Retries in several layers multiply, which says more than the factor of any one layer.
  void show_amplification(const Activity& activity, Content& content) const {
    for (const GroupSpec& origin : input_.system.groups()) {
      if (!origin.kind->has_operations) continue;
      double factor = 1;
      std::int64_t layers = 0;
      const GroupSpec* last = &origin;
      for (; last->values.calls().size() == 1 && last->linked(LinkType::calls) != nullptr;
           last = last->linked(LinkType::calls)) {
        const LinkActivity link = activity.between(last->nodes, last->linked(LinkType::calls)->nodes);
        if (3 * link.retries <= link.sent || link.retries == link.sent) continue;
        factor *= ratio_of(link.sent, link.sent - link.retries);
        ++layers;
      }
      if (layers < 2) continue;
      std::erase_if(content.conditions, [](const Condition& one) { return one.text.starts_with("Retries multiply"); });
      content.conditions.push_back(
          {Condition::Rank::transition,
           fmt::format("Retries in {} layers multiply the load on {} by {:.0f}", layers, last->name, factor),
           last->name});
    }
  }

  const RunInput input_;
};

}  // namespace
}  // namespace call_cards

std::unique_ptr<Contributor> policy_cards(const RunInput& input) {
  return std::make_unique<call_cards::PolicyCards>(input);
}

}  // namespace orrery::scene
