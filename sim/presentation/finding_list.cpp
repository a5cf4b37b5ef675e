#include "presentation/finding_list.h"

#include "findings/text.h"

namespace orrery::gui {

std::vector<ListedFinding> listed_findings(const RunResult& result, const FaultNames& faults) {
  std::vector<ListedFinding> list;
  for (const RunFinding& one : result.findings) {
    const bool is_missed = one.kind == Harm::missed_expectation;
    list.push_back({one, is_missed ? faults.claim(harm_text(one)) : headline_text(one), is_missed ? "" : one.why});
    if (!one.episodes.empty()) list.back().begin = one.episodes.front().begin;
  }
  return list;
}

std::string data_warning(const RunResult& result) {
  for (const RunFinding& one : result.findings) {
    if (!is_notable(one)) continue;
    if (one.kind == Harm::lost_data) return "the run loses data";
    if (one.kind == Harm::wrong_data) return "the run damages data";
    if (one.kind == Harm::repeated_data) return "the run repeats data";
  }
  return {};
}

}  // namespace orrery::gui
