#include "engine/links.h"

#include <cmath>

namespace orrery {

Links::Links(Platform& platform, const Fabric& fabric, RecordLog& log)
    : platform_(platform), fabric_(fabric), log_(log), links_(platform.links().size()) {
  read_platform();
}

void Links::read_platform() {
  for (std::size_t index = 0; index < platform_.links().size(); ++index) {
    links_[index].byte_time = 1e9 / platform_.links()[index].bandwidth;
    links_[index].is_shared = platform_.links()[index].is_shared;
  }
}

LinkIndex Links::limit(const std::string& name, double bandwidth) {
  const auto [entry, is_new] = limits_.try_emplace(name, static_cast<LinkIndex>(links_.size()));
  if (is_new) {
    links_.emplace_back();
    limit_names_.push_back(name);
  }
  links_[entry->second].byte_time = 1e9 / bandwidth;
  return entry->second;
}

Links::Admission Links::admit(NodeId sender, HostIndex from, HostIndex to, double bytes, bool may_pass) {
  constexpr double kLongestPass = 1e6;  // a fault cannot interrupt what has passed
  // Before any link is charged, as in try_spare(): a route can cross one twice.
  double burst = 0;
  platform_.for_each_link(from, to, [&](LinkIndex index) {
    const LinkAccount& link = links_[index];
    const double rested = rested_after(link, now(), bytes);
    const bool has_turn =
        link.is_shared && link.free_at <= now() && bytes <= kSegmentBytes && bytes * link.byte_time <= kLongestPass;
    may_pass = may_pass && link.senders == 0 && (has_turn || rested <= now() + kSpareRatio * kSpareBurst);
    burst = std::max(burst, (rested - now()) / kSpareRatio);
  });
  platform_.for_each_link(from, to, [&](LinkIndex index) {
    LinkAccount& link = links_[index];
    link.rested_at = std::min(rested_after(link, now(), bytes),
                              std::max(link.free_at, now()) + bytes * link.byte_time + 2 * kSpareRatio * kSpareBurst);
    if (!may_pass) return;
    reserve(index, sender, bytes);
    count_message(index, sender, 0);
  });
  return {may_pass, Duration::from_seconds(std::clamp(2 * kSpareBurst - burst, 0.0, kSpareBurst) / 1e9)};
}

void Links::reserve(LinkIndex index, NodeId sender, double bytes) {
  const double start = std::max(links_[index].free_at, now());
  occupy(links_[index], now(), bytes);
  if (log_.is_following_links()) report(LoadSample::Kind::link_busy, index, sender, start, links_[index].free_at);
}

void Links::cancel_reservations(LinkIndex index, NodeId sender) {
  LinkAccount& link = links_[index];
  if (link.free_at <= now()) return;
  if (log_.is_following_links()) report(LoadSample::Kind::link_busy, index, sender, link.free_at, now());
  link.busy -= link.free_at - now();
  link.free_at = now();
}

void Links::count_message(LinkIndex index, NodeId sender, double waited) {
  ++links_[index].messages;
  links_[index].waited += waited;
  if (log_.is_following_links()) report(LoadSample::Kind::link_wait, index, sender, waited);
}

void Links::count_drop(LinkIndex index, NodeId sender) {
  ++links_[index].drops;
  if (log_.is_following_links()) report(LoadSample::Kind::link_drop, index, sender);
}

void Links::add_rate(LinkIndex index, NodeId sender, double change) {
  LinkAccount& link = links_[index];
  link.busy += link.share * (now() - link.share_since);
  link.share_since = now();
  link.share = std::max(0.0, link.share + change * link.byte_time);
  if (log_.is_following_links()) report(LoadSample::Kind::link_share, index, sender, link.share * 1e9);
}

std::string Links::name(std::size_t index) const {
  return is_limit(index) ? limit_names_[index - platform_.links().size()] : platform_.links()[index].name;
}

LinkLoads::Totals Links::totals(std::size_t index) const {
  const LinkAccount& link = links_[index];
  if (!link.is_shared) return {};
  const double busy = link.busy + link.share * (now() - link.share_since) - std::max(0.0, link.free_at - now());
  return {Duration::from_seconds(std::min(busy, now()) / 1e9), Duration::from_seconds(link.waited / 1e9), link.messages,
          link.drops};
}

[[gnu::noinline]] void Links::report(LoadSample::Kind kind, LinkIndex index, NodeId sender, double b, double c) {
  if (links_[index].is_shared) log_.add_load({kind, index, std::llround(b), std::llround(c)}, sender, fabric_.now());
}

}  // namespace orrery
