// The account of each link: until when it is taken, who sends over it, and how much it has carried.
// Times are nanoseconds as doubles, because a byte takes a fraction of one.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/core/load_sample.h"
#include "engine/fabric.h"
#include "engine/platform.h"
#include "engine/record_log.h"

namespace orrery {

struct SendQueue;

struct LinkAccount {
  double free_at = 0;    // the end of the segments that are reserved
  double rested_at = 0;  // when its traffic would have passed at 1 / Links::kSpareRatio of its bandwidth
  double byte_time = 0;
  double busy = 0, waited = 0;  // `busy` includes what is reserved, and `share` up to `share_since`
  std::int64_t messages = 0;
  std::uint32_t senders = 0;  // queues that are not empty
  bool is_shared = true;

  std::int64_t drops = 0;
  double buffered = 0;                // bytes of waiting datagrams
  double share = 0, share_since = 0;  // of the bandwidth, used by continuous transfers
  SendQueue* sole_sender = nullptr;
  std::vector<SendQueue*> flows;  // the senders whose rate SimGrid decides
};

class Links final : public LinkLoads {
 public:
  Links(Platform& platform, const Fabric& fabric, RecordLog& log);

  // A link has spare capacity while its traffic keeps within 1 / kSpareRatio of its bandwidth, in bursts of up to
  // kSpareBurst. Messages do not delay each other there, and need no queue.
  static constexpr double kSpareRatio = 20, kSpareBurst = 100'000;

  struct Admission {
    bool is_sent;    // otherwise it must be queued
    Duration grace;  // how much of its wait is then neglected; this falls to 0 at twice kSpareBurst, without a jump
  };
  // Every transmission is announced here. If `may_pass`, one that delays nobody is sent at once.
  Admission admit(NodeId sender, HostIndex from, HostIndex to, double bytes, bool may_pass);
  // The same for the common case only. Changes nothing if it returns false.
  [[gnu::always_inline]] bool try_spare(HostIndex from, HostIndex to, double bytes) {
    const double time = now(), latest = time + kSpareRatio * kSpareBurst;
    bool is_spare = !log_.is_following_links();
    platform_.for_each_link(from, to, [&](LinkIndex index) __attribute__((always_inline)) {
      is_spare = is_spare && links_[index].senders == 0 && rested_after(links_[index], time, bytes) <= latest;
    });
    if (!is_spare) return false;
    platform_.for_each_link(from, to, [&](LinkIndex index) __attribute__((always_inline)) {
      links_[index].rested_at = rested_after(links_[index], time, bytes);
      occupy(links_[index], time, bytes);
      ++links_[index].messages;
    });
    return true;
  }

  // Takes the link for these bytes as soon as it is free.
  void reserve(LinkIndex index, NodeId sender, double bytes);
  // Reports them as link_busy from their end back to now.
  void cancel_reservations(LinkIndex index, NodeId sender);
  void count_message(LinkIndex index, NodeId sender, double waited);
  void count_drop(LinkIndex index, NodeId sender);
  // A continuous transfer changes its rate by so many bytes a nanosecond.
  void add_rate(LinkIndex index, NodeId sender, double change);

  // The link that stands for a bandwidth limit, in bytes per second.
  LinkIndex limit(const std::string& name, double bandwidth);
  bool is_limit(std::size_t index) const { return index >= platform_.links().size(); }
  void read_platform();

  LinkAccount& operator[](LinkIndex index) { return links_[index]; }
  double now() const { return static_cast<double>(fabric_.now().nanoseconds()); }

  std::size_t count() const override { return links_.size(); }
  std::string name(std::size_t index) const override;
  Totals totals(std::size_t index) const override;

 private:
  static double rested_after(const LinkAccount& link, double time, double bytes) {
    return std::max(link.rested_at, time) + kSpareRatio * (bytes * link.byte_time);
  }
  static void occupy(LinkAccount& link, double time, double bytes) {
    link.free_at = std::max(link.free_at, time) + bytes * link.byte_time;
    link.busy += bytes * link.byte_time;
  }
  void report(LoadSample::Kind kind, LinkIndex index, NodeId sender, double b = 0, double c = 0);

  Platform& platform_;
  const Fabric& fabric_;
  RecordLog& log_;
  std::vector<LinkAccount> links_;
  std::vector<std::string> limit_names_;
  std::map<std::string, LinkIndex> limits_;
};

}  // namespace orrery
