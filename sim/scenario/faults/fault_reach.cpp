#include "scenario/faults/fault_reach.h"

#include <string_view>

#include "parts/deployment/deployment_settings.h"

namespace orrery {

namespace {

bool has_setting(const Group& group, std::string_view path) {
  return group.kind->parameters->find(path) != nullptr && group.values.has(path);
}

bool is_set_to(const Group& group, std::string_view path, std::string_view text) {
  return group.kind->parameters->find(path) != nullptr && group.values.text(path) == text;
}

// A change feed and its readers use the wall clock only to time gaps.
bool reads_wall_clock(const Group& group) {
  if (is_set_to(group, "election.clock", "wall") || has_setting(group, "offsets_retention")) return true;
  return group.kind->uses.wall_clock && !is_set_to(group, "feed.numbers", "at-commit") &&
         !is_set_to(group, "projection.gap_clock", "reader");
}

// A primary and its standbys exchange their status in datagrams, and a snapshot travels outside the stream.
bool sends_datagrams(const Group& group) {
  const bool has_standbys = group.count > 1 && replication_of(*group.kind) == StoreRole::Replication::primary;
  const bool has_snapshots = has_setting(group, "snapshot_after") && !is_set_to(group, "snapshot_after", "0");
  return has_standbys || has_snapshots || is_set_to(group, "transport", "datagram");
}

std::string why_disk_unaffected(const Group& group) {
  if (!group.kind->uses.disk) return "does not use its disk";
  if (is_set_to(group, "persistence", "false")) return "uses its disk only with persistence: true";
  return is_without_data(*group.kind, group.values) ? "has no data, and so does not use its disk" : "";
}

std::string why_not_slowed(const ParameterValues& options, const Group& group) {
  const std::string& what = options.word("what");
  if (what == "disk") return why_disk_unaffected(group);
  if (what == "cpu") {
    if (group.kind->uses.service_time && deployment::is_supervised(group.values)) return "";
    const bool computes = has_setting(group, "work") && !is_set_to(group, "work", "0");
    return computes ? "" : "runs no computation on its host's CPU; 'what: service' slows its request processing";
  }
  const bool speeds_up = what == "service" && options.number("factor") < 1;
  return speeds_up && !group.kind->uses.service_time ? "has no processing time that a factor below 1 could shorten"
                                                     : "";
}

}  // namespace

bool uses_disk(const Group& group) { return why_disk_unaffected(group).empty(); }

std::string why_unaffected(const Fault& fault, const Group& group) {
  const Name verb = fault.verb->name;
  if (verb == Name("slow")) return why_not_slowed(fault.options, group);
  if (verb == Name("stall")) return why_disk_unaffected(group);
  if (fault.verb->needs_load)
    return has_setting(group, "arrivals") ? "" : "has no 'arrivals' that a surge could multiply";
  if (verb == Name("skew"))
    return reads_wall_clock(group) ? "" : "does not read its wall clock; 'drift' changes the clock of its timers";
  // Without settings and calls there is no duration to wait for.
  if (verb == kDriftVerb) return group.kind->parameters->empty() && !group.kind->caller ? "sets no timers" : "";
  if (verb == Name("duplicate") || verb == Name("reorder"))
    return sends_datagrams(group) ? "" : "sends over TCP-like streams, which deliver each message once and in order";
  return {};
}

}  // namespace orrery
