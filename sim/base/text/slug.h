#pragma once

#include <string>
#include <string_view>

namespace orrery {

// Lower-case letters, digits and hyphens only; may be empty.
inline std::string slug_of(std::string_view text) {
  std::string slug;
  for (const char character : text) {
    if (character >= 'A' && character <= 'Z')
      slug += static_cast<char>(character - 'A' + 'a');
    else if ((character >= 'a' && character <= 'z') || (character >= '0' && character <= '9'))
      slug += character;
    else if (!slug.empty() && slug.back() != '-')
      slug += '-';
  }
  if (slug.ends_with('-')) slug.pop_back();
  return slug;
}

}  // namespace orrery
