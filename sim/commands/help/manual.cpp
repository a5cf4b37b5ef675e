#include "commands/help/manual.h"

#include <cctype>
#include <fstream>
#include <set>
#include <utility>

#include "input/installation.h"

namespace orrery::cli {

namespace {

// As GitHub names the anchor of a heading: "Exit codes" is "exit-codes".
std::string anchor_of(std::string_view heading) {
  std::string anchor;
  for (const unsigned char letter : heading) {
    if (letter == ' ' || letter == '-') anchor += '-';
    if (std::isalnum(letter) != 0 || letter == '_') anchor += static_cast<char>(std::tolower(letter));
  }
  return anchor;
}

}  // namespace

std::filesystem::path manual_folder() { return shipped_scenarios().parent_path() / "docs"; }

std::string manual_hint(std::string_view phrase) {
  const std::string wanted = "-" + anchor_of(phrase);
  std::set<std::pair<std::size_t, std::string>> sections;  // the length of the heading, and the link
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator page(manual_folder(), error), end; page != end;
       page.increment(error)) {
    if (page->path().extension() != ".md") continue;
    std::ifstream text(page->path());
    for (std::string line; std::getline(text, line);) {
      if (!line.starts_with("## ")) continue;
      const std::string anchor = anchor_of(line.substr(3)), padded = "-" + anchor + "-";
      if (padded.find(wanted + "-") != std::string::npos || padded.find(wanted + "s-") != std::string::npos)
        sections.emplace(anchor.size(), page->path().string() + "#" + anchor);
    }
  }
  return sections.empty() || wanted == "-" ? "" : "; the manual explains it in " + sections.begin()->second;
}

}  // namespace orrery::cli
