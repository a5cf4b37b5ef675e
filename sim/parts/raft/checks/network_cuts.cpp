#include "parts/raft/checks/network_cuts.h"

#include <algorithm>
#include <bit>

#include "engine/faults/fault.h"
#include "parts/kit/measure.h"

namespace orrery {

namespace {

constexpr std::size_t kCutServersMax = 63;

// Whether `size` of the candidates are all linked to each other. `links`: by server, the others that it reaches.
bool has_clique(const std::vector<std::uint64_t>& links, std::uint64_t candidates, int size) {
  if (size <= 0) return true;
  while (std::popcount(candidates) >= size) {
    const std::uint64_t reached = links[static_cast<std::size_t>(std::countr_zero(candidates))];
    candidates &= candidates - 1;
    if (has_clique(links, candidates & reached, size - 1)) return true;
    // A server that reaches all the others is in every largest clique.
    if ((candidates & ~reached) == 0) return false;
  }
  return false;
}

}  // namespace

void NetworkCuts::on_start(const RunInfo& info, const std::vector<NodeId>& servers) {
  if (servers.size() > kCutServersMax) return;
  nodes_ = info.nodes;
  servers_ = servers;
}

std::uint64_t NetworkCuts::mask_of(const std::vector<NodeId>& nodes) const {
  std::uint64_t mask = 0;
  for (std::size_t i = 0; i < servers_.size(); ++i)
    if (std::ranges::count(nodes, servers_[i]) > 0) mask |= std::uint64_t{1} << i;
  return mask;
}

// As strike_bridge divides the rest of the bridges' group.
NetworkCuts::Cut NetworkCuts::bridged(const std::vector<NodeId>& bridges) const {
  std::vector<NodeId> others;
  for (std::uint32_t i = 0; i < nodes_.size(); ++i)
    if (nodes_[i].group == nodes_[index(bridges.front())].group && std::ranges::count(bridges, NodeId{i}) == 0)
      others.push_back(NodeId{i});
  const auto middle = others.begin() + (std::ssize(others) + 1) / 2;
  return {mask_of({others.begin(), middle}), mask_of({middle, others.end()})};
}

void NetworkCuts::follow(const Record& fault, const RecordBatch& batch) {
  const NameId verb = fault.as<records::Fault>().verb;
  const auto described = std::ranges::find(batch.descriptions, fault.id, &RecordBatch::Described::record);
  if (servers_.empty() || described == batch.descriptions.end()) return;
  const FaultVictims victims = victims_of(described->description, nodes_);
  Cut cut;
  if (verb == Name("partition").id())
    cut = {mask_of(victims.from), mask_of(victims.to)};
  else if (verb == kIsolateVerb.id())
    cut = {mask_of(victims.nodes), mask_of(servers_)};
  else if (verb == Name("bridge").id() && !victims.nodes.empty())
    cut = bridged(victims.nodes);
  else
    return;
  if (fault.kind == RecordKind::fault_began) {
    cuts_.emplace(fault.name, cut);
    return;
  }
  const auto [first, last] = cuts_.equal_range(fault.name);
  const auto ended = std::find_if(first, last, [&](const auto& known) { return known.second == cut; });
  if (ended != last) cuts_.erase(ended);
}

std::uint64_t NetworkCuts::in_connected_set(std::uint64_t candidates, int size) const {
  std::vector<std::uint64_t> links(servers_.size());
  for (std::size_t i = 0; i < links.size(); ++i) {
    const std::uint64_t self = std::uint64_t{1} << i;
    links[i] = candidates & ~self;
    for (const auto& [name, cut] : cuts_) {
      if ((cut.one_side & self) != 0) links[i] &= ~cut.other_side;
      if ((cut.other_side & self) != 0) links[i] &= ~cut.one_side;
    }
  }
  std::uint64_t connected = 0;
  for (std::size_t i = 0; i < links.size(); ++i)
    if ((candidates >> i & 1) != 0 && has_clique(links, links[i], size - 1)) connected |= std::uint64_t{1} << i;
  return connected;
}

}  // namespace orrery
