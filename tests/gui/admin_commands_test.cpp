#include "view/actions/admin_commands.h"

#include <algorithm>
#include <set>

#include <QDir>
#include <QFile>

#include <catch2/catch.hpp>

#include "engine/faults/command_offers.h"
#include "gui/run_files.h"
#include "patterns/registry.h"
#include "run/run_file/closing.h"
#include "support/golden_text.h"

namespace orrery::gui {
namespace {

using namespace literals;

// A run, paused at one moment.
struct OperatedRun {
  OperatedRun(const std::string& scenarioName, Duration at, const std::vector<std::string>& overrides = {},
              std::vector<std::string> options = {})
      : name(scenarioName),
        run(name, optionsOf(overrides, std::move(options))),
        session(run.session()),
        marks(session->file()),
        scenario(run_file::scenario_of(session->file()).value_or(Scenario())) {
    session->seek(Instant::at(at));
  }
  static std::vector<std::string> optionsOf(const std::vector<std::string>& overrides,
                                            std::vector<std::string> options) {
    for (const std::string& one : overrides) options.insert(options.end(), {"--set", one});
    return options;
  }
  view::RunMoment moment() const { return {scenario, session->file(), session->frame(), marks}; }
  NodeId node(std::string_view text) const { return session->file().find_node(text).value_or(kNoNode); }
  std::vector<std::string> labels(const picture::Subject& subject) const {
    std::vector<std::string> all;
    for (const view::AdminCommand& command : view::commandsFor(moment(), subject)) all.push_back(command.label);
    return all;
  }
  view::AdminCommand command(const picture::Subject& subject, const std::string& label) const {
    REQUIRE_THAT(labels(subject), Catch::Matchers::VectorContains(label));
    const auto all = view::commandsFor(moment(), subject);
    return *std::ranges::find(all, label, &view::AdminCommand::label);
  }
  std::vector<std::string> overrides(const view::AdminCommand& one) const {
    return view::overridesWith(session->file(), one.settings, one.faults, session->time());
  }
  std::int64_t field(std::string_view nodeName, Name which) const {
    const run_file::ShownField* shown = session->frame().state.nodes[index(node(nodeName))].field(which.id());
    return shown != nullptr ? shown->value : -1;
  }

  std::string name;
  test::MadeRun run;
  std::unique_ptr<RunSession> session;
  view::Marks marks;
  Scenario scenario;
};

constexpr const char* kOperatedSystem = R"(orrery: 1
title: Operated
run_for: 12s
system:
  user: { kind: client, arrivals: constant rate=2/s, mix: { get: 50%, put: 50% }, calls: { router: { timeout: 1s, breaker: {} } } }
  router: { kind: shard-router, directory: map, calls: { shard: { timeout: 1s } } }
  shard: { kind: shard, count: 2, directory: map, delete_after: 1s }
  map: { kind: shard-directory, shards: shard, chunks: 12, items: 12 }
faults:
  - { id: break-1, every: 4s, for: 3s, delay: user <-> router, by: 10ms }
)";

struct OperatedFile {
  explicit OperatedFile(const std::string& text = kOperatedSystem) {
    QFile file(folder.filePath("operated.yaml"));
    REQUIRE(file.open(QIODevice::WriteOnly));
    file.write(text.c_str());
  }
  std::string path() const { return folder.filePath("operated.yaml").toStdString(); }
  QTemporaryDir folder;
};

TEST_CASE("every admin command declares how the window offers it") {
  for (const FaultVerb& verb : fault_verbs()) {
    INFO(verb.name.text());
    REQUIRE((verb.offers != nullptr) == is_admin_command(verb));
    if (verb.offers == nullptr) continue;
    CHECK_FALSE(verb.offers->all().empty());
    for (const CommandOffer& offer : verb.offers->all()) {
      CHECK_FALSE(offer.label.empty());
      for (const std::string_view option : {offer.option, offer.row_option})
        CHECK((option.empty() || verb.options->find(option) != nullptr));
    }
  }
}

TEST_CASE("a shard is added where no spare exists, and can then be drained") {
  const OperatedFile file;
  const OperatedRun before(file.path(), 1_s);
  const OperatedRun after(file.path(), 6_s,
                          before.overrides(before.command({.node = before.node("router-1")}, "Add a shard")));
  CHECK(after.field("shard-3", Name("share")) > 0);
  const OperatedRun drained(file.path(), 12_s,
                            after.overrides(after.command({.node = after.node("shard-3")}, "Drain shard-3")));
  CHECK(drained.field("shard-3", Name("share")) == 0);
  CHECK_THAT(drained.labels({.node = drained.node("shard-3")}),
             Catch::Matchers::VectorContains<std::string>("Add shard-3 to the cluster") &&
                 !Catch::Matchers::VectorContains<std::string>("Drain shard-3"));
  CHECK(drained.command({.name = "shard"}, "Add a shard").settings.empty());
}

TEST_CASE("a chunk moves to any shard but its owner, and missing options are asked for") {
  const OperatedFile file;
  const OperatedRun run(file.path(), 1_s);
  const picture::Subject chunk{"chunk", "7", run.node("shard-1")};
  CHECK(run.command(chunk, "Move this chunk to shard-2").faults ==
        std::vector<std::string>{"move-range: shard-2, key: 7"});
  CHECK_THAT(run.labels(chunk), !Catch::Matchers::VectorContains<std::string>("Move this chunk to shard-1"));
  const view::AdminCommand move = run.command({.node = run.node("shard-1")}, "Move a chunk to shard-1");
  REQUIRE(move.asks.size() == 2);  // key and force_jumbo
  CHECK_THAT(view::errorOfOverrides(run.session->file(), run.overrides(move.answered({{"key", "first"}}))),
             Catch::Contains("key"));
  CHECK(view::errorOfOverrides(run.session->file(), run.overrides(move.answered({{"key", "3"}}))) == "");
  const view::AdminCommand configure = run.command({.name = "user"}, "Reconfigure the calls from user to router");
  CHECK(view::errorOfOverrides(run.session->file(),
                               run.overrides(configure.answered({{"calls.router.timeout", "2s"}}))) == "");
}

TEST_CASE("one strike of a repeated fault on a link is ended") {
  const OperatedFile file;
  const OperatedRun before(file.path(), 5_s);
  CHECK(view::commandsToEndFaults(before.moment(), {before.node("shard-1")}).empty());
  const auto endings = view::commandsToEndFaults(before.moment(), {before.node("user-1"), before.node("router-1")});
  REQUIRE(endings.size() == 1);
  const OperatedRun after(file.path(), 6_s, before.overrides(endings.front()));
  CHECK(view::commandsToEndFaults(after.moment(), {}).empty());
  after.session->seek(Instant::at(9_s));
  CHECK(view::commandsToEndFaults(after.moment(), {}).size() == 1);
}

TEST_CASE("a route advances through the steps of its plan, by commands to the controller") {
  const OperatedRun run("strangler-fig/first-migration", 2_s);
  const picture::Subject route{"route", "checkout"};
  const view::AdminCommand first = run.command(route, "Advance checkout one step");
  CHECK(first.faults.front() == "set-route: migration, route: checkout, state: shadow");
  const OperatedRun next(run.name, 3_s, run.overrides(first));
  CHECK_THAT(next.command(route, first.label).faults.front(), Catch::Matchers::EndsWith("state: canary, share: 50%"));
  CHECK_THAT(run.labels({.node = run.node("facade-1")}),
             Catch::Matchers::VectorContains<std::string>("Roll back catalog"));
  CHECK_THAT(run.labels(route), !Catch::Matchers::VectorContains<std::string>("Roll back catalog"));
}

TEST_CASE("a consumer is added to its group, and a projection is rebuilt") {
  const OperatedRun topic("publish-subscribe/first-fan-out", 2_s);
  const OperatedRun joined(topic.name, 3_s,
                           topic.overrides(topic.command({"consumer-group", "billing"}, "Add a consumer to billing")));
  REQUIRE(joined.node("billing-2") != kNoNode);
  CHECK(joined.session->frame().state.nodes[index(joined.node("billing-2"))].since == Instant::at(2_s));
  const OperatedRun cqrs("cqrs/first-stale-read", 2_s);
  CHECK(cqrs.command({"projection", "read-model"}, "Rebuild the projection of read-model-1").faults.front() ==
        "rebuild: read-model-1");
}

// tests/apps/cli/systems has a receiver for every command.
TEST_CASE("every admin command is offered on some group, and is valid as offered") {
  std::string text = "orrery: 1\ntitle: All\nrun_for: 2s\nnetwork: { preset: lan }\nsystem:\n";
  const QDir systems(QString::fromStdString(ORRERY_SOURCE_DIR "/tests/apps/cli/systems"));
  for (const QFileInfo& file : systems.entryInfoList(QDir::Files, QDir::Name))
    text += test::file_text(file.filePath().toStdString());
  text +=
      "  secure: { kind: ambassador, tls: { mode: mutual }, certificate: {}, calls: { service: { timeout: 1s } } }\n";
  const OperatedFile file(text + "  mine: { kind: program }\n");
  const OperatedRun run(file.path(), 1500_ms, {},
                        {"--node=mine=" + ORRERY_SOURCE_DIR "/tests/run/composition/relay.py"});
  std::set<std::string> offered;
  for (const Group& group : run.scenario.groups)
    for (const view::AdminCommand& command : view::commandsFor(run.moment(), {.name = group.name})) {
      const std::string& fault = command.faults.back();
      INFO(fault);
      if (offered.insert(fault.substr(0, fault.find(':'))).second && command.asks.empty())
        CHECK(view::errorOfOverrides(run.session->file(), run.overrides(command)) == "");
    }
  for (const FaultVerb& verb : fault_verbs()) {
    INFO(verb.name.text());
    CHECK((!is_admin_command(verb) || offered.contains(std::string(verb.name.text()))));
  }
}

}  // namespace
}  // namespace orrery::gui
