// The table of the patterns' diagrams.
#include <algorithm>

#include <fmt/format.h>

#include "run/run_file/closing.h"
#include "view/patterns/diagrams/recorded_diagram.h"

namespace orrery::picture {

namespace {

struct DiagramKind {
  std::string_view id, title;
  std::vector<diagrams::NamedDiagram> (*make)(const diagrams::DiagramInput& input);
  bool is_opt_in = false;  // the nodes show the same, so it is offered only if `show.picture` names it
};

constexpr DiagramKind kDiagramKinds[] = {
    {"strangler-fig", "Routes", diagrams::strangler_diagrams},
    {"cqrs", "Write and read sides", diagrams::cqrs_diagrams},
    {"sharding", "Shards", diagrams::sharding_diagrams},
    {"event-sourcing", "Event log", diagrams::event_sourcing_diagrams},
    {"publish-subscribe", "Topic", diagrams::publish_subscribe_diagrams},
    {"ambassador", "Sidecar", diagrams::ambassador_diagrams},
    {"circuit-breaker", "Breaker", diagrams::breaker_diagrams, true},
    {"leader-election", "Servers", diagrams::raft_diagrams, true},
};

}  // namespace

std::vector<Offered<DiagramSource>> diagrams_of(const run_file::RunFile& file) {
  const std::optional<Scenario> scenario = run_file::scenario_of(file);
  if (!scenario || scenario->groups.empty() || scenario->placements.size() != file.info().nodes.size()) return {};
  // The values of any group own the graph.
  const auto owner = std::make_shared<const ParameterValues>(scenario->groups.front().values);
  const diagrams::DiagramInput input{file, {owner, &system_of(*owner)}, scenario->run_for};

  std::vector<Offered<DiagramSource>> offered;
  for (const DiagramKind& kind : kDiagramKinds) {
    if (kind.is_opt_in && scenario->show.picture != kind.id) continue;
    std::vector<diagrams::NamedDiagram> made = kind.make(input);
    for (diagrams::NamedDiagram& one : made)
      offered.push_back({&one == made.data() ? std::string(kind.id) : fmt::format("{}:{}", kind.id, one.name),
                         made.size() == 1 ? std::string(kind.title) : fmt::format("{}: {}", kind.title, one.name),
                         std::move(one.source)});
  }
  // A run opens with its first diagram: that of the scenario's first pattern.
  if (const std::vector<std::string>& patterns = file.head().patterns; !patterns.empty())
    std::ranges::stable_partition(offered, [&](const auto& one) { return one.id.starts_with(patterns.front()); });
  return offered;
}

}  // namespace orrery::picture
