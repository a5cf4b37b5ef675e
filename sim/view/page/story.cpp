#include "view/page/story.h"

#include <algorithm>

#include <fmt/format.h>

#include "run/checks.h"
#include "run/fault_names.h"
#include "run/findings/text.h"
#include "run/programs.h"
#include "run/run_file/closing.h"
#include "run/run_file/instances.h"
#include "run/state_text.h"
#include "run/tone_text.h"
#include "view/finding_list.h"
#include "view/requests/request_viewer.h"

namespace orrery::page {

namespace {

std::string variant_label(const Source& source) {
  const std::string& id = source.file.head().variant;
  if (source.scenario)
    for (const Variant& variant : source.scenario->variants)
      if (variant.id == id && !variant.title.empty()) return variant.title;
  return id;
}

// Names what distinguishes the run from the others.
std::string difference_of(const Source& source, std::span<const Source> all) {
  constexpr std::size_t kLongestValue = 30;
  const run_file::Head& head = source.file.head();
  const auto differs = [&](auto member) {
    return std::ranges::any_of(all, [&](const Source& other) { return other.file.head().*member != head.*member; });
  };
  std::vector<std::string> parts;
  if (differs(&run_file::Head::scenario)) parts.push_back(head.scenario);
  if (differs(&run_file::Head::variant) && !head.variant.empty()) parts.push_back(variant_label(source));
  if (differs(&run_file::Head::seed)) parts.push_back(fmt::format("seed {}", head.seed));
  for (const auto& change : head.overrides) {
    const auto lacks_it = [&](const Source& other) {
      return std::ranges::count(other.file.head().overrides, change) == 0;
    };
    if (std::ranges::none_of(all, lacks_it)) continue;
    parts.push_back(change.second.size() > kLongestValue ? fmt::format("{} changed", change.first)
                                                         : fmt::format("{} = {}", change.first, change.second));
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

std::string result_of(const Source& source, std::span<const Source> all) {
  if (!source.scenario || source.run.last != source.file.last()) return {};
  std::vector<run_file::RunFile> others;
  for (const Source& other : all)
    if (other.file.head().variant != source.file.head().variant)
      if (auto file = run_file::RunFile::open(other.file.path())) others.push_back(*std::move(file));
  return run_file::closing_sentence(source.file, *source.scenario, others);
}

Json listed_findings_json(const Source& source, const FaultNames& faults) {
  Json all = Json::array();
  const auto result = source.file.result();
  if (!result || source.run.last != source.file.last()) return all;
  for (const auto& [finding, text, suspicion, begin] : view::listed_findings(*result, faults))
    all.push_back({{"kind", kHarmNames[static_cast<int>(finding.kind)]},
                   {"subject", finding.subject},
                   {"evidence", finding.evidence},
                   {"part", finding.part},
                   {"text", text},
                   {"suspicion", suspicion},
                   {"begin", begin ? Json(begin->nanoseconds()) : Json()},
                   {"hasRequests", requests::has_requests(source.file, finding)},
                   {"isNotable", is_notable(finding)}});
  return all;
}

// Of each node before the first exported event.
Json state_json(const Source& source) {
  run_file::FrameReader frames(source.file);
  Json nodes = Json::array();
  for (const run_file::NodeState& node : frames.after(source.before_first()).state.nodes) {
    Json fields = Json::object();
    for (const run_file::ShownField& field : node.fields)
      fields[std::string(source.file.name(field.name))] = {
          {"text", state_text(source.file.info(), field.value, field.type)}, {"since", field.since.nanoseconds()}};
    nodes.push_back({{"up", node.up},
                     {"paused", node.paused},
                     {"since", node.since.nanoseconds()},
                     {"fields", node.up ? std::move(fields) : Json::object()}});
    if (const auto instance = run_file::instance_at(source.file, NodeId(nodes.size() - 1), source.before_first()))
      nodes.back()["phase"] = source.file.name(instance->began.name);
  }
  return nodes;
}

}  // namespace

std::string label_of(const Source& source, std::span<const Source> all) {
  const std::string label = difference_of(source, all);
  const auto alike =
      std::ranges::count_if(all, [&](const Source& other) { return difference_of(other, all) == label; });
  if (alike == 1) return label.empty() ? "Original" : label;
  return fmt::format("Run {}{}{}", &source - all.data() + 1, label.empty() ? "" : ": ", label);
}

Json story_json(const Source& source, std::span<const Source> all) {
  const run_file::RunFile& file = source.file;
  const run_file::Head& head = file.head();
  Json nodes = Json::array(), notes = Json::array(), expectations = Json::array();
  for (const RunInfo::NodeInfo& node : file.info().nodes) {
    const bool is_hidden = source.hidden.contains(node.group) || run_file::is_unused(file, NodeId(nodes.size()));
    nodes.push_back({{"name", node.name}, {"kind", node.kind}, {"hidden", is_hidden}});
  }
  for (const run_file::Note& note : source.notes) {
    const auto node = file.find_node(note.who);
    notes.push_back({{"at", source.position(note.event)},
                     {"time", note.time.nanoseconds()},
                     {"who", note.who},
                     {"node", node ? std::int64_t{index(*node)} : -1},
                     {"tone", tone_text(note.tone)},
                     {"text", note.text}});
  }
  const FaultNames faults = source.scenario ? FaultNames({&*source.scenario, 1}) : FaultNames();
  const RunResult result = file.result().value_or(RunResult());
  for (Check check : checks_of(result)) {
    if (check.subject != Check::Subject::expectation && passes(check.verdict) && check.subject != Check::Subject::harm)
      continue;
    if (result.program_failure && check.name == kProgramInvariant)
      check = {check.subject, "the program makes no error", check.verdict, program_failure_text(result)};
    if (check.subject == Check::Subject::harm && passes(check.verdict)) check.name.insert(0, "accepted: ");
    if (!check.is_detail)
      expectations.push_back(
          {{"claim", faults.claim(check.name)}, {"figure", check.figure}, {"verdict", verdict_text(check.verdict)}});
  }
  return {{"label", label_of(source, all)},
          {"title", head.title.empty() ? head.scenario : head.title},
          {"story", head.story},
          {"result", result_of(source, all)},
          {"scenario", head.scenario},
          {"variant", head.variant},
          {"seed", std::to_string(head.seed)},  // a JavaScript number has only 53 bits
          {"fingerprint", file.fingerprint()},
          {"picture", source.show.picture},
          {"first", static_cast<std::uint64_t>(source.run.first)},
          {"count", source.count()},
          {"begin", source.begin.nanoseconds()},
          {"end", source.end.nanoseconds()},
          {"nodes", std::move(nodes)},
          {"state", state_json(source)},
          {"notes", std::move(notes)},
          {"findings", listed_findings_json(source, faults)},
          {"expectations", std::move(expectations)}};
}

}  // namespace orrery::page
