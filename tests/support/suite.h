// A case whose name ends in "(sampled)" does part of its work in the quick suite, and all of it among the long tests.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <ranges>
#include <set>
#include <string>
#include <vector>

namespace orrery::test {

inline std::string environment_value(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

inline bool is_quick_suite() { return environment_value("ORRERY_SUITE") == "quick"; }

template <class Range>
auto one_in(std::size_t every, const Range& items, std::size_t turn) {
  const std::vector<std::ranges::range_value_t<Range>> all(items.begin(), items.end());
  std::vector<std::ranges::range_value_t<Range>> chosen;
  for (std::size_t i = turn % std::clamp<std::size_t>(all.size(), 1, every); i < all.size(); i += every)
    chosen.push_back(all[i]);
  return chosen;
}

// All items, or in the quick suite one in `every`. `turn` rotates the choice.
template <class Range>
auto sample(const Range& items, std::size_t every, std::size_t turn = 0) {
  return one_in(is_quick_suite() ? every : 1, items, turn);
}

// Like sample(), for work that CI cannot afford either: it takes a third, which ORRERY_TURN rotates.
template <class Range>
auto sweep_of(const Range& items, std::size_t every) {
  if (is_quick_suite() || environment_value("ORRERY_CI").empty() || !environment_value("ORRERY_ALL").empty())
    return sample(items, every);
  return one_in(3, items, std::strtoul(environment_value("ORRERY_TURN").c_str(), nullptr, 10));
}

// Sorted, so that a sample of them is the same everywhere.
inline std::set<std::filesystem::path> files_in(const std::filesystem::path& folder) {
  return {std::filesystem::directory_iterator(folder), std::filesystem::directory_iterator()};
}

// Of a sweep over seeds 1 to `count`, the quick suite runs the first tenth.
inline std::uint64_t last_seed(std::uint64_t count) { return is_quick_suite() ? (count + 9) / 10 : count; }

}  // namespace orrery::test
