#include "teaching/class_report/traits.h"

#include <optional>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "base/core/value_text.h"

namespace orrery::class_report {

namespace {

std::optional<double> magnitude_of(const std::string& value) {
  if (const auto duration = read_duration(value)) return duration->seconds();
  if (const auto range = read_duration_range(value)) return range->high.seconds();
  for (const auto read : {read_number, read_ratio, read_rate})
    if (const auto number = read(value)) return *number;
  return std::nullopt;
}

// The designs that give a setting one value.
struct ValueHolders {
  std::string text;
  Members holders = {};
};

class TraitFinder {
 public:
  explicit TraitFinder(const std::map<std::size_t, exercise::RecordedDesign>& designs) {
    for (const auto& [position, design] : designs) {
      all_.insert(position);
      for (const std::string& part : design.parts) users_[part].insert(position);
      for (const auto& [part, spot] : design.placements) spots_[part][spot].insert(position);
      for (const auto& [path, value] : design.values) values_[path][value].insert(position);
    }
  }

  std::vector<Trait> find() && {
    for (const auto& [part, users] : users_) add_part(part, users);
    for (auto first = users_.begin(); first != users_.end(); ++first)
      for (auto second = std::next(first); second != users_.end(); ++second) add_pair(*first, *second);
    for (const auto& [path, values] : values_) add_setting(path, values);
    for (const auto& [path, values] : values_)
      for (const auto& [word, holders] : values)
        if (values.size() > 1 && !magnitude_of(word)) add_ranges_with(path, word, holders);
    return std::move(traits_);
  }

 private:
  using Users = std::map<std::string, Members>;

  void add(Trait::Kind kind, std::vector<std::string> subjects, std::string text, Members holders) {
    if (holders.size() < 2 || holders.size() == all_.size()) return;
    traits_.push_back({kind, std::move(subjects), std::move(text), std::move(holders)});
  }

  bool is_known(const Members& holders) const { return std::ranges::count(traits_, holders, &Trait::holders) > 0; }

  // Of traits with the same holders, the first is reported. So a use names its spot if it can, and a lack does not.
  void add_part(const std::string& part, const Members& users) {
    add(Trait::Kind::part_missing, {part}, "Lacks " + part, only_in(all_, users));
    for (const auto& [spot, there] : spots_[part]) {
      if (spot.empty()) continue;
      const std::string placed = fmt::format("{} {} {}", part, spot.find("→") == std::string::npos ? "at" : "on", spot);
      add(Trait::Kind::part_used, {part}, "Uses " + placed, there);
      if (there != users) add(Trait::Kind::part_missing, {part}, "Lacks " + placed, only_in(all_, there));
    }
    add(Trait::Kind::part_used, {part}, "Uses " + part, users);
  }

  void add_pair(const Users::value_type& first, const Users::value_type& second) {
    const auto& [a, with_a] = first;
    const auto& [b, with_b] = second;
    const std::vector<Members> singles{with_a, with_b, only_in(all_, with_a), only_in(all_, with_b)};
    for (const auto& [text, holders] :
         {std::pair{fmt::format("Uses neither {} nor {}", a, b), only_in(only_in(all_, with_a), with_b)},
          {fmt::format("Uses {} without {}", a, b), only_in(with_a, with_b)},
          {fmt::format("Uses {} without {}", b, a), only_in(with_b, with_a)},
          {fmt::format("Uses {} together with {}", a, b), in_both(with_a, with_b)}})
      if (std::ranges::count(singles, holders) == 0) add(Trait::Kind::pair_of_parts, {a, b}, text, holders);
  }

  // The values that are numbers, among these designs.
  static std::vector<ValueHolders> ascending_numbers(const Users& values, const Members& among) {
    std::map<double, ValueHolders> numbers;
    for (const auto& [value, holders] : values)
      if (const auto number = magnitude_of(value); number && !in_both(holders, among).empty())
        numbers.try_emplace(*number, ValueHolders{value}).first->second.holders.merge(in_both(holders, among));
    std::vector<ValueHolders> ascending;
    ascending.reserve(numbers.size());
    for (const auto& [number, value] : numbers) ascending.push_back(value);
    return ascending;
  }

  // A number often matters only with one choice of another setting, as the size of a hashed block does with hashing.
  void add_ranges_with(const std::string& choice, const std::string& word, const Members& choosers) {
    for (const auto& [path, values] : values_) {
      const std::vector<ValueHolders> ascending = ascending_numbers(values, choosers);
      const std::span<const ValueHolders> all = ascending;
      for (std::size_t split = 1; split < all.size(); ++split)
        for (const auto& [own, others] :
             {std::pair(all.first(split), all.subspan(split)), std::pair(all.subspan(split), all.first(split))})
          if (!is_known(holders_of(own)))
            add(Trait::Kind::value_with_choice, {choice, path},
                fmt::format("Has {}: {}, with {}: {} (the others with {} have {})", choice, word, path, range_text(own),
                            word, range_text(others)),
                holders_of(own));
    }
  }

  void add_setting(const std::string& path, const Users& values) {
    for (const auto& [value, holders] : values)
      if (!magnitude_of(value) && (values.size() > 1 || !is_known(holders)))
        add(Trait::Kind::value, {path}, fmt::format("Has {}: {}", path, value), holders);
    const std::vector<ValueHolders> ascending = ascending_numbers(values, all_);
    const std::span<const ValueHolders> all = ascending;
    for (std::size_t split = 1; split < all.size(); ++split) {
      add_range(path, all.first(split), all.subspan(split));
      add_range(path, all.subspan(split), all.first(split));
    }
    // The other designs leave this setting out. That is no news if a part sets it.
    if (!all.empty() && !is_known(holders_of(all))) add_range(path, all, {});
  }

  static Members holders_of(std::span<const ValueHolders> values) {
    Members holders;
    for (const ValueHolders& value : values) holders.insert(value.holders.begin(), value.holders.end());
    return holders;
  }

  static std::string range_text(std::span<const ValueHolders> values) {
    return in_prose(values.size() == 1 ? values.front().text : values.front().text + " to " + values.back().text);
  }

  void add_range(const std::string& path, std::span<const ValueHolders> own, std::span<const ValueHolders> others) {
    const std::string contrast = others.empty() ? "" : fmt::format(" (the others have {})", range_text(others));
    const bool is_changed = others.size() == 1 && 2 * others.front().holders.size() > all_.size();
    add(is_changed ? Trait::Kind::changed_value : Trait::Kind::value, {path},
        fmt::format("Has {}: {}{}", path, range_text(own), contrast), holders_of(own));
  }

  Members all_;
  Users users_;                                  // by part
  std::map<std::string, Users> spots_, values_;  // by part and spot; by path and value
  std::vector<Trait> traits_;
};

}  // namespace

std::vector<Trait> traits_of(const std::map<std::size_t, exercise::RecordedDesign>& designs) {
  return TraitFinder(designs).find();
}

}  // namespace orrery::class_report
