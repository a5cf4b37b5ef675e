#include "view/finding_list.h"

#include "run/findings/text.h"

namespace orrery::view {

std::vector<ListedFinding> listed_findings(const RunResult& result, const FaultNames& faults) {
  std::vector<ListedFinding> list;
  for (const RunFinding& one : result.findings) {
    const bool is_missed = one.kind == Harm::missed_expectation;
    list.push_back({one, is_missed ? faults.claim(harm_text(one)) : headline_text(one), is_missed ? "" : one.why});
    if (!one.episodes.empty()) list.back().begin = one.episodes.front().begin;
  }
  return list;
}

}  // namespace orrery::view
