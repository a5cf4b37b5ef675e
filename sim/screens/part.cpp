#include "screens/part.h"

#include <array>
#include <utility>

#include <nlohmann/json.hpp>

#include "scenario/editing/stepped_value.h"

namespace orrery::screens {

namespace {

const Part* find_among(const Parts& parts, std::string_view id) {
  for (const Part& part : parts) {
    if (part.id == id) return &part;
    if (const Part* inner = find_among(part.parts, id)) return inner;
  }
  return nullptr;
}

nlohmann::ordered_json parts_json(const Parts& parts) {
  nlohmann::ordered_json all = nlohmann::ordered_json::array();
  for (const Part& part : parts) all.push_back(to_json(part));
  return all;
}

std::string_view control_of(const editing::SettingField& field) {
  if (field.parameter.type == ParameterType::section) return "switch";
  return field.choices.empty() || field.hasOpenChoices() ? "text" : "choice";
}

nlohmann::ordered_json field_json(const editing::SettingField& field) {
  int cursor = 0;
  return {{"path", field.path},
          {"control", control_of(field)},
          {"value", field.value},
          {"fallback", editing::fallbackOf(field)},
          {"choices", field.choices.empty() ? editing::suggestedWords(field.parameter) : field.choices},
          {"less", editing::steppedValue(field, -1, cursor)},
          {"more", editing::steppedValue(field, 1, cursor)}};
}

}  // namespace

Part text(std::string words, Shade shade) { return {.text = std::move(words), .shade = shade}; }

Part strong(std::string words, Shade shade) { return {.text = std::move(words), .shade = shade, .is_strong = true}; }

Part heading(std::string words, Shade shade) {
  return {.type = Part::Type::heading, .text = std::move(words), .shade = shade};
}

Part group(Part::Type type, Parts parts, std::string name, std::string id) {
  return {.type = type, .text = std::move(name), .id = std::move(id), .parts = std::move(parts)};
}

Part button(std::string id, std::string label, std::string tip, std::function<void()> act) {
  return {.type = Part::Type::button,
          .text = std::move(label),
          .id = std::move(id),
          .tip = std::move(tip),
          .act = std::move(act)};
}

Part tile(std::string id, std::string name, std::string detail, std::function<void()> act) {
  return {.type = Part::Type::tile,
          .text = std::move(name),
          .id = std::move(id),
          .detail = std::move(detail),
          .act = std::move(act)};
}

Part with_id(Part part, std::string id) {
  part.id = std::move(id);
  return part;
}

Part disabled(Part part, const std::string& reason) {
  if (!reason.empty()) part.disabled_reason = reason;
  return part;
}

void add_text(Parts& parts, std::string words, Shade shade) {
  if (!words.empty()) parts.push_back(text(std::move(words), shade));
}

const Part* find_part(const View& view, std::string_view id) {
  for (const Parts* parts : {&view.head, &view.body, &view.foot})
    if (const Part* found = find_among(*parts, id)) return found;
  return nullptr;
}

bool act_in(const View& view, std::string_view id) {
  const Part* part = find_part(view, id);
  if (part == nullptr || !part->is_enabled()) return false;
  part->act();
  return true;
}

nlohmann::ordered_json to_json(const Part& part) {
  constexpr std::array kTypes{"text", "heading", "lead",   "button",  "link",     "tab",    "menu", "progress",
                              "line", "buttons", "column", "columns", "frame",    "card",   "fold", "tiles",
                              "tile", "field",   "table",  "map",     "smallMap", "matrix", "row",  "cell"};
  static_assert(kTypes.size() == static_cast<std::size_t>(Part::Type::cell) + 1);
  constexpr std::array kShades{"plain", "quiet", "good", "warning", "bad", "severe"};
  static_assert(kShades.size() == static_cast<std::size_t>(Shade::severe) + 1);
  return {{"type", kTypes.at(static_cast<std::size_t>(part.type))},
          {"text", part.text},
          {"shade", kShades.at(static_cast<std::size_t>(part.shade))},
          {"isStrong", part.is_strong},
          {"isCurrent", part.is_current},
          {"isEnabled", part.is_enabled()},
          {"id", part.id},
          {"tip", part.tip},
          {"detail", part.detail},
          {"badge", part.badge},
          {"isDraggable", part.is_draggable},
          {"field", part.field ? field_json(*part.field) : nlohmann::ordered_json()},
          {"disabledReason", part.disabled_reason},
          {"share", part.share},
          {"parts", parts_json(part.parts)}};
}

nlohmann::ordered_json to_json(const View& view) {
  return {{"head", parts_json(view.head)}, {"body", parts_json(view.body)}, {"foot", parts_json(view.foot)}};
}

}  // namespace orrery::screens
