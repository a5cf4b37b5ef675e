// What Orrery found in a file of arrivals or samples.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/core/time.h"

namespace orrery {

struct RecognisedInput {
  std::string file;                // as the scenario spells it
  std::string use;                 // "arrivals", "samples" of durations, or "sizes"
  std::string format;              // "k6 CSV"
  std::size_t rows = 0;            // of data in the file
  std::size_t count = 0;           // of arrivals or samples
  Duration low, high;              // the first and last arrival in the run, or the shortest and longest sample
  std::string column;              // that holds the times or durations; empty if it has no heading
  std::string unit;                // of that column: "ms", "Unix time in s"
  std::vector<std::string> notes;  // which rows were left out, and how the values were adjusted

  friend bool operator==(const RecognisedInput&, const RecognisedInput&) = default;
};

// "k6.csv: k6 CSV, 65 rows; 5 arrivals over 4 s; column 'timestamp' (Unix time in s); ...", without a line end.
std::string input_line(const RecognisedInput& input);

}  // namespace orrery
