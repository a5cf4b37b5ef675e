// Decides how a chart shows its factors: colour for one, dashes for the next, and panels (facets) for the others.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "study/experiment/experiment.h"
#include "view/charts/marks.h"

namespace orrery::experiment {

struct LegendEntry {
  enum class Symbol : std::uint8_t { line, dot, ring, diamond };
  std::string name;
  charts::Stroke stroke;
  Symbol symbol = Symbol::line;
};

struct LegendRow {
  std::string title;  // may be empty
  std::vector<LegendEntry> entries = {};
};

// One combination of the factors' values, which a chart draws as one line.
struct EncodedSeries {
  std::size_t index = 0;  // among all combinations, with the last factor changing fastest
  std::string name;
  charts::Stroke stroke;
};

struct Facet {
  std::vector<std::string> heading = {};  // one line for each factor
  std::vector<EncodedSeries> series = {};
};

struct Encoding {
  std::vector<Facet> facets = {Facet{}};  // at least one; all have the same number of series
  std::size_t columns = 1;                // of the grid of facets
  std::vector<LegendRow> legend = {};
  std::string caption = {};  // sentences that each follow a space; empty for fewer than two factors
};

// Of more facets, a chart shows an evenly spaced sample.
inline constexpr std::size_t kMaxFacets = 64;

// Earlier factors are preferred for colour and dashes, in the order of `priority`, which lists each factor once.
Encoding encode(std::span<const Dimension> factors, std::vector<std::size_t> priority);

// The position of each factor's value in a combination, and a name such as "workers 2, variant wide".
std::vector<std::size_t> combination_of(std::span<const Dimension> factors, std::size_t index);
std::string combination_name(std::span<const Dimension> factors, std::size_t index);
std::size_t combination_count(std::span<const Dimension> factors);

// The positions of a factor's values: ascending if they are numbers, and otherwise as given.
std::vector<std::size_t> display_order(const Dimension& factor);

}  // namespace orrery::experiment
