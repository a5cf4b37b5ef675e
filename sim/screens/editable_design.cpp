#include "screens/editable_design.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "teaching/challenge/edits.h"
#include "teaching/challenge/offers.h"

namespace orrery::screens {

namespace {

constexpr const char* kDesignHeading = "Your design";
// In a larger palette, the purpose of a part is only its tooltip, which leaves room for the scene.
constexpr std::size_t kPartsWithPurpose = 9;
constexpr const char* kSettingsItem = "settings";

std::string price_badge(std::int64_t price) { return price == 0 ? "free" : std::to_string(price); }

Changed design_change(const EditedText& edited, const std::string& note = {}) {
  if (!edited) return tl::unexpected(edited.error());
  return TextChange{.text = *edited, .note = note};
}

class EditableDesign final : public Editable {
 public:
  EditableDesign(const challenge::Challenge& task, challenge::Design design)
      : task_(task), design_(std::move(design)), shelves_{{"Parts"}} {
    const bool has_room = task_.parts.size() <= kPartsWithPurpose;
    for (const challenge::Part& part : task_.parts)
      shelves_.front().addables.push_back(
          {part.id, part.name, has_room ? part.help : "", part.help, price_badge(part.price)});
    for (const challenge::Placed& placed : design_.placed) items_.push_back(item_of(placed));
    add_settings_item();
  }

  const std::string& text() const override { return design_.text; }
  const std::vector<AddableShelf>& shelves() const override { return shelves_; }
  const std::vector<Item>& items() const override { return items_; }

  std::string next_step() const override {
    if (task_.parts.empty()) return "Click Settings to change the design.";
    return design_.placed.empty() ? "Drop a part on a card or a line, or click it to see where it fits."
                                  : "Click a part of your design to change its settings or to remove it.";
  }

  Placements placements(const std::string& addable, Instant /*now*/) const override {
    const auto part = std::ranges::find(task_.parts, addable, &challenge::Part::id);
    if (part == task_.parts.end()) return tl::unexpected(std::string("The challenge has no such part."));
    const auto choices = challenge::choices_for(task_, design_, *part);
    if (!choices) return tl::unexpected(choices.error());
    std::vector<Placement> all;
    for (const challenge::Choice& choice : *choices)
      all.push_back({choice.spot, choice.text, [this, part, choice] {
                       return design_change(challenge::with_part(task_, design_, *part, choice));
                     }});
    return all;
  }

  Placements connections(const std::string& /*group*/, const std::string& /*target*/) const override {
    return tl::unexpected(std::string("In a challenge, only parts change the connections."));
  }

  builder::PartForm form(const Item& item) const override {
    if (item.id == kSettingsItem) return {.title = item.title, .fields = challenge::open_fields(task_, design_)};
    const challenge::Placed& placed = design_.placed.at(position_of(item));
    return {item.title, placed.part->help, {}, challenge::form_of(task_, design_, placed)};
  }

  Changed with_value(const Item& /*item*/, const editing::SettingChange& change) const override {
    return design_change(challenge::with_value(task_, design_, change));
  }

  Changed without(const Item& item) const override {
    return design_change(challenge::without_part(task_, design_, position_of(item)),
                         fmt::format("Removed “{}”.", item.title));
  }

  Changed with_duplicate(const Item& /*item*/) const override {
    return tl::unexpected(std::string("In a challenge, only parts add groups."));
  }

 private:
  Item item_of(const challenge::Placed& placed) const {
    Item item{.id = fmt::format("{}/{}", placed.part->id, placed.spot.text()),
              .heading = kDesignHeading,
              .title = placed.text(),
              .spots = {placed.spot},
              .badge = price_badge(placed.price),
              .removal = "Remove"};
    // A part can be in one place twice.
    while (std::ranges::count(items_, item.id, &Item::id) > 0) item.id += '+';
    for (const std::string& added : placed.groups) item.spots.push_back({added});
    return item;
  }

  void add_settings_item() {
    Item item{kSettingsItem, kDesignHeading, "Settings"};
    std::vector<std::string> labels;
    const std::vector<editing::SettingField> fields = challenge::open_fields(task_, design_);
    for (const challenge::OpenSetting& open : task_.settings) {
      const std::string path = design_.names.own_path(open.path);
      if (std::ranges::count(fields, path, &editing::SettingField::path) == 0) continue;
      item.spots.push_back(challenge::spot_of_path(path));
      labels.push_back(open.label);
    }
    item.detail = fmt::format("{}", fmt::join(labels, ", "));
    if (!labels.empty()) items_.push_back(std::move(item));
  }

  // The first items are the placed parts, in their order.
  std::size_t position_of(const Item& item) const {
    return static_cast<std::size_t>(std::ranges::find(items_, item.id, &Item::id) - items_.begin());
  }

  const challenge::Challenge& task_;
  const challenge::Design design_;
  std::vector<AddableShelf> shelves_;
  std::vector<Item> items_;
};

}  // namespace

std::shared_ptr<const Editable> editable_design(const challenge::Challenge& task, challenge::Design design) {
  return std::make_shared<EditableDesign>(task, std::move(design));
}

}  // namespace orrery::screens
