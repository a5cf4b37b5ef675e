#include "screens/editable_scenario.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenario/editing/knob_values.h"
#include "scenario/idle_removal.h"
#include "study/builder/placements.h"
#include "study/builder/tiles.h"
#include "view/comparison/changed_example.h"

namespace orrery::screens {

namespace {

using PartType = builder::ScenarioPart::Type;

AddableShelf addable_shelf(const builder::TileShelf& tiles) {
  AddableShelf shelf{tiles.title, {}, tiles.furtherTitle};
  for (const builder::Tile& one : tiles.tiles)
    shelf.addables.push_back({one.id, one.block.label, one.purpose, one.block.help});
  for (const builder::TileShelf& further : tiles.further) shelf.further.push_back(addable_shelf(further));
  return shelf;
}

const builder::Block* find_block(const std::vector<builder::TileShelf>& shelves, const std::string& id) {
  for (const builder::TileShelf& shelf : shelves) {
    if (const auto found = std::ranges::find(shelf.tiles, id, &builder::Tile::id); found != shelf.tiles.end())
      return &found->block;
    if (const builder::Block* further = find_block(shelf.further, id)) return further;
  }
  return nullptr;
}

class EditableScenario final : public Editable {
 public:
  explicit EditableScenario(builder::SystemBuilder system) : system_(std::move(system)) {
    constexpr std::pair<PartType, const char*> kHeadings[] = {{PartType::group, "Your groups"},
                                                              {PartType::link, "Your connections"},
                                                              {PartType::fault, "Your faults"},
                                                              {PartType::expectation, "Your expectations"},
                                                              {PartType::scenario, "The whole run"}};
    const std::vector<builder::ScenarioPart> all = builder::partsOf(system_.root());
    for (const auto& [type, heading_of_type] : kHeadings)
      for (const builder::ScenarioPart& part : all)
        if (part.type == type) {
          parts_.push_back(part);
          items_.push_back(item_of(part, heading_of_type));
        }
  }

  const std::string& text() const override { return system_.text(); }
  const std::vector<Item>& items() const override { return items_; }

  std::string completed(const std::string& edited) const override {
    return view::withOriginalSetAside(system_.with(edited).source());
  }

  std::string next_step() const override {
    const auto has = [&](PartType type) { return std::ranges::count(parts_, type, &builder::ScenarioPart::type) > 0; };
    if (!has(PartType::group)) return "Drag a group onto the stage, or click it.";
    if (!system_.errors().empty() || !has(PartType::link))
      return "Drag from a card's dot to another card to connect them. Click a card for its settings.";
    if (!has(PartType::fault))
      return "Drop a pattern or a fault on a card or a line, or click it to see where it fits.";
    return "Click a card or a line for its settings. Each change runs the system again.";
  }

  const std::vector<AddableShelf>& shelves() const override {
    static const std::vector<AddableShelf> kShelves = addable_shelf({{}, {}, {}, builder::tileShelves()}).further;
    return kShelves;
  }

  Placements placements(const std::string& addable, Instant now) const override {
    const builder::Block* block = find_block(builder::tileShelves(), addable);
    if (block == nullptr) return tl::unexpected(std::string("There is no such part."));
    return placements_of(builder::placementsOf(system_, *block, now), block->type != builder::Block::Type::fault);
  }

  Placements connections(const std::string& group, const std::string& target) const override {
    return placements_of(builder::connectionsFrom(system_, group, target), false);
  }

  builder::PartForm form(const Item& item) const override { return builder::formOf(system_.root(), part_of(item)); }

  Changed with_value(const Item& item, const editing::SettingChange& change) const override {
    builder::ScenarioPart part = part_of(item);
    const EditedText edited = system_.withSetting(part, change);
    if (!edited) return tl::unexpected(edited.error());
    if (part.type == PartType::group && change.path == builder::kNameField) part.name = change.yaml;
    TextChange changed = trimmed({.text = *edited, .item = item_id_of(part)});
    if (changed.text != *edited) {
      const std::string path = form(item).pathOf(change.path);
      if (editing::givenValue(system_.with(*edited).root(), path) !=
          editing::givenValue(system_.with(changed.text).root(), path))
        return tl::unexpected(system_.newError(*edited) + ".");
    }
    changed.doubt = system_.newError(changed.text);
    // An incomplete system has errors anyway, and a change may only reword them.
    if (!changed.doubt.empty() && system_.with(changed.text).errors().size() <= system_.errors().size())
      changed.doubt.clear();
    return changed;
  }

  Changed without(const Item& item) const override {
    const EditedText edited = builder::withPartTakenOut(system_, part_of(item));
    if (!edited) return tl::unexpected(edited.error());
    const bool took_more = builder::partsOf(system_.with(*edited).root()).size() + 1 < parts_.size();
    return trimmed({*edited, "remove " + item.title,
                    fmt::format("Removed “{}”{}.", item.title,
                                took_more ? " and the parts that needed it. Undo brings all back" : "")});
  }

  Changed with_duplicate(const Item& item) const override {
    const std::string& name = part_of(item).name;
    return builder::withDuplicate(system_, name).map([&](std::string edited) {
      return trimmed({.text = std::move(edited),
                      .name = "duplicate " + name,
                      .item = item_id_of({PartType::group, system_.freeName(name)})});
    });
  }

 private:
  // Removes the settings that the change leaves without an effect, and says so.
  TextChange trimmed(TextChange change) const {
    ScenarioText source = system_.source();
    source.text = std::move(change.text);
    TrimmedText rest = without_idle_settings(std::move(source));
    change.text = std::move(rest.text);
    if (!rest.removed.empty())
      change.note += fmt::format("{}Removed {}, which would have no effect.", change.note.empty() ? "" : " ",
                                 fmt::join(rest.removed, ", "));
    return change;
  }

  Item item_of(const builder::ScenarioPart& part, const char* heading_of_type) const {
    Item item{item_id_of(part), heading_of_type, part.name};
    if (part.type != PartType::scenario) item.removal = part.type == PartType::link ? "Disconnect" : "Remove";
    if (part.type == PartType::group) {
      item.spots = {{part.name}};
      item.can_connect = system_.canConnect(part.name);
      item.can_duplicate = true;
    } else if (part.type == PartType::link) {
      item.title = part.link.text();
      item.spots = {{part.link.from, part.link.target()}};
    } else {
      item.title = builder::formOf(system_.root(), part).title;
    }
    return item;
  }

  const builder::ScenarioPart& part_of(const Item& item) const {
    const auto found = std::ranges::find(items_, item.id, &Item::id);
    ORRERY_CHECK(found != items_.end(), "an item of this document");
    return parts_[static_cast<std::size_t>(found - items_.begin())];
  }

  // `names_addition`: the text of a choice is a thing, such as "a circuit breaker on web → stock", and not a change.
  Placements placements_of(const builder::PatternChoices& choices, bool names_addition) const {
    if (!choices) return tl::unexpected(choices.error());
    std::vector<Placement> all;
    for (const builder::PatternChoice& choice : *choices) {
      const auto apply = [this, choice, names_addition]() -> Changed {
        const EditedText edited = choice.apply(system_);
        if (!edited) return tl::unexpected(fmt::format("It does not fit here: {}.", edited.error()));
        return trimmed({*edited, (names_addition ? "add " : "") + choice.text, choice.note, choice.begins});
      };
      all.push_back({{choice.group, choice.target}, choice.text, apply, choice.node, choice.whyAlone});
    }
    return all;
  }

  const builder::SystemBuilder system_;
  std::vector<builder::ScenarioPart> parts_;
  std::vector<Item> items_;  // one for each of parts_
};

}  // namespace

std::shared_ptr<const Editable> editable_scenario(builder::SystemBuilder system) {
  return std::make_shared<EditableScenario>(std::move(system));
}

std::string item_id_of(const builder::ScenarioPart& part) {
  constexpr std::array kTypes{"scenario", "group", "link", "fault", "expectation"};
  return fmt::format("{}/{}", kTypes.at(static_cast<std::size_t>(part.type)),
                     part.type == PartType::link ? part.link.path() : part.name);
}

}  // namespace orrery::screens
