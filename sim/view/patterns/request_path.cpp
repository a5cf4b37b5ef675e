// In a system of many patterns, numbers the lines on which one recent write travelled, and calms the cards around it.
#include <map>
#include <set>

#include <fmt/format.h>

#include "patterns/strangler_fig/route.h"
#include "view/patterns/call_cards.h"
#include "view/patterns/strangler_fig/route_history.h"
#include "view/request_trace.h"

namespace orrery::scene {
namespace call_cards {
namespace {

// What a group does with a write that it receives and passes on to `next`, which may be nullptr.
std::string role_of(const GroupSpec& group, const GroupSpec* next) {
  const NodeKind& kind = *group.kind;
  if (is_broker(kind)) return "delivers it";
  if (is_view(kind)) return "shows it";
  if (kind.store && !is_without_data(kind, group.values)) return "stores it";
  if (!kind.server) return next != nullptr && is_broker(*next->kind) ? "publishes it" : "reads it";
  if (!is_proxy(kind)) return next != nullptr ? "handles it" : "answers";
  return routing_of(group) == Routing::own_rule ? "routes it" : "forwards it";
}

class RequestPath final : public Contributor {
 public:
  explicit RequestPath(const RunInput& input) : input_(input) {
    for (const GroupSpec& group : input.system.groups())
      if (splits_traffic(group)) facades_.emplace_back(input.file, facades_.size(), view::RouteHistory::Detail::steps);
  }

  void refresh() override {
    constexpr std::size_t kBatch = 16'384;
    traced_.reset();
    for (view::RouteHistory& facade : facades_)
      while (facade.readOn(kBatch)) {
      }
  }

  void add(const run_file::Frame& frame, Content& content) override {
    for (const GroupSpec& group : input_.system.groups()) {
      for (const NodeId node : group.nodes) drop_routine_parts(content.nodes[index(node)], group);
      if (content.groups.contains(group.name)) drop_routine_parts(content.groups[group.name], group);
    }
    if (input_.marks.faults().empty()) content.links.clear();
    if (!input_.marks.inForce(frame.event).empty() || !choose_request(frame)) return;
    std::set<std::pair<const GroupSpec*, const GroupSpec*>> passed;
    const view::Hop* last = nullptr;
    std::set<std::string> patterns;
    std::string via;
    std::map<NodeId, const GroupSpec*> next_of;
    for (const view::Hop& hop : trace_.hops) {
      const GroupSpec *from = input_.system.group_of(hop.from), *to = input_.system.group_of(hop.to);
      if (hop.kind == view::Hop::Kind::response || hop.hasFailed || from == nullptr || to == nullptr || from == to ||
          is_hidden(*from) || is_hidden(*to) || !passed.insert(std::minmax(from, to)).second)
        continue;
      content.links.push_back({.from = from->name, .to = to->name, .step = static_cast<int>(passed.size())});
      last = &hop;
      next_of[hop.from] = to;
      next_of.try_emplace(hop.to);
      if (splits_traffic(*from)) via = fmt::format(" by way of {}", to->name);
      if (const auto tags = content.settings.find(to->name); tags != content.settings.end())
        for (const Text& tag : tags->second) patterns.insert(tag.text);
    }
    if (last == nullptr) return;
    const GroupSpec* client = input_.system.group_of(trace_.hops.front().from);
    if (input_.marks.faults().empty())
      for (const auto& [node, next] : next_of) {
        const GroupSpec& group = *input_.system.group_of(node);
        for (Card* card : {&content.nodes[index(node)], &content.groups[group.name]}) {
          std::erase_if(card->parts, [](const Part& part) { return part.is_filler; });
          if (!is_emphasised(card->state.ink) && !is_legacy(group)) card->state = {};
          if (card->parts.empty())
            card->parts.push_back({.label = {&group == client ? "sends it" : role_of(group, next), Ink::text}});
        }
      }
    content.conditions.push_back(
        {Condition::Rank::transition,
         fmt::format("One request crossed {}{} and reached {} in {}", phrase::count(std::ssize(patterns), "pattern"),
                     via, input_.system.group_of(last->to)->name, phrase::duration(last->arrives - trace_.began)),
         client->name});
  }

 private:
  // The request changes rarely, so that its numbers can be read. It began long enough ago to have had its effects,
  // but after the latest cutover or rollback. Returns false if there is none.
  bool choose_request(const run_file::Frame& frame) {
    const Duration period = std::max(input_.scenario.run_for / 15, Duration::milliseconds(1));
    const Instant rerouted = latest_rerouting(frame);
    const Instant regular = frame.time - frame.time.since_start() % period;
    const Instant until = std::max(regular, rerouted + period * 3 / 8);
    if (regular == Instant::start() || until > frame.time) return false;
    if (traced_ != until) {
      const auto invoked = view::requestNear(input_.file, input_.file.last_until(until - period / 4), std::nullopt);
      trace_ = invoked ? view::traceRequest(input_.file, *invoked, until) : view::RequestTrace();
      traced_ = until;
    }
    return trace_.began >= rerouted && !is_superseded(frame);
  }

  // Where requests come one at a time, the numbers would be taken for those of the newer one.
  bool is_superseded(const run_file::Frame& frame) const {
    const auto later = input_.file.events_of(RecordKind::invoked, kNoName, next(trace_.invoked), 2);
    return std::ranges::count_if(later, [&](const run_file::Event& one) { return one.record.id <= frame.event; }) == 1;
  }

  // When a facade last sent all users of a route to one side. A canary leaves both paths in use.
  Instant latest_rerouting(const run_file::Frame& frame) const {
    Instant latest = Instant::start();
    for (const view::RouteHistory& facade : facades_)
      for (const view::RouteLane& lane : facade.lanes())
        if (const view::RoutePiece& piece = lane.piecesUntil(frame.event).back();
            piece.step.share == 0 || piece.step.share == strangler::kAll)
          latest = std::max(latest, piece.from);
    return latest;
  }

  // Routes stay, and whatever warns; in a run with faults also chunks and partitions. Other routine figures only fill
  // spare room.
  void drop_routine_parts(Card& card, const GroupSpec& group) const {
    if (input_.marks.faults().empty())
      std::erase_if(card.parts, [&](Part& part) {
        if (part.type == Part::Type::owned) part = {.label = part.label};
        return part.label.ink == Ink::quiet && (part.type == Part::Type::log || is_legacy(group));
      });
    std::erase_if(card.parts, [](const Part& part) {
      return part.is_filler || (part.label.ink == Ink::undecided && part.type != Part::Type::text);
    });
    for (Part& part : card.parts) {
      const bool is_one_row = part.type == Part::Type::log && part.label.text.size() <= 4;
      if (part.label.ink == Ink::quiet && part.type != Part::Type::rows && part.type != Part::Type::owned &&
          !is_one_row)
        part = {.label = part.label, .is_filler = true};
    }
  }

  bool is_legacy(const GroupSpec& group) const {
    return std::ranges::any_of(input_.system.groups(), [&](const GroupSpec& facade) {
      return facade.linked(LinkType::calls) == &group && splits_traffic(facade);
    });
  }
  bool is_hidden(const GroupSpec& group) const { return std::ranges::count(input_.scenario.show.hide, group.name) > 0; }

  const RunInput input_;
  std::vector<view::RouteHistory> facades_;
  std::optional<Instant> traced_;
  view::RequestTrace trace_;
};

}  // namespace
}  // namespace call_cards

std::unique_ptr<Contributor> request_path(const RunInput& input) {
  if (input.scenario.patterns.size() < kComposedPatterns) return nullptr;
  return std::make_unique<call_cards::RequestPath>(input);
}

}  // namespace orrery::scene
