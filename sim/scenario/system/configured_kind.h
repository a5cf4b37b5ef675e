// A kind with an optional election has roles only in a group that sets it. Selectors, metrics and the nemesis see that.
#pragma once

#include "parts/kit/node_kind.h"
#include "scenario/document/yaml_tree.h"

namespace orrery {

// `kind` itself, which may be nullptr, or a copy without the fields of a candidate that lives as long as the program.
const NodeKind* configured_kind(const NodeKind* kind, const YamlNode& group);

}  // namespace orrery
