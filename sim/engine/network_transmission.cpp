// One transmission of a message: what the conditions in force do to it, and when it arrives or is sent again.
#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>
#include <sleef.h>

#include "engine/network.h"

namespace orrery {

// What a draw is for. Each has its own stream, so that adding a condition changes no other draw.
enum class Network::Lane : std::uint8_t {
  loss,
  duplication,
  duplicate_delay,
  reordering,
  reordering_delay,
  delay,
  segments
};

// Network draws go by (source, destination, count) and what they are for; no state is kept per pair.
RandomStream Network::draws(const Letter& letter, std::uint64_t condition, Lane lane, std::uint32_t attempt) const {
  const std::uint64_t source = senders_[index(letter.from)].name_hash;
  const std::uint64_t destination = senders_[index(letter.to)].name_hash;
  const std::uint64_t pair = philox(source, destination, condition)[0];
  return RandomStream(seed_, philox(pair, letter.draw, static_cast<std::uint64_t>(lane) << 32 | attempt)[0]);
}

Network::Treatment Network::treat(const Letter& letter, std::uint32_t attempt) const {
  Treatment treatment;
  if (platform_.is_loaded() && !platform_.route_is_on(host_of(letter.from), host_of(letter.to)))
    treatment.cut = treatment.link_off = true;
  if (!conditions_.any()) return treatment;
  conditions_.visit(letter.from, letter.to, [&](std::uint64_t stream, const LinkCondition& condition) {
    const auto chance = [&](double probability, Lane lane) {
      return probability > 0 && draws(letter, stream, lane, attempt).chance(probability);
    };
    const auto duration = [&](const Distribution& distribution, Lane lane) {
      RandomStream random = draws(letter, stream, lane, attempt);
      return distribution.sample_duration(random);
    };
    treatment.cut = treatment.cut || condition.cut;
    treatment.lost = chance(condition.loss, Lane::loss) || treatment.lost;
    if (condition.delay) treatment.extra += duration(*condition.delay, Lane::delay);
    if (condition.bandwidth)
      treatment.bandwidth =
          treatment.bandwidth == 0 ? *condition.bandwidth : std::min(treatment.bandwidth, *condition.bandwidth);
    if (letter.transport == Transport::stream) return;
    if (chance(condition.reordering, Lane::reordering))
      treatment.extra += duration(condition.reordering_delay, Lane::reordering_delay);
    if (chance(condition.duplication, Lane::duplication)) {
      treatment.duplicated = true;
      if (condition.delay) treatment.duplicate_extra += duration(*condition.delay, Lane::duplicate_delay);
    }
  });
  return treatment;
}

double Network::slowness(NodeId from, NodeId to) const {
  return senders_[index(from)].slowness * senders_[index(to)].slowness;
}

Platform::Route Network::route(NodeId from, NodeId to) const {
  return platform_.is_loaded() ? platform_.current_route(host_of(from), host_of(to))
                               : platform_.route(host_of(from), host_of(to));
}

Passage Network::passage(NodeId from, NodeId to) const {
  Passage passage;
  passage.is_blocked = platform_.is_loaded() && !platform_.route_is_on(host_of(from), host_of(to));
  const auto limit = [&](const std::string& shared_link, double bandwidth) {
    const std::string name =
        shared_link.empty() ? fmt::format("{} -> {}", client_.name_of(from), client_.name_of(to)) : shared_link;
    double& least = passage.limits.try_emplace(name, bandwidth).first->second;
    least = std::min(least, bandwidth);
  };
  conditions_.visit(from, to, [&](std::uint64_t, const LinkCondition& condition) {
    passage.is_blocked = passage.is_blocked || condition.cut || condition.loss >= 1;
    passage.loss += (1 - passage.loss) * condition.loss;
    if (condition.bandwidth) limit(condition.shared_link, *condition.bandwidth);
  });
  if (slowness(from, to) > 1) {
    double narrowest = route(from, to).bandwidth;
    for (const auto& [name, bandwidth] : passage.limits) narrowest = std::min(narrowest, bandwidth);
    limit({}, narrowest / slowness(from, to));
  }
  return passage;
}

Duration Network::travel_time(const Letter& letter, Bytes bytes, double bandwidth_limit) const {
  const Platform::Route way = route(letter.from, letter.to);
  const double bandwidth = bandwidth_limit > 0 ? std::min(bandwidth_limit, way.bandwidth) : way.bandwidth;
  const double sending = bandwidth > 0 ? static_cast<double>(bytes) / bandwidth : 0;
  return Duration::from_seconds((way.latency + sending) * slowness(letter.from, letter.to));
}

void Network::transmit(std::uint32_t slot) {
  Letter& letter = letters_[slot];
  letter.stage = Letter::Stage::under_way;
  if (letter.doom == &drop_reason::loss)
    letter.doom = nullptr;
  else
    letter.lost_time = Duration();
  const Passage way = passage(letter.from, letter.to);
  if (way.is_blocked) return depart({slot, std::nullopt, 1, 0});
  if (letter.missing == 0 || admit(slot, !way.limits.empty())) depart({slot, std::nullopt, 0, way.loss});
}

bool Network::admit(std::uint32_t slot, bool is_limited) {
  Letter& letter = letters_[slot];
  // A slowdown by less than 1 cannot widen the links, so the message takes less of them.
  const double bytes =
      std::max(1.0, static_cast<double>(letter.missing) * std::min(1.0, slowness(letter.from, letter.to)));
  const Links::Admission admission = links_.admit(letter.from, host_of(letter.from), host_of(letter.to), bytes,
                                                  !is_limited && letter.missing <= largest_without_flow_);
  if (admission.is_sent) return true;
  letter.queued = fabric_.now();
  letter.grace = is_limited ? Duration() : admission.grace;
  SendQueue& queue = queues_.open(letter.from, letter.to, letter.transport);
  if (!queues_.add(queue, slot, letter.number, bytes, letter.transport == Transport::datagram)) {
    letter.doom = &drop_reason::buffer_full;
    arrive_at(slot, fabric_.now());
  }
  if (!is_watching_) watch_links();
  return false;
}

// The gaps between lost segments are geometric. A part of a segment counts in proportion, so nothing jumps with size.
double Network::lost_segments(const Letter& letter, std::uint32_t attempt, double segments, double loss) const {
  constexpr double kMostDraws = 1000;
  if (segments <= 0 || 1 - loss == 1) return 0;
  if (segments * loss > kMostDraws) return std::floor(segments * loss);
  RandomStream random = draws(letter, 0, Lane::segments, attempt);
  const auto gap = [&] {
    return Sleef_cinz_logd1_u10purec(random.uniform_positive()) / Sleef_cinz_logd1_u10purec(1 - loss);
  };
  double lost = 0, next = gap();
  while (next < segments) {
    ++lost;
    next = std::floor(next) + 1 + gap();
  }
  return lost;
}

// A message meets the conditions of the time at which it leaves, so a fault also acts on what was queued before it.
void Network::depart(const Departure& departure) {
  const std::uint32_t slot = departure.letter;
  Letter& letter = letters_[slot];
  const Backoff backoff = backoff_after(letter.lost_time);
  const std::uint32_t attempt = backoff.timeouts + (letter.round << 16);
  const Treatment treatment = treat(letter, attempt);

  const Duration travel = travel_time(letter, letter.missing, treatment.bandwidth);
  Instant arrival =
      fabric_.now() + std::max(travel, letter.kind == Letter::Kind::refusal ? kLeastRefusalTime : Duration());
  if (departure.sent) {
    arrival = *departure.sent + travel_time(letter, 0);
    const Instant unhindered = letter.queued + travel;
    constexpr Duration kRounding = Duration::nanoseconds(2);
    if (arrival + kRounding >= unhindered)
      arrival = std::max(fabric_.now(),
                         arrival - unhindered <= letter.grace + kRounding ? unhindered : arrival - letter.grace);
  }

  // `treatment.lost` is about the last segment.
  const auto bytes = static_cast<double>(letter.missing);
  const double earlier = bytes * (1 - departure.unsent) / kSegmentBytes - 1;
  const double lost = lost_segments(letter, attempt, earlier, departure.loss) + (treatment.lost ? 1 : 0);
  if (lost == 0 && !treatment.cut) {
    arrive_at(slot, arrival + treatment.extra);
    if (treatment.duplicated) arrive_at(letters_.add(letter), arrival + treatment.duplicate_extra);
    return;
  }
  const auto missing = static_cast<Bytes>(std::min(bytes, std::ceil(lost * kSegmentBytes + bytes * departure.unsent)));
  const bool has_progressed = std::exchange(letter.missing, missing) > missing;
  const bool has_begun = letter.transport == Transport::transfer && missing < letter.size && !treatment.cut;
  if (letter.transport != Transport::stream && !has_begun) {
    letter.doom = !treatment.cut       ? &drop_reason::loss
                  : treatment.link_off ? &drop_reason::link_down
                                       : &drop_reason::partition;
    return arrive_at(slot, arrival + treatment.extra);
  }
  if (treatment.cut) {
    letter.stage = Letter::Stage::held;
    return stall(letter.connection);
  }
  letter.doom = &drop_reason::loss;
  if (has_progressed) {
    letter.lost_time = Duration();
    // The segments behind a gap reveal it within a round trip, once (fast retransmit, RFC 5681).
    if (letter.round++ == 0 && !treatment.lost)
      return arrive_at(slot, arrival + treatment.extra + travel_time(letter, 0));
  }
  const Duration timeout =
      std::min(has_progressed ? stream_.retransmit_after : backoff.next, stream_.reset_after - letter.lost_time);
  letter.lost_time += timeout;
  if (letter.lost_time == stream_.reset_after) letter.doom = &drop_reason::reset;
  arrive_at(slot, fabric_.now() + timeout);
}

// Each timeout in a row is twice as long as the one before (RFC 6298, section 5.5).
Network::Backoff Network::backoff_after(Duration lost_time) const {
  Backoff backoff{0, stream_.retransmit_after};
  Duration waited;
  for (; waited < lost_time && backoff.next != stream_.retransmit_limit; ++backoff.timeouts)
    waited += std::exchange(backoff.next, std::min(backoff.next * 2, stream_.retransmit_limit));
  if (waited < lost_time)
    backoff.timeouts += static_cast<std::uint32_t>((lost_time - waited).nanoseconds() / backoff.next.nanoseconds());
  return backoff;
}

}  // namespace orrery
