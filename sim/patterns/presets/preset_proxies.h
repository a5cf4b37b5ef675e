// What the presets of nginx and HAProxy share.
#pragma once

#include "parts/calls/policies/host_values.h"
#include "patterns/presets/preset_table.h"

namespace orrery::products {

// nginx and HAProxy limit neither connections to a server nor retries by default, and have no panic mode.
Preset plain_proxy(Preset preset);

// Whether the directive `name`, which is a list of words, contains `word`.
bool lists(Product product, std::string_view name, std::string_view word);

// The failures that the directive `name` retries. Empty if it names nothing that a simulated server does.
std::string retried(Product product, std::string_view name, std::string_view conditions);

// The directive `name`, which has a value for each server, in the syntax of host_values.h. Empty if it is off.
std::string server_values(Product product, std::string_view name);
Objection wrong_server_values(Product product, std::string_view name, const HostValueSyntax& syntax);

}  // namespace orrery::products
