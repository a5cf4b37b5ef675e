// The scenarios that come with Orrery: files <pattern>/<name>.yaml below one directory, found by `pattern/name` from
// anywhere.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "scenario/diagnostics.h"

namespace orrery {

struct LibraryEntry {
  std::string name;  // "leader-election/leader-crash"
  std::string path;
  std::string title;  // empty where the file cannot be read
  std::vector<std::string> patterns;
  std::string story = {};
  std::vector<std::string> kinds = {};    // of its nodes, each once
  std::vector<std::string> terms = {};    // of the glossary
  std::string question = {};              // that it answers, from the library's contents.yaml
  std::size_t order = 0;                  // its position there, which is the teaching order; last if it is not listed
  std::vector<std::string> related = {};  // everyday words for its subject, from the same file
};

// The environment variable ORRERY_SCENARIOS where it is set, otherwise the scenarios shipped with the program.
std::string library_directory();
// Of any scenario file; its name is its path.
LibraryEntry read_library_entry(const std::string& path);
// In the order of their names. Lessons, platforms and the guide are no scenarios.
std::vector<LibraryEntry> library_entries(const std::string& directory = library_directory());

struct FoundScenario {
  std::string path;
  std::string name;  // `pattern/name` inside the library, otherwise the path
};

// A path to a file, or a name of the library, with or without `.yaml`. An error names the nearest.
tl::expected<FoundScenario, Diagnostic> find_scenario(std::string_view path_or_name,
                                                      const std::string& directory = library_directory());

}  // namespace orrery
