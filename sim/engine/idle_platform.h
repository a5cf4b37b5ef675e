// A built platform without large transfers, computation or disk I/O. It needs no
// SimGrid engine, of which a process can have only one, and so lets a process carry out many short runs.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/platform.h"

namespace orrery {

class IdlePlatform final : public Platform {
 public:
  // `spec` has passed platform_spec_error. `needs_engine` is called at the first activity, and does not return.
  IdlePlatform(const PlatformSpec& spec, void (*needs_engine)());

  std::size_t host_count() const override { return hosts_.size(); }
  const std::string& host_name(HostIndex host) const override { return hosts_[position(host)].name; }
  const HostIndex* find_host(std::string_view name) const override;
  bool has_disk(HostIndex host) const override { return hosts_[position(host)].disk_bandwidth > 0; }

  std::string check_route(HostIndex, HostIndex) override { return {}; }
  Route current_route(HostIndex from, HostIndex to) override { return routes_(from, to); }
  bool route_is_on(HostIndex, HostIndex) override { return true; }

  ActivityId start_transfer(HostIndex, HostIndex, double) override { return give_up(); }
  void limit_transfer(ActivityId, double) override { give_up(); }
  ActivityId start_compute(HostIndex, double) override { return give_up(); }
  ActivityId start_disk(HostIndex, double, bool) override { return give_up(); }
  void cancel(ActivityId) override { give_up(); }
  void turn_off(HostIndex host) override { turn(host, false); }
  void turn_on(HostIndex host) override { turn(host, true); }
  bool is_on(HostIndex host) const override { return on_[position(host)]; }
  bool has_requests() const override { return has_turned_ || stopped_; }

  void run(EventSource& source, PlatformListener& listener, Instant end) override;
  void stop() override { stopped_ = true; }

 protected:
  Route known_route(HostIndex from, HostIndex to) override { return routes_(from, to); }

 private:
  static std::size_t position(HostIndex host) { return static_cast<std::size_t>(host); }
  void turn(HostIndex host, bool on);
  ActivityId give_up() const;

  std::vector<HostSpec> hosts_;
  std::map<std::string, HostIndex, std::less<>> by_name_;
  std::vector<bool> on_;
  ClosedRoutes routes_;
  void (*needs_engine_)();
  bool has_turned_ = false;  // a host, since the latest drain began
  bool stopped_ = false;
};

}  // namespace orrery
