// What a presenter shows: a tree of final texts and actions. The window and the page only draw it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "scenario/editing/setting_field.h"

namespace orrery::screens {

// The colour of a text, or the background of a cell.
enum class Shade : std::uint8_t { plain, quiet, good, warning, bad, severe };

struct Part {
  enum class Type : std::uint8_t {
    text,
    heading,
    lead,      // a heading that always takes two lines, so that another text moves nothing
    button,    // a strong one is the next thing to do, and a quiet one is small
    link,      // a button that looks like a text, and is wrapped like one
    tab,       // the current one is strong
    menu,      // a button that lists its parts
    progress,  // it takes its room even without a share
    line,      // its parts side by side; the first takes the spare width
    buttons,   // its parts side by side, in as many lines as they need
    column,
    columns,  // side by side, the first twice as wide as another; one below the other where there is little room
    frame,    // a framed column
    card,     // a frame that ignores clicks for a moment, because the user aimed at what stood there before
    fold,     // a title that shows or hides its parts
    tiles,    // its parts in as many equal columns as fit
    tile,     // a framed button with a badge and a detail
    field,    // a label and the control of a setting, above its parts. A field among those is indented
    // The parts of these four are rows. The parts of a row are texts or cells, and its own text is its title.
    table,      // the first column takes the spare width
    map,        // the titles stand left of their rows
    small_map,  // without any text
    matrix,     // the titles stand above their rows. A row of one cell takes the whole width
    row,
    cell,
  };

  Type type = Type::text;
  std::string text = {};  // of a card or a grid, its accessible name
  Shade shade = Shade::plain;
  bool is_strong = false;
  bool is_current = false;  // a cell, an entry or a frame whose run is on the stage
  // Unique in its view. A front end updates a part in place while its type and id stay, and replaces it otherwise.
  std::string id = {};
  std::string tip = {};
  std::string detail = {};           // of a tile, its second line; of a button, its accessible name if that differs
  std::string badge = {};            // of a tile
  bool is_draggable = false;         // a tile that can be dropped on the stage
  std::string disabled_reason = {};  // a sentence; empty if the part can be clicked
  double share = -1;                 // of a progress bar, from 0 to 1; negative if no work is going on
  std::vector<Part> parts = {};
  std::optional<editing::SettingField> field = {};
  std::function<void()> act = {};  // only the presenter calls it

  bool is_enabled() const { return act && disabled_reason.empty(); }
};
using Parts = std::vector<Part>;

Part text(std::string words, Shade shade = Shade::plain);
Part strong(std::string words, Shade shade = Shade::plain);
Part heading(std::string words, Shade shade = Shade::plain);
Part group(Part::Type type, Parts parts, std::string name = {}, std::string id = {});
Part button(std::string id, std::string label, std::string tip, std::function<void()> act);
Part tile(std::string id, std::string name, std::string detail, std::function<void()> act);
Part with_id(Part part, std::string id);
// An empty reason changes nothing.
Part disabled(Part part, const std::string& reason);
// Adds nothing for an empty text.
void add_text(Parts& parts, std::string words, Shade shade = Shade::plain);

// The head and the foot stay in place while the body scrolls.
struct View {
  Parts head = {}, body = {}, foot = {};
};

// Null if the view has no such part.
const Part* find_part(const View& view, std::string_view id);
// Carries out an action only if the view offers it and it is enabled, so a late click can do no harm.
bool act_in(const View& view, std::string_view id);

nlohmann::ordered_json to_json(const Part& part);
nlohmann::ordered_json to_json(const View& view);

}  // namespace orrery::screens
