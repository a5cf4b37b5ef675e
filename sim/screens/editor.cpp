// What the editor does. editor_view.cpp has what it shows.
#include "screens/editor.h"

#include <algorithm>

#include <fmt/format.h>

#include "scenario/document/yaml_nodes.h"

namespace orrery::screens {

namespace {

const Addable* find_addable(const std::vector<AddableShelf>& shelves, std::string_view id) {
  for (const AddableShelf& shelf : shelves) {
    if (const auto found = std::ranges::find(shelf.addables, id, &Addable::id); found != shelf.addables.end())
      return &*found;
    if (const Addable* further = find_addable(shelf.further, id)) return further;
  }
  return nullptr;
}

Changed plain_change(const EditedText& edited, std::string name) {
  if (!edited) return tl::unexpected(edited.error());
  return TextChange{*edited, std::move(name)};
}

}  // namespace

void Editor::show(std::shared_ptr<const Editable> document) {
  ORRERY_CHECK(document != nullptr, "a document to edit");
  placing_.reset();
  selected_.reset();
  // An item's id can change with its text, as a connection's does with its target. It then keeps its position.
  const std::ptrdiff_t position = open_item() != nullptr ? open_item() - document_->items().data() : -1;
  const std::size_t count = document_ != nullptr ? document_->items().size() : 0;
  document_ = std::move(document);
  const bool is_own = document_->text() == std::exchange(next_text_, {});
  if (!is_own) note_ = {};
  if (is_own && !next_item_.empty()) item_ = next_item_;
  if (open_item() != nullptr) return;
  const bool has_new_id = is_own && position >= 0 && count == document_->items().size();
  item_ = has_new_id ? document_->items()[static_cast<std::size_t>(position)].id : "";
}

void Editor::set_stage(builder::CardAreas cards, Instant now) {
  cards_ = std::move(cards);
  now_ = now;
}

std::vector<Spot> Editor::marks() const { return placing_ ? placing_->spots() : std::vector<Spot>(); }

const Item* Editor::open_item() const {
  if (document_ == nullptr) return nullptr;
  const auto found = std::ranges::find(document_->items(), item_, &Item::id);
  return found == document_->items().end() ? nullptr : &*found;
}

void Editor::say(std::string sentences, Shade shade) { note_ = text(std::move(sentences), shade); }

void Editor::act(std::string_view id) {
  const std::optional<View> opened = form();
  if (!opened || !act_in(*opened, id)) act_in(palette(), id);
}

void Editor::open(const std::string& item_id) {
  placing_.reset();
  selected_.reset();
  if (std::exchange(item_, item_id) == item_id) return;
  form_ = {};
  note_ = {};
}

void Editor::select(const Spot& spot) {
  std::vector<std::string> there;
  for (const Item& item : document_->items())
    if (std::ranges::any_of(item.spots, [&](const Spot& one) { return is_same_spot(one, spot); }))
      there.push_back(item.id);
  open(there.size() == 1 ? there.front() : "");
  if (there.size() > 1) selected_ = spot;
  if (there.empty() && !spot.group.empty())
    say(fmt::format("There is no part on {}. Choose a part first, and then its place.", spot.text()));
}

bool Editor::cancel() {
  const bool was_busy = placing_ || selected_ || !item_.empty();
  open({});
  note_ = {};
  return was_busy;
}

void Editor::begin_placing(std::string name, Placements placements) {
  open({});
  if (!placements) return say(placements.error(), Shade::bad);
  placing_ = {std::move(name), *std::move(placements)};
  const Placement& first = placing_->placements.front();
  if (!first.why_alone.empty()) return say(first.why_alone, Shade::warning);
  say(first.spot.group.empty() ? "Choose a place on the stage. A highlighted place also connects it."
                               : "Choose a highlighted place on the stage. Escape cancels.");
}

void Editor::pick_up(std::string_view tile_id) {
  if (!tile_id.starts_with(kTileId)) return;
  if (const Addable* addable = find_addable(document_->shelves(), tile_id.substr(kTileId.size())))
    begin_placing(addable->name, document_->placements(addable->id, now_));
}

void Editor::pick_up_connection(const std::string& group) {
  begin_placing("A connection from " + group, document_->connections(group, {}));
}

void Editor::choose(std::string_view tile_id) {
  pick_up(tile_id);
  if (!placing_) return;
  // The free stage needs no question if there is nothing else.
  if (placing_->placements.size() == 1 && !placing_->placements_at({}).empty()) return list_or_apply(*placing_, {});
  placing_->is_listed = true;
}

void Editor::add(std::string_view tile_id) {
  choose(tile_id);
  if (placing_ && !placing_->placements_at({}).empty()) drop({});
}

void Editor::connect(const std::string& group, const std::string& target) {
  begin_placing("A connection from " + group, document_->connections(group, target));
  if (placing_) list_or_apply(*placing_, {});
}

void Editor::drop(const Aim& aim, std::optional<view::Vec2> at) {
  if (!placing_) return;
  std::vector<Placement> meant = placing_->placements_at(aim);
  if (meant.empty()) {
    placing_->is_listed = true;
    const std::string& why_alone = placing_->placements.front().why_alone;
    return say(why_alone.empty() ? fmt::format("“{}” does not fit there. Choose a highlighted place.", placing_->name)
                                 : why_alone,
               Shade::bad);
  }
  placing_->placements = std::move(meant);
  list_or_apply(*placing_, aim.spot.group.empty() ? at : std::nullopt);
}

void Editor::list_or_apply(Placing& placing, std::optional<view::Vec2> at) {
  if (placing.placements.size() == 1) return take(placing.placements.front().apply(), at);
  placing.is_listed = true;
  say("This can mean several things. Choose one from the list.");
}

void Editor::enter(std::string_view id, const std::string& entered, bool insists) {
  const Item* item = open_item();
  if (item == nullptr) return;
  if (id == SettingsForm::kFilterId) return form_.set_filter(entered);
  const builder::PartForm shown = document_->form(*item);
  const auto field = std::ranges::find_if(shown.fields, [&](const editing::SettingField& one) {
    return id == std::string(SettingsForm::kFieldId) + one.path;
  });
  if (field == shown.fields.end()) return;
  const std::optional<SettingsForm::Refusal> before = form_.take_refusal(field->path);
  if (entered == field->value) return;
  Changed changed = document_->with_value(*item, editing::changeOf(*field, entered));
  if (!changed) return form_.refuse(field->path, {entered, changed.error()});
  // Some changes are valid only together with one in another group.
  if (!changed->doubt.empty() && !(insists && before && before->entered == entered))
    return form_.refuse(field->path, {entered, changed->doubt + ". Enter it again to keep it nevertheless."});
  // A renamed group keeps its card's place.
  if (field->path == builder::kNameField && cards_.contains(field->value)) cards_[entered] = cards_[field->value];
  take(changed);
}

void Editor::remove(const Item& item) {
  const Changed changed = document_->without(item);
  if (changed) open({});
  take(changed);
}

void Editor::duplicate(const Item& item) {
  std::optional<view::Vec2> below;
  if (const auto card = cards_.find(item.title); card != cards_.end())
    below = card->second.centre() + view::Vec2{0, card->second.height};
  take(document_->with_duplicate(item), below);
}

void Editor::move_cards(CardPlaces places) {
  // The stage may show groups that the text does not have.
  const YamlNode root = parse_map(document_->text()).value_or(empty_map());
  std::erase_if(places, [&](const auto& place) { return yaml_at(root, {"system", place.first}) == nullptr; });
  take(plain_change(view::withPlaces(document_->text(), places), "move a card"));
}

void Editor::arrange_cards() {
  const YamlNode root = parse_map(document_->text()).value_or(empty_map());
  if (yaml_at(root, {"show", "places"}) == nullptr) return;
  const bool has_more = yaml_at(root, {"show"})->entries.size() > 1;
  const YamlPath path = has_more ? YamlPath{"show", "places"} : YamlPath{"show"};
  take(plain_change(with_edit(document_->text(), [&](YamlNode& file) { erase_at(file, path); }), "arrange the cards"));
}

// The automatic layout depends on all groups and links, so any change of those would rearrange it.
void Editor::take(const Changed& changed, std::optional<view::Vec2> at) {
  placing_.reset();
  if (!changed) return say(changed.error(), Shade::bad);
  say(changed->note);
  if (changed->text == document_->text()) return;
  change_ = *changed;
  change_->text = document_->completed(
      builder::withCardsKept(document_->text(), changed->text, cards_, at).value_or(changed->text));
  next_text_ = change_->text;
  next_item_ = changed->item;
}

}  // namespace orrery::screens
