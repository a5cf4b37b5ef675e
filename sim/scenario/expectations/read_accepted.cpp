#include "scenario/expectations/read_accepted.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/quoted.h"

namespace orrery {

namespace {

// Empty if they are not known, because the system has errors or the subject is a weak point.
std::vector<std::string_view> possible_subjects(SevereHarm harm, const ExpectedOf& expected_of) {
  if (expected_of.checkers == nullptr || harm == SevereHarm::weak_point) return {};
  if (harm == SevereHarm::violations) return {expected_of.checkers->begin(), expected_of.checkers->end()};
  std::vector<std::string_view> groups;
  for (const KnownGroup& group : expected_of.references.groups()) groups.push_back(group.name);
  return groups;
}

}  // namespace

std::vector<HarmName> read_accepted(LoadContext& load, const Fields& scenario, const ExpectedOf& expected_of) {
  std::vector<HarmName> accepted;
  const std::vector<std::string_view> nouns(harm_nouns().begin(), harm_nouns().end());
  for (const auto& [text, place] : scenario.words("accept")) {
    const std::optional<HarmName> name = read_harm_name(text);
    if (!name) {
      load.reporter.error(place,
                          fmt::format("accept: expected a harm such as 'lost writes at db', found {}", in_quotes(text)),
                          fmt::format("the harms are: {}", one_of(nouns, nouns.size())));
      continue;
    }
    const std::vector<std::string_view> known = possible_subjects(name->harm, expected_of);
    if (!name->subject.empty() && !known.empty() && std::ranges::count(known, name->subject) == 0)
      load.reporter.error(place,
                          fmt::format("accept: this system has no {} {}; expected {}",
                                      name->harm == SevereHarm::violations ? "invariant" : "group",
                                      in_quotes(name->subject), one_of(known)),
                          did_you_mean(name->subject, known));
    accepted.push_back(*name);
  }
  return accepted;
}

}  // namespace orrery
