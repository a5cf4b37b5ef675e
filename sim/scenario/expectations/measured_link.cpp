#include "scenario/expectations/measured_link.h"

namespace orrery {

std::vector<std::string> link_names(const Scenario& scenario, std::string_view wanted) {
  std::vector<std::string> names;
  const auto add = [&](const std::string& from, const std::string& to, bool both_ways = true) {
    names.push_back(from + " -> " + to);
    if (both_ways) names.push_back(to + " -> " + from);
  };
  const auto nodes_in = [&](const Selector& side) {
    std::vector<std::string> nodes;
    for (const Selector* term : side.terms())
      for (const Scenario::Placement& one : scenario.placements)
        if (wanted.find(one.node) != wanted.npos && term->can_mean(one.node, one.group)) nodes.push_back(one.node);
    return nodes;
  };
  const auto add_limit = [&](const LinkSelector& link) {
    LinkCondition limit;
    limit.bandwidth = 1;
    if (link.has_whole_zone()) {
      names.push_back(link.directed(limit, false).shared_link);
      if (link.both_ways) names.push_back(link.directed(limit, true).shared_link);
      return;
    }
    for (const std::string& from : nodes_in(link.from))
      for (const std::string& to : nodes_in(link.to))
        if (from != to) add(from, to, link.both_ways);
  };
  for (const StandingCondition& standing : scenario.conditions)
    if (standing.condition.bandwidth) add_limit(standing.link);
  for (const Fault& fault : scenario.faults)
    if (fault.verb->name == Name("bandwidth")) add_limit(std::get<LinkSelector>(fault.target));
  for (const ZoneLinkSpec& link : scenario.platform.links) add(link.from, link.to);
  for (const HostSpec& host : scenario.platform.hosts) add(host.name, host.zone);
  return names;
}

}  // namespace orrery
