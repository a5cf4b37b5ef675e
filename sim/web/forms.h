// What the builder and the challenge screen share: forms of settings, and the places of cards.
#pragma once

#include "editing/setting_field.h"
#include "web/handlers.h"

namespace orrery::web {

// For settings_form.js.
Json fields_json(const std::vector<gui::SettingField>& fields);
// The request's `value` for the field with its `path`.
gui::SettingChange change_of(const std::vector<gui::SettingField>& fields, const Json& request);
// gui::withCardsKept() for the request's `text`, `cards` and `wish`.
std::string with_cards_kept(const Json& request, const std::string& edited);

}  // namespace orrery::web
