// What the challenge screen does to a design. Each edit gives the new text, with the student's comments. It may exceed
// the budget. A text with a forbidden change is not edited, and the error says so.
#pragma once

#include "scenario/editing/setting_field.h"
#include "teaching/challenge/design.h"

namespace orrery::challenge {

struct Choice {
  Spot spot;
  std::string text;     // "a circuit breaker on web → stock"
  Overrides overrides;  // with the challenge's names for new groups, whatever the student calls them
};

// The likeliest comes first. A line also stands for its ends, a card for its lines, and an empty spot for every place.
// The error says why the part does not fit.
tl::expected<std::vector<Choice>, std::string> choices_for(const Challenge& challenge, const Design& design,
                                                           const Part& part, const Spot& spot = {});
EditedText with_part(const Challenge& challenge, const Design& design, const Part& part, const Choice& choice);
// Removes design.placed[position], and the parts that need it.
EditedText without_part(const Challenge& challenge, const Design& design, std::size_t position);

// The forms. A field's path is complete, as in "system.web.calls.stock.timeout", and its label is short.
std::vector<editing::SettingField> fields_of(const Design& design, const Placed& placed);
// The part's form: the open settings that concern it, and then its other fields.
std::vector<editing::SettingField> form_of(const Challenge& challenge, const Design& design, const Placed& placed);
// Those open settings that the design may change. A label includes the range and the price.
std::vector<editing::SettingField> open_fields(const Challenge& challenge, const Design& design);
// Fails on an invalid or forbidden value.
EditedText with_value(const Challenge& challenge, const Design& design, const editing::SettingChange& change);

}  // namespace orrery::challenge
