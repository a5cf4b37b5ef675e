// The invariants that a scenario can demand of a program group, with its setting `checks`.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "parts/kit/node_kind.h"

namespace orrery {

inline constexpr Parameter kChecksParameter{
    "checks", ParameterType::text, "none", "",
    "Invariants to check. They judge the program only by what its clients and the groups that it calls observe. A list "
    "of any of linearizability, backed-responses, stored-values, past-versions, ordered-delivery"};

// The value of a setting that is a list of words, or none.
std::vector<std::string> listed_words(const ParameterValues& values, std::string_view path);

std::vector<std::unique_ptr<Checker>> program_checkers(const CheckedGroup& group);

// Empty if every name in `checks` is known and the called groups record what that check reads.
std::string program_checks_misfit(const GroupSpec& group);

}  // namespace orrery
