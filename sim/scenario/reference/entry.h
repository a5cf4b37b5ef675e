// One thing that a user can look up: a glossary term, a node kind, a setting, a scenario and so on.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::reference {

// The meanings of an ambiguous name are shown in this order.
enum class Category : std::uint8_t {
  // Defined in glossary.yaml files.
  term,
  product,
  product_setting,
  not_modelled,
  // Names that are unique within their category.
  pattern,
  scenario,
  experiment,
  kind,
  preset,
  fault,
  metric,
  invariant,
  event,
  language,  // a section or an expression of a scenario or experiment file
  type,
  statistic,
  file,
  // Members of the above.
  setting,
  key,
  field,
  form,  // the first word of a value, such as `poisson`
};

// The spelling in `type:` of a glossary entry and in `orrery describe CATEGORY:NAME`.
std::string_view category_name(Category category);

struct Entry {
  Category category = Category::term;
  std::string name = {};
  std::string summary = {};                      // definition, help line or title
  std::vector<std::string> patterns = {};        // that declare it, or that a scenario shows
  std::vector<std::string> owners = {};          // kinds, faults or sections that have it; the kinds in a scenario
  std::vector<std::string> synonyms = {};        // glossary synonyms and Kubernetes' names
  std::vector<std::string> see = {};             // names of related entries; the terms that a scenario declares
  std::string details = {};                      // a scenario's story; what counts as exercising an invariant
  std::vector<std::string> manifest_names = {};  // Kubernetes' names for the setting
  std::vector<std::string> related = {};         // words that lead to a glossary entry without being its synonyms
  std::string question = {};                     // that a scenario answers
  std::size_t order = 0;                         // a scenario's position in the teaching order

  bool is_glossary() const { return category <= Category::not_modelled; }
  bool is_member() const { return category >= Category::setting; }
};

using Entries = std::vector<const Entry*>;
Entries pointers_to(const std::vector<Entry>& entries);

// The summary, followed by the other spellings that scenario files accept for the name.
std::string full_summary(const Entry& entry);

template <class List, class Value>
bool contains(const List& list, const Value& value) {
  return std::find(list.begin(), list.end(), value) != list.end();
}

template <class List, class Value>
void add_once(List& list, const Value& value) {
  if (!contains(list, value)) list.emplace_back(value);
}

}  // namespace orrery::reference
