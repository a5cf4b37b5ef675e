// What the presets of nginx and HAProxy share.
#pragma once

#include "patterns/preset_table.h"

namespace orrery::products {

// nginx and HAProxy limit neither connections to a server nor retries by default, and have no panic mode.
Preset plain_proxy(Preset preset);

// Whether the directive `name`, which is a list of words, contains `word`.
bool lists(Product product, std::string_view name, std::string_view word);

// The failures that the directive `name` retries. Empty if it names nothing that a simulated server does.
std::string retried(Product product, std::string_view name, std::string_view conditions);

}  // namespace orrery::products
