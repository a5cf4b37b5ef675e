// A scenario in the editor. Everything in it can be changed, and it need not be valid.
#pragma once

#include <memory>

#include "screens/editable.h"
#include "study/builder/system_builder.h"

namespace orrery::screens {

std::shared_ptr<const Editable> editable_scenario(builder::SystemBuilder system);
// The id of its Item.
std::string item_id_of(const builder::ScenarioPart& part);

}  // namespace orrery::screens
