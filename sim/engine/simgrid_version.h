// What SimGrid 4 names or arranges otherwise than SimGrid 3.32, under one name each: the only file that depends on
// SimGrid's version. All else that sim/engine calls, both know.
#pragma once

#include <functional>
#include <simgrid/kernel/routing/NetZoneImpl.hpp>
#include <simgrid/s4u.hpp>
#include <string>

#include <simgrid/version.h>  // uses macros that the others define

// Where SimGrid's XML parser stands. Not in a public header. It has the first name since 3.34, and the second before.
[[gnu::weak]] int simgrid_parse_get_lineno();
[[gnu::weak]] int surf_parse_get_lineno();

namespace orrery::simgrid_version {

using simgrid::kernel::routing::NetPoint;
using simgrid::s4u::Disk;
using simgrid::s4u::Engine;
using simgrid::s4u::Host;
using simgrid::s4u::Link;
using simgrid::s4u::NetZone;
using simgrid::s4u::SplitDuplexLink;

inline int parser_line() {
  if (simgrid_parse_get_lineno != nullptr) return simgrid_parse_get_lineno();
  return surf_parse_get_lineno != nullptr ? surf_parse_get_lineno() : 0;
}

#if SIMGRID_VERSION_MAJOR >= 4

inline NetZone* root_zone(Engine& engine) { return engine.get_netzone_root(); }
inline NetZone* add_star_zone(NetZone& parent, const std::string& name) { return parent.add_netzone_star(name); }
inline NetPoint* add_router(NetZone& zone, const std::string& name) { return zone.add_router(name); }
inline Host* add_host(NetZone& zone, const std::string& name, double speed) { return zone.add_host(name, speed); }
inline Link* add_link(NetZone& zone, const std::string& name, double bandwidth) {
  return zone.add_link(name, bandwidth);
}
inline SplitDuplexLink* add_split_duplex_link(NetZone& zone, const std::string& name, double bandwidth) {
  return zone.add_split_duplex_link(name, bandwidth);
}
inline Disk* add_disk(Host& host, const std::string& name, double bandwidth) {
  return host.add_disk(name, bandwidth, bandwidth);
}
// A zone that a platform file puts in no other: SimGrid puts it in a root of its own.
inline bool is_outermost(const NetZone& zone) {
  const auto* parent = zone.get_impl()->get_parent();
  return parent != nullptr && parent->get_parent() == nullptr;
}

inline void on_host_state(const std::function<void(const Host&)>& call) { Host::on_onoff_cb(call); }
inline void add_actor(Engine& engine, const std::string& name, Host& host, const std::function<void()>& code) {
  engine.add_actor(name, &host, code);
}

#else

inline NetZone* root_zone(Engine&) { return simgrid::s4u::create_full_zone("orrery"); }
inline NetZone* add_star_zone(NetZone& parent, const std::string& name) {
  return simgrid::s4u::create_star_zone(name)->set_parent(&parent);
}
inline NetPoint* add_router(NetZone& zone, const std::string& name) { return zone.create_router(name); }
inline Host* add_host(NetZone& zone, const std::string& name, double speed) { return zone.create_host(name, speed); }
inline Link* add_link(NetZone& zone, const std::string& name, double bandwidth) {
  return zone.create_link(name, bandwidth);
}
inline SplitDuplexLink* add_split_duplex_link(NetZone& zone, const std::string& name, double bandwidth) {
  return zone.create_split_duplex_link(name, bandwidth);
}
inline Disk* add_disk(Host& host, const std::string& name, double bandwidth) {
  return host.create_disk(name, bandwidth, bandwidth);
}
inline bool is_outermost(const NetZone& zone) { return zone.get_impl()->get_parent() == nullptr; }

inline void on_host_state(const std::function<void(const Host&)>& call) { Host::on_state_change_cb(call); }
inline void add_actor(Engine&, const std::string& name, Host& host, const std::function<void()>& code) {
  simgrid::s4u::Actor::create(name, &host, code);
}

#endif

}  // namespace orrery::simgrid_version
