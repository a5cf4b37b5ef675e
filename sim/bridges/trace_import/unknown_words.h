// What an import does with the words of a name that are not in its built-in lists.
#pragma once

#include <cstdint>

namespace orrery::trace_import {

enum class UnknownWords : std::uint8_t { hidden, kept };

}  // namespace orrery::trace_import
