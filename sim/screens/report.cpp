#include "screens/report.h"

namespace orrery::screens {

namespace {

const Json& no_member() {
  static const Json kNull;
  return kNull;
}

}  // namespace

const Json& member(const Json& object, const char* key) {
  const auto found = object.find(key);
  return found == object.end() ? no_member() : *found;
}

const Json& item(const Json& list, std::size_t position) {
  return list.is_array() && position < list.size() ? list[position] : no_member();
}

std::string text_in(const Json& object, const char* key) {
  const Json& value = member(object, key);
  return value.is_string() ? value.get<std::string>() : std::string();
}

bool flag_in(const Json& object, const char* key) { return member(object, key) == true; }

std::uint64_t count_in(const Json& object, const char* key) {
  const Json& value = member(object, key);
  return value.is_number() ? value.get<std::uint64_t>() : 0;
}

std::string joined_in(const Json& object, const char* key, std::string_view separator) {
  std::string all;
  for (const Json& one : member(object, key))
    if (one.is_string()) all.append(all.empty() ? "" : separator).append(one.get<std::string>());
  return all;
}

Overrides overrides_in(const Json& object) {
  Overrides overrides;
  for (const Json& one : member(object, "overrides"))
    overrides.emplace_back(text_in(one, "path"), text_in(one, "value"));
  return overrides;
}

}  // namespace orrery::screens
