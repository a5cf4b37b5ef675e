// A golden file of labelled blocks, for results that are too many to compare as one text. A failure names its block.
//
//   client calls raft
//     works, verdict held
//
// Set ORRERY_UPDATE_GOLDENS to rewrite the file, and review the difference before committing it.
#pragma once

#include <cstdlib>
#include <fstream>
#include <map>
#include <sstream>
#include <string>

#include <catch2/catch.hpp>

#include "support/golden_text.h"

namespace orrery::test {

class GoldenBlocks {
 public:
  // The label must be unique. Empty lines of the text are dropped.
  void add(const std::string& label, const std::string& text) {
    const auto [block, is_new] = blocks_.try_emplace(label);
    if (!is_new) FAIL("two blocks have the label " << label);
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) {
      line.erase(line.find_last_not_of(' ') + 1);
      if (!line.empty()) block->second += "  " + line + "\n";
    }
  }

  // Fails for each block that differs, is new, or is missing.
  void check(const std::string& path) const {
    if (std::getenv("ORRERY_UPDATE_GOLDENS") != nullptr) {
      std::ofstream file(path);
      for (const auto& [label, text] : blocks_) file << label << '\n' << text;
      return;
    }
    INFO("golden file " << path);
    Blocks golden = read(path);
    for (const auto& [label, text] : blocks_) {
      const auto expected = golden.extract(label);
      INFO(label);
      CHECK(text == (expected ? expected.mapped() : "(no such block)"));
    }
    for (const auto& [label, text] : golden) FAIL_CHECK("no longer tested: " << label);
  }

 private:
  using Blocks = std::map<std::string, std::string>;

  static Blocks read(const std::string& path) {
    Blocks blocks;
    std::istringstream lines(file_text(path));
    std::string label;
    for (std::string line; std::getline(lines, line);) {
      const bool is_label = !line.starts_with(' ');
      if (is_label) label = line;
      blocks[label] += is_label ? "" : line + "\n";
    }
    return blocks;
  }

  Blocks blocks_;
};

}  // namespace orrery::test
