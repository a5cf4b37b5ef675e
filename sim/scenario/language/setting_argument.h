// Changes one argument of a value written as `NAME key=value ...`, for paths such as system.client.arrivals.rate.
#pragma once

#include <string>
#include <string_view>

#include <tl/expected.hpp>

#include "base/core/parameters.h"

namespace orrery {

inline bool has_arguments(const Parameter& parameter) {
  return parameter.type == ParameterType::form || is_distribution(parameter.type);
}

// `text` is a value of the parameter. `argument` is a key, or a path into a nested distribution such as `think.mean`.
// The caller validates the result like any other value. The error is a phrase.
tl::expected<std::string, std::string> with_argument(const Parameter& parameter, std::string_view text,
                                                     std::string_view argument, std::string_view value);

}  // namespace orrery
