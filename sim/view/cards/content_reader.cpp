#include "view/cards/content_reader.h"

#include <algorithm>

#include "base/core/life_cycle.h"
#include "parts/protocol/service_events.h"
#include "patterns/registry.h"
#include "run/run_file/closing.h"
#include "view/cards/generic_content.h"
#include "view/claim/claim.h"
#include "view/deployments.h"
#include "view/record_feed.h"

namespace orrery::scene {

namespace {

bool has_workers(const GroupSpec& group) {
  return std::ranges::count(group.kind->fields, service::kBusyWorkers.id(), &Field::id) > 0;
}

std::vector<CardGroup> card_groups(const RunInfo& info, const SystemGraph* system) {
  std::vector<CardGroup> groups;
  for (std::uint32_t i = 0; i < info.nodes.size(); ++i) {
    const RunInfo::NodeInfo& node = info.nodes[i];
    if (groups.empty() || groups.back().name != node.group) {
      groups.push_back({node.group, find_node_kind(node.kind)});
      if (const GroupSpec* spec = system == nullptr ? nullptr : system->find(node.group)) {
        groups.back().workers = has_workers(*spec) ? spec->values.integer("workers") : 0;
        groups.back().has_resources = spec->values.has("deployment.resources");
      }
    }
    groups.back().nodes.push_back(NodeId{i});
  }
  return groups;
}

std::vector<Name> followed_events(const std::vector<CardGroup>& groups) {
  std::vector<Name> events{life_cycle::kLinkSaturated, life_cycle::kLinkRecovered};
  for (const CardGroup& group : groups) {
    if (group.kind == nullptr) continue;
    for (const CardPart& part : group.kind->card)
      if (part.type == CardPart::Type::tally) events.push_back(part.source);
  }
  return events;
}

std::map<NodeId, run_file::InstanceState> instances_at(const run_file::RunFile& file,
                                                       const std::vector<CardGroup>& groups, RecordId until) {
  std::map<NodeId, run_file::InstanceState> instances;
  for (const CardGroup& group : groups) {
    if (group.pod_leader == kNoNode) continue;
    for (const NodeId node : group.nodes)
      if (const auto instance = run_file::instance_at(file, node, until)) instances[node] = *instance;
  }
  return instances;
}

// Those in force. Nothing can recover from a fault that ends with the run, so the last frame still shows it.
std::vector<const view::FaultSpan*> shown_faults(const run_file::RunFile& file, const view::Marks& marks,
                                                 const run_file::Frame& frame) {
  std::vector<const view::FaultSpan*> faults = marks.inForce(frame.event);
  for (const view::FaultSpan& fault : marks.faults())
    if (fault.to == file.info().end && fault.from < file.info().end && fault.ended <= frame.event)
      faults.push_back(&fault);
  std::ranges::sort(faults, {}, &view::FaultSpan::began);
  return faults;
}

}  // namespace

struct ContentReader::Generic {
  std::vector<CardGroup> groups;
  ActivityReader activity;
  picture::RecordFeed feed;
  CardTallies tallies = {};
  LinkChanges links = {};
  std::vector<Flight> flights = {};
  std::string claimed = {};
};

ContentReader::ContentReader(const run_file::RunFile& file) : file_(file), marks_(file) { refresh(); }
ContentReader::~ContentReader() = default;

void ContentReader::read_system() {
  scenario_ = run_file::scenario_of(file_);
  if (scenario_ && (scenario_->groups.empty() || scenario_->placements.size() != file_.info().nodes.size()))
    scenario_.reset();
  const Scenario* known = scenario();
  const SystemGraph* system = known == nullptr ? nullptr : &system_of(known->groups[0].values);
  const std::vector<CardGroup> groups = card_groups(file_.info(), system);
  generic_ = std::make_unique<Generic>(Generic{groups, {file_, marks_, system}, {file_, followed_events(groups)}});
  if (known == nullptr) return;
  generic_->claimed = claimed_figure(*known).subject;
  contributors_ = pattern_contributors({file_, marks_, *known, *system, &generic_->activity});
}

void ContentReader::refresh() {
  marks_.readOn();
  // A file whose recording has only just begun has no nodes yet.
  if (!generic_ || generic_->groups.empty()) read_system();
  for (CardGroup& group : generic_->groups)
    if (run_file::is_supervised(file_, group.nodes[0]))
      group.pod_leader = pod_leader_of(file_, scenario(), group.nodes[0]);
  generic_->feed.read_all([&](const run_file::Event& event) {
    const Record& record = event.record;
    if (record.name == life_cycle::kLinkSaturated.id() || record.name == life_cycle::kLinkRecovered.id())
      generic_->links[std::string(file_.name(life_cycle::kLinkSaturated.of(record).link))].push_back(record);
    generic_->tallies[{record.node, record.name}].push_back(record.id);
  });
  for (const auto& contributor : contributors_) contributor->refresh();
}

Content ContentReader::at(const run_file::Frame& frame) {
  Content content{.nodes = std::vector<Card>(frame.state.nodes.size())};
  if (content.nodes.empty()) return content;
  if (frame.event > generic_->feed.position()) refresh();
  const CardInput input{file_,
                        frame,
                        generic_->groups,
                        generic_->activity.at(frame),
                        shown_faults(file_, marks_, frame),
                        generic_->claimed,
                        marks_.findings(),
                        scenario_ && has_own_claim(*scenario_),
                        instances_at(file_, generic_->groups, frame.event)};
  content.is_sparse = input.activity.is_sparse;
  add_faults(input, content);
  for (Condition& condition : content.conditions) condition.fact = Fact::fault;
  add_traffic(input, content);
  add_declared_cards(input, generic_->tallies, content);
  add_server_load(input, content);
  add_client_requests(input, generic_->activity, content);
  add_flights(input, scenario_ ? scenario_->show.hide : std::vector<std::string>(), generic_->flights, content);
  for (const auto& contributor : contributors_) contributor->add(frame, content);
  mark_harmed_paths(input, content);
  fill_empty_cards(input, content);
  add_resources(input, content);
  add_instances(input, content);
  mark_saturated_links(input, generic_->links, content);
  mark_faulty_nodes(input, content);
  add_steady_state(input, content);
  return content;
}

}  // namespace orrery::scene
