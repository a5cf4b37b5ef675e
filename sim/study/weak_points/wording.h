// The words of a report, which the terminal, the window and the page share.
#pragma once

#include "study/trials/moments.h"
#include "study/weak_points/observation.h"

namespace orrery::weak_points {

inline constexpr std::string_view kLegend =
    "! marks harm that the calls alone would not predict. Percentages count all requests during the fault.";

std::string column_title(Stress stress);  // "All down"
std::string row_title(const Cell& cell);  // "ads", "zone a lost"
std::string title_of(const Cell& cell);   // "ads hung"
// A few words for each cost.
std::vector<std::string> labels_of(const Cell& cell, bool is_healthy);
std::string label_of(const Cell& cell, bool is_healthy);  // "! 83% fail, waits 2 s"
// A sentence on the cell's surprise, or else on its first cost, and one on its other costs.
std::string sentence_of(const Cell& cell);
// Sentences on each operation, the mechanism, the data and the recovery.
std::vector<std::string> details_of(const Cell& cell);
// For Cell::aim. The moment was chosen among `tried`.
std::string aim_text(const trials::Moment& moment, std::size_t tried);

struct Headline {
  std::size_t cell = 0;
  std::string text;
};
// All cells, by Effect::severity.
std::vector<const Cell*> worst_first(const Report& report);
// One for each surprise and each sort of damage of each row, the worst harm first. An aimed fault counts towards the
// row of its group.
std::vector<Headline> headlines_of(const Report& report);
std::string summary_of(const Report& report);

// Says that there is no weak point, unless there is one, and which assumed limits would change the answer. It is empty
// for a complete report with weak points and without assumed limits.
std::string answer_of(const Report& report);
std::string title_of(const AssumedLimit& limit, const LimitChange& change);  // "ads hung, if web.workers is 16"
std::string sentence_of(const AssumedLimit& limit, const LimitChange& change);

// Sentences on a run without faults; empty if it is healthy, or has enough requests of each operation.
std::string trouble_note(const Observation& baseline);
std::string coverage_note(const Observation& baseline);

}  // namespace orrery::weak_points
