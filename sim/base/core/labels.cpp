#include "base/core/labels.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "base/text/safe_text.h"

namespace orrery {

Read<std::string> read_label(std::string_view text) {
  const auto refuse = [&](std::string_view why) {
    return tl::unexpected(unexpected("a name such as checkout or GET /cart", text, why));
  };
  if (text.empty()) return refuse("it is empty");
  // A plain name has no limit.
  if (text.size() > kLabelBytesMax && !read_name(text))
    return refuse(fmt::format("it is longer than {} bytes", kLabelBytesMax));
  if (single_line(text) != text) return refuse("it must be one line of UTF-8 without control characters");
  if (text.front() == ' ' || text.back() == ' ') return refuse("it begins or ends with a space");
  if (name_id(text) == kNoName) return refuse("its 32-bit hash is reserved, so change one character");
  return std::string(text);
}

Read<std::string> read_topic_name(std::string_view text) {
  if (text == "none" || text.find_first_of(" ,") != std::string_view::npos)
    return tl::unexpected(unexpected("a topic such as orders.created, without spaces or commas", text));
  return read_label(text);
}

bool is_selector_word(std::string_view text) {
  constexpr std::string_view kWords[] = {"and", "any", "each", "in", "least", "most", "none", "of", "others"};
  return std::ranges::count(kWords, text) > 0;
}

std::string group_name_for(std::string_view text) {
  std::string name;
  for (const char c : ascii::lower(text)) {
    if ((c >= 'a' && c <= 'z') || ascii::is_digit(c))
      name += c;
    else if (!name.empty() && name.back() != '-')
      name += '-';
  }
  if (name.empty() || ascii::is_digit(name.front())) name.insert(0, "group-");
  // A final hyphen and number would name an instance.
  const auto tail = name.begin() + static_cast<std::ptrdiff_t>(name.find_last_not_of("-0123456789"));
  name.erase(std::remove(tail, name.end(), '-'), name.end());
  return is_selector_word(name) ? name + "-group" : name;
}

}  // namespace orrery
