#include "base/text/json.h"

#include <nlohmann/json.hpp>

namespace orrery {

bool is_json(std::string_view text) { return nlohmann::ordered_json::accept(text); }

nlohmann::ordered_json parse_json(std::string_view text) { return nlohmann::ordered_json::parse(text, nullptr, false); }

std::string dump_json(const nlohmann::ordered_json& json, int indent) {
  return json.dump(indent, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

}  // namespace orrery
