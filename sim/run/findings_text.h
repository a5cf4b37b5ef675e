// Findings in words, without a capital or a full stop unless stated otherwise.
#pragma once

#include <span>
#include <string>

#include "run/run_finding.h"

namespace orrery {

std::string when_text(Instant time);  // "11.4 s", rounded
// ", first at 11.4 s", or " since 11.3 s" if dated_text gives a period. The finding must have an episode.
std::string onset_text(const RunFinding& finding);
std::string amount_text(const RunFinding& finding);  // "233", "12%", "8.1 s"
std::string label_text(const RunFinding& finding);   // what the amount counts: "requests from web failed"
std::string harm_text(const RunFinding& finding);    // "233 of 4,260 requests from web failed"
// The same with its extent: "..., from 11.4 s to 19.6 s".
std::string dated_text(const RunFinding& finding);
// The same with its occasion: "..., after the slowdown of psp".
std::string finding_text(const RunFinding& finding);
// "the cause may be that db acknowledges before replicating"; empty without a suspect.
std::string suspicion_text(const RunFinding& finding);
// Its clauses. Those between the first and the last are dropped as far as the length requires.
std::string mechanism_text(const RunFinding& finding, std::size_t length_max = std::string::npos);

bool is_scattered(const RunFinding& finding);
// The one that its occasion and mechanism are about; nullptr if it has none.
const Episode* main_episode(const RunFinding& finding);  // no episode has half of it
bool is_of_start_up(const RunFinding& finding);          // requests in the first seconds, without a fault
bool is_absorbed(const RunFinding& finding);             // it tells of faults that were survived, or of fallbacks
// Whether a short result must mention it.
bool is_notable(const RunFinding& finding);
// The closing headline, in whole sentences; empty if nothing is notable.
std::string summary_text(std::span<const RunFinding> findings);

}  // namespace orrery
