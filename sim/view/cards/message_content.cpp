// What moves between the cards: measured traffic, and single messages with their names.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/text/quoted.h"
#include "parts/protocol/service_call.h"
#include "run/run_file/json_text.h"
#include "run/run_file/looks.h"
#include "view/cards/generic_content.h"
#include "view/cards/phrases.h"

namespace orrery::scene {

namespace {

constexpr Name kPreVoteReply{"PreVoteReply"};
constexpr Name kAcknowledgements[] = {Name{"AppendEntriesReply"}, Name{"InstallSnapshotReply"}};

Text flight_name(const run_file::RunFile& file, const run_file::Event& end, MessageLook look) {
  if (end.record.name == ServiceCall::name.id()) {
    const std::string_view attempt = detail_of(end, "attempt");
    const std::string operation = run_file::label_in(end.details, "operation");
    if (attempt == "1")
      return {quoted_unless_word(operation) == operation ? phrase::spaced(operation) : operation, Ink::serving};
    return {fmt::format("retry, attempt {}", attempt), Ink::undecided};
  }
  if (end.record.name == ServiceAnswer::name.id()) {
    const std::string_view status = detail_of(end, "status");
    if (status == "ok")
      return detail_of(end, "full") == "no" ? Text{"fallback", Ink::undecided} : Text{"ok", Ink::good};
    if (status == "redirected") return {"redirect", Ink::undecided};
    return {std::string(status == "failed" ? "error" : status), Ink::refusing};
  }
  const std::string name = phrase::spaced(file.name(end.record.name));
  const std::string_view granted = detail_of(end, "granted");
  if (look == MessageLook::vote_reply && !granted.empty())
    return {fmt::format("{}: {}", end.record.name == kPreVoteReply.id() ? "pre-vote" : "vote", granted),
            granted == "yes" ? Ink::good : Ink::refusing};
  if (look == MessageLook::vote || look == MessageLook::vote_reply) return {name, Ink::undecided};
  if (run_file::is_refusal(end)) return {"rejected", Ink::refusing};
  if (std::ranges::count(kAcknowledgements, end.record.name, &Name::id) > 0) return {"ack"};
  if (look != MessageLook::keep_alive) return {name, Ink::serving};
  return {detail_of(end, "entries") == "0" ? "heartbeat" : name};
}

Flight flight_of(const run_file::RunFile& file, const run_file::MessageUnderWay& message,
                 const std::vector<std::string>& hidden, bool reads_details) {
  Flight flight{message.ends, message.from, message.to, message.sent, message.arrives};
  flight.is_lost = message.is_lost;
  run_file::Event bare{};
  bare.record.name = message.name;
  const run_file::Event end = reads_details ? file.event(message.ends).value_or(bare) : bare;
  std::optional<run_file::Event> cause;
  flight.look = run_file::look_of(end, [&](RecordId id) -> const run_file::Event* {
    if (reads_details) cause = file.event(id);
    return cause ? &*cause : nullptr;
  });
  if (reads_details) flight.name = flight_name(file, end, flight.look);
  flight.is_hidden = std::ranges::any_of(hidden, [&](const std::string& name) {
    return name == file.name(message.name) || (name == "heartbeat" && flight.look == MessageLook::keep_alive);
  });
  return flight;
}

bool is_cut_off(const Content& content, NodeId from, NodeId to) {
  return std::ranges::any_of(content.walls, [&](const Wall& wall) {
    const auto crosses = [&](NodeId a, NodeId b) {
      return std::ranges::binary_search(wall.from, a) && std::ranges::binary_search(wall.to, b);
    };
    return crosses(from, to) || (wall.is_both_ways && crosses(to, from));
  });
}

// Of whole groups, because a line adds up many pairs of nodes.
bool counts_declines(const CardInput& input, const CardGroup& callers, const CardGroup& targets) {
  if (callers.are_clients()) return true;
  const Endings all = input.activity.between(callers.nodes, targets.nodes).endings;
  return all.share(all.of(Ending::conflict)) >= 0.9 || all.without_declines().failed() > 0;
}

Traffic traffic_of_calls(const CardInput& input, NodePair ends, const LinkActivity& link) {
  const auto [from, to] = ends;
  const bool hides_declines =
      link.endings.of(Ending::conflict) > 0 && !counts_declines(input, input.group_of(from), input.group_of(to));
  const Endings endings = hides_declines ? link.endings.without_declines() : link.endings;
  // A blocked line has the rate at which messages arrive for it.
  const double rate = input.activity.rate(link.sent + (link.hung > 0 ? link.buffered : 0));
  return {.from = from,
          .to = to,
          .rate = rate,
          .failing = endings.failing() * rate,
          .ended = endings.total(),
          .failed = endings.failed(),
          .redirected = link.redirected,
          .waiting = endings.total() + link.late_answers + link.abandoned == 0 ? link.sent : 0,
          .hung = link.hung,
          .aged = link.aged,
          .blocked = link.slow > 0 ? 0 : link.blocked};  // a node that answers slowly blocks nothing
}

Traffic traffic_of_messages(const CardInput& input, NodePair ends, const Endings& messages) {
  const double rate = input.activity.rate(messages.total());
  return {ends.first, ends.second, rate, messages.failing() * rate, messages.total(), messages.failed()};
}

}  // namespace

void add_traffic(const CardInput& input, Content& content) {
  for (Wall& wall : content.walls) {
    std::sort(wall.from.begin(), wall.from.end());
    std::sort(wall.to.begin(), wall.to.end());
  }
  for (const auto& [ends, link] : input.activity.links) {
    const auto [from, to] = ends;
    const bool are_calls = link.has_calls();
    if (!input.runs(from) || (!are_calls && link.messages.total() == 0)) continue;
    // A node that is down fetches no events, and a caller may not have tried it yet.
    const bool is_down = !input.state(to).up, is_untried = link.latest <= input.state(to).since;
    if (is_down && (are_calls ? is_untried && link.hung == 0 : is_untried || link.messages.failed() < 3)) continue;
    Traffic& traffic = content.traffic.emplace_back(are_calls ? traffic_of_calls(input, ends, link)
                                                              : traffic_of_messages(input, ends, link.messages));
    if (is_down || is_cut_off(content, from, to) || (are_calls && is_cut_off(content, to, from)))
      traffic.failing = traffic.rate;
  }
  for (const auto& [ends, link] : input.activity.unaddressed) {
    if (!input.runs(ends.first)) continue;
    Traffic& traffic = content.traffic.emplace_back(traffic_of_calls(input, ends, link));
    traffic.is_unaddressed = true;
    if (link.hung > 0) traffic.harm = Ink::slow;
  }
  // A stream holds its messages back until the partition heals, so they have no Records yet.
  std::map<std::pair<NodeId, NodeId>, std::int64_t> held;
  for (const run_file::MessageUnderWay& message : input.frame.messages)
    if (message.sent > input.activity.from && message.sent <= input.activity.until &&
        is_cut_off(content, message.from, message.to) && input.runs(message.from) &&
        !input.activity.links.contains({message.from, message.to}) && message.name != ServiceAnswer::name.id())
      ++held[{message.from, message.to}];
  for (const auto& [ends, count] : held) {
    const double rate = input.activity.rate(count);
    content.traffic.push_back({ends.first, ends.second, rate, rate});
  }
}

void add_flights(const CardInput& input, const std::vector<std::string>& hidden, std::vector<Flight>& known,
                 Content& content) {
  constexpr std::size_t kNamedMax = 400;  // more names than this could not be drawn anyway
  constexpr Duration kStuck = Duration::milliseconds(400);
  // Of the messages that are stuck between two nodes, one stands for all.
  std::set<std::pair<NodeId, NodeId>> stuck;
  std::vector<run_file::MessageUnderWay> messages = input.frame.messages;
  std::erase_if(messages, [&](const run_file::MessageUnderWay& message) {
    if (message.from == message.to && input.instances.contains(message.to)) return true;  // a probe
    if (!input.state(message.from).up && message.is_lost) return true;
    if (input.state(message.to).paused && input.frame.time - message.sent > kStuck) return true;
    return message.arrives - message.sent > kStuck &&
           (!input.state(message.from).up || !stuck.emplace(message.from, message.to).second);
  });
  const bool are_named = messages.size() <= kNamedMax;
  content.flights.reserve(messages.size());
  for (const run_file::MessageUnderWay& message : messages) {
    const auto found = std::ranges::lower_bound(known, message.ends, {}, &Flight::ends);
    const bool is_known = are_named && found != known.end() && found->ends == message.ends;
    content.flights.push_back(is_known ? *found : flight_of(input.file, message, hidden, are_named));
  }
  if (are_named) known = content.flights;
}

}  // namespace orrery::scene
