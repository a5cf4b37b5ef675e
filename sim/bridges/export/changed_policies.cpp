// The writers are the only source of what a format can express: a policy is set back, and the two files are compared.
#include "bridges/export/changed_policies.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/text/words.h"
#include "bridges/export/exported_calls.h"

namespace orrery {

namespace {

std::string_view policy_of_row(const Parameter& row) { return row.path.substr(0, row.path.find('.')); }

const Call* call_between(const Scenario& scenario, const std::string& caller, const std::string& target) {
  for (const Group& group : scenario.groups)
    for (const Call& call : group.values.calls())
      if (group.name == caller && call.target == target) return &call;
  return nullptr;
}

// The same call, or the one that the caller has taken over, as a new proxy does. Null if there is neither.
const Call* earlier_call(const Scenario& before, const Scenario& after, const std::string& caller,
                         const std::string& target) {
  if (const Call* same = call_between(before, caller, target)) return same;
  for (const Group& group : before.groups)
    if (const Call* old = call_between(before, group.name, target);
        old != nullptr && call_between(after, group.name, caller) != nullptr &&
        call_between(after, group.name, target) == nullptr)
      return old;
  return nullptr;
}

std::set<std::string_view> differing_policies(const ParameterValues& a, const ParameterValues& b) {
  std::set<std::string_view> policies;
  for (const Parameter& row : a.declared())
    if (a.has(row.path) != b.has(row.path) ||
        (a.has(row.path) && row.type != ParameterType::section && a.text(row.path) != b.text(row.path)))
      policies.insert(policy_of_row(row));
  return policies;
}

ParameterValues with_old_policy(ParameterValues values, const ParameterValues& old, std::string_view policy) {
  for (const Parameter& row : old.declared()) {
    if (policy_of_row(row) != policy) continue;
    if (row.path == policy && !old.has(policy)) {
      values.set(policy, "none");
      break;
    }
    if (old.has(row.path) && row.type == ParameterType::section)
      values.include(row.path);
    else if (old.has(row.path) || is_optional(row))
      values.set(row.path, old.has(row.path) ? old.text(row.path) : "none");
  }
  return values;
}

std::vector<std::string_view> setting_lines(std::string_view text) {
  std::vector<std::string_view> lines = parts_between(text, "\n");
  std::erase_if(lines, [](std::string_view line) { return line.starts_with('#'); });
  return lines;
}

void add_policy_exports(const ExportedCall& call, const ParameterValues& old, std::vector<PolicyExport>& exports) {
  const std::set<std::string_view> changed = differing_policies(old, *call.policies);
  if (changed.empty()) return;
  const std::string name = call.caller + "." + call.target;
  for (const SettingsFormat& format : settings_formats()) {
    PolicyExport file{name, std::string(format.name), format.text(call)};
    for (const std::string_view policy : changed) {
      const ParameterValues policies = with_old_policy(*call.policies, old, policy);
      ExportedCall reverted = call;
      reverted.policies = &policies;
      // A limit that the format lacks can change the file too, by switching off what it would limit.
      if (file.text.contains(fmt::format("# - {} is omitted", policy)) ||
          setting_lines(format.text(reverted)) == setting_lines(file.text))
        file.omitted.emplace_back(policy);
    }
    if (file.omitted.size() < changed.size()) exports.push_back(std::move(file));
  }
}

}  // namespace

std::vector<PolicyExport> changed_policy_exports(const ScenarioText& source, const LoadOptions& options,
                                                 const std::vector<std::pair<std::string, std::string>>& overrides) {
  LoadOptions changed = options;
  changed.overrides.insert(changed.overrides.end(), overrides.begin(), overrides.end());
  const ParsedScenario parsed(source);
  const auto before = parsed.load(options), after = parsed.load(changed);
  if (!before || !after) return {};
  std::vector<PolicyExport> exports;
  for (const Group& group : after->groups)
    for (const Call& call : group.values.calls())
      if (const Call* old = earlier_call(*before, *after, group.name, call.target))
        add_policy_exports(exported_call(source.name, *after, group, call), old->policies, exports);
  return exports;
}

}  // namespace orrery
