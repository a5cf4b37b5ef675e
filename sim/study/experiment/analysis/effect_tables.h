// The effects of factors and the ranking of levels, as tables for the terminal and the report.
#pragma once

#include "study/experiment/analysis/summary.h"

namespace orrery::experiment {

// These three are empty with fewer than two factors.
// The main effects and interactions by size. Of many interactions, only the detected ones are listed.
TextTable term_table(const Experiment& experiment, const Summary& summary, std::size_t measure);
// Each value of each factor against its baseline, averaged over the other factors.
TextTable effect_table(const Experiment& experiment, const Summary& summary, std::size_t measure);
// The designs that the conclusion compares, against their baseline at each load.
TextTable gap_table(const Experiment& experiment, const Summary& summary, std::size_t measure);

// The first `rows` of recommended_levels(), with the means of the first `measures`.
TextTable ranking_table(const Experiment& experiment, const Summary& summary, std::size_t rows, std::size_t measures);
// "The first 10 of 243 levels, lowest p99 first"
std::string ranking_title(const Experiment& experiment, std::size_t rows);

}  // namespace orrery::experiment
