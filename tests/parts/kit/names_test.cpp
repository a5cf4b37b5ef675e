// A name is declared once, beside its sentence and its look; everybody else includes that header.
#include <filesystem>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>

#include <catch2/catch.hpp>
#include "patterns/registry.h"
#include "support/golden_text.h"

using namespace orrery;

namespace {

// std::regex would take seconds for all of the source.
std::string lines_with(std::string_view part, const std::filesystem::path& file) {
  std::istringstream lines(test::file_text(file.string()));
  std::string found;
  for (std::string line; std::getline(lines, line);)
    if (line.find(part) != std::string::npos) found += line + '\n';
  return found;
}

}  // namespace

TEST_CASE("the name of an event, a field, a word, a timer or an order is declared in one file alone") {
  const std::regex declaration(R"re(\b(?:Name|DomainEvent|Field|Word) k[A-Za-z]+\{"([a-z][a-z_-]+)")re");
  std::map<std::string, std::set<std::string>> declared;
  for (const std::string folder : {"/sim", "/gui"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(ORRERY_SOURCE_DIR + folder)) {
      const std::string extension = entry.path().extension();
      if (extension != ".h" && extension != ".cpp") continue;
      const std::string text = lines_with("{\"", entry.path());
      for (auto match = std::sregex_iterator(text.begin(), text.end(), declaration); match != std::sregex_iterator();
           ++match)
        declared[(*match)[1]].insert(entry.path());
    }
  }
  CHECK(declared.size() > 100);
  for (const auto& [name, files] : declared) {
    INFO(name << " is declared in " << files.size() << " files, among them " << *files.begin());
    CHECK(files.size() == 1);
  }
}

TEST_CASE("every message is among those of a node kind, so that its look is known") {
  const std::regex declaration(R"re(static constexpr Name name\{"([A-Za-z]+)")re");
  std::size_t found = 0;
  for (const std::string folder : {"/sim/parts", "/sim/patterns"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(ORRERY_SOURCE_DIR + folder)) {
      if (entry.path().extension() != ".h") continue;
      const std::string text = lines_with("Name name{", entry.path());
      for (auto match = std::sregex_iterator(text.begin(), text.end(), declaration); match != std::sregex_iterator();
           ++match, ++found) {
        INFO((*match)[1] << " in " << entry.path());
        CHECK(find_message(name_id((*match)[1].str())) != nullptr);
      }
    }
  }
  CHECK(found > 10);
}

TEST_CASE("every event of a node kind is told in a sentence, and no two share a name") {
  for (const NodeKind& kind : node_kinds()) {
    for (const DomainEvent& event : kind.events) {
      INFO(kind.name << ": " << event.text());
      CHECK_FALSE(event.told.empty());
      REQUIRE(find_event(event.id()) != nullptr);
      CHECK(find_event(event.id())->told == event.told);
    }
  }
}
