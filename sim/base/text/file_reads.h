// Lets a command learn which files it reads, so that it replaces none of them.
#pragma once

#include <filesystem>

namespace orrery {

using ReadObserver = void (*)(const std::filesystem::path& path);

// Null removes the observer. It can be called on any thread.
void observe_reads(ReadObserver observer);
// A reader calls this before it uses a file's content. Looking at a file only to recognise its kind does not count.
void announce_read(const std::filesystem::path& path);

}  // namespace orrery
