#include "parts/calls/policies/cache.h"

namespace orrery {

namespace {

constexpr Parameter kCacheRows[] = {
    {"cache", ParameterType::section, "none", "",
     "Client-side cache: stores responses by key and serves repeated reads without calling the target"},
    {"cache.ttl", ParameterType::duration, "60s", "1us..24h", "Time to live of a cached response"},
    {"cache.entries", ParameterType::integer, "1000", "1..10000000",
     "Maximum number of cached responses; the least recently used entry is evicted"},
    {"cache.start_full", ParameterType::boolean, "false", "",
     "Whether the cache holds the keys 1 to cache.entries when the run starts. It is empty after a restart"},
};
constexpr Parameter kFallbackRows[] = {
    {"fallback", ParameterType::section, "none", "",
     "Fallback: returns a substitute response when a call fails or is rejected"},
    {"fallback.answer", ParameterType::choice, "static", "static|cached",
     "Substitute response for a failed call. `static` returns a fixed default. `cached` returns the last successful "
     "response for the same key, however old, and fails if there is none"},
    {"fallback.entries", ParameterType::integer, "1000", "1..10000000",
     "Maximum number of past responses kept as substitutes for failed calls, when fallback.answer is cached"},
};

}  // namespace

constinit const PolicyRows cache_rows = kCacheRows;
constinit const PolicyRows fallback_rows = kFallbackRows;

CacheSettings::CacheSettings(const ParameterValues& policies)
    : ttl(policies.duration("cache.ttl")),
      entries_max(policies.integer("cache.entries")),
      starts_full(policies.boolean("cache.start_full")) {}

FallbackSettings::FallbackSettings(const ParameterValues& policies)
    : answer(policies.word("fallback.answer") == "static" ? Answer::fixed : Answer::cached),
      entries_max(policies.integer("fallback.entries")) {}

}  // namespace orrery
