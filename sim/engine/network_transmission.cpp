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
  segments,
  pieces,
  coalescing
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
  conditions_.meet(letter.from, letter.to, [&](std::uint64_t stream, const LinkCondition& condition) {
    const auto chance = [&](double probability, Lane lane) {
      return probability > 0 && draws(letter, stream, lane, attempt).chance(probability);
    };
    const auto duration = [&](const Distribution& distribution, Lane lane) {
      RandomStream random = draws(letter, stream, lane, attempt);
      return distribution.sample_duration(random);
    };
    treatment.cut = treatment.cut || condition.cut;
    const bool is_lost = chance(condition.loss, Lane::loss);
    treatment.lost = treatment.lost || is_lost;
    if (condition.delay) treatment.extra += duration(*condition.delay, Lane::delay);
    if (condition.bandwidth)
      treatment.bandwidth =
          treatment.bandwidth == 0 ? *condition.bandwidth : std::min(treatment.bandwidth, *condition.bandwidth);
    const bool has_order = letter.transport == Transport::stream;
    const bool is_reordered = !has_order && chance(condition.reordering, Lane::reordering);
    const bool is_duplicated = !has_order && chance(condition.duplication, Lane::duplication);
    if (is_reordered) treatment.extra += duration(condition.reordering_delay, Lane::reordering_delay);
    if (is_duplicated) {
      treatment.duplicated = true;
      if (condition.delay) treatment.duplicate_extra += duration(*condition.delay, Lane::duplicate_delay);
    }
    return condition.cut || is_lost || condition.delay || is_reordered || is_duplicated;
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
  meet_slowness(letter.from, letter.to);
  if (!way.limits.empty())
    conditions_.meet(letter.from, letter.to,
                     [](std::uint64_t, const LinkCondition& condition) { return condition.bandwidth.has_value(); });
  if (letter.missing == 0 || admit(slot, !way.limits.empty(), way.loss)) depart({slot, std::nullopt, 0, way.loss});
}

SendQueue* Network::find_queue(const Letter& letter) {
  if (letter.connection_id != kSharedConnection) return letter.borrowed_queue;
  return queues_.find(letter.from, letter.to, letter.transport);
}

SendQueue& Network::open_queue(Letter& letter) {
  if (letter.connection_id == kSharedConnection) return queues_.open(letter.from, letter.to, letter.transport);
  if (letter.borrowed_queue == nullptr)
    letter.borrowed_queue = &queues_.borrow(letter.from, letter.to, letter.connection_id);
  return *letter.borrowed_queue;
}

bool Network::admit(std::uint32_t slot, bool is_limited, double loss) {
  Letter& letter = letters_[slot];
  // A slowdown by less than 1 cannot widen the links, so the message takes less of them.
  const double bytes =
      std::max(1.0, static_cast<double>(letter.missing) * std::min(1.0, slowness(letter.from, letter.to)));
  const bool is_resent = letter.round > 0 || letter.lost_time > Duration();
  bool may_pass = !is_limited && letter.missing <= largest_without_flow_;
  SendQueue* windowed = nullptr;
  if (has_window(letter.transport, bytes, loss)) {
    windowed = &open_queue(letter);
    if (!is_resent) queues_.resume(*windowed, bytes);
    may_pass = may_pass && windowed->entries.empty() && queues_.allowance(*windowed, bytes, is_resent) == bytes;
  }
  const Links::Admission admission =
      links_.admit(letter.from, host_of(letter.from), host_of(letter.to), bytes, may_pass);
  if (admission.is_sent) {
    if (windowed != nullptr) windowed->window.charge(links_.now(), bytes, true);
    return true;
  }
  letter.queued = fabric_.now();
  letter.grace = is_limited ? Duration() : admission.grace;
  SendQueue& queue = open_queue(letter);
  // A lossy stream's queue includes the headers, since recovery is sensitive to the spare capacity.
  constexpr double kHeaderBytes = 52;  // IP and TCP with timestamps
  const double segments =
      queue.method == SendQueue::Method::paused ? bytes / kSegmentBytes : std::ceil(bytes / kSegmentBytes);
  const double headers = loss > 0 && letter.transport != Transport::datagram ? std::floor(kHeaderBytes * segments) : 0;
  if (!queues_.add(queue, slot, letter.number, bytes + headers, is_resent)) {
    letter.doom = &drop_reason::buffer_full;
    arrive_at(slot, fabric_.now());
  }
  if (!is_watching_) watch_links();
  return false;
}

void Network::depart_quietly(std::uint32_t slot, Duration travel) {
  const Letter& letter = letters_[slot];
  if (SendQueue* const queue = find_queue(letter))
    acknowledge(*queue, static_cast<double>(letter.size), 0,
                has_window(letter.transport, static_cast<double>(letter.size), 0));
  arrive_at(slot, fabric_.now() + travel);
}

// The gaps between lost segments are geometric. A part of a segment counts in proportion, so nothing jumps with size.
Network::Losses Network::lost_segments(const Letter& letter, Lane lane, std::uint32_t attempt, double segments,
                                       double loss) const {
  constexpr double kMostDraws = 1000;
  if (segments <= 0 || 1 - loss == 1) return {};
  if (segments * loss > kMostDraws) return {std::floor(segments * loss)};
  RandomStream random = draws(letter, 0, lane, attempt);
  const auto gap = [&] {
    return Sleef_cinz_logd1_u10purec(random.uniform_positive()) / Sleef_cinz_logd1_u10purec(1 - loss);
  };
  Losses losses;
  double next = gap();
  while (next < segments) {
    ++losses.count;
    losses.followers = segments - std::floor(next);
    next = std::floor(next) + 1 + gap();
  }
  return losses;
}

double Network::lose_from_piece(SendQueue& queue, std::uint32_t slot, double bytes, double loss) {
  const Losses losses = lost_segments(letters_[slot], Lane::pieces, queue.pieces++, bytes / kSegmentBytes, loss);
  const double lost = std::min(bytes, losses.count * kSegmentBytes);
  acknowledge(queue, bytes - lost, lost, true);
  if (lost > 0) conditions_.meet_losses(queue.from, queue.to);
  if (lost > 0)
    queue.entries.front().repair_at =
        fabric_.now() + Duration::from_seconds(queues_.repair_time(queue, std::max(0.0, losses.followers - 1)) / 1e9);
  return lost;
}

Network::Losses Network::losses_of(const Departure& departure, std::uint32_t attempt, bool is_last_lost) const {
  const Letter& letter = letters_[departure.letter];
  const double segments =
      static_cast<double>(letter.missing) * (1 - departure.unsent - departure.settled) / kSegmentBytes;
  Losses losses = lost_segments(letter, Lane::segments, attempt, segments - 1, departure.loss);
  losses.is_blocked = departure.unsent > 0;
  // Messages that share a segment share its risk.
  losses.has_last =
      is_last_lost && (!departure.is_coalesced || draws(letter, 0, Lane::coalescing, attempt).chance(segments));
  if (losses.has_last) {
    ++losses.count;
    losses.followers = 0;
  }
  return losses;
}

Instant Network::arrival_time(const Departure& departure, double bandwidth_limit) const {
  const Letter& letter = letters_[departure.letter];
  const Duration travel = travel_time(letter, letter.missing, bandwidth_limit);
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
  return arrival;
}

// A message meets the conditions of the time at which it leaves, so a fault also acts on what was queued before it.
void Network::depart(const Departure& departure) {
  const std::uint32_t slot = departure.letter;
  Letter& letter = letters_[slot];
  const std::uint32_t attempt = backoff_after(letter.lost_time).timeouts + (letter.round << 16);
  const Treatment treatment = treat(letter, attempt);
  const Instant arrival = arrival_time(departure, treatment.bandwidth);

  const auto bytes = static_cast<double>(letter.missing);
  const Losses losses = losses_of(departure, attempt, treatment.lost);
  if (losses.count > 0 && !treatment.lost) conditions_.meet_losses(letter.from, letter.to);
  const double lost = losses.count * kSegmentBytes, unsettled = std::round(bytes * (1 - departure.settled));
  if (SendQueue* const queue = find_queue(letter); queue && !losses.is_blocked)
    acknowledge(*queue, std::max(0.0, unsettled - lost), std::min(lost, unsettled),
                departure.is_coalesced || has_window(letter.transport, bytes, departure.loss));
  if (lost == 0 && !treatment.cut) {
    if (departure.repair_at > fabric_.now()) return await_repair(slot, departure.repair_at);
    arrive_at(slot, arrival + treatment.extra);
    if (treatment.duplicated) arrive_at(letters_.add(letter), arrival + treatment.duplicate_extra);
    return;
  }
  const auto missing = static_cast<Bytes>(std::min(bytes, std::ceil(lost + bytes * departure.unsent)));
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
  recover(slot, losses, has_progressed);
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
