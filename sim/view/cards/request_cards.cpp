// How requests fare: the load of servers, and the outcomes and latency that clients see.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "parts/protocol/service_events.h"
#include "view/cards/generic_content.h"
#include "view/cards/phrases.h"

namespace orrery::scene {

namespace {

constexpr double kNotableFailures = 0.02;

struct EndingWords {
  std::string_view present, past;
};
constexpr EndingWords kEndingWords[kEndingCount] = {{"succeed", "succeeded"},
                                                    {"get a fallback", "got a fallback"},
                                                    {"time out", "timed out"},
                                                    {"fail", "failed"},
                                                    {"are rejected", "was rejected"},
                                                    {"are declined or aborted", "was declined or aborted"},
                                                    {"cannot connect", "lost its connection"},
                                                    {"fail fast", "failed fast"},
                                                    {"are throttled", "was throttled"}};
std::string_view failure_verb(Ending ending) { return kEndingWords[static_cast<std::size_t>(ending)].present; }
std::string_view past_tense(Ending ending) { return kEndingWords[static_cast<std::size_t>(ending)].past; }

// Without a figure, which the link or the claim has. `whose` is " from GROUP" or empty.
std::string failure_text(const Endings& endings, std::string_view whose = {}) {
  const double share = endings.failing();
  const Ending reason =
      share == 1 && endings.of(endings.main_failure()) < endings.total() ? Ending::error : endings.main_failure();
  return fmt::format("{} requests{} {}", phrase::amount(share), whose, failure_verb(reason));
}

Text failure_label(const Endings& endings) {
  const bool fails_fast = endings.main_failure() == Ending::breaker;
  const std::string few = fmt::format("{} of {} {}", endings.failed(), phrase::count(endings.total(), "request"),
                                      endings.main_failure() == Ending::timeout ? "timed out" : "failed");
  return {endings.total() < 3 ? few : failure_text(endings), Ink::refusing,
          fails_fast ? Fact::failing_fast : Fact::other};
}

struct ServerLoad {
  std::int64_t workers = 0, busy = 0, waiting = 0, shed = 0;
  double busy_mean = 0;
  LinkActivity incoming = {};

  bool is_overloaded() const { return waiting >= std::max<std::int64_t>(10, workers) || (shed > 2 && waiting > 0); }
};

ServerLoad server_load(const CardInput& input, const CardGroup& group, std::span<const NodeId> nodes) {
  ServerLoad load;
  load.shed = input.activity.count(service::kQueueFull, nodes) + input.activity.count(service::kCodelDropped, nodes);
  for (const NodeId node : nodes) {
    if (!input.runs(node)) continue;
    const NodeActivity& activity = input.activity.nodes[index(node)];
    LinkActivity incoming = activity.incoming;
    if (input.state(node).since > input.activity.from) incoming.endings = {};  // they may predate its restart
    load.incoming += incoming;
    if (const auto* queue = input.state(node).field(service::kQueueLength.id())) load.waiting += queue->value;
    if (const auto* busy = input.state(node).field(service::kBusyWorkers.id())) {
      load.workers += group.workers;
      load.busy += busy->value;
      load.busy_mean += activity.busy_workers.value_or(static_cast<double>(busy->value));
    }
  }
  return load;
}

// Under steady traffic it shows the utilisation, because the present number changes with every frame.
Part workers_part(const ServerLoad& load, bool is_sparse) {
  if (is_unlimited(load.workers)) {
    const double busy = is_sparse ? static_cast<double>(load.busy) : load.busy_mean;
    return {.label = {fmt::format("{:.{}f} in progress", busy, is_sparse || busy >= 10 ? 0 : 1), Ink::quiet}};
  }
  const bool is_exact = is_sparse || load.is_overloaded() || (load.waiting > 0 && load.workers >= 4);
  const double busy = is_exact ? static_cast<double>(load.busy) : load.busy_mean;
  const double share = busy / static_cast<double>(load.workers);
  std::string text = fmt::format("{:.0f} of {} busy", busy, phrase::count(load.workers, "worker"));
  if (!is_exact) text = phrase::percent(share) + " busy";
  return {Part::Type::gauge, {text, share > 0.95 && load.waiting > 0 ? Ink::slow : Ink::quiet}, share};
}

void show_server(const CardInput& input, const CardGroup& group, const ServerLoad& load, Card& card) {
  const Part queue{Part::Type::queue,
                   {fmt::format("{} waiting", load.waiting), load.is_overloaded() ? Ink::slow : Ink::quiet},
                   static_cast<double>(load.waiting)};
  if (load.is_overloaded()) card.parts.push_back(queue);
  const Endings endings = load.incoming.endings.without_declines();
  // A line to a whole group does not say which of its nodes fails. Under a network fault, it may be none.
  const bool is_network = endings.main_failure() == Ending::timeout &&
                          std::ranges::any_of(input.faults, [](const auto* one) { return !one->fromSide.empty(); });
  if (group.workers > 0 && !load.is_overloaded() && load.incoming.arrived > 0 && endings.failing() > kNotableFailures &&
      !is_network && run_file::used_count(input.file, group.nodes) > 1)
    card.parts.push_back({.label = failure_label(endings)});
  if (load.workers > 0 && (load.is_overloaded() || 4 * load.busy_mean >= static_cast<double>(load.workers)))
    card.parts.push_back(workers_part(load, input.activity.is_sparse));
  if (load.waiting > 0 && !load.is_overloaded()) card.parts.push_back(queue);
}

NodeActivity client_activity(const CardInput& input, std::span<const NodeId> nodes) {
  NodeActivity sum;
  for (const NodeId node : nodes) {
    if (!input.runs(node)) continue;
    const NodeActivity& one = input.activity.nodes[index(node)];
    sum.requests += one.requests;
    sum.unanswered += one.unanswered;
    sum.endings += one.endings;
    sum.latencies.insert(sum.latencies.end(), one.latencies.begin(), one.latencies.end());
  }
  return sum;
}

std::string median_text(std::vector<Duration> latencies) {
  const auto middle = latencies.begin() + (std::ssize(latencies) - 1) / 2;
  std::nth_element(latencies.begin(), middle, latencies.end());
  return phrase::duration(*middle);
}

// A histogram on a logarithmic axis. Heights are square roots, so that a thin tail shows.
Part latency_chart(std::vector<Duration> latencies) {
  constexpr std::size_t kBins = 24;
  constexpr double kTail = 4;  // times the median
  std::ranges::sort(latencies);
  const auto decades = [](Duration one) { return std::log10(std::max(one.seconds(), 1e-6)); };
  const double low = std::floor(decades(latencies.front()));
  const double high = std::max(low + 3, std::ceil(decades(latencies.back())));
  const auto bin_of = [&](double value) {
    return std::min(kBins - 1, static_cast<std::size_t>((value - low) / (high - low) * kBins));
  };
  Part part{Part::Type::chart, {"recent requests by latency"}, 0, std::vector<Item>(kBins, {.share = 0})};
  for (const Duration latency : latencies) ++part.items[bin_of(decades(latency))].share;
  const double most = std::ranges::max(part.items, {}, &Item::share).share;
  const double tail = decades(latencies[latencies.size() / 2]) + std::log10(kTail);
  for (std::size_t bin = 0; bin < kBins; ++bin) {
    part.items[bin].share = std::sqrt(part.items[bin].share / most);
    if (bin > bin_of(tail)) part.items[bin].colour = {Ink::slow};
  }
  part.items.front().text = phrase::duration(Duration::from_seconds(std::pow(10, low)));
  part.items.back().text = phrase::duration(Duration::from_seconds(std::pow(10, high)));
  return part;
}

// Of many requests, some are too recent to be counted.
void show_waiting(const CardInput& input, std::int64_t waiting, Card& card) {
  if (waiting > 0)
    card.parts.push_back(
        {Part::Type::queue,
         {fmt::format("{}{} unanswered", waiting, waiting > 5 || !input.activity.is_sparse ? "+" : ""), Ink::slow},
         static_cast<double>(waiting)});
}

// Of one client group, or of any.
bool has_any_failed(const CardInput& input, std::string_view group = {}) {
  return std::ranges::any_of(input.findings, [&](const RunFinding& one) {
    return one.kind == Harm::failed_requests && one.counts_requests() && !(one.is_minor && input.has_own_claim) &&
           one.record <= input.frame.event && (group.empty() || one.subject == group);
  });
}

void show_outcomes(const CardInput& input, std::string_view group, const NodeActivity& activity, bool is_late,
                   Card& card) {
  const std::int64_t waiting = activity.unanswered;
  const Endings& endings = activity.endings;
  if (endings.failed() > 0) card.parts.push_back({.label = failure_label(endings)});
  if (const std::int64_t degraded = endings.of(Ending::fallback); degraded > 0)
    card.parts.push_back({.label = {phrase::percent(endings.share(degraded)) + " get a fallback", Ink::undecided}});
  if (endings.total() > 0 && endings.of(Ending::ok) == endings.total() && waiting < endings.total() && !is_late)
    card.parts.push_back({.label = {has_any_failed(input, group) ? "no errors now" : "no errors"}});
  if (waiting >= endings.total() && (endings.total() == 0 || input.claimed != "latency"))
    show_waiting(input, waiting, card);
  if (activity.latencies.empty() || endings.failing() >= 0.5 || std::ranges::max(activity.latencies) == Duration())
    return;
  card.parts.push_back(input.claimed == "latency" ? latency_chart(activity.latencies)
                                                  : Part{.label = {"median " + median_text(activity.latencies)}});
}

Part request_cells(std::span<const EndedRequest> ends) {
  Part part{Part::Type::log};
  part.items.reserve(ends.size());
  for (const EndedRequest& end : ends) {
    const Ink ink = end.ending == Ending::ok         ? Ink::good
                    : end.ending == Ending::fallback ? Ink::undecided
                                                     : Ink::refusing;
    const bool was_sent = end.ending != Ending::breaker && end.ending != Ending::limited;
    const std::string outcome =
        end.ending == Ending::ok ? "took " + phrase::duration(end.latency) : std::string(past_tense(end.ending));
    part.items.push_back({.text = ink == Ink::refusing ? "✗" : "✓",
                          .colour = {ink},
                          .style = was_sent ? Item::Style::solid : Item::Style::hollow,
                          .tip = outcome});
    part.label = {"last request " + outcome, ink == Ink::good ? Ink::quiet : ink};
  }
  return part;
}

// Empty if hardly any request fails.
std::string failing_sentence(const Endings& endings, const std::string& whose) {
  if (endings.failing() <= kNotableFailures) return {};
  if (endings.failed() == 1) return fmt::format("A request{} {}", whose, past_tense(endings.main_failure()));
  return failure_text(endings, whose);
}

// A failure counts for as long as the large figure includes it.
bool is_affected(const CardInput& input, const std::string& client, Harm harm) {
  return std::ranges::any_of(input.findings, [&](const RunFinding& one) {
    const Duration grace = harm == Harm::failed_requests ? activity_window(input.file.info().end) : Duration();
    return one.kind == harm && one.subject == client && one.episode_at(input.frame.time, grace) != nullptr &&
           (harm != Harm::high_latency || !one.is_minor);
  });
}

// Whether a configured error rate is all that fails the requests of the client, or of all clients, at present.
bool has_only_background(const CardInput& input, std::string_view client = {}) {
  bool has_background = false;
  for (const RunFinding& one : input.findings) {
    if (one.kind != Harm::failed_requests || !one.counts_requests() || (!client.empty() && one.subject != client))
      continue;
    if (one.basis == RunFinding::Basis::background)
      has_background = true;
    else if (one.episode_at(input.frame.time, activity_window(input.file.info().end)) != nullptr)
      return false;
  }
  return has_background && !input.has_own_claim;
}

// A folded group would hide that some of its queues are long while other nodes are idle.
void show_queues(const CardInput& input, const CardGroup& group, Content& content) {
  constexpr std::size_t kColumnsMax = 48;
  std::vector<std::int64_t> lengths;
  std::int64_t idle = 0;
  for (const NodeId& node : input.members(group)) {
    const ServerLoad load = server_load(input, group, {&node, 1});
    lengths.push_back(load.waiting);
    if (load.workers > 0 && load.busy == 0) ++idle;
  }
  const std::int64_t longest = std::ranges::max(lengths);
  Part part{
      Part::Type::chart,
      {lengths.size() > kColumnsMax ? fmt::format("queues of {} of the nodes", kColumnsMax) : "queue of each node"}};
  for (const std::int64_t length : std::span(lengths).first(std::min(kColumnsMax, lengths.size())))
    part.items.push_back(
        {.colour = {Ink::slow},
         .share = static_cast<double>(length) / static_cast<double>(std::max<std::int64_t>(10, longest)),
         .tip = fmt::format("{} waiting", length)});
  std::vector<Part>& parts = content.groups[group.name].parts;
  for (Part& queue : parts)
    if (queue.type == Part::Type::queue) queue.type = Part::Type::text;
  parts.push_back(std::move(part));
  if (idle > 0 && longest > 1)
    content.conditions.push_back(
        {Condition::Rank::fault,
         fmt::format("The longest queue at {} has {}, while {} of {} nodes {} idle", group.name,
                     phrase::count(longest, "request"), idle, lengths.size(), idle == 1 ? "is" : "are"),
         group.name});
}

// The cards of one group of clients, and what the headline says about it.
struct ClientCards {
  const CardInput& input;
  const CardGroup& group;
  Content& content;
  const std::string whose =
      std::ranges::count_if(input.groups, &CardGroup::are_clients) > 1 ? " from " + group.name : "";
  const NodeActivity all = client_activity(input, group.nodes);
  const bool is_late = is_affected(input, group.name, Harm::overdue_requests);
  std::string sentence = failing_sentence(all.endings, whose);  // empty if the group is not in trouble

  void show_node(const NodeId& node, ActivityReader& reader) {
    constexpr std::size_t kCellsShown = 7;
    Card& card = content.nodes[index(node)];
    const std::int64_t waiting = input.activity.nodes[index(node)].unanswered;
    const Endings& own = input.activity.nodes[index(node)].endings;
    if (sentence.empty() && waiting > 10 && own.failed() == own.total())
      sentence = fmt::format("Requests from {} get no answer", phrase::node(input.file, node));
    if (group.nodes.size() > 1 && own.failed() > 4 && own.failed() == all.endings.failed())
      sentence = failing_sentence(own, " from " + phrase::node(input.file, node));
    if (!input.activity.is_sparse || group.nodes.size() > 1) {
      show_outcomes(input, group.name, client_activity(input, {&node, 1}), is_late, card);
      // The small cards of a large group may show only their state.
      if (card.state.ink == Ink::serving && waiting > 5 && own.total() == 0) {
        card.state = card.parts.back().label;
        card.parts.pop_back();
      }
      return;
    }
    if (const auto ends = reader.last_requests(node, input.frame, kCellsShown); !ends.empty()) {
      card.parts.push_back(request_cells(ends));
      const bool has_just_failed = !sentence.empty() && ends.back().ending >= Ending::timeout;
      sentence = has_just_failed ? fmt::format("The last request{} {}", whose, past_tense(ends.back().ending)) : "";
    }
    show_waiting(input, waiting, card);
  }

  void show(ActivityReader& reader) {
    for (const NodeId& node : group.nodes)
      if (input.runs(node)) show_node(node, reader);
    if (group.nodes.size() > 1) show_outcomes(input, group.name, all, is_late, content.groups[group.name]);
    if (!is_late && has_only_background(input, group.name)) sentence.clear();
    if (all.endings.total() == all.endings.failed() && all.endings.total() < 2 &&
        all.unanswered > 1 + 10 * all.endings.total())
      sentence = fmt::format("Requests{} wait for an answer", whose);
    if (sentence.empty() && !input.has_own_claim && (is_late || is_affected(input, group.name, Harm::high_latency)))
      sentence = fmt::format("{}{} take much longer than usual", all.endings.total() > 0 ? "Some requests" : "Requests",
                             whose);
  }

  bool is_spared() const {
    return all.endings.failed() == 0 && all.unanswered < all.endings.total() && !is_late &&
           !is_affected(input, group.name, Harm::failed_requests);
  }
};

}  // namespace

// A node that shows no queue still reveals one by answering fewer calls than it gets.
static void show_backlogs(const CardInput& input, const CardGroup& group, Content& content) {
  for (const view::FaultSpan* fault : input.faults)
    for (const NodeId node : fault->hit) {
      const LinkActivity& calls = input.activity.nodes[index(node)].incoming;
      const std::int64_t answered = calls.endings.total();
      if (fault->verb != name_id("slow") || group.workers > 0 || !std::ranges::binary_search(group.nodes, node) ||
          answered < 20 || 4 * calls.arrived < 5 * answered || calls.endings.failed() > 0)
        continue;
      const std::string text = fmt::format("gets {}, answers {}", phrase::rate(input.activity.rate(calls.arrived)),
                                           phrase::rate(input.activity.rate(answered)));
      std::vector<Part>& parts = content.nodes[index(node)].parts;
      parts.insert(parts.begin(), {.label = {text, Ink::slow}});
      content.conditions.push_back(
          {Condition::Rank::transition, "Requests queue at " + phrase::node(input.file, node), group.name});
    }
}

void fill_empty_cards(const CardInput& input, Content& content) {
  for (const CardGroup& group : input.groups) {
    show_backlogs(input, group, content);
    const auto fill = [&](Card& card, std::span<const NodeId> nodes) {
      const ServerLoad load = server_load(input, group, nodes);
      const bool is_empty = card.parts.empty();
      const auto add = [&](std::string text) {
        card.parts.push_back({.label = {std::move(text)}, .is_filler = input.groups.size() > kCalmGroups});
      };
      const std::int64_t received = load.incoming.arrived;
      if (is_empty && received > 0)
        add(input.activity.is_sparse ? phrase::count(received, "recent request")
                                     : "receives " + phrase::rate(input.activity.rate(received)));
      else if (is_empty && (load.workers > 0 || group.are_clients()) && load.busy == 0 &&
               client_activity(input, nodes).requests == 0 &&
               std::ranges::any_of(nodes, [&](NodeId node) { return input.runs(node); }))
        add(group.are_clients() ? "idle" : "no requests");
      if (load.workers > 0 && input.groups.size() <= kCalmGroups &&
          (load.busy > 0 || (load.incoming.arrived > 0 && !input.activity.is_sparse)) &&
          std::ranges::count(card.parts, Part::Type::gauge, &Part::type) == 0)
        card.parts.emplace_back(workers_part(load, input.activity.is_sparse)).is_filler = true;
    };
    for (const NodeId& node : group.nodes) fill(content.nodes[index(node)], {&node, 1});
    if (group.nodes.size() > 1) fill(content.groups[group.name], group.nodes);
  }
}

void add_server_load(const CardInput& input, Content& content) {
  for (const CardGroup& group : input.groups) {
    std::vector<NodeId> overloaded;
    std::int64_t waiting = 0;
    for (const NodeId& node : group.nodes) {
      const ServerLoad load = server_load(input, group, {&node, 1});
      show_server(input, group, load, content.nodes[index(node)]);
      if (!load.is_overloaded()) continue;
      overloaded.push_back(node);
      waiting += load.waiting;
    }
    const ServerLoad all = server_load(input, group, group.nodes);
    if (group.nodes.size() > 1) show_server(input, group, all, content.groups[group.name]);
    constexpr std::size_t kManyNodes = 8;
    if (all.waiting >= 3 && input.members(group).size() > kManyNodes) show_queues(input, group, content);
    const double utilisation = all.busy_mean / static_cast<double>(std::max<std::int64_t>(1, all.workers));
    // A queue that chance makes is explained by the utilisation, and one that a fault makes by its length.
    const bool is_by_chance = input.groups.size() == 2 && input.faults.empty() && group.nodes.size() == 1;
    if (is_by_chance) overloaded.clear();
    if (overloaded.empty() && utilisation >= 0.6 && !input.activity.is_sparse && group.nodes.size() == 1)
      content.conditions.push_back({Condition::Rank::steady,
                                    fmt::format("{} is {} busy{}", group.name, phrase::percent(utilisation),
                                                all.waiting > 0 ? ", so requests queue" : ""),
                                    group.name});
    if (overloaded.size() > 2) {
      overloaded = group.nodes;
      waiting = all.waiting;
    }
    if (!overloaded.empty())
      content.conditions.push_back(
          {Condition::Rank::fault,
           fmt::format("{} {} for a worker at {}", phrase::count(waiting, "request"), waiting == 1 ? "waits" : "wait",
                       overloaded == group.nodes ? group.name : phrase::nodes(input.file, overloaded)),
           group.name});
  }
}

void add_client_requests(const CardInput& input, ActivityReader& reader, Content& content) {
  std::vector<const CardGroup*> spared;
  bool is_any_troubled = false;
  for (const CardGroup& group : input.groups) {
    if (!group.are_clients()) continue;
    ClientCards cards{input, group, content};
    cards.show(reader);
    if (!cards.sentence.empty()) {
      content.conditions.push_back({Condition::Rank::failing, cards.sentence, group.name});
      is_any_troubled = true;
    } else if (cards.is_spared()) {
      spared.push_back(&group);
    }
  }
  if (is_any_troubled && spared.size() == 1)
    content.conditions.push_back(
        {Condition::Rank::transition, fmt::format("Requests from {} still succeed", spared[0]->name), spared[0]->name});
}

void add_steady_state(const CardInput& input, Content& content) {
  std::vector<NodeId> clients;
  for (const CardGroup& group : input.groups)
    if (group.are_clients()) clients.insert(clients.end(), group.nodes.begin(), group.nodes.end());
  const NodeActivity all = client_activity(input, clients);
  const bool is_troubled = std::ranges::any_of(
      content.conditions, [](const Condition& condition) { return condition.rank <= Condition::Rank::failing; });
  const bool is_late = std::ranges::any_of(
      input.groups, [&](const CardGroup& group) { return is_affected(input, group.name, Harm::overdue_requests); });
  std::string text;
  if (all.endings.total() > 0 && !is_troubled) {
    const double degraded = all.endings.share(all.endings.of(Ending::fallback));
    const bool is_background = all.endings.failed() > 0 && has_only_background(input);
    text = all.endings.failing() > kNotableFailures && !is_background ? "Some recent requests failed"
           : is_late                                                  ? "Some requests take much longer than usual"
           : all.requests > 3 * all.endings.total() / 2 + 20 ? "Requests are sent faster than they are answered"
           : degraded > kNotableFailures                     ? phrase::amount(degraded) + " requests get a fallback"
           : is_background                                   ? "Only background errors fail requests"
           : all.endings.failed() > 0                        ? "Nearly all requests succeed"
           : has_any_failed(input)                           ? "Requests succeed now"
                                                             : "Requests succeed";
  } else if (content.conditions.empty()) {
    const auto running = std::ranges::count(input.frame.state.nodes, true, &run_file::NodeState::up);
    text = running == 0 ? "The system is about to start"
           : !clients.empty() && all.requests == 0
               ? "No client sends a request at the moment"
               : fmt::format("{} {} running", phrase::count(running, "node"), running == 1 ? "is" : "are");
  }
  if (!text.empty()) content.conditions.push_back({Condition::Rank::steady, text});
}

}  // namespace orrery::scene
