// What the editor shows.
#include <algorithm>

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "scenario/document/yaml_nodes.h"
#include "screens/editor.h"

namespace orrery::screens {

namespace {

// A fault fits every instance of a group. The others can still be chosen on the stage.
constexpr std::ptrdiff_t kListedOfSpot = 8;

Part titled_line(std::string title, Part closer) {
  return group(Part::Type::line, {with_id(heading(std::move(title)), "title"), std::move(closer)});
}

}  // namespace

Part Editor::note() const { return with_id(note_.text.empty() ? text(document_->next_step()) : note_, "note"); }

View Editor::view() {
  std::optional<View> opened = form();
  return opened ? *std::move(opened) : palette();
}

View Editor::palette() {
  const bool is_listing = placing_ && placing_->is_listed;
  Parts sides{placing_ && is_listing ? placing_part(*placing_) : shelf_part(), items_part()};
  // Another id makes the front end scroll to the top.
  const std::string id = is_listing ? "places" : fmt::format("shelf/{}/{}", shelf_, further_ ? *further_ + 1 : 0);
  if (selected_) std::swap(sides[0], sides[1]);
  const Parts body{group(Part::Type::columns, std::move(sides), {}, selected_ ? "selected" : id)};
  // Below the tabs, a note of another length would move the tiles.
  return document_->shelves().size() > 1 ? View{shelf_tabs(), body, {note()}} : View{{note()}, body};
}

Parts Editor::shelf_tabs() {
  Parts tabs;
  for (const AddableShelf& shelf : document_->shelves()) {
    const std::size_t position = tabs.size();
    Part& tab = tabs.emplace_back(button("shelf/" + ascii::lower(shelf.title), shelf.title, {}, [this, position] {
      cancel();
      shelf_ = position;
      further_.reset();
    }));
    tab.type = Part::Type::tab;
    tab.is_strong = position == shelf_;
  }
  return {group(Part::Type::buttons, std::move(tabs), "What to add")};
}

Part Editor::shelf_part() {
  const AddableShelf& main = document_->shelves().at(shelf_);
  const AddableShelf& shown = further_ ? main.further.at(*further_) : main;
  Parts tiles;
  for (const Addable& addable : shown.addables) {
    const std::string id = std::string(kTileId) + addable.id;
    Part& one =
        tiles.emplace_back(tile(id, addable.name, ascii::capitalised(addable.purpose), [this, id] { choose(id); }));
    one.tip = addable.tip;
    one.badge = addable.badge;
    one.is_draggable = true;
  }
  Parts parts;
  if (further_) parts.push_back(heading(shown.title));
  parts.push_back(group(Part::Type::tiles, std::move(tiles), shown.title, "tiles"));
  Parts entries;
  for (std::size_t i = 0; i < main.further.size(); ++i)
    entries.push_back(button(fmt::format("further/{}", i), main.further[i].title, {}, [this, i] { further_ = i; }));
  if (!entries.empty())
    parts.push_back(
        group(Part::Type::buttons, {group(Part::Type::menu, std::move(entries), main.further_title, "further")}));
  return group(Part::Type::column, std::move(parts), {}, "add");
}

Part Editor::placing_part(const Placing& placing) {
  const std::vector<Placement>& all = placing.placements;
  Parts tiles;
  for (auto one = all.begin(); one != all.end(); ++one) {
    if (std::ranges::count(all.begin(), one, one->spot, &Placement::spot) >= kListedOfSpot) continue;
    tiles.push_back(tile(fmt::format("place/{}", one - all.begin()), ascii::capitalised(one->text), {},
                         [this, apply = one->apply] { take(apply()); }));
  }
  return group(
      Part::Type::column,
      {titled_line(fmt::format("{}: where?", placing.name), button("cancel", "Cancel", "Escape", [this] { cancel(); })),
       group(Part::Type::column, std::move(tiles), "Places")},
      {}, "placing");
}

Part Editor::item_tile(const Item& item) {
  Part part = tile("item/" + item.id, item.title, item.detail, [this, id = item.id] { open(id); });
  part.badge = item.badge;
  part.is_current = item.id == item_;
  return part;
}

Part Editor::items_part() {
  Parts parts;
  if (selected_)
    parts.push_back(
        titled_line("Parts on " + selected_->text(), button("cancel", "Cancel", "Escape", [this] { cancel(); })));
  const auto is_selected = [this](const Spot& spot) { return selected_ && is_same_spot(spot, *selected_); };
  std::string last;
  for (const Item& item : document_->items()) {
    if (selected_ && std::ranges::none_of(item.spots, is_selected)) continue;
    if (std::exchange(last, item.heading) != item.heading) {
      if (!selected_) parts.push_back(with_id(heading(item.heading), "heading/" + item.heading));
      parts.push_back(group(Part::Type::tiles, {}, item.heading, "items/" + item.heading));
    }
    parts.back().parts.push_back(item_tile(item));
  }
  if (parts.empty()) parts.push_back(text("The parts that you add appear here.", Shade::quiet));
  Parts buttons = tools_.buttons;
  if (yaml_at(parse_map(document_->text()).value_or(empty_map()), {"show", "places"}) != nullptr)
    buttons.push_back(
        button("arrange", "Arrange the cards", "Discard the places of moved cards", [this] { arrange_cards(); }));
  parts.push_back(group(Part::Type::buttons, std::move(buttons), {}, "tools"));
  return group(Part::Type::column, std::move(parts), {}, "items");
}

std::optional<View> Editor::form() {
  const Item* item = open_item();
  if (item == nullptr) return std::nullopt;
  const builder::PartForm shown = document_->form(*item);
  View view{{titled_line(shown.title, button("close", "Close", "Escape", [this] { open({}); }))}};
  if (shown.subtitle != shown.title) add_text(view.head, ascii::capitalised(shown.subtitle), Shade::quiet);
  Parts fields = form_.fields(shown, tools_.of_field);
  if (fields.empty()) fields.push_back(text("This part has no settings.", Shade::quiet));
  // The position stays when a group is renamed, so its fields keep the focus.
  const std::string id = fmt::format("form/{}", item - document_->items().data());
  view.body = {group(Part::Type::column, std::move(fields), "Settings", id)};
  Parts buttons;
  if (std::optional<Part> more = form_.more_button(shown)) buttons.push_back(*std::move(more));
  if (item->can_connect)
    buttons.push_back(button("connect", "Connect…", "Make this group use another one", [this, item] {
      pick_up_connection(item->title);
      if (placing_) placing_->is_listed = true;
    }));
  if (item->can_duplicate) buttons.push_back(button("duplicate", "Duplicate", {}, [this, item] { duplicate(*item); }));
  if (!item->removal.empty()) buttons.push_back(button("remove", item->removal, {}, [this, item] { remove(*item); }));
  if (!note_.text.empty()) view.foot.push_back(note());
  view.foot.push_back(group(Part::Type::buttons, std::move(buttons), {}, "item-buttons"));
  return view;
}

}  // namespace orrery::screens
