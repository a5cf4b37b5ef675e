#include "run/run.h"

#include <algorithm>
#include <memory>
#include <new>
#include <set>
#include <span>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/log_holds.h"
#include "engine/faults/fault_schedule.h"
#include "engine/platform.h"
#include "engine/simgrid_module.h"
#include "engine/world.h"
#include "parts/deployment/deployment_settings.h"
#include "parts/metrics/operation_metrics.h"
#include "patterns/registry.h"
#include "run/bottleneck.h"
#include "run/breaker_log.h"
#include "run/data_verdict.h"
#include "run/expectations.h"
#include "run/finding_pipeline.h"
#include "run/fingerprint.h"
#include "run/harm_watch.h"
#include "run/idle_faults.h"
#include "run/invariants.h"
#include "run/ledger/ledger.h"
#include "run/measure_queries.h"
#include "run/metrics.h"
#include "run/monitor.h"
#include "run/phases.h"
#include "run/programs.h"
#include "run/story.h"
#include "run/summary_queries.h"
#include "run/supervisor/control_plane.h"
#include "run/unmodelled_watch.h"
#include "scenario/expectations/read_expectations.h"
#include "scenario/faults/fault_plan.h"

namespace orrery {

namespace {

const Group& group_named(const Scenario& scenario, const std::string& name) {
  const auto group = std::find_if(scenario.groups.begin(), scenario.groups.end(),
                                  [&](const Group& candidate) { return candidate.name == name; });
  ORRERY_CHECK(group != scenario.groups.end(), "every node to be of a group of the scenario");
  return *group;
}

// The host of each node. Those that the scenario leaves open take the hosts of the platform file in turn.
tl::expected<std::vector<std::string>, std::string> hosts_of(const Scenario& scenario) {
  std::vector<std::string> hosts;
  std::vector<std::string> offered;
  std::size_t next = 0, spare = 0;  // spares must not move the groups that follow
  for (const Scenario::Placement& placement : scenario.placements) {
    hosts.push_back(placement.host);
    if (!placement.host.empty() || placement.beside) continue;
    if (offered.empty()) {
      auto probed = Platform::probe(scenario.platform);
      if (!probed) return tl::unexpected(probed.error());
      offered = *std::move(probed);
    }
    hosts.back() = offered[(placement.is_spare ? spare++ : next++) % offered.size()];
    if (!placement.is_spare) spare = next;
  }
  for (std::size_t i = 0; i < hosts.size(); ++i)
    if (const auto beside = scenario.placements[i].beside) hosts[i] = hosts[*beside];
  return hosts;
}

// "factor 50". The names of a few options do not read well before their values.
std::string option_text(std::string_view option, const std::string& value) {
  if (option == "what") return value + " only";
  if (option == "how") return "by " + value;
  if (option == "ppm") return value + " ppm";
  if (option == "disk" && value == "lose") return "disk lost";
  if (option == "disk" && value == "synced") return "unsynced writes lost";
  return fmt::format("{} {}", option, value);
}

// What the story says of a fault beside whom it hit: the link, and every option that is not at its default.
RunInfo::FaultInfo info_of(const Fault& fault) {
  RunInfo::FaultInfo info;
  info.id = fault.id;
  if (const auto* selector = std::get_if<Selector>(&fault.target)) info.target = selector->text();
  if (const auto* link = std::get_if<LinkSelector>(&fault.target)) info.link = link->text();
  for (const Parameter& option : fault.options.declared()) {
    if (!fault.options.has(option.path) || fault.options.text(option.path) == option.default_text) continue;
    info.options +=
        (info.options.empty() ? "" : ", ") + option_text(option.path, in_prose(fault.options.text(option.path)));
  }
  for (const ConfigurationChange& change : fault.set)
    info.options += fmt::format("{}{} {}", info.options.empty() ? "" : ", ", change.path, in_prose(change.text));
  return info;
}

WorldConfig world_config(const Scenario& scenario, const RunRequest& request, std::span<const Fault> faults,
                         const std::vector<std::string>& hosts, Monitor& monitor, const ProgramHosts& programs,
                         const std::unique_ptr<supervisor::ControlPlane>& plane) {
  WorldConfig config;
  config.seed = request.seed;
  config.run_for = scenario.run_for;
  if (request.until) config.run_for = std::min(config.run_for, request.until->since_start());
  config.platform = scenario.platform;
  config.stream = scenario.stream;
  config.flow_messages = scenario.flow_messages;
  for (const Fault& fault : faults) config.faults.push_back(info_of(fault));
  for (const Scenario::Placement& placement : scenario.placements) {
    const Group& group = group_named(scenario, placement.group);
    NodeConfig& node = config.nodes.emplace_back();
    node.name = placement.node;
    node.group = placement.group;
    node.kind = group.kind->name;
    node.host = hosts[config.nodes.size() - 1];
    node.has_service_time = group.kind->uses.service_time;
    if (group.values.has("cold_start")) {
      node.cold_factor = group.values.number("cold_start.factor");
      node.cold_for = group.values.duration("cold_start.for");
    }
    const NodeId id{static_cast<std::uint32_t>(config.nodes.size() - 1)};
    node.make = [&group, &plane, id, guards = monitor.guards_of(group.name), program = programs.of(group.name)] {
      const supervisor::Deployment* deployment = plane ? plane->supervisor().find(group.name) : nullptr;
      const ParameterValues& values = deployment != nullptr ? deployment->values(id) : group.values;
      std::unique_ptr<Node> made = program != nullptr ? program->make_node() : group.kind->make(values);
      if (guards != nullptr) dynamic_cast<MetricGuardUser&>(*made).use_guards(*guards);
      return made;
    };
    if (group.kind->parameters->find("disk.sync") != nullptr) node.disk_sync = group.values.distribution("disk.sync");
    if (group.values.has("reset_after")) node.reset_after = group.values.duration("reset_after");
    if (group.values.has("peer_reset_after")) node.peer_reset_after = group.values.duration("peer_reset_after");
    node.has_fsync = !group.values.has("disk.fsync") || group.values.boolean("disk.fsync");
  }
  return config;
}

void limit_connections(const Scenario& scenario, World& world) {
  for (const Group& group : scenario.groups) {
    if (!group.values.has("max_connections")) continue;
    for (const NodeId node : spec_of(group.values).nodes)
      world.limit_connections(node, group.values.integer("max_connections"));
  }
}

// Conditions that hold from the start draw from streams of their own, as a fault of that name would.
void add_standing_conditions(const Scenario& scenario, World& world) {
  for (std::size_t i = 0; i < scenario.conditions.size(); ++i) {
    const StandingCondition& standing = scenario.conditions[i];
    const std::string owner = fmt::format("network.conditions.{}", i + 1);
    RandomStream random(world.seed(), owner, "target");
    const std::vector<NodeId> from = resolve(standing.link.from, world, random);
    const std::vector<NodeId> to = resolve(standing.link.to, world, random);
    world.add_condition(owner, from, to, standing.link.directed(standing.condition, false));
    if (standing.link.both_ways) world.add_condition(owner, to, from, standing.link.directed(standing.condition, true));
  }
}

// What the user got wrong, with the scenario file as its place.
std::string error_in(const Scenario& scenario, std::string text, std::string note = {}, Place place = {}) {
  Reporter reporter;
  reporter.add_source(scenario.path, scenario.source);
  reporter.error(place, std::move(text), std::move(note));
  return reporter.errors().str();
}

Place place_of_network(const Scenario& scenario) { return {0, scenario.network_line, scenario.network_column}; }

// Of the group that the node is in; of no node what joins them.
Place place_of(const Scenario& scenario, NodeId node) {
  if (node == kNoNode) return place_of_network(scenario);
  const Group& group = group_named(scenario, scenario.placements[index(node)].group);
  return {0, group.line, group.column};
}

std::string errors_of(const FaultInjector& injector, const Scenario& scenario) {
  std::string errors;
  for (std::size_t i = 0; i < injector.errors().size(); ++i) {
    const Fault& fault = *injector.missed()[i].fault;
    if (is_admin_command(*fault.verb)) continue;
    errors += error_in(scenario, injector.errors()[i], "with 'optional: true' a fault is allowed to match no node",
                       {0, fault.line, fault.column});
  }
  return errors;
}

// It must be scheduled before the faults, so that it comes first at their instant.
void await_last_fault(const Scenario& scenario, const RunRequest& request, FaultPlan& plan, World& world,
                      std::string& error) {
  ORRERY_CHECK(!scenario.faults.empty() && !request.tells_story, "a last fault, which no story has yet described");
  const std::size_t last = scenario.faults.size() - 1;
  dynamic_cast<LogHolds&>(world).expect_everywhere(LogHolds::kAnyHazard);
  world.schedule(plan.times.of(last).strike, [&, last] {
    error = request.before_last_fault();
    if (!error.empty()) return world.stop();
    ORRERY_CHECK(scenario.faults.at(last).id == plan.faults[last].id, "a fault that keeps its id");
    plan.faults[last] = scenario.faults[last];
  });
}

// Counts what passes.
class RecordCount final : public Sink {
 public:
  void on_batch(const RecordBatch& batch) override { count_ += batch.records.size(); }
  std::uint64_t count() const { return count_; }

 private:
  std::uint64_t count_ = 0;
};

// Ends the run at once if a metric names a link that the platform file lacks.
class LinkNameCheck final : public Sink {
 public:
  explicit LinkNameCheck(const Scenario& scenario) : scenario_(scenario) {}
  void on_batch(const RecordBatch&) override {}
  void on_start(const RunInfo& info) override {
    reporter_.add_source(scenario_.path, scenario_.source);
    std::vector<std::string> links(info.links->count());
    for (std::size_t link = 0; link < links.size(); ++link) links[link] = info.links->name(link);
    std::vector lists{&scenario_.expectations, &scenario_.result.figures};
    for (const RunMeasure& measure : scenario_.measures) lists.push_back(&measure.figures);
    for (const auto* figures : lists)
      for (const Expectation& figure : *figures)
        if (const auto place = figure.unchecked_link)
          check_link(reporter_, place->source == 0 ? *place : place_of_network(scenario_), figure.of->instance, links);
    if (reporter_.has_errors()) info.stop();
  }
  std::string errors() const { return reporter_.errors().str(); }

 private:
  const Scenario& scenario_;
  Reporter reporter_;
};

// Whether any fault of the nemesis has hit a node. A drawn fault misses if it aims at a leader and there is none.
class NemesisWatch final : public Sink {
 public:
  explicit NemesisWatch(std::span<const Fault> drawn) {
    for (const Fault& fault : drawn) ids_.insert(name_id(fault.id));
  }
  void on_batch(const RecordBatch& batch) override {
    if (has_struck_ || ids_.empty()) return;
    has_struck_ = std::ranges::any_of(batch.records, [&](const Record& record) {
      return record.kind == RecordKind::fault_began && ids_.contains(record.name);
    });
  }
  bool has_struck() const { return has_struck_; }

 private:
  std::set<NameId> ids_;
  bool has_struck_ = false;
};

// The verdict of a run without expectations gives the success rate and the unanswered requests, at every level of
// detail.
std::vector<SummaryQuery> summary_at(RunDetail detail, const Scenario& scenario) {
  const auto applies = [&](const Expectation& one) { return one.variant.empty() || one.variant == scenario.variant; };
  const bool has_expectations = std::ranges::any_of(scenario.expectations, applies);
  if (has_expectations && detail < RunDetail::findings) return {};
  std::vector<SummaryQuery> queries = summary_queries(scenario);
  for (SummaryQuery& one : queries)
    one.query.is_bounded = !has_expectations && one.query.metric->name == "success_rate";
  if (detail == RunDetail::all) return queries;
  std::erase_if(queries, [&](const SummaryQuery& one) {
    return detail == RunDetail::findings ? &family_of(*one.query.metric) != &operation_metrics : !one.query.is_bounded;
  });
  return queries;
}

Instant first_strike(const FaultPlan& plan) {
  Instant first = Instant::max();
  for (std::size_t i = 0; i < plan.faults.size(); ++i) first = std::min(first, plan.times.of(i).strike);
  return first;
}

// The sinks that judge a run, and what they found.
class Judgement {
 public:
  Judgement(const Scenario& scenario, const FaultPlan& plan, const Outline* outline, RunDetail detail)
      : scenario_(scenario),
        detail_(detail),
        expectations_(scenario, [&](const InstantExpression& expression) { return plan.times.resolve(expression); }),
        harms_(system_of(scenario.groups.empty() ? ParameterValues() : scenario.groups.front().values),
               expectations_.queries(), first_strike(plan)),
        measures_(scenario, plan.times),
        invariants_(scenario),
        summary_(summary_at(detail, scenario)),
        phases_(scenario, detail == RunDetail::all ? phases_of(scenario, plan.times) : std::vector<Phase>()),
        outline_(scenario, outline != nullptr && detail != RunDetail::verdict ? *outline : Outline(), plan.times),
        findings_(detail != RunDetail::verdict ? std::make_unique<FindingPipeline>(scenario) : nullptr),
        metrics_(scenario.placements.size(), all_queries()),
        story_(Weight::story, [this](const StoryLine& line) { keep(line); }) {
    if (detail < RunDetail::findings) story_.tell_only_warnings();
  }

  void attach(World& world, const RunRequest& request) {
    world.add_sink(metrics_);
    if (detail_ != RunDetail::verdict) world.add_sink(links_);
    world.add_sink(expectations_);
    if (request.story != nullptr && detail_ >= RunDetail::findings)
      request.story->add_listener([this](const StoryLine& line) { keep(line); });
    else if (request.tells_story)
      world.add_sink(story_);
    world.add_sink(invariants_);
    if (detail_ == RunDetail::all) world.add_sink(breakers_);
    if (findings_)
      for (Sink* sink : findings_->sinks()) world.add_sink(*sink);
  }

  const Invariants& invariants() const { return invariants_; }

  void report(RunResult& result, const std::map<NodeId, std::int64_t>& declined) {
    metrics_.read(result.data);
    const std::vector<MetricBound> bounds = expectations_.bounds(metrics_, 0);
    const std::size_t of_harms = expectations_.queries().size() + measures_.queries().size();
    const HarmWatch::Answers answers{metrics_, of_harms, bounds};
    result.harms = harms_.harms(answers, declined, result.end.since_start());
    const auto invariants = add_findings(scenario_, invariants_, harms_.allowing_bounds(answers), result);
    result.expectations = expectations_.findings(metrics_, 0, invariants);
    result.compared = expectations_.compared(metrics_, 0);
    const std::size_t of_summary = of_harms + harms_.queries().size();
    result.metrics = summary_findings(summary_, metrics_, of_summary);
    for (const DataAccount& account : result.data.accounts) {
      const auto count = [&](std::string_view metric) { return result.data.count(metric, {account.group}); };
      if (account.acknowledged + count("data_lost") == 0) continue;
      for (const std::string_view metric : {"data_acknowledged", "data_lost"})
        result.metrics.push_back({std::string(metric), {}, account.group, static_cast<double>(count(metric))});
      if (account.compared > 0)
        result.metrics.push_back({"data_differing", {}, account.group, static_cast<double>(account.differing())});
    }
    const std::size_t of_phases = of_summary + summary_.size();
    result.phases = phases_.findings(metrics_, of_phases, result.end);
    outline_.report(result, metrics_, of_phases + phases_.queries().size());
    if (detail_ != RunDetail::verdict)
      result.load =
          load_finding(scenario_, metrics_, of_phases + phases_.queries().size() + outline_.queries().size(), links_);
    result.breakers = breakers_.findings();
    result.story = std::move(lines_);
  }

  // Once the rest of the result is complete.
  void report_findings(RunResult& result, const ledger::LossTimes& losses) {
    result.measures = measures_.findings(result, metrics_, expectations_.queries().size());
    if (!findings_) return;
    result.findings = findings_->finish(result, losses, metrics_, all_queries().size() - findings_->queries().size());
  }

 private:
  void keep(const StoryLine& line) {
    if (lines_.size() < (line.is_warning ? 2 * kStoryLimit : kStoryLimit)) lines_.push_back(line);
    if (lines_.size() == kStoryLimit) story_.tell_only_warnings();
  }

  std::vector<MetricQuery> all_queries() const {
    std::vector<MetricQuery> queries = expectations_.queries();
    queries.insert(queries.end(), measures_.queries().begin(), measures_.queries().end());
    queries.insert(queries.end(), harms_.queries().begin(), harms_.queries().end());
    for (const SummaryQuery& asked : summary_) queries.push_back(asked.query);
    queries.insert(queries.end(), phases_.queries().begin(), phases_.queries().end());
    queries.insert(queries.end(), outline_.queries().begin(), outline_.queries().end());
    if (detail_ == RunDetail::verdict) return queries;
    for (MetricQuery& query : load_queries(scenario_)) queries.push_back(std::move(query));
    queries.insert(queries.end(), findings_->queries().begin(), findings_->queries().end());
    return queries;
  }

  const Scenario& scenario_;
  const RunDetail detail_;
  Expectations expectations_;
  HarmWatch harms_;
  MeasureQueries measures_;
  Invariants invariants_;
  std::vector<SummaryQuery> summary_;
  PhaseQueries phases_;
  OutlineQueries outline_;
  BreakerLog breakers_;
  LinkWatch links_{scenario_.warm_up};
  std::unique_ptr<FindingPipeline> findings_;
  Metrics metrics_;
  std::vector<StoryLine> lines_;
  Story story_;
};

}  // namespace

std::string find_platform_error(const Scenario& scenario) {
  if (scenario.platform.file.empty()) return {};
  const auto offered = Platform::probe(scenario.platform);
  if (!offered) return error_in(scenario, offered.error(), {}, place_of_network(scenario));
  const std::vector<std::string_view> hosts(offered->begin(), offered->end());
  const std::set<std::string_view> known(hosts.begin(), hosts.end());
  for (const Scenario::Placement& placement : scenario.placements) {
    if (placement.host.empty() || known.contains(placement.host)) continue;
    const Group& group = group_named(scenario, placement.group);
    if (std::ranges::count(simgrid_module()->idle_hosts(scenario.platform.file), placement.host) > 0)
      return error_in(
          scenario, fmt::format("node '{}' is placed on host '{}', whose speed is 0", placement.node, placement.host),
          "choose another host, or give it a speed in the platform file", {0, group.on_line, group.on_column});
    return error_in(scenario,
                    fmt::format("node '{}' is placed on host '{}', which the platform does not have; its hosts are: {}",
                                placement.node, placement.host, one_of(hosts)),
                    did_you_mean(placement.host, hosts), {0, group.on_line, group.on_column});
  }
  return {};
}

tl::expected<RunResult, std::string> run_scenario(const Scenario& scenario, const RunRequest& request) try {
  auto plan = plan_faults(scenario, request.seed, request.until.value_or(Instant::max()));
  if (!plan) return tl::unexpected(error_in(scenario, plan.error()));
  const bool names_hosts = std::any_of(scenario.placements.begin(), scenario.placements.end(),
                                       [](const Scenario::Placement& placement) { return !placement.host.empty(); });
  if (names_hosts)
    if (std::string error = find_platform_error(scenario); !error.empty()) return tl::unexpected(std::move(error));
  const auto hosts = hosts_of(scenario);
  if (!hosts) return tl::unexpected(error_in(scenario, hosts.error(), {}, place_of_network(scenario)));
  const ParameterValues no_values;
  const SystemGraph& system = system_of(scenario.groups.empty() ? no_values : scenario.groups.front().values);
  Monitor monitor(system);
  if (std::string error = request.starts_programs ? unbound_group_error(scenario) : ""; !error.empty())
    return tl::unexpected(std::move(error));
  const ProgramHosts programs = request.starts_programs ? ProgramHosts(scenario) : ProgramHosts();
  std::unique_ptr<supervisor::ControlPlane> plane;
  auto created = World::create(world_config(scenario, request, plan->faults, *hosts, monitor, programs, plane));
  if (!created) return tl::unexpected(error_in(scenario, created.error(), {}, place_of_network(scenario)));
  World& world = **created;
  programs.attach(world);

  Fingerprint fingerprint;
  RecordCount records;
  world.add_sink(fingerprint);
  world.add_sink(records);
  NemesisWatch nemesis(std::span(plan->faults).subspan(scenario.faults.size()));
  if (scenario.nemesis) world.add_sink(nemesis);
  UnmodelledWatch unmodelled(scenario, system);
  if (!scenario.caveats.empty()) world.add_sink(unmodelled);
  LinkNameCheck link_names(scenario);
  if (!scenario.platform.file.empty()) world.add_sink(link_names);
  if (!monitor.is_empty()) world.add_sink(monitor);
  std::unique_ptr<Judgement> judgement;
  if (request.measures) {
    judgement = std::make_unique<Judgement>(scenario, *plan, request.outline, request.detail);
    judgement->attach(world, request);
    for (Sink* sink : request.sinks)
      if (auto* reader = dynamic_cast<InvariantReader*>(sink)) reader->read(judgement->invariants());
  }
  std::optional<ledger::Ledger> ledger;
  if (request.measures || request.keeps_ledger) ledger.emplace(system, world);
  for (Sink* sink : request.sinks) world.add_sink(*sink);

  add_standing_conditions(scenario, world);
  limit_connections(scenario, world);
  if (std::ranges::any_of(scenario.groups, deployment::is_supervised, &Group::values))
    plane = std::make_unique<supervisor::ControlPlane>(scenario, system, world);
  std::string last_fault_error;
  if (request.before_last_fault) await_last_fault(scenario, request, *plan, world, last_fault_error);
  // What hit nothing is told at its place in the story. A run without one of its faults would prove too much, so it
  // ends; a rejected admin command is part of what happened.
  FaultInjector injector(world, plan->faults, plan->times, [&] {
    const auto& [fault, reason] = injector.missed().back();
    Description why;
    if (is_admin_command(*fault->verb)) why.add("reason", reason);
    world.record_fault(RecordKind::fault_began, Name(fault->id), fault->verb->name, {}, std::move(why));
    if (!is_admin_command(*fault->verb)) world.stop();
  });
  if (request.before_run) request.before_run(world, injector);
  const RunEnd end = world.run();
  if (!end.error.empty()) return tl::unexpected(error_in(scenario, end.error, {}, place_of(scenario, end.node)));
  if (std::string errors = last_fault_error + link_names.errors() + errors_of(injector, scenario); !errors.empty())
    return tl::unexpected(std::move(errors));

  RunResult result;
  result.scenario = scenario.name;
  result.title = scenario.title;
  result.variant = scenario.variant;
  result.seed = request.seed;
  result.overrides = scenario.overrides;
  result.end = end.when;
  result.planned_end = Instant::at(scenario.run_for);
  result.warm_up = scenario.warm_up;
  result.records = records.count();
  result.fingerprint = fingerprint.text();
  result.unmodelled = unmodelled.texts(result.end);
  for (std::string& caveat : world.caveats()) result.unmodelled.push_back(std::move(caveat));
  // The ledger's audit runs the nodes again, which must not count.
  for (std::size_t i = 0; i < plan->faults.size(); ++i)
    if (const std::optional<std::int64_t> met = injector.contacts(i))
      result.faults.push_back(
          {plan->faults[i].id, std::string(plan->faults[i].verb->name.text()), *met, i >= scenario.faults.size()});
  if (ledger) result.data = ledger->report();
  result.untested = untested_faults(scenario, result, nemesis.has_struck());
  if (judgement && ledger) judgement->report(result, ledger->declined());
  programs.report(result, request.replays_programs);
  if (judgement && ledger) judgement->report_findings(result, ledger->loss_times());
  return result;
} catch (const NameCollision& collision) {
  return tl::unexpected(error_in(scenario, collision.what()));
} catch (const std::bad_alloc&) {
  return tl::unexpected(error_in(
      scenario, fmt::format("there is not enough memory for this run of {} nodes", scenario.placements.size())));
}

}  // namespace orrery
