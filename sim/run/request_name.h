// A client's request, as checkers and the grader name it for people.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/core/time.h"

namespace orrery {

struct RequestName {
  std::string client;
  std::int64_t key = 0;
  Instant invoked;  // to the millisecond

  bool matches(std::string_view other_client, std::int64_t other_key, Instant time) const;
  // "client-1:3@1.2s", for `orrery gui --request`.
  std::string argument() const;
};

// The inverse of argument().
std::optional<RequestName> read_request_name(std::string_view argument);
// The first phrase like "client-1's get of key 3 (invoked at 1.200 s)". Results and stored grades keep only such texts.
std::optional<RequestName> request_named_in(std::string_view text);

}  // namespace orrery
