// Figures and names as cards and headlines write them.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "run/run_file/run_file.h"

namespace orrery::scene::phrase {

std::string rate(double per_second);  // "0.5/s", "80/s", "1.2k/s"
// "0.4%", "37%". Only none is "0%", and only all is "100%".
std::string percent(double share);
std::string amount(double share);                               // "some", "many", "most", "all"
std::string duration(Duration length);                          // "40 ms", "1.2 s"
std::string count(std::int64_t number, std::string_view noun);  // "1 request", "2 requests"
// "0.548 s", "2.95 s", "3 s". It is rounded down, so that a past event is never dated after the clock beside it.
std::string instant(Instant time);
// "shop" for the only node of its group, else "shop-2".
const std::string& node(const run_file::RunFile& file, NodeId id);
// "shop-1 and shop-2", "all 3 shop nodes", "4 of 9 shop nodes". The nodes are distinct.
std::string nodes(const run_file::RunFile& file, std::span<const NodeId> ids);
// A value in the scenario language: "150ms..300ms" becomes "150 ms to 300 ms", and "true" becomes "on".
std::string setting(std::string_view value);
// The first letter becomes a capital.
std::string capitalised(std::string text);
// "Lease duration" becomes "lease duration". "TLS version" and "CheckQuorum" stay.
std::string uncapitalised(std::string label);
// "RequestVote" and "request_vote" become "request vote". "CONNACK" stays.
std::string spaced(std::string_view identifier);
// What a timer waits for, to follow "the": "election timeout", "end of the think time", or else "timer “my tick”".
std::string timer(std::string_view name);
// The name of an invariant in words and quotes: "view-matches-source" becomes "“view matches source”".
std::string invariant(std::string_view id);
// The same for each hyphenated id that follows the word "invariant".
std::string with_plain_invariants(std::string text);
// `full` if it is short enough for a headline.
std::string fitting(std::string full, std::string brief);

}  // namespace orrery::scene::phrase
