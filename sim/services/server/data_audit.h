// The setting `data_audit` of a service: it records what it stores, so that a checker can compare values.
#pragma once

#include "core/context.h"
#include "core/parameters.h"

namespace orrery {

namespace service {

// A write was appended to the store's log. A crash may still lose it. peer: the caller, a: key, b: version, c: value.
inline constexpr DomainEvent kValueStored{"value_stored", Tone::plain, Weight::detail,
                                          "stores {c} as version {b} of key {a} for {peer}"};

}  // namespace service

inline bool is_audited(const ParameterValues& values) {
  return values.has("data_audit") && values.boolean("data_audit");
}

}  // namespace orrery
