#include "parts/program/checks/program_checks.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/words.h"
#include "parts/kit/linearizability.h"
#include "parts/program/checks/backed_responses.h"
#include "parts/program/checks/ordered_delivery.h"
#include "parts/program/checks/past_versions.h"
#include "parts/program/checks/stored_values.h"

namespace orrery {

namespace {

struct ProgramCheck {
  std::string_view name;
  std::unique_ptr<Checker> (*make)(const CheckedGroup& group);
  std::string_view needs = {};  // a boolean setting that called groups must have on
  bool needs_it_of_all = false;
};

template <class Check>
std::unique_ptr<Checker> make_check(const CheckedGroup& group) {
  return std::make_unique<Check>(group);
}

// A client that only reads past versions is no part of the registers' history.
std::unique_ptr<Checker> make_linearizability(const CheckedGroup& group) {
  std::vector<NodeId> clients = group.origins;
  std::erase_if(clients, [&](NodeId node) {
    const GroupSpec* client = system_of(*group.values).group_of(node);
    return client != nullptr &&
           operations_sent(*client, client->values.calls().front()) == std::vector<Name>{kGetVersion};
  });
  return std::make_unique<Linearizability>(std::move(clients));
}

constexpr ProgramCheck kProgramChecks[] = {
    {"linearizability", make_linearizability},
    {"backed-responses", make_check<BackedResponses>, "effects", true},
    {"stored-values", make_check<StoredValues>, "data_audit", false},
    {"past-versions", make_check<PastVersions>},
    {"ordered-delivery", make_check<OrderedDelivery>, "data_audit", true},
};

std::string unmet_need(const ProgramCheck& check, const GroupSpec& group) {
  const auto calls = group.values.calls();
  const auto with_setting = std::ranges::count_if(calls, [&](const Call& call) {
    const ParameterValues& called = system_of(group.values).find(call.target)->values;
    return called.has(check.needs) && called.boolean(check.needs);
  });
  if (check.needs.empty() || (with_setting > 0 && (!check.needs_it_of_all || with_setting == std::ssize(calls))))
    return {};
  return fmt::format("checks: {} requires that '{}' calls {} with `{}: true`", check.name, group.name,
                     check.needs_it_of_all ? "one or more services, all" : "a service", check.needs);
}

}  // namespace

std::vector<std::string> listed_words(const ParameterValues& values, std::string_view path) {
  std::string text(values.has(path) && values.word(path) != "none" ? values.word(path) : "");
  std::ranges::replace(text, ',', ' ');
  const std::vector<std::string_view> names = words(text);
  return {names.begin(), names.end()};
}

std::vector<std::unique_ptr<Checker>> program_checkers(const CheckedGroup& group) {
  const std::vector<std::string> names = listed_words(*group.values, "checks");
  std::vector<std::unique_ptr<Checker>> checkers;
  for (const ProgramCheck& check : kProgramChecks)
    if (std::ranges::count(names, check.name) > 0) checkers.push_back(check.make(group));
  return checkers;
}

std::string program_checks_misfit(const GroupSpec& group) {
  for (const std::string& name : listed_words(group.values, "checks")) {
    const auto* check = std::ranges::find(kProgramChecks, name, &ProgramCheck::name);
    if (check == std::end(kProgramChecks)) {
      std::vector<std::string_view> known(std::size(kProgramChecks));
      std::ranges::transform(kProgramChecks, known.begin(), &ProgramCheck::name);
      return fmt::format("checks: unknown invariant '{}'; expected one of {}", name, fmt::join(known, ", "));
    }
    if (std::string error = unmet_need(*check, group); !error.empty()) return error;
  }
  return {};
}

}  // namespace orrery
