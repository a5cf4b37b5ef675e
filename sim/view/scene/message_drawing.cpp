#include <algorithm>
#include <map>
#include <set>

#include <fmt/ranges.h>

#include "view/scene/drawing.h"
#include "view/scene/part_drawing.h"

namespace orrery::scene {

namespace {

// Empty if a node is hidden, or if both are on one card without dots.
Polyline way_between(const Drawing& drawing, NodeId from, NodeId to, double length_min = 0) {
  const Plan& plan = drawing.plan;
  const Place *source = plan.place_of(from), *target = plan.place_of(to);
  if (source == nullptr || target == nullptr || from == to) return {};
  if (source == target)
    return source->dot_pitch > 0 ? Polyline{plan.spot_of(from).centre(), plan.spot_of(to).centre()} : Polyline{};
  const std::size_t first = plan.seats[index(from)].block, second = plan.seats[index(to)].block;
  if (first == second && plan.blocks[first].is_ring && (length_min == 0 || source->area.y != target->area.y))
    return plan.router.direct_way(source->area, target->area);
  if (first == second) return plan.router.way(source->area, target->area, std::max(length_min, 40.0));
  const auto end = [&](std::size_t group, std::size_t other, const Place& place) {
    const auto joint = plan.joints.find({group, other});
    const bool is_down = drawing.content.nodes[index(place.nodes[0])].state.ink == Ink::down && place.nodes.size() == 1;
    return joint == plan.joints.end() || joint->second.fans || is_down ? place.area : joint_area(drawing, group, other);
  };
  return plan.router.way(end(first, second, *source), end(second, first, *target));
}

// One of many a second, of a transfer or of a large system, or a periodic one that has not left its card.
bool is_routine(const Drawing& drawing, const Flight& flight) {
  const auto groups_of = [&](NodeId one, NodeId other) {
    return std::minmax({drawing.plan.seats[index(one)].block, drawing.plan.seats[index(other)].block});
  };
  double rate = 0;
  for (const Traffic& traffic : drawing.content.traffic)
    if (groups_of(traffic.from, traffic.to) == groups_of(flight.from, flight.to)) rate += traffic.rate;
  for (const Transfer& transfer : drawing.content.transfers)
    if (groups_of(transfer.from, transfer.to) == groups_of(flight.from, flight.to)) return true;
  return !drawing.overlay.names_all && (rate >= 10 || flight.sent == drawing.time || drawing.survey.is_large());
}

void draw_hops(const Drawing& drawing) {
  struct Leg {
    Polyline way;
    std::vector<std::size_t> numbers;
    Ink ink = Ink::good;
    std::map<bool, const view::Hop*> latest;  // by whether it goes against the way
  };
  std::vector<Leg> legs;
  std::size_t number = 0;
  for (const view::Hop& hop : drawing.overlay.hops) {
    ++number;
    const Polyline way = way_between(drawing, hop.from, hop.to, 80);
    if (way.empty() || hop.sent > drawing.time) continue;
    // All messages between two cards share one line.
    const auto is_near = [](Vec2 one, Vec2 other) { return norm(one - other) < 12; };
    const auto is_back = [&](const Leg& leg) {
      return is_near(leg.way.front(), way.back()) && is_near(leg.way.back(), way.front());
    };
    const auto known = std::ranges::find_if(legs, [&](const Leg& leg) { return leg.way == way || is_back(leg); });
    Leg& leg = known != legs.end() ? *known : legs.emplace_back(Leg{way, {}, {}, {}});
    leg.numbers.push_back(number);
    leg.ink = hop.hasFailed ? Ink::refusing : hop.kind == view::Hop::Kind::event ? Ink::slow : Ink::good;
    leg.latest[leg.way != way] = &hop;
  }
  for (const Leg& leg : legs) {
    for (const auto& [is_back, hop] : leg.latest) {
      const Polyline way = is_back ? Polyline(leg.way.rbegin(), leg.way.rend()) : leg.way;
      const double length = polylineLength(way);
      Shape& line = drawing.sheet.line(slice(way, leg.latest.size() > 1 ? 6 : 0, length), {leg.ink}, 2.5);
      line.has_arrow = true;
      line.tip = hop->text;
      line.event = hop->ends;
      if (drawing.time < hop->arrives)
        drawing.sheet.dot(way.front(), 6, {leg.ink}).motion =
            motion_along(way, hop->sent, hop->arrives, picture::Motion::Outside::vanishes);
    }
    drawing.sheet.label(leg.way, {fmt::format("{}", fmt::join(leg.numbers, ", ")), leg.ink}, 36);
  }
}

bool is_vote(const Flight& flight) {
  return flight.look == MessageLook::vote || flight.look == MessageLook::vote_reply;
}

// A message as it is drawn.
struct Trip {
  const Flight& flight;
  Polyline way;
  bool is_stopped;  // by a wall, where its way then ends
  Ink ink = is_stopped ? Ink::refusing : flight.name.ink;
};

void draw_trail(const Drawing& drawing, const Trip& trip) {
  // It would dull the red of a failing line.
  const auto fails = [&](const Traffic& one) {
    return one.failing > 0 && std::minmax(one.from, one.to) == std::minmax(trip.flight.from, trip.flight.to);
  };
  if (trip.is_stopped || is_vote(trip.flight) || std::ranges::none_of(drawing.content.traffic, fails))
    drawing.sheet.line(trip.way, tinted(trip.ink, 0.5), 1.2).has_arrow = !trip.is_stopped;
  if (trip.is_stopped) drawing.sheet.cross(trip.way.back());
}

// Nothing if the message has no visible way, or if the line of a transfer or a rate already stands for it.
std::optional<Trip> trip_of(const Drawing& drawing, const Flight& flight, bool is_stopped) {
  const Polyline way = way_between(drawing, flight.from, flight.to);
  if (way.empty()) return std::nullopt;
  if (drawing.plan.place_of(flight.from) != drawing.plan.place_of(flight.to) &&
      (drawing.plan.router.length_hidden(way) > 30 || (!is_vote(flight) && is_routine(drawing, flight))))
    return std::nullopt;
  if (!is_stopped) return Trip{flight, way, false};
  const auto fence = distance_to_fence(drawing, way, {&flight.from, 1}, {&flight.to, 1});
  return Trip{flight, slice(way, 0, fence.value_or(polylineLength(way) * kWayToWall)), true};
}

}  // namespace

void draw_transfers(const Drawing& drawing) {
  std::set<std::pair<NodeId, NodeId>> drawn;
  for (const Transfer& transfer : drawing.content.transfers) {
    if (drawing.plan.place_of(transfer.from) == drawing.plan.place_of(transfer.to)) continue;
    const Polyline way = way_between(drawing, transfer.from, transfer.to, 60);
    if (drawing.plan.router.length_hidden(way) > 30) continue;
    const bool has_room = drawing.plan.blocks[drawing.plan.seats[index(transfer.from)].block].is_ring;
    if (way.empty() || drawn.size() >= (has_room ? 6U : 2U) || !drawn.emplace(transfer.from, transfer.to).second)
      continue;
    Shape& line = drawing.sheet.line(way, {transfer.item.colour.ink, transfer.item.colour.index, 0.55}, 5);
    line.has_arrow = true;
    line.tip = transfer.label;
    // The item travels between the cards, and has its name wherever that covers no other text.
    const double length = polylineLength(way), clear = std::min(22.0, length / 2);
    const Polyline part = slice(way, clear, length - clear);
    const picture::Motion motion = motion_along(part, transfer.began, transfer.ends, picture::Motion::Outside::rests);
    const picture::Point moved = offset_at(motion, drawing.time).value_or(picture::Point{});
    const double width = std::max(20.0, text_width(transfer.item.text, kStrong) + 10);
    const Rect start{part.front().x - width / 2, part.front().y - 10, width, 20},
        now{start.x + moved.x, start.y + moved.y, width, 20};
    Item item = transfer.item;
    item.style = Item::Style::solid;
    (drawing.sheet.is_free(now) ? draw_item(drawing.sheet, item, start)
                                : drawing.sheet.dot(part.front(), 6, item.colour))
        .motion = motion;
    drawing.sheet.take(now);
    if (drawn.size() == 1) drawing.sheet.label(way, {transfer.label, Ink::quiet}, 24);
  }
}

void draw_messages(const Drawing& drawing) {
  constexpr std::size_t kMessagesMax = 200, kNamedMax = 6, kOnOneWayMax = 2;
  if (!drawing.overlay.hops.empty()) return draw_hops(drawing);
  std::map<std::pair<const Place*, const Place*>, std::size_t> on_way;
  std::set<std::tuple<double, double, double, double, std::string>> labelled;
  std::size_t count = 0, named = 0;
  for (const Flight& flight : drawing.content.flights) {
    if ((flight.is_hidden && !drawing.shows_hidden) || (!drawing.overlay.names_messages && !is_vote(flight))) continue;
    const Place *from = drawing.plan.place_of(flight.from), *to = drawing.plan.place_of(flight.to);
    std::size_t& on_its_way = on_way[{from, to}];
    if (from != to && on_its_way >= kOnOneWayMax) continue;
    // A stream retransmits across a partition for as long as it lasts. Only new messages are shown at the wall.
    const bool is_stopped = is_walled(drawing.content, {&flight.from, 1}, {&flight.to, 1});
    if (is_stopped && drawing.time - flight.sent > Duration::milliseconds(20)) continue;
    ++on_its_way;
    const std::optional<Trip> trip = trip_of(drawing, flight, is_stopped);
    if (!trip) continue;
    if (++count > kMessagesMax) break;
    const Polyline& way = trip->way;
    if (from != to && on_its_way == 1 && named++ < kNamedMax) {
      draw_trail(drawing, *trip);
      // Within a group, the line's own label names the same messages.
      if (drawing.plan.seats[index(flight.from)].block == drawing.plan.seats[index(flight.to)].block &&
          !on_way.contains({to, from}) && drawing.content.transfers.empty())
        drawing.sheet.drop_labels(way);
      // Messages between two groups share one line.
      if (labelled.emplace(way.front().x, way.front().y, way.back().x, way.back().y, flight.name.text).second)
        drawing.sheet.label(way, {flight.name.text, trip->ink}, 12);
    }
    Shape& dot =
        drawing.sheet.dot(way.front(), from == to ? 2 : 4.5, {is_emphasised(trip->ink) ? trip->ink : Ink::serving});
    dot.motion = motion_along(way, flight.sent, flight.arrives, picture::Motion::Outside::vanishes);
    dot.tip = flight.name.text;
    dot.event = flight.ends;
  }
}

}  // namespace orrery::scene
