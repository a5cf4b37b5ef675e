#include "study/experiment/seeds.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "base/core/check.h"

namespace orrery::experiment {

namespace {

constexpr std::uint64_t kSignBit = std::uint64_t{1} << 63;

std::optional<std::uint64_t> read_one_seed(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  text = text.substr(0, text.find_last_not_of(' ') + 1);
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  // "1,000" is a thousands separator, not the seeds 1 and 0.
  if (text == "000") return std::nullopt;
  return value;
}

std::vector<SeedRange> joined_ranges(std::span<const SeedRange> ranges) {
  std::vector<SeedRange> joined;
  for (const SeedRange& range : ranges) {
    if (!joined.empty() && joined.back().last + 1 == range.first)
      joined.back().last = range.last;
    else
      joined.push_back(range);
  }
  return joined;
}

}  // namespace

Seeds::Seeds(const std::vector<SeedRange>& ranges) {
  ORRERY_CHECK(!ranges.empty(), "at least one seed");
  const auto add = [&](SeedRange range) {
    ranges_.push_back(range);
    ends_.push_back((ends_.empty() ? 0 : ends_.back()) + range.count());
  };
  for (SeedRange range : joined_ranges(ranges)) {
    if (range.first < kSignBit && range.last >= kSignBit) {
      add({range.first, kSignBit - 1});
      range.first = kSignBit;
    }
    add(range);
  }
}

std::uint64_t Seeds::operator[](std::uint64_t position) const {
  ORRERY_CHECK(position < count(), "the position of a seed");
  const auto end = std::ranges::upper_bound(ends_, position);
  return ranges_[static_cast<std::size_t>(end - ends_.begin())].last - (*end - 1 - position);
}

std::optional<std::uint64_t> Seeds::position_of(std::uint64_t seed) const {
  const auto range = std::ranges::lower_bound(ranges_, seed, {}, &SeedRange::last);
  if (range == ranges_.end() || seed < range->first) return std::nullopt;
  return ends_[static_cast<std::size_t>(range - ranges_.begin())] - 1 - (range->last - seed);
}

Seeds Seeds::prefix(std::uint64_t count) const {
  const std::uint64_t last = (*this)[std::min(count, this->count()) - 1];
  std::vector<SeedRange> ranges = ranges_;
  std::erase_if(ranges, [&](const SeedRange& range) { return range.first > last; });
  ranges.back().last = last;
  return Seeds(ranges);
}

std::optional<Seeds> read_seeds(std::string_view text) {
  std::vector<SeedRange> ranges;
  std::uint64_t count = 0;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::string_view item = text.substr(begin, text.find(',', begin) - begin);
    begin += item.size() + 1;
    const std::string_view separator = item.find("..") != std::string_view::npos ? ".." : " to ";
    const std::size_t at = item.find(separator);
    const auto first = read_one_seed(item.substr(0, at));
    const auto last = at == std::string_view::npos ? first : read_one_seed(item.substr(at + separator.size()));
    if (!first || !last || *first > *last || *last - *first >= kMaxSeeds - count) return std::nullopt;
    count += ranges.emplace_back(SeedRange{*first, *last}).count();
  }
  std::ranges::sort(ranges, {}, &SeedRange::first);
  const auto overlap = [](const SeedRange& a, const SeedRange& b) { return b.first <= a.last; };
  if (std::ranges::adjacent_find(ranges, overlap) != ranges.end()) return std::nullopt;
  return Seeds(ranges);
}

std::string seeds_text(const Seeds& seeds) {
  std::string text;
  for (const SeedRange& range : joined_ranges(seeds.ranges())) {
    text += fmt::format("{}{}", text.empty() ? "" : ",", range.first);
    if (range.last != range.first) text += fmt::format("..{}", range.last);
  }
  return text;
}

std::string seeds_phrase(const Seeds& seeds) {
  return seeds.count() == 1 ? fmt::format("seed {}", seeds[0]) : "seeds " + seeds_text(seeds);
}

tl::expected<void, std::string> check_total_runs(std::uint64_t levels, std::uint64_t seeds) {
  if (levels * seeds <= kMaxRuns) return {};
  return tl::unexpected(fmt::format("too many runs: {} levels at {} seeds are {} runs; the limit is {}", levels, seeds,
                                    levels * seeds, kMaxRuns));
}

std::optional<Part> read_part(const std::string& text) {
  // As a range of seeds is read, with 1 to a million for either.
  const std::size_t slash = text.find('/');
  if (slash == std::string::npos) return std::nullopt;
  const auto number = read_seeds(text.substr(0, slash)), count = read_seeds(text.substr(slash + 1));
  if (!number || !count || number->count() != 1 || count->count() != 1 || (*number)[0] < 1 ||
      (*number)[0] > (*count)[0])
    return std::nullopt;
  return Part{static_cast<std::size_t>((*number)[0] - 1), static_cast<std::size_t>((*count)[0])};
}

}  // namespace orrery::experiment
