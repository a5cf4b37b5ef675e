// The one list of runs: the variants of the scenario, the user's changes, and the runs that an analysis has opened.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "screens/source.h"

namespace orrery::screens {

class RunList {
 public:
  struct Run {
    int id = 0;                      // by which the front end knows it
    std::optional<int> parent = {};  // the run that was shown before; nothing for the first
    Source source = {};              // with its seed and changes written into the text
    int document = 0;                // another one than its parent's makes it a copy
    std::string title = {};          // of a copy or of a remedy; otherwise the changes give the name
  };
  struct Entry {
    std::string name;
    Source source;
    int document = 0;
    std::optional<int> id = {};  // nothing for a variant that has not run with this text
    bool is_shown = false;
  };

  // A run with the text and the variant of an earlier one takes its place in the list.
  void add(const Run& run);
  bool contains(int id) const { return texts_of_runs_.contains(id); }
  // "Original", "With two crashes", "No retry budget, with a pause". Empty for a run that was not added.
  std::string name_of(int id) const;
  // The original, the latest changes, and the other variants of the original and of the shown text.
  std::vector<Entry> entries(int shown) const;
  // If the run belongs to a copy, Back returns to this one: the user's run from which the first copy was opened.
  std::optional<int> origin_of(int id) const;

 private:
  // One text, with which each variant can run.
  struct Text {
    Source source;
    int document = 0;
    std::size_t base = 0;    // the position of the original, copy or remedy from which its changes are counted
    std::string title = {};  // of the copy to which it belongs
    std::string settled = {}, changes = {};  // up to its base, and since then
    std::vector<Variant> variants = {};
    std::map<std::string, int> runs = {};  // the latest of each variant
  };

  std::size_t text_for(const Run& run);
  std::string plain_name(std::size_t position, const std::string& variant) const;
  std::string name_at(std::size_t position, const std::string& variant) const;

  std::vector<Text> texts_;
  std::map<int, std::pair<std::size_t, std::string>> texts_of_runs_;  // the position and the variant
  std::map<int, int> origins_;                                        // by the document of a copy
};

// What sets a scenario apart from an earlier one, to follow "with": "two crashes and a pause", "seed 7", "3 changes".
// Empty if both give the same run.
std::string changes_phrase(const Scenario& before, const Scenario& after);

}  // namespace orrery::screens
