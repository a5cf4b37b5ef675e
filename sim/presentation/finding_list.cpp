#include "presentation/finding_list.h"

#include "run/findings_text.h"

namespace orrery::gui {

std::vector<ListedFinding> listed_findings(const RunResult& result, const FaultNames& faults) {
  std::vector<ListedFinding> list;
  for (const RunFinding& one : result.findings) {
    const std::string text = finding_text(one);
    list.push_back({one, one.kind == Harm::missed_expectation ? faults.claim(text) : text, suspicion_text(one)});
    if (const Episode* main = one.largest_episode())
      list.back().begin = (2 * static_cast<double>(main->amount) < one.amount ? one.episodes.front() : *main).begin;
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
