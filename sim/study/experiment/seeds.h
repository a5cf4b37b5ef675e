// The seeds at which a scenario runs: one range, or a list of seeds and ranges.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace orrery::experiment {

inline constexpr std::uint64_t kMaxSeeds = 1'000'000;
inline constexpr std::uint64_t kMaxRuns = 10'000'000;  // levels times seeds

struct SeedRange {
  std::uint64_t first = 1, last = 1;  // both included
  std::uint64_t count() const { return last - first + 1; }
};

// At least one seed, in ascending order.
class Seeds {
 public:
  Seeds() : Seeds(1, 1) {}
  Seeds(std::uint64_t first, std::uint64_t last) : Seeds(std::vector{SeedRange{first, last}}) {}
  // The ranges must be ascending and disjoint.
  explicit Seeds(const std::vector<SeedRange>& ranges);

  std::uint64_t count() const { return ends_.back(); }
  std::uint64_t operator[](std::uint64_t position) const;
  std::optional<std::uint64_t> position_of(std::uint64_t seed) const;
  // The first `count` seeds, or all if there are fewer.
  Seeds prefix(std::uint64_t count) const;
  // No range crosses 2^63, so each stays ascending as signed 64-bit integers, which is how SQLite stores seeds.
  std::span<const SeedRange> ranges() const { return ranges_; }

 private:
  std::vector<SeedRange> ranges_;
  std::vector<std::uint64_t> ends_;  // number of seeds up to the end of each range
};

// What read_seeds() accepts, for error messages. It also reads FIRST to LAST.
inline constexpr std::string_view kSeedsForm =
    "FIRST..LAST such as 1..300 or a list such as 1,5,10..20, with no seed twice and at most a million seeds";
std::optional<Seeds> read_seeds(std::string_view text);
std::string seeds_text(const Seeds& seeds);
std::string seeds_phrase(const Seeds& seeds);  // "seeds 1..20", "seed 20"

// The error is a phrase.
tl::expected<void, std::string> check_total_runs(std::uint64_t levels, std::uint64_t seeds);

// Every run belongs to one of `count` parts, counted from 0, whatever is finished already.
struct Part {
  std::size_t number = 0, count = 1;
};

// "2/8" is the second of eight parts.
std::optional<Part> read_part(const std::string& text);

}  // namespace orrery::experiment
