#include "scenario/reference/entry.h"

#include <fmt/format.h>

namespace orrery::reference {

std::string_view category_name(Category category) {
  switch (category) {
    case Category::term: return "term";
    case Category::product: return "product";
    case Category::product_setting: return "product-setting";
    case Category::not_modelled: return "not-modelled";
    case Category::pattern: return "pattern";
    case Category::scenario: return "scenario";
    case Category::experiment: return "experiment";
    case Category::kind: return "kind";
    case Category::preset: return "preset";
    case Category::fault: return "fault";
    case Category::metric: return "metric";
    case Category::invariant: return "invariant";
    case Category::event: return "event";
    case Category::language: return "language";
    case Category::type: return "type";
    case Category::statistic: return "statistic";
    case Category::file: return "file";
    case Category::setting: return "setting";
    case Category::key: return "key";
    case Category::field: return "field";
    case Category::form: return "form";
  }
  return {};
}

Entries pointers_to(const std::vector<Entry>& entries) {
  Entries pointers;
  pointers.reserve(entries.size());
  for (const Entry& entry : entries) pointers.push_back(&entry);
  return pointers;
}

std::string full_summary(const Entry& entry) {
  if (entry.manifest_names.empty()) return entry.summary;
  return fmt::format("{} (Kubernetes: {})", entry.summary, fmt::join(entry.manifest_names, "; "));
}

}  // namespace orrery::reference
