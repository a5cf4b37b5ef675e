#include "study/fuzz/report.h"

#include <algorithm>
#include <map>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/output/junit.h"
#include "study/fuzz/draft.h"

namespace orrery::fuzz {

namespace {

std::string counted(std::uint64_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string size_text(const CaseSize& size) {
  return fmt::format("{}, {}, {}", counted(size.faults, "fault"), counted(size.nodes, "node"),
                     in_prose(time_text(size.run_for)));
}

// As the example has it, since that is what the user can run.
const Failure& shown_failure(const FailureGroup& group) {
  return group.example ? group.example->failure : group.failure;
}

std::string detail_text(const Failure& failure) {
  if (failure.kind == Failure::Kind::crash) return failure.text + "; this is a bug in Orrery";
  if (!is_dated(failure)) return failure.text;
  return fmt::format("at {}{}{}: {}", exact_text(failure.time.since_start()), failure.node.empty() ? "" : ", ",
                     failure.node, failure.text);
}

std::vector<std::string> other_violation_names(const Shrunk& example) {
  std::vector<std::string> names;
  names.reserve(example.other_violations.size());
  for (const Failure& failure : example.other_violations) names.push_back(failure.name);
  return names;
}

std::string accept_line_of(const VariantReport& variant) {
  HarmNames names;
  variant.add_harms_to(names);
  return names.accept_line();
}

// Why the variant does not pass, apart from its failures.
Finding doubt_about(const VariantReport& variant, const ReportContext& context) {
  if (!variant.failures.empty()) return {Verdict::unchecked, {}};
  if (!context.is_search) {
    const auto original = context.originals.find(variant.variant);
    return original != context.originals.end() ? original->second : Finding{Verdict::undecided, "the run did not end"};
  }
  const std::string why = variant.why_no_evidence();
  return why.empty() ? Finding{Verdict::held, {}} : Finding{Verdict::undecided, "no evidence: " + why};
}

// In a run of the search, or in an example.
bool is_violated(const VariantReport& variant, const std::string& invariant) {
  return std::ranges::any_of(variant.failures, [&](const FailureGroup& group) {
    return group.failure.name == invariant ||
           (group.example && std::ranges::count(group.example->other_violations, invariant, &Failure::name) > 0);
  });
}

std::string group_text(const VariantReport& variant, const FailureGroup& group, const ReportContext& context,
                       const Page& page, const Paint& paint) {
  std::string text = fmt::format("  {}", paint.verdict(Verdict::failed, headline(group.failure)));
  if (context.is_search) text += fmt::format(" in {} of {}", group.runs, counted(variant.runs, "run"));
  text += "\n" + wrapped(detail_text(shown_failure(group)), page.width, "    ");
  if (!group.example)
    return text + fmt::format("    the run with seed {} did not fail again as a scenario file\n", group.first_seed);
  const Shrunk& example = *group.example;
  text += fmt::format("    shrunk to {} (from {})\n", size_text(example.after), size_text(example.before));
  if (const std::vector<std::string> names = other_violation_names(example); !names.empty())
    text += wrapped(fmt::format("this example also violates {}", fmt::join(names, ", ")), page.width, "    ");
  if (const ExampleFile file = context.file_of(variant, group); !file.command.empty())
    text += fmt::format("    reproduce: {}\n", file.command);
  return text;
}

std::vector<std::string> unexercised_invariants(const VariantReport& variant) {
  std::vector<std::string> names = variant.never_exercised();
  std::erase_if(names, [&](const std::string& name) { return is_violated(variant, name); });
  return names;
}

std::string coverage_text(const VariantReport& variant, const Page& page) {
  std::vector<std::string> held, accepted, undecided, unpromised, kinds;
  for (const auto& [name, count] : variant.invariants) {
    if (is_violated(variant, name)) continue;
    if (count.accepted > 0) {
      accepted.push_back(fmt::format("{} violated in {}", name, counted(count.accepted, "run")));
      continue;
    }
    if (count.undecided > 0) undecided.push_back(fmt::format("{} in {}", name, counted(count.undecided, "run")));
    if (!count.unpromised.empty())
      unpromised.push_back(name);
    else if (count.exercised > 0 && count.undecided < variant.runs)
      held.push_back(name);
  }
  kinds.reserve(variant.faults.size());
  for (const auto& [kind, count] : variant.faults) kinds.push_back(fmt::format("{} {}", kind, count));
  std::string text;
  const auto row = [&](std::string_view label, const std::vector<std::string>& items) {
    if (!items.empty())
      text += fmt::format("  {}{}\n", padded(label, 17),
                          hanging(fmt::format("{}", fmt::join(items, ", ")), 19, {page.width, true}));
  };
  row("Held", held);
  row("Accepted", accepted);
  row("Never exercised", unexercised_invariants(variant));
  row("Undecided", undecided);
  row("Not promised", unpromised);
  for (const std::string& phrase : variant.damage_phrases()) row("Damage", {phrase});
  row("Recovery", {variant.why_no_recovery.empty() ? fmt::format("checked in {}", counted(variant.recovery_runs, "run"))
                                                   : "not checked: " + variant.why_no_recovery});
  if (variant.expectations > 0)
    row("Expectations",
        {fmt::format(
            "{} on metrics, events or states {}", variant.expectations,
            variant.checks_expectations ? "checked" : "ignored; --expectations also searches for their failure")});
  row("Faults drawn", kinds);
  if (variant.aborted > 0)
    row("Aborted", {fmt::format("{}, first at seed {}: {}", counted(variant.aborted, "run"), variant.aborted_seed,
                                variant.why_aborted)});
  return text;
}

std::string verdict_words(const Report& report, const ReportContext& context) {
  const std::size_t failures = report.failures();
  const Verdict found = search_verdict(report, context);
  const std::string runs = counted(report.runs(), "run");
  if (failures > 0)
    return context.is_search ? fmt::format("{} of {} failed, with {} of failure", report.failed_runs(), runs,
                                           counted(failures, "kind"))
                             : fmt::format("{} at seed {}", counted(failures, "failure"), context.first_seed);
  if (found == Verdict::failed) return fmt::format("the run at seed {} fails in another way", context.first_seed);
  if (context.is_interrupted) return "undecided: interrupted after " + runs;
  HarmNames names;
  std::uint64_t aborted = 0;
  for (const VariantReport& variant : report.variants) {
    variant.add_harms_to(names);
    aborted += variant.aborted;
  }
  std::string text =
      context.is_search ? "no failure in " + runs : fmt::format("no failure at seed {}", context.first_seed);
  if (aborted > 0) text += fmt::format(" ({} aborted)", aborted);
  if (found != Verdict::held) text = fmt::format("{}: {}", verdict_text(found), text);
  if (found == Verdict::undecided && context.is_search) text += ", but no evidence";
  return text + names.accepted_clause();
}

nlohmann::ordered_json size_json(const CaseSize& size) {
  return {{"faults", size.faults}, {"nodes", size.nodes}, {"run_for_ns", size.run_for.nanoseconds()}};
}

nlohmann::ordered_json group_json(const VariantReport& variant, const FailureGroup& group,
                                  const ReportContext& context) {
  const Failure& failure = shown_failure(group);
  nlohmann::ordered_json json{{"variant", variant.variant},
                              {"kind", kind_text(group.failure.kind)},
                              {"name", group.failure.name},
                              {"runs", group.runs},
                              {"first_seed", group.first_seed},
                              {"text", failure.text},
                              {"time_ns", failure.time.nanoseconds()},
                              {"node", failure.node},
                              {"record", failure.record},
                              {"headline", headline(failure)},
                              {"example", nullptr}};
  if (const std::string line = accept_line_of(variant); is_harm(group.failure) && !line.empty())
    json["accept_line"] = line;
  if (!group.example) return json;
  const ExampleFile file = context.file_of(variant, group);
  json["example"] = {{"file", file.path},
                     {"seed", group.example->seed},
                     {"command", file.command},
                     {"before", size_json(group.example->before)},
                     {"after", size_json(group.example->after)},
                     {"scenario_text", group.example->scenario.text},
                     {"also_violates", other_violation_names(*group.example)}};
  return json;
}

output::JunitSuite junit_suite(const VariantReport& variant, const ReportContext& context) {
  using Result = output::JunitCase::Result;
  std::map<std::string, output::JunitCase> cases;
  const auto add = [&](const std::string& name, const std::string& why_skipped) {
    cases[name] = {name, why_skipped.empty() ? Result::passed : Result::skipped, why_skipped};
  };
  for (const auto& [name, count] : variant.invariants)
    add(name, !count.unpromised.empty()         ? "not promised: " + count.unpromised
              : count.accepted > 0              ? "violated, which the scenario accepts"
              : count.exercised == 0            ? "never exercised"
              : count.undecided == variant.runs ? "undecided in every run"
                                                : "");
  const std::string why_unchecked = variant.why_no_recovery.empty() ? "checked in no run" : variant.why_no_recovery;
  if (context.is_search)
    add(std::string(kind_text(Failure::Kind::recovery)), variant.recovery_runs > 0 ? "" : why_unchecked);
  for (const auto& [name, is_accepted] : variant.harms)
    if (is_accepted) add("no " + name, "the scenario accepts " + name);
  if (const Finding doubt = doubt_about(variant, context); !passes(doubt.verdict)) {
    const std::string name = context.is_search ? "the search has evidence" : "the run passes";
    cases[name] = {name, doubt.verdict == Verdict::failed ? Result::failure : Result::error, doubt.figure,
                   std::string(verdict_text(doubt.verdict))};
  }
  for (const FailureGroup& group : variant.failures) {
    if (!group.example) continue;
    for (const Failure& other : group.example->other_violations)
      cases[other.name] = {other.name, Result::failure,
                           fmt::format("in the example for {}, {}", group.failure.name, detail_text(other)),
                           std::string(kind_text(other.kind)), group_text(variant, group, context, {}, Paint())};
  }
  const std::string line = accept_line_of(variant);
  for (const FailureGroup& group : variant.failures) {
    const Failure& failure = group.failure;
    const std::string name = failure.kind >= Failure::Kind::damage ? "no " + failure.name : failure.name;
    cases[name] = {name, failure.kind == Failure::Kind::crash ? Result::error : Result::failure,
                   detail_text(shown_failure(group)), std::string(kind_text(failure.kind)),
                   group_text(variant, group, context, {}, Paint()) +
                       (is_harm(failure) && !line.empty() ? "    to tolerate it: " + line : "")};
  }
  output::JunitSuite suite{variant.variant.empty() ? context.scenario : context.scenario + " " + variant.variant};
  for (auto& [name, test] : cases) suite.cases.push_back(std::move(test));
  return suite;
}

}  // namespace

Verdict search_verdict(const Report& report, const ReportContext& context) {
  Verdict verdict = context.is_interrupted ? Verdict::undecided : Verdict::unchecked;
  for (const VariantReport& variant : report.variants)
    verdict = combined(verdict, variant.failures.empty() ? doubt_about(variant, context).verdict : Verdict::failed);
  return verdict;
}

std::string report_text(const Report& report, const ReportContext& context, bool is_quiet, const Page& page,
                        const Paint& paint) {
  std::string text;
  for (const VariantReport& variant : report.variants) {
    const bool tells_coverage = context.is_search && !is_quiet;
    const Finding doubt = doubt_about(variant, context);
    if (variant.failures.empty() && passes(doubt.verdict) && !tells_coverage) continue;
    if (!variant.variant.empty()) text += paint.bold("Variant " + variant.variant) + "\n";
    for (const FailureGroup& group : variant.failures) text += group_text(variant, group, context, page, paint) + "\n";
    // The line is never wrapped, so that it can be copied.
    if (const std::string line = accept_line_of(variant); !line.empty())
      text += fmt::format("  {}\n    {}\n\n", kAcceptHint, line);
    if (!passes(doubt.verdict)) text += fmt::format("  {}\n\n", paint.verdict(doubt.verdict, doubt.figure));
    if (tells_coverage) text += coverage_text(variant, page) + "\n";
  }
  // As in a single run, damage is never green.
  const Verdict found = search_verdict(report, context);
  const bool is_plain = passes(found) && std::ranges::any_of(report.variants, [](const VariantReport& one) {
                          return !one.damage.empty();
                        });
  const std::string words = verdict_words(report, context);
  text += fmt::format("Verdict  {}\n", is_plain ? words : paint.verdict(found, words));
  if (context.is_interrupted && report.failures() > 0)
    text += "Interrupted; `orrery shrink FILE --seed N` reduces an example further\n";
  return text;
}

nlohmann::ordered_json report_json(const Report& report, const ReportContext& context) {
  using Json = nlohmann::ordered_json;
  Json json{{"scenario", context.scenario},          {"verdict", verdict_text(search_verdict(report, context))},
            {"first_seed", context.first_seed},      {"runs", report.runs()},
            {"interrupted", context.is_interrupted}, {"findings", Json::array()}};
  for (const VariantReport& variant : report.variants)
    for (const FailureGroup& group : variant.failures) json["findings"].push_back(group_json(variant, group, context));
  if (!context.is_search) return json;
  json["failed_runs"] = report.failed_runs();
  for (const VariantReport& variant : report.variants) {
    Json invariants = Json::array();
    for (const auto& [name, count] : variant.invariants)
      invariants.push_back({{"name", name},
                            {"exercised_runs", count.exercised},
                            {"undecided_runs", count.undecided},
                            {"not_promised_because", count.unpromised},
                            {"violated", is_violated(variant, name) || count.accepted > 0}});
    Json damage = Json::array(), accepted = Json::array();
    for (const auto& [name, is_accepted] : variant.harms)
      if (is_accepted) accepted.push_back(name);
    for (const auto& [key, entry] : variant.damage)
      damage.push_back({{"metric", key.first}, {"of", key.second}, {"most", entry.worst.amount}, {"runs", entry.runs}});
    json["variants"].push_back({{"variant", variant.variant},
                                {"runs", variant.runs},
                                {"records", variant.records},
                                {"invariants", invariants},
                                {"never_exercised", unexercised_invariants(variant)},
                                {"no_evidence_because", variant.why_no_evidence()},
                                {"ignored_expectations", variant.checks_expectations ? 0 : variant.expectations},
                                {"faults", variant.faults},
                                {"damage", damage},
                                {"damage_phrases", variant.damage_phrases()},
                                {"accepted", accepted},
                                {"recovery_runs", variant.recovery_runs},
                                {"recovery_not_checked_because", variant.why_no_recovery},
                                {"aborted_runs", variant.aborted},
                                {"aborted_because", variant.why_aborted}});
  }
  return json;
}

std::string report_junit(const Report& report, const ReportContext& context) {
  std::vector<output::JunitSuite> suites;
  if (context.is_interrupted) suites.push_back(output::interruption_suite());
  for (const VariantReport& variant : report.variants) suites.push_back(junit_suite(variant, context));
  return output::junit_xml("orrery fuzz", suites);
}

}  // namespace orrery::fuzz
