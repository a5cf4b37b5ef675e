#include "screens/editor.h"

#include <catch2/catch.hpp>

#include "base/text/quoted.h"
#include "scenario/editing/template_texts.h"
#include "screens/editable_design.h"
#include "screens/editable_scenario.h"
#include "screens/small_challenge.h"
#include "support/locations.h"

namespace orrery::screens {
namespace {

constexpr const char* kShop = R"(orrery: 1
title: Shop
run_for: 10s
system:
  users: { kind: client, arrivals: constant rate=20/s, calls: { web: { timeout: 1s } } }
  web: { kind: service, count: 12 }
)";

// A front end that takes each change at once.
struct EditorDesk {
  using Documents = std::function<std::shared_ptr<const Editable>(const std::string&)>;

  static std::shared_ptr<const Editable> scenario_of(const std::string& text) {
    return editable_scenario({scenario_text_as(text, "mine.yaml"), ""});
  }
  explicit EditorDesk(const std::string& first, Documents make = scenario_of) : documents(std::move(make)) {
    editor.show(documents(first));
  }

  bool has_changed() {
    change = editor.take_change();
    if (change) editor.show(documents(change->text));
    return change.has_value();
  }
  std::string text() const { return editor.document()->text(); }
  bool shows(std::string_view id) { return find_part(editor.view(), id) != nullptr; }
  Part part(std::string_view id) {
    const View view = editor.view();
    INFO(id);
    REQUIRE(find_part(view, id) != nullptr);
    return *find_part(view, id);
  }

  Documents documents;
  Editor editor;
  std::optional<TextChange> change;
};

TEST_CASE("the form of a service has the times of its handlers in place of one that they all override") {
  EditorDesk desk{std::string(kShop) + R"(  mysql:
    kind: service
    handles: { SELECT a.b: { service_time: 303ms } }
)"};
  desk.editor.open("group/mysql");
  CHECK_FALSE(desk.shows("field/service_time"));
  CHECK(desk.shows("field/error_rate"));
  const std::string id = "field/handles." + path_key_text("SELECT a.b") + ".service_time";
  CHECK(desk.part(id).text == "Service time of SELECT a.b");
  CHECK(desk.part(id).field.value_or(editing::SettingField()).value == "303ms");
  desk.editor.enter(id, "2 s", false);
  REQUIRE(desk.has_changed());
  CHECK_THAT(desk.text(), Catch::Contains("SELECT a.b: { service_time: 2 s }"));
  desk.editor.enter(id, "", false);
  REQUIRE(desk.has_changed());
  CHECK(desk.shows("field/service_time"));
}

TEST_CASE("the form of a call edits the steps that make it") {
  EditorDesk desk{std::string(kShop) + R"(  api:
    kind: service
    calls: { web: { timeout: 1s } }
    handles: { get: { steps: [{ call: web, times: 3 }] } }
)"};
  desk.editor.open("link/system.api.calls.web");
  const std::string id = "field/system.api.handles.get.steps.1.times";
  CHECK(desk.part(id).text == "Step 1 of get: times");
  desk.editor.enter(id, "5", false);
  REQUIRE(desk.has_changed());
  CHECK_THAT(desk.text(), Catch::Contains("[{ call: web, times: 5 }]"));
}

TEST_CASE("a form refuses a setting without an effect, and removes one that loses its effect") {
  EditorDesk desk{kShop};
  desk.editor.open("group/web");
  desk.editor.act("more-settings");
  for (const bool insists : {false, true}) {
    desk.editor.enter("field/queue.target", "9ms", insists);
    CHECK_FALSE(desk.has_changed());
    CHECK_THAT(desk.part("error/queue.target").text,
               Catch::Contains("has no effect without 'queue.discipline: codel'"));
  }
  for (const auto& [path, value] : {std::pair("discipline", "codel"), {"target", "9ms"}, {"discipline", "lifo"}}) {
    desk.editor.enter(std::string("field/queue.") + path, value, false);
    REQUIRE(desk.has_changed());
  }
  CHECK_THAT(desk.text(), !Catch::Contains("target"));
  CHECK(desk.change.value_or(TextChange()).note == "Removed system.web.queue.target, which would have no effect.");
}

TEST_CASE("a click on a group adds it to an empty stage, and otherwise lists its places") {
  EditorDesk desk{std::string(editing::kEmptySystem)};
  desk.editor.act("tile/group/client");
  REQUIRE(desk.has_changed());
  desk.editor.act("tile/group/service");
  CHECK_FALSE(desk.has_changed());
  CHECK(desk.editor.marks() == std::vector<Spot>{{"client"}});
  CHECK(desk.part("place/1").text == "Client calls service");
  desk.editor.act("place/1");
  REQUIRE(desk.has_changed());
  CHECK(desk.part("note").text == "Added service: client calls service.");
  CHECK(desk.shows("item/link/system.client.calls.service"));
  CHECK(load_scenario_text(scenario_text_as(desk.text(), "mine.yaml")).has_value());
}

TEST_CASE("a drag keeps its tile, and a drop means the line in either direction or one of its ends") {
  for (const Spot& aimed : {Spot{"users", "web"}, Spot{"web", "users"}, Spot{"web"}}) {
    EditorDesk desk{kShop};
    desk.editor.act("shelf/patterns");
    desk.editor.pick_up("tile/pattern/circuit-breaker");
    CHECK(desk.shows("tile/pattern/circuit-breaker"));
    desk.editor.drop({aimed});
    if (desk.editor.is_placing()) desk.editor.act("place/0");
    REQUIRE(desk.has_changed());
    CHECK_THAT(desk.text(), Catch::Contains("breaker"));
  }
}

TEST_CASE("a drop that misses its line adds nothing, and lists the places") {
  EditorDesk desk{kShop};
  desk.editor.pick_up("tile/pattern/circuit-breaker");
  desk.editor.drop({});
  CHECK_FALSE(desk.has_changed());
  CHECK(desk.part("note").shade == Shade::bad);
  CHECK(desk.shows("place/0"));
  CHECK(desk.editor.cancel());
  CHECK_FALSE(desk.editor.cancel());
}

TEST_CASE("a fault strikes the instance that it is dropped on, even one that is not listed") {
  EditorDesk desk{kShop};
  desk.editor.set_stage({}, Instant::at(Duration::seconds(5)));
  desk.editor.choose("tile/fault/crash");
  CHECK_FALSE(desk.shows("place/12"));
  desk.editor.drop({{"web"}, "web-12"});
  REQUIRE(desk.has_changed());
  CHECK_THAT(desk.text(), Catch::Contains("at: 4s, crash: web-12"));
  CHECK(desk.change.value_or(TextChange()).fault_begins == Instant::at(Duration::seconds(4)));
}

TEST_CASE("a connection that is not possible says why") {
  EditorDesk desk{kShop};
  desk.editor.connect("users", "web");
  CHECK(desk.part("note").text == "users cannot be connected to web: they are connected already.");
}

TEST_CASE("a field keeps a refused value, and a renamed group keeps its form") {
  EditorDesk desk{kShop};
  desk.editor.select({"web"});
  desk.editor.enter("field/count", "several", true);
  CHECK_FALSE(desk.has_changed());
  CHECK(desk.part("field/count").field.value_or(editing::SettingField()).value == "several");
  CHECK_THAT(desk.part("error/count").text, Catch::Contains("several"));
  desk.editor.enter("field/count", "2", false);
  REQUIRE(desk.has_changed());
  CHECK_FALSE(desk.shows("error/count"));
  desk.editor.enter("field/name", "api", false);
  REQUIRE(desk.has_changed());
  CHECK(desk.part("title").text == "api");
}

TEST_CASE("the accepted harms of a group follow its name, and go with it") {
  EditorDesk desk{std::string(kShop) + R"(  bots: { kind: client, arrivals: constant rate=2/s, calls: { web: {} } }
accept: [failed requests at users, failed requests at bots]
variants:
  - { id: other, set: { accept: [failed requests at users, lost writes] } }
)"};
  desk.editor.select({"users"});
  desk.editor.enter("field/name", "requests", false);
  REQUIRE(desk.has_changed());
  CHECK_THAT(desk.text(), Catch::Contains("accept: [failed requests at requests, failed requests at bots]") &&
                              Catch::Contains("accept: [failed requests at requests, lost writes]"));
  const Editable& document = *desk.editor.document();
  const std::string without = document.without(document.items().front()).value().text;
  CHECK_THAT(without, Catch::Contains("accept: [failed requests at bots]") && Catch::Contains("accept: [lost writes]"));
}

TEST_CASE("a value that breaks the scenario is taken only when it is entered again") {
  EditorDesk desk{std::string(kShop) + "faults: [{ at: 1s, crash: web-12 }]\n"};
  desk.editor.open("group/web");
  desk.editor.enter("field/count", "2", true);
  CHECK_FALSE(desk.has_changed());
  CHECK_THAT(desk.part("error/count").text, Catch::Contains("Enter it again"));
  desk.editor.enter("field/count", "2", false);
  CHECK_FALSE(desk.has_changed());
  desk.editor.enter("field/count", "2", true);
  CHECK(desk.has_changed());
}

TEST_CASE("a form shows a section's settings only while it is on, and finds the others by name") {
  EditorDesk desk{kShop};
  desk.editor.select({"web", "users"});
  CHECK_FALSE(desk.shows("field/retry.max_attempts"));
  desk.editor.enter("field/retry", "{}", true);
  REQUIRE(desk.has_changed());
  CHECK(desk.part("field/retry.max_attempts").text == "Max attempts");
  desk.editor.act("more-settings");
  desk.editor.enter("filter", "Failure rate", false);
  CHECK(desk.shows("field/breaker.failure_rate"));
  CHECK_FALSE(desk.shows("field/timeout"));
}

TEST_CASE("an edit from elsewhere ends a placing, and closes the form of a part that is gone") {
  EditorDesk desk{kShop};
  desk.editor.pick_up("tile/group/proxy");
  desk.editor.show(desk.documents(std::string(kShop) + "  spare: { kind: service }\n"));
  CHECK_FALSE(desk.editor.is_placing());
  desk.editor.open("group/spare");
  desk.editor.show(desk.documents(kShop));
  CHECK_FALSE(desk.editor.form().has_value());
}

TEST_CASE("the same editor offers a challenge only its parts and its open settings") {
  const challenge::Challenge task = small_challenge();
  EditorDesk desk{task.start,
                  [&](const std::string& text) { return editable_design(task, challenge::design_of(task, text)); }};
  CHECK(desk.part("tile/tuning").badge == "1");
  CHECK_FALSE(desk.shows("tile/group/service"));
  desk.editor.select({"users"});
  CHECK_THAT(desk.part("note").text, Catch::Contains("no part on users"));
  desk.editor.pick_up("tile/tuning");
  desk.editor.drop({{"web"}});
  REQUIRE(desk.has_changed());
  CHECK(challenge::design_of(task, desk.text()).price == 1);

  desk.editor.select({"web"});
  CHECK(desk.part("title").text == "Parts on web");
  desk.editor.act("item/settings");
  desk.editor.enter("field/system.web.workers", "400", true);
  desk.editor.enter("field/system.web.workers", "400", true);
  CHECK_FALSE(desk.has_changed());
  CHECK_FALSE(desk.shows("remove"));
  desk.editor.open("tuning/web");
  desk.editor.act("remove");
  REQUIRE(desk.has_changed());
  CHECK(challenge::design_of(task, desk.text()).price == 0);
}

TEST_CASE("the parts and settings of a design follow the names that the student chose") {
  const challenge::Challenge task = challenge::read_challenge("sold-out").value();
  const std::string text =
      challenge::file_text(ORRERY_SOURCE_DIR "/tests/teaching/challenge/working/sold-out.name-of-topic.yaml").value();
  const std::shared_ptr<const Editable> document = editable_design(task, challenge::design_of(task, text));
  std::vector<Spot> spots;
  for (const Item& item : document->items()) {
    CHECK(document->form(item).title == item.title);
    spots.insert(spots.end(), item.spots.begin(), item.spots.end());
  }
  CHECK(std::ranges::count(spots, "sold-tickets", &Spot::group) > 0);
}

}  // namespace
}  // namespace orrery::screens
