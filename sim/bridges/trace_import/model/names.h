// Turns recorded names into valid and distinct names of a scenario.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/name.h"

namespace orrery::trace_import::model {

// Any text as a valid label.
std::string label_for(std::string_view text);

class Names {
 public:
  // Each call gives a new name.
  std::string group(std::string_view recorded);
  // Each call gives a name that is new within the group. A qualifier follows in parentheses.
  std::string operation(const std::string& group, std::string_view recorded, std::string_view qualifier);

 private:
  bool has_own_hash(const std::string& name);

  std::set<std::string> groups_, handlers_, operations_;
  std::vector<NameId> hashes_;
};

}  // namespace orrery::trace_import::model
