// The hosts that a call can go to, as its caller sees them: weights, calls under way, health. Whoever finds a host out
// of order (health_check.h, outlier_detection.h) says so here, and whoever chooses (balancer.h) looks here.
//
//   host:  HEALTHY --eject--> EJECTED --restore--> HEALTHY;  a failed health check is FAILED_HEALTH_CHECK, whatever
//   else set:   NORMAL --fewer than the panic threshold are healthy--> PANIC --no longer--> NORMAL
//
// In panic health is ignored: to send a part of the calls to hosts that may be down is better than to send all of them
// to the few that are left (Envoy, "Panic threshold").
//
// A healthy host without a call under way takes no memory: ten thousand callers may have a thousand hosts each.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <boost/container/flat_map.hpp>
#include <boost/container/flat_set.hpp>

#include "base/core/flat_table.h"
#include "parts/calls/policies/rows.h"

namespace orrery {

extern const PolicyRows panic_rows;  // panic_threshold

enum class HostId : std::uint32_t {};  // in the order in which hosts were added; never given twice
constexpr std::size_t index(HostId host) { return static_cast<std::size_t>(host); }

inline constexpr std::int64_t kWeightMax = 1000;  // of a host; 1 at least
inline constexpr std::int64_t kFullWeightScale = 16;  // slow start raises a weight in sixteenths

enum class HostHealth : std::uint8_t { healthy, ejected, failed_health_check };
enum class SetMode : std::uint8_t { normal, panic };

using HostIds = boost::container::flat_set<HostId>;

// The first `count` ids without some of them, in their order. Valid as long as `missing` is.
class HostList {
 public:
  HostList(std::size_t count, const HostIds& missing) : count_(count), missing_(missing) {}
  std::size_t size() const { return count_ - missing_.size(); }
  bool empty() const { return size() == 0; }
  // `place` < size(). Each missing id before a host moves it one place ahead.
  HostId operator[](std::size_t place) const {
    std::size_t before = 0;
    for (std::size_t end = missing_.size(); before < end;) {
      const std::size_t middle = (before + end) / 2;
      if (index(*missing_.nth(middle)) - middle <= place)
        before = middle + 1;
      else
        end = middle;
    }
    return static_cast<HostId>(place + before);
  }

  struct Iterator {
    const HostList& list;
    std::size_t place;
    HostId operator*() const { return list[place]; }
    Iterator& operator++() {
      ++place;
      return *this;
    }
    bool operator!=(const Iterator& other) const { return place != other.place; }
  };
  Iterator begin() const { return {*this, 0}; }
  Iterator end() const { return {*this, size()}; }

 private:
  std::size_t count_;
  const HostIds& missing_;
};

class HostSet {
 public:
  // Panic below this fraction of healthy hosts, 0 (never) to 1.
  explicit HostSet(double panic_threshold = 0.5);
  // The instances of a group: GROUP-1, GROUP-2 and so on. `weights` are in their order, the last for all that follow;
  // none: all alike.
  HostSet(double panic_threshold, std::string_view group, std::size_t count, std::vector<std::int64_t> weights);

  // Names tell hosts apart in hashes; weights are 1 to kWeightMax.
  HostId add(std::string name, std::int64_t weight = 1);
  void remove(HostId host);
  void set_weight(HostId host, std::int64_t weight);
  void set_weight_scale(HostId host, std::int64_t scale);  // 1 to kFullWeightScale
  // These hosts are not eligible although they are healthy. Only for a set without a panic mode.
  void set_standby(HostIds hosts);
  // Until it is called with nullptr, exactly these ids are not eligible outside panic mode. The version stays the same,
  // so one balancer must not see both the narrowed and the whole set.
  void narrow(const HostIds* omitted) { omitted_ = omitted; }

  // What is said twice changes nothing; nor does what is said of a host that was removed.
  void eject(HostId host) { set_health(host, ejected_, true); }
  void restore(HostId host) { set_health(host, ejected_, false); }
  void fail_health_check(HostId host) { set_health(host, failed_check_, true); }
  void pass_health_check(HostId host) { set_health(host, failed_check_, false); }

  // A call to the host begins or is over; a removed one may still have some.
  void on_call_begin(HostId host);
  void on_call_end(HostId host);
  // Of those calls, `count` tells how many still wait for a connection. Envoy does not count them as active.
  void set_unconnected(std::function<std::int64_t(HostId)> count) { unconnected_ = std::move(count); }

  bool is_member(HostId host) const { return index(host) < count() && !removed_.contains(host); }
  // Whether the host was ejected, also where a failed health check hides it.
  bool is_ejected(HostId host) const { return ejected_.contains(host); }
  HostHealth health(HostId host) const;
  std::string name(HostId host) const;
  std::int64_t weight(HostId host) const;
  std::int64_t effective_weight(HostId host) const;  // the weight times its scale
  // No host has a weight other than 1.
  bool is_unweighted() const { return is_unweighted_; }
  std::int64_t active(HostId host) const;
  std::int64_t assigned(HostId host) const;  // includes the calls that wait for a connection

  SetMode mode() const { return mode_; }
  // Those a call may go to: the healthy ones, and in panic all.
  HostList eligible() const { return {count(), mode_ == SetMode::panic ? removed_ : out_of_use()}; }
  std::vector<HostId> eligible_except(std::span<const HostId> hosts) const;
  bool is_eligible(HostId host) const {
    return is_member(host) && (mode_ == SetMode::panic || !out_of_use().contains(host));
  }
  HostList members() const { return {count(), removed_}; }
  std::int64_t healthy_count() const { return static_cast<std::int64_t>(count() - unhealthy_.size()); }
  std::int64_t ejected_count() const { return static_cast<std::int64_t>(ejected_.size()); }
  // Changes whenever `eligible` does, so that what is built from it can be kept until then.
  std::uint64_t version() const { return version_; }

 private:
  struct Added {
    std::string name;
    std::int64_t weight;
  };
  std::size_t count() const { return group_size_ + added_.size(); }
  const HostIds& out_of_use() const {
    if (omitted_ != nullptr) return *omitted_;
    return standby_.empty() ? unhealthy_ : unhealthy_or_standby_;
  }
  void use_weight(std::int64_t weight);
  void set_health(HostId host, HostIds& sick, bool is_sick);
  void refresh();  // the only way into a mode

  std::int64_t panic_billionths_;
  std::string group_;
  std::size_t group_size_ = 0;
  std::vector<std::int64_t> weights_;                             // of the group's
  std::vector<Added> added_;                                      // after the group's
  boost::container::flat_map<HostId, std::int64_t> weights_set_;  // later, of either
  boost::container::flat_map<HostId, std::int64_t> weight_scales_;
  bool is_unweighted_ = true;
  // `unhealthy_` are those that were removed, are ejected or failed their health check.
  HostIds removed_, ejected_, failed_check_, unhealthy_;
  HostIds standby_, unhealthy_or_standby_;
  const HostIds* omitted_ = nullptr;
  FlatTable<std::int64_t> active_;  // calls under way, of hosts that have any
  std::function<std::int64_t(HostId)> unconnected_;
  SetMode mode_ = SetMode::normal;
  std::uint64_t version_ = 1;
};

}  // namespace orrery
