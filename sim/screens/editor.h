// The editor of scenarios and of challenges' designs: its palette, the placing of a part, and the form of an item.
// It asks its front end for each new text, and the front end then shows it the document of that text.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "screens/part.h"
#include "screens/placing.h"
#include "screens/settings_form.h"
#include "study/builder/kept_cards.h"

namespace orrery::screens {

class Editor {
 public:
  // What only one front end can offer.
  struct Tools {
    Parts buttons = {};  // below the items
    SettingsForm::FieldTool of_field = {};
  };

  // The id of a tile in the view is this, followed by the id of its Addable.
  static constexpr std::string_view kTileId = "tile/";

  void set_tools(Tools tools) { tools_ = std::move(tools); }
  // The shelf stays, and so does the open item if the document still has it.
  void show(std::shared_ptr<const Editable> document);
  // Null before the first show(). Everything below needs a document.
  const Editable* document() const { return document_.get(); }
  // The cards that a change keeps in place, and the time around which a new fault acts.
  void set_stage(builder::CardAreas cards, Instant now);

  View palette();
  // Nothing unless an item is open.
  std::optional<View> form();
  // The form if there is one, and otherwise the palette.
  View view();

  // Those of the placing, to be highlighted on the stage.
  std::vector<Spot> marks() const;
  bool is_placing() const { return placing_.has_value(); }
  // Null unless one is open.
  const Item* open_item() const;

  // A click on a part of the palette or the form.
  void act(std::string_view id);
  // The value of a field. If it was refused only for an error elsewhere, and the user `insists`, it is taken.
  void enter(std::string_view id, const std::string& entered, bool insists);
  // These begin a drag, which ends with drop() or cancel().
  void pick_up(std::string_view tile_id);
  void pick_up_connection(const std::string& group);
  // `at` is the pointer, in shares of the stage. Also for a click on the stage while a part waits for its place.
  void drop(const Aim& aim, std::optional<view::Vec2> at = {});
  // Ends the placing, or else closes the form. False if there was neither.
  bool cancel();
  // Like a click on the tile.
  void choose(std::string_view tile_id);
  // The same, but what can stand on the free stage goes there at once.
  void add(std::string_view tile_id);
  // One of the present document's.
  void place(const Placement& placement) { take(placement.apply()); }
  void connect(const std::string& group, const std::string& target);
  // A click on a card or a line.
  void select(const Spot& spot);
  // An empty id closes the form.
  void open(const std::string& item_id);
  void remove(const Item& item);
  void duplicate(const Item& item);
  void move_cards(CardPlaces places);
  void arrange_cards();
  // It stands below the palette or the form until the next change.
  void say(std::string sentences, Shade shade = Shade::plain);

  // The change that the latest call has asked for.
  std::optional<TextChange> take_change() { return std::exchange(change_, std::nullopt); }

 private:
  Part note() const;
  Parts shelf_tabs();
  Part shelf_part();
  Part placing_part(const Placing& placing);
  Part items_part();
  Part item_tile(const Item& item);
  void begin_placing(std::string name, Placements placements);
  void list_or_apply(Placing& placing, std::optional<view::Vec2> at);
  void take(const Changed& changed, std::optional<view::Vec2> at = {});

  Tools tools_;
  std::shared_ptr<const Editable> document_;
  builder::CardAreas cards_;
  Instant now_;
  std::size_t shelf_ = 0;
  std::optional<std::size_t> further_;  // the position among the shelf's further ones
  std::optional<Placing> placing_;      // it refers to document_
  std::optional<Spot> selected_;        // if it has several items
  std::string item_;
  SettingsForm form_;
  Part note_;              // empty: the document's next step
  std::string next_text_;  // that the latest change asked for; its note outlasts the show() of that text
  std::string next_item_;  // to be opened then; empty: the open one stays
  std::optional<TextChange> change_;
};

}  // namespace orrery::screens
