// Active faults in words: on cards, on links and in the headline.
#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <set>

#include <fmt/format.h>

#include "faults/fault.h"
#include "presentation/cards/generic_content.h"
#include "presentation/cards/phrases.h"

namespace orrery::scene {

namespace {

struct FaultPhrases {
  std::string sentence = {};
  Text label = {};  // for its nodes or its link
};

// The options that differ from their defaults, as RunInfo::FaultInfo words them: "disk only, factor 50".
class FaultOptionText {
 public:
  FaultOptionText(const run_file::RunFile& file, const gui::FaultSpan& fault) : verb_(find_general_verb(fault.verb)) {
    const auto found = std::ranges::find(file.info().faults, file.name(fault.id), &RunInfo::FaultInfo::id);
    if (found != file.info().faults.end()) text_ = found->options;
  }

  bool has(std::string_view words) const { return text_.find(words) != std::string_view::npos; }
  double leading_number() const { return std::strtod(std::string(text_).c_str(), nullptr); }

  std::string_view value(std::string_view option) const {
    if (!has(option)) {
      const Parameter* declared = verb_ == nullptr ? nullptr : verb_->options->find(option);
      return declared == nullptr ? std::string_view() : declared->default_text;
    }
    const std::string_view rest = text_.substr(std::min(text_.size(), text_.find(option) + option.size() + 1));
    return rest.substr(0, rest.find(", "));
  }

 private:
  const FaultVerb* verb_;
  std::string_view text_;
};

FaultPhrases node_fault_phrases(const run_file::RunFile& file, const gui::FaultSpan& fault) {
  const std::string_view verb = file.name(fault.verb);
  const FaultOptionText options(file, fault);
  const std::string who = phrase::nodes(file, fault.hit);
  const std::string_view is = fault.hit.size() == 1 ? "is" : "are", s = fault.hit.size() == 1 ? "s" : "";
  if (verb == "slow") {
    const std::string factor(options.value("factor"));
    const bool is_faster = std::strtod(factor.c_str(), nullptr) < 1;
    const std::string how = is_faster ? "faster" : fmt::format("{} times slower", factor);
    const std::string label = is_faster ? "faster" : fmt::format("{}× slower", factor);
    for (const std::string_view what : {"cpu", "disk", "network"})
      if (options.has(what))
        return {fmt::format("The {}{} of {} {} {}", what == "cpu" ? "CPU" : what, s.empty() ? "s" : "", who, is, how),
                {fmt::format("{} {}", what == "cpu" ? "CPU" : what, label), Ink::slow}};
    return {fmt::format("{} {} {}", who, is, how), {label, Ink::slow}};
  }
  if (verb == "overload")
    return {fmt::format("The load from {} is {} times the usual", file.info().nodes[index(fault.hit[0])].group,
                        options.value("factor")),
            {fmt::format("{}× load", options.value("factor")), Ink::slow}};
  if (verb == "outage")
    return {fmt::format("{} return{} errors{}", who, s,
                        options.has("rate") ? fmt::format(" for {} of calls", options.value("rate")) : ""),
            {"returns errors", Ink::refusing}};
  if (verb == "stall") return {fmt::format("The disk of {} is stalled", who), {"disk stalled", Ink::slow}};
  const std::string_view clock = fault.hit.size() == 1 ? "clock" : "clocks";
  if (verb == "skew") {
    const std::string_view by = options.value("by");
    const std::string how = by.starts_with('-') ? fmt::format("{} behind", by.substr(1)) : fmt::format("{} ahead", by);
    return {fmt::format("The {} of {} {} {}", clock, who, is, how), {"clock " + how, Ink::slow}};
  }
  if (verb == "drift") {
    const double drift = options.leading_number() / 1e6;  // "-50000 ppm"
    const std::string how =
        drift == -1 ? "stopped" : fmt::format("{:g}% {}", 100 * std::abs(drift), drift < 0 ? "slow" : "fast");
    return {fmt::format("The {} of {} {} {}", clock, who, is, how), {"clock " + how, Ink::slow}};
  }
  if (verb == "isolate") {
    if (fault.bothWays) return {fmt::format("{} {} cut off from the network", who, is), {"isolated", Ink::refusing}};
    const std::string how = options.value("direction") == "in" ? "cannot receive" : "cannot send";
    return {fmt::format("{} {} messages", who, how), {how, Ink::refusing}};
  }
  if (verb == "bridge") return {fmt::format("Only {} can reach both sides of a partition", who)};
  return {};
}

FaultPhrases link_fault_phrases(const run_file::RunFile& file, const gui::FaultSpan& fault) {
  const std::string_view verb = file.name(fault.verb);
  const FaultOptionText options(file, fault);
  const std::string from = phrase::nodes(file, fault.fromSide), to = phrase::nodes(file, fault.toSide);
  const std::string where = fault.fromSide == fault.toSide ? "among " + from
                            : fault.bothWays               ? fmt::format("between {} and {}", from, to)
                                                           : fmt::format("from {} to {}", from, to);
  if (fault.cuts) {
    if (!fault.bothWays || fault.fromSide == fault.toSide) return {fmt::format("No message gets through {}", where)};
    const bool is_smaller = fault.fromSide.size() <= fault.toSide.size();
    const std::size_t others = std::max(fault.fromSide.size(), fault.toSide.size());
    const auto& nodes = file.info().nodes;
    const bool is_within = others > 2 && nodes[index(fault.fromSide[0])].group == nodes[index(fault.toSide[0])].group;
    return {fmt::format("A partition cuts {} off from {}", is_smaller ? from : to,
                        is_within    ? fmt::format("{} others", others)
                        : is_smaller ? to
                                     : from)};
  }
  if (verb == "delay")
    return {fmt::format("Messages {} are delayed by {}", where, options.value("by")),
            {fmt::format("delayed, +{}", options.value("by")), Ink::slow}};
  if (verb == "bandwidth")
    return {fmt::format("The bandwidth {} is only {}", where, options.value("limit")),
            {fmt::format("only {}", options.value("limit")), Ink::slow}};
  const std::string_view what = verb == "loss" ? "lost" : verb == "duplicate" ? "duplicated" : "reordered";
  return {fmt::format("{} of packets {} are {}", options.value("probability"), where, what),
          {fmt::format("{} {}", options.value("probability"), what), verb == "loss" ? Ink::refusing : Ink::slow}};
}

void add_walls(const gui::FaultSpan& fault, Content& content) {
  if (fault.verb != kIsolateVerb.id()) return content.walls.push_back({fault.fromSide, fault.toSide, fault.bothWays});
  const bool is_inward = fault.fromSide != fault.hit;
  for (const NodeId node : fault.hit) {
    Wall wall{{node}, is_inward ? fault.fromSide : fault.toSide, fault.bothWays};
    std::erase(wall.to, node);
    if (is_inward) std::swap(wall.from, wall.to);
    content.walls.push_back(std::move(wall));
  }
}

void add_link_notes(const CardInput& input, const gui::FaultSpan& fault, const Text& label, Content& content) {
  const auto members = [](const CardGroup& group, std::vector<NodeId> side) {
    std::erase_if(side, [&](NodeId node) { return node < group.nodes.front() || node > group.nodes.back(); });
    return side;
  };
  for (const CardGroup& from : input.groups)
    for (const CardGroup& to : input.groups) {
      const std::vector<NodeId> senders = members(from, fault.fromSide), receivers = members(to, fault.toSide);
      if (senders.empty() || receivers.empty()) continue;
      const std::vector<NodeId> whole{kNoNode};
      for (const NodeId endpoint : receivers != to.nodes ? receivers : senders != from.nodes ? senders : whole)
        content.links.push_back({from.name, to.name, label, LinkNote::Switch::none, endpoint});
    }
}

// Empty if the node runs.
std::string_view why_stopped(const CardInput& input, NodeId node) {
  const run_file::NodeState& state = input.state(node);
  if (state.up) return state.paused ? "paused" : "";
  const auto hits = [&](const gui::FaultSpan* fault) { return std::ranges::count(fault->hit, node) > 0; };
  return state.since > Instant::start() || std::ranges::any_of(input.faults, hits) ? "down" : "not started";
}

bool has_lost_disk(const CardInput& input, NodeId node) {
  return !input.state(node).up && std::ranges::any_of(input.faults, [&](const gui::FaultSpan* fault) {
    return std::ranges::count(fault->hit, node) > 0 && FaultOptionText(input.file, *fault).has("disk lost");
  });
}

// A role such as "leader" stays the state, with the fault below it.
void mark_card(Card& card, const Text& fault) {
  if (card.state.text.empty())
    card.state = fault;
  else if (card.state.ink == Ink::quiet || card.state.ink == Ink::serving)
    card.state = {fmt::format("{}, {}", fault.text, card.state.text), fault.ink};
  else
    card.parts.insert(card.parts.begin(), {.label = fault});
}

void mark_stopped(Card& card, std::string_view why) {
  card.state.text = why == "paused" && !card.state.text.empty() ? "paused, " + card.state.text : std::string(why);
  card.state.ink = Ink::down;
  card.state.fact = why == "down" ? Fact::down : Fact::other;
}

}  // namespace

void add_faults(const CardInput& input, Content& content) {
  std::set<std::string> said;
  const auto say = [&](std::string sentence, NodeId node) {
    if (!sentence.empty() && said.insert(sentence).second)
      content.conditions.push_back(
          {Condition::Rank::fault, sentence, node == kNoNode ? "" : input.file.info().nodes[index(node)].group});
  };
  for (const CardGroup& group : input.groups)
    for (const std::string_view why : {"down", "paused"}) {
      std::vector<NodeId> nodes = group.nodes;
      std::erase_if(nodes, [&](NodeId node) { return why_stopped(input, node) != why; });
      if (nodes.empty()) continue;
      const bool is_rolling =
          why == "down" && std::ranges::any_of(input.faults, [&](const gui::FaultSpan* fault) {
            return input.file.name(fault->verb) == "rolling-restart" && std::ranges::count(fault->hit, nodes[0]) > 0;
          });
      say(fmt::format("{} {} {}", phrase::nodes(input.file, nodes), nodes.size() == 1 ? "is" : "are",
                      is_rolling                       ? "down in a rolling restart"
                      : has_lost_disk(input, nodes[0]) ? "down, with all data on disk lost"
                                                       : why),
          nodes[0]);
    }
  // The latest fault is the likeliest cause of what happens now.
  std::for_each(input.faults.rbegin(), input.faults.rend(), [&](const gui::FaultSpan* fault) {
    const bool has_sides = !fault->fromSide.empty() && !fault->toSide.empty();
    if (fault->cuts && has_sides) add_walls(*fault, content);
    if (!fault->hit.empty()) {
      // A surge concerns the whole system, and yields to a fault of one group.
      const bool is_surge = input.file.name(fault->verb) == "overload" && input.faults.size() > 1;
      const bool is_rolling = input.file.name(fault->verb) == "rolling-restart";
      const auto is_up = [&](NodeId node) { return input.state(node).up; };
      if (is_rolling && std::ranges::all_of(fault->hit, is_up))
        say(fmt::format(
                "A rolling restart has replaced {} of {}, one at a time",
                std::ranges::count_if(fault->hit, [&](NodeId node) { return input.state(node).since > fault->from; }),
                phrase::count(std::ssize(fault->hit), "node")),
            fault->hit[0]);
      else
        say(node_fault_phrases(input.file, *fault).sentence, is_surge ? kNoNode : fault->hit[0]);
    } else if (has_sides) {
      const FaultPhrases phrases = link_fault_phrases(input.file, *fault);
      say(phrases.sentence, fault->toSide[0]);
      if (!fault->cuts) add_link_notes(input, *fault, phrases.label, content);
    }
  });
}

void mark_faulty_nodes(const CardInput& input, Content& content) {
  std::map<NodeId, Text> labels;
  std::set<std::pair<NodeId, std::string>> marked;
  for (const gui::FaultSpan* fault : input.faults) {
    if (fault->hit.empty()) continue;
    const Text label = node_fault_phrases(input.file, *fault).label;
    for (const NodeId node : fault->hit) {
      const bool is_draining = input.file.name(fault->verb) == "stop" && input.state(node).since <= fault->from;
      if (input.file.name(fault->verb) == "rolling-restart" && input.state(node).up &&
          input.state(node).since > fault->from)
        mark_card(content.nodes[index(node)], {"restarted", Ink::good});
      if (!input.state(node).up || (label.text.empty() && !is_draining)) continue;
      labels[node] = is_draining ? Text{"shutting down", Ink::undecided} : label;
      if (marked.emplace(node, labels[node].text).second) mark_card(content.nodes[index(node)], labels[node]);
    }
  }
  for (const CardGroup& group : input.groups) {
    std::map<std::pair<Ink, std::string_view>, std::size_t> counts;
    for (const NodeId node : group.nodes) {
      if (const std::string_view why = why_stopped(input, node); !why.empty()) {
        mark_stopped(content.nodes[index(node)], why);
        if (has_lost_disk(input, node))
          content.nodes[index(node)].parts = {
              {Part::Type::bar, {"disk lost", Ink::refusing}, 0, {Item{.style = Item::Style::lost}}}};
        ++counts[{Ink::down, why}];
      } else if (const auto label = labels.find(node); label != labels.end()) {
        ++counts[{label->second.ink, label->second.text}];
      }
    }
    if (group.nodes.size() == 1) continue;
    Card& card = content.groups[group.name];
    for (const auto& [label, count] : counts) {
      const auto [ink, text] = label;
      if (count == group.nodes.size() && ink == Ink::down)
        mark_stopped(card, text);
      else if (count == group.nodes.size())
        mark_card(card, {std::string(text), ink});
      else if (ink != Ink::down)
        mark_card(card, {fmt::format("{} of {}: {}", count, group.nodes.size(), text), ink});
      else if (text != "not started")
        mark_card(card, {fmt::format("{} {}", count, text), Ink::refusing});
    }
  }
}

}  // namespace orrery::scene
