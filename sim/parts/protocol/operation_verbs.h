// What a label such as `POST /cart` or `SELECT orders` says about its operation.
#pragma once

#include <algorithm>
#include <string_view>

namespace orrery {

inline std::string_view verb_of_label(std::string_view label) {
  constexpr std::string_view kProtocol = "HTTP ";
  if (label.starts_with(kProtocol)) label.remove_prefix(kProtocol.size());
  return label.substr(0, label.find(' '));
}

inline bool has_reading_verb(std::string_view label) {
  constexpr std::string_view kReading[] = {"GET", "HEAD", "SELECT"};
  return std::ranges::count(kReading, verb_of_label(label)) > 0;
}

inline bool has_writing_verb(std::string_view label) {
  constexpr std::string_view kWriting[] = {"POST", "PUT", "PATCH", "DELETE", "INSERT", "UPDATE"};
  return std::ranges::count(kWriting, verb_of_label(label)) > 0;
}

}  // namespace orrery
