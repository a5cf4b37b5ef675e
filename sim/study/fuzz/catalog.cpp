#include "study/fuzz/catalog.h"

#include <algorithm>

#include "patterns/registry.h"

namespace orrery::fuzz {

std::vector<std::string_view> fault_kind_names() {
  std::vector<std::string_view> names;
  for (const FaultVerb& verb : fault_verbs())
    if (verb.offers != nullptr || verb.name == kRollingUpdateVerb ||
        std::ranges::count(kGeneralKinds, verb.name, &std::pair<Name, std::uint64_t>::first) > 0)
      names.push_back(verb.name.text());
  return names;
}

}  // namespace orrery::fuzz
