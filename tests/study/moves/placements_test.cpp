#include "study/builder/placements.h"

#include <random>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "scenario/editing/stepped_value.h"
#include "scenario/editing/template_texts.h"
#include "study/builder/kept_cards.h"
#include "study/builder/tiles.h"
#include "support/yaml_edits.h"

namespace orrery::view {

namespace {

builder::SystemBuilder builderOf(const std::string& text) { return {scenario_text_as(text, "built.yaml"), {}}; }

builder::Block blockOfTile(const std::string& id) {
  for (const builder::TileShelf& shelf : builder::tileShelves())
    for (const builder::Tile& tile : shelf.tiles)
      if (tile.id == id) return tile.block;
  throw std::runtime_error("no tile " + id);
}

std::vector<std::string> textsOfChoices(const builder::PatternChoices& choices) {
  std::vector<std::string> texts;
  std::ranges::transform(choices.value(), std::back_inserter(texts), [](const builder::PatternChoice& choice) {
    return fmt::format("{}|{}|{}", choice.group, choice.target, choice.text);
  });
  return texts;
}

CardPlaces savedPlacesOf(const std::string& text) {
  return load_scenario_text(builderOf(text).source()).value().show.places;
}

}  // namespace

TEST_CASE("every place that a main tile offers gives a valid system", "[slow]") {
  const builder::SystemBuilder shop = builderOf(editing::kShop);
  for (const builder::TileShelf& shelf : builder::tileShelves())
    for (const builder::Tile& tile : shelf.tiles) {
      CAPTURE(tile.id);
      CHECK_FALSE(tile.purpose.empty());
      for (const builder::PatternChoice& choice :
           builder::placementsOf(shop, tile.block).value_or(std::vector<builder::PatternChoice>())) {
        CAPTURE(choice.text);
        const EditedText edited = choice.apply(shop);
        REQUIRE(edited);
        CHECK(*edited != shop.text());
        // A new group may still lack a connection of its own.
        if (tile.block.type != builder::Block::Type::group || !choice.target.empty())
          CHECK(shop.newError(*edited).empty());
      }
    }
}

TEST_CASE("groups, connections and faults are offered at their cards and lines") {
  using Texts = std::vector<std::string>;
  const builder::SystemBuilder system = builderOf(editing::kService);
  CHECK(textsOfChoices(builder::placementsOf(system, blockOfTile("group/service"))) ==
        Texts{"||service without a connection", "users||users calls service", "web||web calls service",
              "users|web|service between users and web"});
  CHECK(textsOfChoices(builder::placementsOf(system, blockOfTile("fault/outage"))) ==
        Texts{"web||outage of all instances of web for 2 s", "web||outage of web-1 for 2 s",
              "web||outage of web-2 for 2 s", "web||outage of web-3 for 2 s"});
  const builder::PatternChoices delays =
      builder::placementsOf(system, blockOfTile("fault/delay"), Instant::at(Duration::seconds(20)));
  CHECK(textsOfChoices(delays) == Texts{"users|web|delay users ↔ web for 2 s"});
  CHECK(delays->front().begins == Instant::at(Duration::seconds(17)));
  const builder::SystemBuilder apart =
      system.with(system.without({builder::ScenarioPart::Type::link, {}, {"users", {}, "web"}}).value());
  CHECK(textsOfChoices(builder::connectionsFrom(apart, "users", {})) == Texts{"web||users calls web"});
  CHECK_FALSE(builder::connectionsFrom(system, "users", {}));
  CHECK_FALSE(builder::placementsOf(apart, blockOfTile("fault/crash")));
}

TEST_CASE("taking a group out of a line restores the line") {
  const builder::SystemBuilder shop = builderOf(editing::kShop);
  const builder::ScenarioPart line{builder::ScenarioPart::Type::link, {}, {"shop", {}, "stock"}};
  const builder::SystemBuilder longer = shop.with(builder::withBlock(shop, blockOfTile("group/proxy"), line).value());
  REQUIRE(builder::linksOf(longer.root(), "shop").front().to == "proxy");
  CHECK(builder::withPartTakenOut(longer, {builder::ScenarioPart::Type::group, "proxy"}).value() == editing::kShop);
}

TEST_CASE("a class of statuses is a word, and not a number with a unit") {
  const builder::PartForm form =
      builder::formOf(builderOf(editing::kShop).root(), {builder::ScenarioPart::Type::link, {}, {"shop", {}, "stock"}});
  const editing::SettingField& field = *std::ranges::find(form.fields, "retry.on", &editing::SettingField::path);
  int cursor = 0;
  CHECK(editing::changeOf(field, "500").yaml == "500");
  CHECK(editing::steppedValue(field, 1, cursor).empty());
  CHECK(std::ranges::count(editing::suggestedWords(field.parameter), "500") == 1);
}

TEST_CASE("cards keep their places, and a new one covers none") {
  const std::string larger = builder::withBlock(builderOf(editing::kService), blockOfTile("group/service")).value();
  const std::uint32_t seed = GENERATE(range(0U, 10U));
  std::mt19937 random(seed);
  const auto share = [&] { return static_cast<double>(random() % 80) / 100; };
  const builder::CardAreas shown{{"users", {share(), share(), 0.2, 0.2}}, {"web", {share(), share(), 0.2, 0.2}}};
  const std::string kept = builder::withCardsKept(editing::kService, larger, shown, Vec2{share(), share()}).value();
  CardPlaces places = savedPlacesOf(kept);
  for (const auto& [group, area] : shown) {
    CHECK(norm(Vec2{places.at(group).first, places.at(group).second} - area.centre()) < 0.001);
    CHECK_FALSE(area.grown(0.05).contains({places.at("service").first, places.at("service").second}));
  }
  places.erase("service");
  CHECK(savedPlacesOf(
            builder::withCardsKept(kept, test::without_key(kept, {"system", "service"}).value(), shown).value()) ==
        places);
  CHECK(builder::withCardsKept(editing::kService, editing::kService, shown).value() == editing::kService);
}

}  // namespace orrery::view
