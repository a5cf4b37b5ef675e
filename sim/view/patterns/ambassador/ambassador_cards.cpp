// A proxy in the scene: the endpoints that it leaves out, and under light traffic the attempts of its latest request.
#include <set>

#include <fmt/format.h>

#include "parts/calls/ambassador_events.h"
#include "patterns/ambassador/connection_events.h"
#include "run/run_file/instances.h"
#include "view/claim/claim.h"
#include "view/patterns/ambassador/proxy_requests.h"
#include "view/patterns/ambassador/proxy_spans.h"
#include "view/patterns/call_cards.h"
#include "view/patterns/recording_groups.h"
#include "view/patterns/replicas/record_index.h"

namespace orrery::scene {
namespace call_cards {
namespace {

class AmbassadorCards final : public Contributor {
 public:
  explicit AmbassadorCards(const RunInput& input)
      : input_(input),
        claimed_(claimed_figure(input.scenario).subject),
        endpoints_(input.file),
        requests_(input.file),
        log_feed_(input.file, {ambassador::kUpstreamSucceeded, ambassador::kUpstreamFailed}) {}

  void refresh() override {
    endpoints_.refresh();
    log_feed_.read_all([&](const run_file::Event& event) {
      const NodeId endpoint = event.record.as<ambassador::UpstreamEnded>().endpoint;
      logs_[group_of(event.record.node).name].add(event.record, endpoint);
    });
  }

  void add(const run_file::Frame& frame, Content& content) override {
    const std::vector<view::ProxySpan> spans = endpoints_.at(frame.event);
    show_proxy_states(spans, content);
    show_exclusions(spans, frame.event, content);
    const Activity& activity = input_.activity->at(frame);
    for (const GroupSpec& group : input_.system.groups()) {
      if (!view::kindRecords(*group.kind, ambassador::kAccepted.id()) || !any_runs(frame, group.nodes)) continue;
      if (activity.count(ambassador::kForwarded, group.nodes) > 0) show_costs(group, frame, activity, content);
      show_access_log(group, frame, content);
      if (activity.is_sparse && run_file::used_count(input_.file, group.nodes) == 1)
        show_request(group, frame, activity, content);
    }
  }

 private:
  const GroupSpec& group_of(NodeId node) const { return *input_.system.group_of(node); }

  void show_proxy_states(const std::vector<view::ProxySpan>& spans, Content& content) const {
    std::set<std::pair<view::ProxyState, std::string>> said;
    for (const view::ProxySpan& span : spans) {
      if (span.excludesHost()) continue;
      const GroupSpec& group = group_of(span.caller);
      const Text state{std::string(span.text()), Ink::refusing};
      content.nodes[index(span.caller)].state = state;
      if (!said.emplace(span.state, group.name).second) continue;
      const bool is_of_all = std::ranges::all_of(group.nodes, [&](NodeId node) {
        return std::ranges::any_of(spans,
                                   [&](const auto& one) { return one.caller == node && one.state == span.state; });
      });
      const std::string& name = is_of_all ? group.name : phrase::node(input_.file, span.caller);
      if (group.nodes.size() > 1)
        content.groups[group.name].state = {(is_of_all ? "" : name + ": ") + state.text, state.ink};
      if (span.state == view::ProxyState::panic)
        content.conditions.push_back(
            {Condition::Rank::transition, name + " panics and uses unhealthy hosts too", group.name});
      else
        content.conditions.push_back(
            {Condition::Rank::fault,
             fmt::format("The certificate of {} expired at {}: open connections work on, but new handshakes fail", name,
                         phrase::instant(span.from)),
             group.name, true});
    }
  }

  // The card of an instance already says that it is not ready, or gone.
  bool is_explained_by_phase(const view::ProxySpan& span, RecordId now) const {
    const auto instance = run_file::instance_at(input_.file, span.host, now);
    return instance && instance->phase != run_file::InstancePhase::ready;
  }

  void show_exclusions(const std::vector<view::ProxySpan>& spans, RecordId now, Content& content) const {
    // By state, calling group and target: each host with the spans of those who leave it out.
    std::map<std::tuple<view::ProxyState, std::string, std::string>, std::map<NodeId, std::vector<view::ProxySpan>>>
        all;
    for (const view::ProxySpan& span : spans)
      if (span.excludesHost() && span.host != kNoNode && !is_explained_by_phase(span, now))
        all[{span.state, group_of(span.caller).name, group_of(span.host).name}][span.host].push_back(span);
    for (const auto& [key, by_host] : all) {
      const auto& [state, caller, target] = key;
      const std::size_t callers = run_file::occupied(input_.file, input_.system.find(caller)->nodes, now).size();
      std::vector<NodeId> hosts;
      for (const auto& [host, own] : by_host) {
        hosts.push_back(host);
        Text label{std::string(own[0].text()), Ink::undecided};
        if (own.size() < callers) label.text += fmt::format(" at {} of {}", own.size(), callers);
        content.nodes[index(host)].state = label;
        if (input_.system.find(target)->nodes.size() > 1)
          content.groups[target].state = {fmt::format("{} {}", by_host.size(), own[0].text()), Ink::undecided};
        if (std::ranges::count(spans, view::ProxyState::panic, &view::ProxySpan::state) == 0)
          content.links.push_back({caller, target, label, LinkNote::Switch::none, host});
      }
      constexpr std::string_view kSentences[] = {"{} has ejected {} after failures",
                                                 "{1} was removed from the endpoints of {0}",
                                                 "Health checks by {} mark {} unhealthy"};
      content.conditions.push_back({Condition::Rank::transition,
                                    fmt::format(fmt::runtime(kSentences[static_cast<std::size_t>(state)]), caller,
                                                phrase::nodes(input_.file, hosts)),
                                    caller});
    }
  }

  void show_access_log(const GroupSpec& group, const run_file::Frame& frame, Content& content) const {
    constexpr std::size_t kRowsMax = 6;
    const auto log = logs_.find(group.name);
    const GroupSpec* target = group.linked(LinkType::calls);
    if (log == logs_.end() || target == nullptr) return;
    const std::vector<NodeId> hosts = run_file::occupied(input_.file, target->nodes, frame.event);
    if (hosts.size() > kRowsMax) return;
    const auto failures = [&](picture::RecordIndex::Nodes at) {
      return log->second.count(ambassador::kUpstreamFailed, at, frame.event);
    };
    Part rows{Part::Type::rows, {"access log so far", Ink::text}};
    for (const NodeId host : hosts) {
      const std::int64_t failed = failures(host),
                         all = failed + log->second.count(ambassador::kUpstreamSucceeded, host, frame.event);
      rows.items.push_back({.text = phrase::node(input_.file, host),
                            .colour = {failed > 0 ? Ink::refusing : Ink::quiet},
                            .style = failed > 0 ? Item::Style::solid : Item::Style::hollow,
                            .note = fmt::format("{} of {} failed", failed, all)});
      if (hosts.size() > 1 && failed > 1 && failed == failures(target->nodes))
        content.conditions.push_back(
            {Condition::Rank::transition,
             fmt::format("All {} failures in the access log name {}", failed, rows.items.back().text), group.name});
    }
    put_first(run_file::used_count(input_.file, group.nodes) > 1 ? content.groups[group.name]
                                                                 : content.nodes[index(group.nodes[0])],
              rows);
  }

  bool compares_policies() const {
    return std::ranges::any_of(input_.scenario.variants, [](const Variant& variant) {
      return std::ranges::any_of(variant.set,
                                 [](const auto& change) { return change.first.find(".calls.") != std::string::npos; });
    });
  }

  void show_costs(const GroupSpec& group, const run_file::Frame& frame, const Activity& activity,
                  Content& content) const {
    if (!is_small(input_.system)) return;
    const auto overhead = [&](std::span<const NodeId> nodes) {
      return phrase::duration(activity.mean_duration(ambassador::kForwarded, nodes));
    };
    for_each_card(group, frame, content, [&](Card& card, std::span<const NodeId> nodes) {
      if (input_.marks.faults().empty() && activity.count(ambassador::kForwarded, nodes) > 0)
        card.parts.push_back({.label = {fmt::format("adds {}", overhead(nodes))}});
    });
    if (claimed_ == "success_rate" || claimed_ == "requests_denied" || compares_policies()) return;
    const bool has_connected =
        !input_.file.latest_of(RecordKind::event, ambassador::kConnectionOpened.id(), group.nodes[0], frame.event, 1)
             .empty();
    if (has_connected && activity.count(ambassador::kConnectionOpened, group.nodes) == 0)
      content.conditions.push_back(
          {Condition::Rank::steady, group.name + " reuses its open connections, without a handshake", group.name});
    else if (input_.marks.faults().empty())
      content.conditions.push_back({Condition::Rank::steady,
                                    fmt::format("{} adds {} to the average request", group.name, overhead(group.nodes)),
                                    group.name});
  }

  // Requests are read only as far as needed, because most runs have too many to show one.
  void show_request(const GroupSpec& group, const run_file::Frame& frame, const Activity& activity, Content& content) {
    constexpr std::size_t kBatch = 256, kRowsMax = 3;
    const RecordId horizon = input_.file.last_until(frame.time + (activity.until - activity.from));
    while (requests_.position() < horizon && requests_.readOn(kBatch)) {
    }
    const view::ProxyRequest* request = nullptr;
    for (const view::ProxyRequest& one : requests_.between(activity.from, frame.time))
      if (one.proxy == group.nodes[0] && !one.attemptsUntil(frame.event).empty()) request = &one;
    if (request == nullptr) return;
    const auto attempts = request->attemptsUntil(frame.event);
    Part rows{Part::Type::rows, {fmt::format("attempts of request {}", request->operation)}};
    for (const view::ProxyAttempt& attempt : attempts.last(std::min(kRowsMax, attempts.size()))) {
      const view::ProxyOutcome& outcome = attempt.outcome;
      const bool has_ended = outcome.isKnown(frame.event);
      const Ink ink = !has_ended                                  ? Ink::serving
                      : outcome.isFailure()                       ? Ink::refusing
                      : outcome.end == view::AttemptEnd::answered ? Ink::good
                                                                  : Ink::quiet;
      const std::string_view word = !has_ended ? "waiting" : ink == Ink::good ? "ok" : outcome.text();
      rows.items.push_back(
          {.text = fmt::format("{}. {}", &attempt - attempts.data() + 1, phrase::node(input_.file, attempt.host)),
           .colour = {ink},
           .style = has_ended ? Item::Style::solid : Item::Style::hollow,
           .note =
               fmt::format("{}, {}", word, phrase::duration((has_ended ? outcome.time : frame.time) - attempt.from))});
      const std::string_view kind = attempt.isHedge ? "hedge" : attempt.number > 1 ? "retry" : "attempt 1";
      content.links.insert(content.links.begin(), {group.name,
                                                   group_of(attempt.host).name,
                                                   {fmt::format("{}: {}", kind, word), ink},
                                                   LinkNote::Switch::none,
                                                   attempt.host});
    }
    content.nodes[index(request->proxy)].parts = {std::move(rows)};
    const std::string& host = phrase::node(input_.file, attempts.back().host);
    const bool is_over = request->outcome.isKnown(frame.event);
    if (attempts.size() > 1 && attempts.back().isRetry())
      content.conditions.push_back(
          {Condition::Rank::transition,
           fmt::format("An attempt {}, so {} {} at {}", attempts[attempts.size() - 2].outcome.text(), group.name,
                       is_over ? "retried" : "retries", host),
           group.name});
    else
      content.conditions.push_back(
          {Condition::Rank::steady,
           fmt::format("{} {} {}", group.name, is_over ? "sent the last request to" : "waits for", host), group.name});
  }

  const RunInput input_;
  const std::string claimed_;
  view::ProxySpans endpoints_;
  view::ProxyRequests requests_;
  picture::RecordFeed log_feed_;
  std::map<std::string, picture::RecordIndex> logs_;  // by proxy group, filed under each endpoint
};

}  // namespace
}  // namespace call_cards

std::unique_ptr<Contributor> ambassador_cards(const RunInput& input) {
  return std::make_unique<call_cards::AmbassadorCards>(input);
}

}  // namespace orrery::scene
