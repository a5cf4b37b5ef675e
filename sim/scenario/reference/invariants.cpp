#include "scenario/reference/invariants.h"

#include "parts/calls/policies.h"
#include "parts/kit/program_report.h"
#include "patterns/registry.h"
#include "scenario/checks/group_checks.h"

namespace orrery::reference {

namespace {

// Values that may enable a checker which the default value does not.
std::vector<std::string> probe_values(const Parameter& setting, const ParameterValues& defaults) {
  if (setting.type == ParameterType::boolean) return {"false", "true"};
  if (setting.type == ParameterType::choice) {
    const std::vector<std::string_view> words = choice_words(setting);
    return {words.begin(), words.end()};
  }
  if (setting.path == "election.coordinator") return {"something"};
  if (setting.path == "checks") return {std::string(setting.help)};  // the help names every check
  if (setting.type == ParameterType::text && setting.default_text == "none") return {"something"};
  const std::string minimum(setting.range.substr(0, setting.range.find("..")));
  if (setting.type == ParameterType::integer && defaults.has(setting.path))
    return {minimum, std::to_string(defaults.integer(setting.path) + 1)};
  if (is_optional(setting) && !minimum.empty()) return {minimum};
  return {};
}

std::vector<ParameterValues> probe_configurations(const NodeKind& kind) {
  ParameterValues defaults(*kind.parameters);
  if (has_all_policies(kind))
    defaults.add_call({"group", ParameterValues(call_policies, {{"timeout", "1s"}, {"breaker.per", "caller"}})});
  std::vector<ParameterValues> configurations{defaults};
  for (const Parameter& setting : kind.parameters->own())
    for (const std::string& text : probe_values(setting, defaults))
      if (ParameterValues values = defaults; values.set(setting.path, text)) configurations.push_back(values);
  return configurations;
}

// Claims that differ only in a limit that the settings give are the same claim.
std::string without_digits(std::string claim) {
  std::erase_if(claim, [](char letter) { return letter >= '0' && letter <= '9'; });
  return claim;
}

void add_invariants(std::vector<Entry>& entries, const std::vector<std::unique_ptr<Checker>>& checkers,
                    const NodeKind& kind, std::string_view pattern) {
  for (const auto& checker : checkers) {
    const Entry found{.category = Category::invariant,
                      .name = checker->name(),
                      .summary = checker->claim(),
                      .details = checker->counts()};
    const auto known = std::ranges::find_if(entries, [&](const Entry& entry) {
      return entry.name == found.name && without_digits(entry.summary) == without_digits(found.summary);
    });
    Entry& entry = known == entries.end() ? entries.emplace_back(found) : *known;
    add_once(entry.owners, kind.name);
    add_once(entry.patterns, pattern);
  }
}

// It has no checker: the run reports it.
Entry run_invariant(std::string_view name, std::string_view claim, std::string_view counts,
                    bool (*applies_to)(const NodeKind&)) {
  Entry entry{.category = Category::invariant,
              .name = std::string(name),
              .summary = std::string(claim),
              .details = std::string(counts)};
  for (const NodeKind& kind : node_kinds())
    if (applies_to(kind)) {
      add_once(entry.owners, kind.name);
      add_once(entry.patterns, kind.pattern);
    }
  return entry;
}

}  // namespace

std::vector<Entry> invariant_entries() {
  std::vector<Entry> entries{
      run_invariant(kNoLostWrites, kNoLostWritesClaim, kNoLostWritesCounts, has_account),
      run_invariant(kNoDuplicateWrites, kNoDuplicateWritesClaim,
                    "every write that the ledger accounts for, and every side effect of an idempotent service",
                    has_account)};
  for (const NodeKind& kind : node_kinds()) {
    for (const ParameterValues& values : probe_configurations(kind)) {
      const CheckedGroup group{.name = "group",
                               .nodes = {NodeId{0}},
                               .values = &values,
                               .clients = {NodeId{1}},
                               .origins = {NodeId{1}},
                               .kind = &kind};
      if (kind.make_checkers) add_invariants(entries, kind.make_checkers(group), kind, kind.pattern);
      for (const Pattern* pattern : patterns())
        if (pattern->make_checkers != nullptr)
          add_invariants(entries, pattern->make_checkers(group), kind, pattern->name);
    }
  }
  entries.push_back(run_invariant(kCopiesAgree, kCopiesAgreeClaim, "settled keys that were compared",
                                  [](const NodeKind& kind) { return kind.store.has_value(); }));
  entries.push_back(run_invariant(kAllOrUndone, kAllOrUndoneClaim, "sagas that have ended",
                                  [](const NodeKind& kind) { return kind.caller && kind.caller->has_steps; }));
  entries.push_back(
      run_invariant(kNoDamage, kNoDamageClaim, "the final audit, and only if an expectation names it", has_account));
  entries.push_back(
      run_invariant(kProgramInvariant,
                    "A user's program raises no exception, follows the node protocol, stays within its limits and "
                    "is deterministic. A violation ends the run",
                    "failures only, so results list it only if the program fails", is_program));
  return entries;
}

}  // namespace orrery::reference
