// Findings in words. A text has no capital and no full stop, unless it is called a sentence.
#pragma once

#include <span>
#include <string>

#include "run/findings/finding.h"

namespace orrery {

std::string when_text(Instant time);                 // "11.4 s", rounded
std::string amount_text(const RunFinding& finding);  // "233", "12%", "8.1 s"
std::string label_text(const RunFinding& finding);   // what the amount counts: "requests from web failed"
std::string harm_text(const RunFinding& finding);    // "233 requests from web failed"
std::string period_text(const RunFinding& finding);  // "from 11.4 s to 19.6 s"; empty without a date
std::string dated_text(const RunFinding& finding);   // both
// ", first at 11.4 s", or " since 11.3 s" if it has a period. The finding must have an episode.
std::string onset_text(const RunFinding& finding);
std::string mechanism_text(const RunFinding& finding);  // all its clauses

// A sentence of at most kHeadlineWords, which begins with the cause.
std::string headline_text(const RunFinding& finding);
// The sentence for RunFinding::why; empty if nothing is known.
std::string why_text(const RunFinding& finding);
// Both sentences of the leading finding; empty if there is none.
std::string summary_text(std::span<const RunFinding> findings);

}  // namespace orrery
