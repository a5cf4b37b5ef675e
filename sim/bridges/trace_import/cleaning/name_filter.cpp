#include "bridges/trace_import/cleaning/name_filter.h"

#include <algorithm>

#include "bridges/trace_import/reading/names.h"

namespace orrery::trace_import::cleaning {

namespace {

// A place with more numbers or unknown words holds ids. There, an ordinary word with few uses is an id too.
constexpr std::uint32_t kValuesMax = 30, kCommonUses = 3;
// The most numbers or unknown words that can be operations, and the uses that suggest one.
constexpr std::uint32_t kOperationsMax = 200, kOperationUses = 10;

// The distinct values at a place.
struct PlaceValues {
  std::uint32_t all = 0, numbers = 0, unknown = 0;

  bool is_mostly_unknown() const { return 2 * unknown >= all; }
};

Key part_pattern(const NamePart& part) {
  return part.kind > WordKind::ordinary ? 0 : is_http_method(part.text) ? 1 : hash64(part.text);
}

// The place of each part.
std::vector<Key> places_of(const std::vector<NamePart>& parts, Key scope) {
  std::vector<Key> places(parts.size());
  Key before = scope, after = 0;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    places[i] = before;
    before = key_of({before, part_pattern(parts[i])});
  }
  for (std::size_t i = parts.size(); i-- > 0;) {
    places[i] = key_of({places[i], after});
    after = key_of({after, part_pattern(parts[i])});
  }
  return places;
}

// Such as "{user}", ":user" or "<int:user>".
bool is_parameter(const NamePart& part) { return part.text.find_first_of("{:<[*") == 0; }

// Empty unless the part is a segment of a path that follows another.
std::string_view previous_segment(const std::vector<NamePart>& parts, std::size_t i) {
  return i >= 2 && parts[i - 1].text == "/" ? parts[i - 2].text : "";
}

// True for X in "GET /api/X", "GET /v1/X/{id}" and "SELECT X".
bool is_operation_or_table(const std::vector<NamePart>& parts, std::size_t i) {
  for (std::size_t later = i + 1; later < parts.size(); ++later)
    if (parts[later].kind != WordKind::separator && !is_parameter(parts[later])) return false;
  const std::string_view previous = previous_segment(parts, i);
  return i == 0 || parts[i - 1].text == " " || is_version(previous) || is_one_of(previous, "api rest rpc");
}

// True for X in "shard-X", but not in "open room-X".
bool is_in_first_word(const std::vector<NamePart>& parts, std::size_t i) {
  return std::none_of(parts.begin(), parts.begin() + static_cast<std::ptrdiff_t>(i),
                      [](const NamePart& part) { return part.text.find_first_of(" /:") == 0; });
}

class NameFilter {
 public:
  NameFilter(const Vocabulary& vocabulary, const TextTable& texts) : vocabulary_(vocabulary), texts_(texts) {}

  void add(const NameUse& use) {
    const std::vector<NamePart> parts = vocabulary_.parts_of(texts_[use.name]);
    const std::vector<Key> places = places_of(parts, scope_of(use));
    for (std::size_t i = 0; i < parts.size(); ++i) {
      if (parts[i].kind == WordKind::separator || uses_.add(value_key(places[i], parts[i]), use.count) > use.count)
        continue;
      if (!values_.contains(places[i])) values_.set(places[i], {});
      PlaceValues& values = *values_.find(places[i]);
      ++values.all;
      values.numbers += parts[i].kind == WordKind::number ? 1 : 0;
      values.unknown += parts[i].kind == WordKind::unknown ? 1 : 0;
    }
  }

  // All names must have been added.
  std::string filtered(const NameUse& use, Pseudonyms& pseudonyms) const {
    const std::vector<NamePart> parts = vocabulary_.parts_of(texts_[use.name]);
    const std::vector<Key> places = places_of(parts, scope_of(use));
    const bool is_declared = vocabulary_.is_declared(use.name);
    std::string text;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      const bool is_data = parts[i].kind != WordKind::separator &&
                           (is_declared ? is_declared_data(parts, i, places[i]) : is_plain_data(parts, i, places[i]));
      text += is_data ? kIdPlaceholder : parts[i].text;
      if (!is_data && parts[i].kind > WordKind::ordinary && values_.find(places[i])->is_mostly_unknown())
        pseudonyms.distrust(parts[i].text);
    }
    return text;
  }

 private:
  static Key value_key(Key place, const NamePart& part) { return key_of({place, hash64(part.text)}); }
  // The paths that a scanner tries say nothing about the routes beside them.
  Key scope_of(const NameUse& use) const { return key_of({use.scope, vocabulary_.is_declared(use.name) ? 1U : 0U}); }

  bool is_plain_data(const std::vector<NamePart>& parts, std::size_t i, Key place) const {
    const NamePart& part = parts[i];
    const PlaceValues& values = *values_.find(place);
    if (part.kind == WordKind::ordinary)
      return values.is_mostly_unknown() && values.unknown > kValuesMax && uses_[value_key(place, part)] < kCommonUses;
    if (is_word_for_people(previous_segment(parts, i))) return true;
    const bool is_listed = is_in_first_word(parts, i) || is_operation_or_table(parts, i);
    if (part.kind == WordKind::number && values.numbers > (is_listed ? kOperationsMax : kValuesMax)) return true;
    return (part.kind == WordKind::unknown || values.is_mostly_unknown()) &&
           values.unknown > (is_listed && is_frequent(place, part) ? kOperationsMax : kValuesMax);
  }

  // Some libraries pass a path off as a route, and some systems have a schema for each customer.
  bool is_declared_data(const std::vector<NamePart>& parts, std::size_t i, Key place) const {
    const NamePart& part = parts[i];
    const PlaceValues& values = *values_.find(place);
    if (part.kind == WordKind::ordinary || is_parameter(part)) return false;
    if (part.kind == WordKind::unknown && is_word_for_people(previous_segment(parts, i))) return true;
    if (values.unknown + values.numbers > kOperationsMax) return true;
    return values.is_mostly_unknown() && values.unknown > kValuesMax && !is_frequent(place, part) &&
           (part.is_mixed || !is_operation_or_table(parts, i));
  }

  bool is_frequent(Key place, const NamePart& part) const { return uses_[value_key(place, part)] >= kOperationUses; }

  const Vocabulary& vocabulary_;
  const TextTable& texts_;
  FlatTable<PlaceValues> values_;  // by place
  Counts uses_;                    // by place and value
};

}  // namespace

std::vector<std::string> filter_names(const std::vector<NameUse>& names, const Vocabulary& vocabulary,
                                      const TextTable& texts, Pseudonyms& pseudonyms) {
  NameFilter filter(vocabulary, texts);
  for (const NameUse& use : names) filter.add(use);
  std::vector<std::string> filtered;
  filtered.reserve(names.size());
  for (const NameUse& use : names) filtered.push_back(filter.filtered(use, pseudonyms));
  return filtered;
}

Key name_pattern(std::string_view name, const Vocabulary& vocabulary) {
  Key pattern = 0;
  for (const NamePart& part : vocabulary.parts_of(name)) pattern = key_of({pattern, part_pattern(part)});
  return pattern;
}

}  // namespace orrery::trace_import::cleaning
