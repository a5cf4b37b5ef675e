// An open setting must not supply what a part sells. So a setting belongs to a priced part if it would add a section or
// an optional setting that this part adds, or if free settings could make all of the part's change. Only a design that
// has such a part may change the setting.
#pragma once

#include <span>
#include <string>

#include "teaching/challenge/design.h"

namespace orrery::challenge {

// Whether the setting belongs to this part at its place. `names` are those in which `placed` is given.
bool belongs_to(const Challenge& challenge, const OpenSetting& open, const Placed& placed, const Names& names = {});
// Whether a design with these parts may change the setting.
bool is_unlocked(const Challenge& challenge, const OpenSetting& open, std::span<const Placed> parts,
                 const Names& names = {});
// "the part “Timeout” or “Ambassador”". Empty if the setting needs no part.
std::string needed_part_text(const Challenge& challenge, const OpenSetting& open);

}  // namespace orrery::challenge
