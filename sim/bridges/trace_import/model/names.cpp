#include "bridges/trace_import/model/names.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/labels.h"
#include "base/text/ascii.h"
#include "base/text/safe_text.h"
#include "parts/clients/request_client.h"
#include "parts/kit/steps.h"

namespace orrery::trace_import::model {

namespace {

// Leaves room in a label for a qualifier of the same length and a number.
constexpr std::size_t kRecordedBytesMax = kLabelBytesMax / 2 - 10;

// A service or client would give an operation of this name a meaning of its own.
bool is_built_in(std::string_view name) {
  return name == steps::kOther.text() || name == "none" || name == "health" || name == "take_back" ||
         std::ranges::count(choice_words(*RequestClient::parameters.find("mix")), name) > 0;
}

}  // namespace

std::string label_for(std::string_view text) {
  std::string label(ascii::trimmed(single_line(text)).substr(0, kRecordedBytesMax));
  while (!label.empty() && !read_label(label)) label.pop_back();
  return label.empty() ? "unnamed" : label;
}

std::string Names::group(std::string_view recorded) {
  const std::string base = group_name_for(recorded);
  std::string name = base;
  for (int number = 2; !groups_.insert(name).second; ++number) name = fmt::format("{}{}", base, number);
  return name;
}

std::string Names::operation(const std::string& group, std::string_view recorded, std::string_view qualifier) {
  std::string base = label_for(recorded);
  if (is_built_in(base)) base.front() = static_cast<char>(base.front() - 'a' + 'A');
  if (!qualifier.empty()) base += fmt::format(" ({})", label_for(qualifier));
  std::string name = base;
  for (int number = 2; !has_own_hash(name) || !handlers_.insert(fmt::format("{} {}", group, name)).second; ++number)
    name = fmt::format("{} {}", base, number);
  return name;
}

// A run identifies an operation by the hash of its name.
bool Names::has_own_hash(const std::string& name) {
  if (operations_.contains(name)) return true;
  if (std::ranges::count(hashes_, name_id(name)) > 0) return false;
  operations_.insert(name);
  hashes_.push_back(name_id(name));
  return true;
}

}  // namespace orrery::trace_import::model
