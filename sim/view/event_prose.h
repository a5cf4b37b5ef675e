// Events as sentences, where `orrery log` has a compact notation.
#pragma once

#include "run/run_file/event_text.h"

namespace orrery::view {

// "commit_index" and "election-timeout" as words.
std::string spacedName(std::string_view name);
// "receives RequestVote from server-4". The text leaves out the fields of a message.
run_file::EventText proseOf(const run_file::RunFile& file, run_file::EventTeller& teller, const run_file::Event& event);
// "term: 2, last log index: 105". Empty unless the event is a message.
std::string messageFieldsOf(const run_file::Event& event);

}  // namespace orrery::view
