// A challenge: an exercise whose submission is a design (docs/teach/assignments.md). It is one file, and names no
// other.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenario/language/language.h"
#include "scenario/loader.h"
#include "study/experiment/seeds.h"
#include "study/moves/move.h"

namespace orrery::challenge {

inline constexpr const char* kDesignFile = "design.yaml";
// Orrery adds this key to a challenge that an earlier version froze, so that every copy keeps the rules of that
// version.
inline constexpr const char* kFrozenByKey = "x-frozen-by";
inline constexpr std::int64_t kPriceMax = 1'000'000;

// A card or a line.
struct Spot {
  std::string group = {};   // of a call, the caller
  std::string target = {};  // empty for a group

  std::string text() const;  // "eta → maps"
  friend bool operator==(const Spot&, const Spot&) = default;
};
// Reads "eta" or "eta -> maps".
Spot read_spot(std::string_view text);

// A tile of the palette: a move of the catalogue, or a change that the author wrote.
struct Part {
  std::string id, name;
  std::string help;                   // a few words: "Stop calling what fails"
  std::int64_t price = 0;             // for each use
  std::vector<Spot> spots = {};       // empty: wherever the move fits
  const moves::Move* move = nullptr;  // nullptr: `overrides` are the change
  Overrides overrides = {};
  Place place = {};
};

// A setting that may change without a part.
struct OpenSetting {
  std::string path, label;
  std::vector<std::string> values = {};  // either one of these
  std::string low = {}, high = {};       // or a value in this range
  std::int64_t price = 0;  // for each unit of a whole number above its first value; otherwise for a change
  Place place = {};

  std::string allowed_text() const;  // "1 to 4"
};

struct Stage {
  std::string id, title;
  std::int64_t points = 0;
  experiment::Seeds seeds = {};  // the public ones
  YamlNode node = {};            // as written, with the `goals` and `accept` of all stages after its own
};

struct Challenge {
  std::string name;  // the file's name without its ending: "friday-night"
  std::string path, source;
  std::string title, brief, explanation;  // plain text; an empty line separates paragraphs
  std::vector<std::string> hints;
  std::int64_t minutes = 0;  // that it takes; 0 if the file does not say
  std::int64_t budget = 0, best_price = 0;
  std::string start;               // the text of the first design, which is a scenario without faults and goals
  std::vector<std::string> fixed;  // groups that parts do not change; the clients are among them
  std::vector<Part> parts;
  std::vector<OpenSetting> settings;
  std::vector<Stage> stages;
  YamlNode start_tree;           // `start`, parsed
  bool has_fixed_parts = false;  // only the policies of moves are free, as in version 0.4
};

// The errors are text to show, with their locations and a final newline.
tl::expected<Challenge, std::string> read_challenge(const std::string& name_or_path);
tl::expected<Challenge, std::string> read_challenge_text(const std::string& text, const std::string& path);
tl::expected<std::string, std::string> file_text(const std::string& path);
language::Format file_format();

// Whether it is NAME or challenges/NAME of a shipped challenge, or a file with the key `orrery-challenge`.
bool is_challenge(const std::string& name_or_path);
// The valid ones in the library's folder `challenges`, the shortest first.
std::vector<Challenge> shipped_challenges();

}  // namespace orrery::challenge
