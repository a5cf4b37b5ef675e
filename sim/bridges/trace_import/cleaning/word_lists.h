// The built-in words of the Vocabulary. They are in lower case, with spaces between them.
#pragma once

#include <string_view>

namespace orrery::trace_import::cleaning {

// Words of software and business, well-known products, and the commands of databases.
extern const std::string_view kOrdinaryWords;
// Ordinary words that are also names.
extern const std::string_view kAmbiguousWords;

}  // namespace orrery::trace_import::cleaning
