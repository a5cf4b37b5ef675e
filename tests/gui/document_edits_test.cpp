// The edits of the stage and the timeline, on shipped scenarios and on random systems. The loader and real runs judge
// their results.
#include <algorithm>
#include <random>

#include <fmt/format.h>
#include <QTemporaryDir>

#include <catch2/catch.hpp>

#include "gui/run_files.h"
#include "models/qt_text.h"
#include "models/save_file.h"
#include "models/templates.h"
#include "models/timeline_edits.h"
#include "models/variant_edit.h"
#include "models/variations.h"
#include "patterns/registry.h"
#include "scenario/editing/knob_values.h"
#include "scenario/library.h"
#include "scenario/reference/starters.h"
#include "study/builder/placements.h"
#include "study/builder/references.h"
#include "study/experiment/planning/plan.h"
#include "study/moves/catalogue.h"
#include "support/suite.h"
#include "view/actions/branch_scenario.h"
#include "view/actions/card_places.h"
#include "view/marks.h"

namespace orrery::gui {
namespace {

using namespace literals;

builder::SystemBuilder shippedSystem(std::string_view name) { return {read_scenario_text(name).value(), {}}; }
builder::SystemBuilder emptySystem() { return {scenario_text_as(emptyTemplate().text.toStdString(), "mine.yaml"), {}}; }

builder::SystemBuilder after(const builder::SystemBuilder& system, const EditedText& edited) {
  if (!edited) FAIL(edited.error() << "\n" << system.text());
  return system.with(*edited);
}

std::unique_ptr<test::MadeRun> runOfText(const std::string& text, const std::string& variant = {}) {
  const QTemporaryDir folder;
  const QString path = folder.filePath("edited.yaml");
  REQUIRE(saveFile(path, QByteArray::fromStdString(text)).isEmpty());
  return std::make_unique<test::MadeRun>(path.toStdString(), variant.empty()
                                                                 ? std::vector<std::string>()
                                                                 : std::vector<std::string>{"--variant", variant});
}

template <class List>
auto drawn(const List& list, std::minstd_rand& random) {
  return list[random() % list.size()];
}

TEST_CASE("a group of any shipped scenario is renamed with all that refers to it (sampled)", "[slow]") {
  std::minstd_rand random(1);
  for (const LibraryEntry& entry : test::sample(library_entries(library_directory()), 16, 3)) {
    const builder::SystemBuilder system = shippedSystem(entry.name);
    const std::string group = drawn(system.groups(), random);
    INFO(entry.name << ": " << group);
    const builder::SystemBuilder renamed =
        after(system, system.withSetting({builder::ScenarioPart::Type::group, group}, {"name", "zebra"}));
    CHECK(renamed.errors() == std::vector<std::string>());
    CHECK(renamed.kindOf("zebra") == system.kindOf(group));
    CHECK(std::ranges::count(renamed.text(), '#') == std::ranges::count(system.text(), '#'));
  }
}

TEST_CASE("renaming a group leaves zones alone") {
  const auto renamed = [](const std::string& group) {
    return with_edit("faults:\n  - crash: zone east and zone in east and east\n",
                     [&](YamlNode& root) { builder::renameGroup(root, group, "x"); })
        .value_or("");
  };
  CHECK(renamed("east") == "faults:\n  - crash: zone east and zone in east and x\n");
  CHECK(renamed("zone") == "faults:\n  - crash: zone east and x in east and east\n");
}

TEST_CASE("a renamed group is followed by a setting that named it by default") {
  const builder::SystemBuilder system = shippedSystem("strangler-fig/big-bang");
  REQUIRE_THAT(system.text(), !Catch::Contains("facades:"));
  const builder::SystemBuilder renamed =
      after(system, system.withSetting({builder::ScenarioPart::Type::group, "facade"}, {"name", "zebra"}));
  CHECK(renamed.errors() == std::vector<std::string>());
  CHECK_THAT(renamed.text(), Catch::Contains("facades: zebra"));
}

TEST_CASE("a fault or expectation of any shipped scenario is removed with all that refers to it (sampled)", "[slow]") {
  std::minstd_rand random(2);
  for (const LibraryEntry& entry : test::sample(library_entries(library_directory()), 16, 4)) {
    const builder::SystemBuilder system = shippedSystem(entry.name);
    for (const auto type : {builder::ScenarioPart::Type::fault, builder::ScenarioPart::Type::expectation}) {
      std::vector<builder::ScenarioPart> parts = builder::partsOf(system.root());
      std::erase_if(parts, [&](const builder::ScenarioPart& part) { return part.type != type; });
      if (parts.empty()) continue;
      const builder::ScenarioPart part = drawn(parts, random);
      INFO(entry.name << ": " << part.name);
      const builder::SystemBuilder rest = after(system, system.without(part));
      CHECK(rest.errors() == std::vector<std::string>());
      CHECK(std::ranges::count(builder::partsOf(rest.root()), type, &builder::ScenarioPart::type) < std::ssize(parts));
      CHECK(std::ranges::count(rest.text(), '#') == std::ranges::count(system.text(), '#'));
    }
  }
}

TEST_CASE("removing every group of a starter leaves nothing that a new system would stumble over (long)") {
  for (const std::string_view name : reference::starters()) {
    INFO(name);
    builder::SystemBuilder system = shippedSystem(name);
    for (const std::string& group : system.groups())
      system = after(system, system.without({builder::ScenarioPart::Type::group, group}));
    system = after(system, builder::withBlock(system, builder::mainGroupBlocks()[1]));
    CHECK_THAT(system.text(), Catch::Contains("\nsystem:\n") && Catch::Contains("\n  service: { kind: service"));
    // Only a figure that names no group can be left without nodes to measure.
    for (const std::string& error : system.errors()) CHECK_THAT(error, !Catch::Contains("no group"));
  }
}

TEST_CASE("each pattern is a block that works alone, and beside all the others (long)") {
  builder::SystemBuilder all = emptySystem();
  for (const builder::Block& pattern : builder::mainPatternBlocks()) {
    const std::optional<builder::Block> starter = builder::starterOf(pattern);
    if (!starter) continue;
    const builder::Block& block = *starter;
    INFO(block.label);
    const builder::SystemBuilder alone = after(emptySystem(), builder::withBlock(emptySystem(), block));
    CHECK(verdict_of(runOfText(alone.text())->session()->file().result().value_or(RunResult())) != Verdict::failed);
    CHECK(after(alone, builder::withBlock(alone, block)).errors() == std::vector<std::string>());
    all = after(all, builder::withBlock(all, block));
  }
  CHECK(all.errors() == std::vector<std::string>());
}

TEST_CASE("random drops and offered connections give systems whose requests succeed (sampled)") {
  const std::vector<builder::Block> blocks = builder::mainGroupBlocks();
  for (unsigned seed = 1; seed <= test::last_seed(12); ++seed) {
    std::minstd_rand random(seed * 7919UL);
    builder::SystemBuilder system = after(emptySystem(), builder::withBlock(emptySystem(), blocks.front()));
    for (const char* needed : {"Service", "Database", "Broker"})
      system = after(system, builder::withBlock(system, *std::ranges::find(blocks, needed, &builder::Block::label)));
    for (int i = 0; i < 2; ++i)
      system = after(system, drawn(builder::placementsOf(system, drawn(blocks, random)).value(), random).apply(system));
    for (int i = 0; i < 300 && !system.errors().empty(); ++i)
      if (const auto links = system.possibleLinks(drawn(system.groups(), random), drawn(system.groups(), random));
          !links.empty())
        if (const builder::GroupLink link = drawn(links, random);
            system.errors().front().starts_with("group '" + link.from + "'"))
          system = after(system, system.withLink(link));
    INFO(system.text());
    REQUIRE(system.errors() == std::vector<std::string>());
    const auto run = runOfText(editing::withSetting(system.text(), {}, "run_for", "2s").value());
    const auto session = run->session();
    CHECK(std::ranges::count(session->file().operations(RecordId{1}, session->last()), "ok",
                             &run_file::Operation::outcome) > 0);
  }
}

TEST_CASE("a proxy that is dropped on a call goes between its ends") {
  builder::SystemBuilder system = emptySystem().with(templates().front().text.toStdString());
  const builder::GroupLink call{"users", {}, "web"};
  system = after(
      system, builder::withBlock(system, builder::mainGroupBlocks()[2], {builder::ScenarioPart::Type::link, {}, call}));
  CHECK(system.errors().empty());
  CHECK_THAT(system.text(), Catch::Contains("calls: { proxy: { timeout: 500ms } }"));
  CHECK(builder::linksOf(system.root(), "proxy") == std::vector<builder::GroupLink>{{"proxy", {}, "web"}});
}

// Each block is dropped on the one before it.
builder::SystemBuilder chainOf(const std::vector<std::string>& labels) {
  const std::vector<builder::Block> blocks = builder::mainGroupBlocks();
  builder::SystemBuilder system = emptySystem();
  for (const std::string& label : labels) {
    const std::string last = system.groups().empty() ? "" : system.groups().back();
    const auto places =
        builder::placementsOf(system, *std::ranges::find(blocks, label, &builder::Block::label)).value();
    system = after(system, std::ranges::find(places, last, &builder::PatternChoice::group)->apply(system));
  }
  return system;
}

std::map<std::string, builder::Block> patternsById() {
  std::map<std::string, builder::Block> all;
  for (const auto& [problem, blocks] : builder::patternsByProblem())
    for (const builder::Block& block : blocks) all.emplace(block.source, block);
  return all;
}

TEST_CASE("the palette has every move, and the starter of every pattern") {
  const std::map<std::string, builder::Block> all = patternsById();
  for (const moves::Move& move : moves::catalogue()) {
    CHECK(all.at(std::string(move.id)).label == move.name);
    CHECK(!move.needs.empty());
  }
  std::set<std::string> starters;
  for (const builder::Block& block : builder::mainPatternBlocks())
    if (const std::optional<builder::Block> starter = builder::starterOf(block)) starters.insert(starter->source);
  for (const Pattern* pattern : patterns())
    CHECK((pattern->explanation.first.empty() || starters.contains(std::string(pattern->explanation.first))));
}

TEST_CASE("a pattern finds its places, or says what it needs") {
  const builder::SystemBuilder system = chainOf({"Client", "Service", "Database"});
  const auto outcome = [](const builder::SystemBuilder& of, const std::string& id) {
    const builder::PatternChoices choices = builder::choicesFor(of, patternsById().at(id));
    return choices ? choices->back().text : choices.error();
  };
  CHECK_THAT(outcome(system, "circuit-breaker"), Catch::Contains("service → database"));
  CHECK_THAT(outcome(system, "shards"), Catch::Contains("shards of database"));
  CHECK_THAT(outcome(chainOf({"Client", "Service"}), "shards"),
             Catch::Matchers::StartsWith("“Shards” does not fit this system. It needs a store"));
  CHECK_THAT(outcome(chainOf({"Client", "Service"}), "leader-election"), Catch::Contains("Raft cluster"));
  CHECK_THAT(outcome(chainOf({"Client"}), "timeout"), Catch::Matchers::StartsWith("Complete the system"));
}

TEST_CASE("each pattern that fits becomes part of a working system (long)") {
  using Labels = std::vector<std::string>;
  const builder::SystemBuilder system = chainOf(
      GENERATE(Labels{"Client", "Service"}, Labels{"Client", "Database"}, Labels{"Client", "Service", "Database"}));
  int applied = 0;
  for (const auto& [id, block] : patternsById()) {
    const builder::PatternChoices choices = builder::choicesFor(system, block);
    if (!choices) continue;
    const std::string text = after(system, choices->back().apply(system)).text();
    INFO(id << " gives " << text);
    CHECK(text != system.text());
    // In a shorter run, the requests before a first election would be an outage.
    const auto run = runOfText(editing::withSetting(text, {}, "run_for", "5s").value() +
                               "expect: [{ metric: success_rate, of: client, during: 500ms..1s, at_least: 95% }]\n");
    CHECK(verdict_of(run->session()->file().result().value_or(RunResult())) == Verdict::held);
    ++applied;
  }
  CHECK(applied >= 8);
}

TEST_CASE("a card's place is renamed and removed with its group") {
  builder::SystemBuilder system = chainOf({"Client", "Service", "Database"});
  system = after(system, view::withPlaces(system.text(), {{"database", {0.5, 0.25}}}));
  system = after(system, system.withSetting({builder::ScenarioPart::Type::group, "database"}, {"name", "orders"}));
  CHECK_THAT(system.text(), Catch::Contains("orders: 50% 25%"));
  system = after(system, system.without({builder::ScenarioPart::Type::group, "orders"}));
  CHECK(system.errors() == std::vector<std::string>());
}

TEST_CASE("a stepper moves one number to the next round value") {
  using enum ParameterType;
  const auto stepped = [](ParameterType type, const char* shown, int direction, int cursor = 0) {
    return editing::steppedValue({"x", {"x", type, "none", "", ""}, shown}, direction, cursor);
  };
  CHECK(stepped(integer, "3", 1) == "4");
  CHECK(stepped(integer, "100", 1) == "200");
  CHECK(stepped(duration, "1s", -1) == "500ms");
  CHECK(stepped(duration, "500ms", 1) == "1s");
  CHECK(stepped(duration, "", 1) == "20ms");
  CHECK(stepped(duration_range, "50ms..1s", 1, 7) == "50ms..2s");
  CHECK(stepped(percent, "100%", 1) == "100%");
  CHECK(stepped(form, "poisson rate=100/s", 1) == "poisson rate=200/s");
  CHECK(stepped(form, "ramp from=1/s to=5/s over=2s", -1, 17) == "ramp from=1/s to=3/s over=2s");
  CHECK(stepped(shares, "{ get: 50%, put: 50% }", 1) == "{ get: 60%, put: 40% }");
  CHECK(stepped(text, "95%", 1) == "99%");
  for (const char* words : {"Shop 2", "web-1", ""}) CHECK(stepped(text, words, 1).empty());
}

TEST_CASE("a moved or stretched bar is where the next run has its fault", "[slow]") {
  std::minstd_rand random(3);
  for (const char* name :
       {"ambassador/first-retry", "event-sourcing/first-replay", "publish-subscribe/first-fan-out"}) {
    const builder::SystemBuilder system = shippedSystem(name);
    const auto spanIn = [](const std::string& text) {
      const auto run = runOfText(text);
      const auto session = run->session();
      const view::FaultSpan span = view::Marks(session->file()).faults().front();
      return std::pair(std::string(session->file().name(span.id)),
                       view::TimeSpan{span.from, span.to.value_or(span.from) - span.from});
    };
    const auto [id, before] = spanIn(system.text());
    const view::TimeSpan wanted{Instant::at(100_ms * static_cast<int>(1 + random() % 40)),
                                100_ms * static_cast<int>(1 + random() % 40)};
    CHECK(spanIn(after(system, withFaultMoved(system, id, before, wanted)).text()).second == wanted);
  }
}

TEST_CASE(
    "after random changes are kept as a variant, it runs as the changed text, and the original as before (sampled)") {
  std::minstd_rand random(4);
  for (const std::string_view name : test::sample(reference::starters(), 9)) {
    const Scenario scenario = load_scenario(name).value();
    if (scenario.groups.size() > 8) continue;
    const std::string variant = scenario.variants.empty() ? "" : scenario.variants.back().id;
    const builder::SystemBuilder original(read_scenario_text(name).value(), variant);
    builder::SystemBuilder system = original;
    const std::vector<Variation> variations = variationsOf(system.root(), {});
    while (editing::settingDifferences(original.text(), system.text(), variant).size() < 3) {
      const Variation one = drawn(variations, random);
      const auto factor = experiment::read_factor(one.path + "=" + one.values);
      if (!factor || one.path.ends_with(".count")) continue;
      const EditedText edited =
          editing::withSetting(system.text(), variant, one.path, drawn(factor->rows, random).front());
      if (edited && system.newError(*edited).empty()) system = system.with(*edited);
    }
    const std::string kept =
        after(system, withVariant(system.text(), variant, "New: design",
                                  editing::settingDifferences(original.text(), system.text(), variant)))
            .text();
    INFO(kept);
    const auto fingerprint = [](const std::string& text, const std::string& id) {
      return runOfText(text, id)->session()->file().fingerprint();
    };
    CHECK(fingerprint(kept, "new-design") == fingerprint(system.text(), variant));
    CHECK(fingerprint(kept, variant.empty() ? "original" : variant) == fingerprint(original.text(), variant));
  }
}

TEST_CASE("Vary suggests values around the present one, and a wider range for a search") {
  const builder::SystemBuilder system = emptySystem().with(templates().front().text.toStdString());
  const std::vector<Variation> all = variationsOf(system.root(), {});
  const auto suggested = [&](std::string_view path) { return *std::ranges::find(all, path, &Variation::path); };
  CHECK(all.front().values == "poisson rate=25/s, poisson rate=50/s, poisson rate=100/s, poisson rate=200/s");
  CHECK(suggested("system.web.count").values == "1, 3, 6, 12");
  CHECK(suggested("system.web.count").range == "1 to 128 by 1");
  CHECK(suggested("system.users.calls.web.retry").values == "none, {}");
  CHECK(suggested("system.users.calls.web.retry.backoff").values == "25ms..0.5s, 50ms..1s, 100ms..2s, 200ms..4s");
  CHECK(suggested("faults.trouble.factor").values == "10, 20, 40, 80");
  for (const Variation& one : all) {
    INFO(one.path << "=" << one.range);
    CHECK((one.range.empty() || experiment::read_factor(one.path + "=" + one.range)));
  }
}

TEST_CASE("a bare number takes the unit that its field shows") {
  const auto entered = [](ParameterType type, const char* shown, const char* text) {
    return editing::changeOf({"x", {"x", type, "none", "", ""}, shown}, text).yaml;
  };
  CHECK(entered(ParameterType::duration, "500ms", "20") == "20ms");
  CHECK(entered(ParameterType::duration, "500ms", "2s") == "2s");
  CHECK(entered(ParameterType::form, "poisson rate=50/s", "7.5") == "poisson rate=7.5/s");
  CHECK(entered(ParameterType::text, "95%", "99") == "99%");
  CHECK(entered(ParameterType::text, "Shop 2", "3") == "3");
  CHECK(entered(ParameterType::duration, "", "20") == "20");
}

}  // namespace
}  // namespace orrery::gui
