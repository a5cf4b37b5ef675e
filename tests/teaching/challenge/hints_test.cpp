// A student who follows a challenge's hints with the mouse passes it. hints.yaml has the clicks.
#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <catch2/catch.hpp>

#include "base/text/ascii.h"
#include "base/text/words.h"
#include "scenario/document/yaml_nodes.h"
#include "screens/editable_design.h"
#include "screens/editor.h"
#include "support/locations.h"
#include "support/suite.h"
#include "teaching/exercise/design_proof.h"
#include "teaching/exercise/grade_design.h"

namespace orrery::challenge::hints {

namespace {

using screens::Parts;
using Type = screens::Part::Type;

// In lower case, with a space around each word, so that a search finds only whole words.
std::string spaced_words(std::string_view text) {
  std::string spaced = " ";
  for (const char c : ascii::lower(text))
    if (ascii::is_letter(c) || ascii::is_digit(c) || c == '%' || c == '-')
      spaced += c;
    else if (spaced.back() != ' ')
      spaced += ' ';
  return spaced.back() == ' ' ? spaced : spaced + ' ';
}

bool has_words(std::string_view text, std::string_view part) {
  return spaced_words(text).find(spaced_words(part)) != std::string::npos;
}

const YamlNode& scripts() {
  static const YamlNode all =
      parse_map(file_text(ORRERY_SOURCE_DIR "/tests/teaching/challenge/hints.yaml").value()).value_or(empty_map());
  return all;
}

// What a hint must say, within one sentence, for a student to take this step.
std::vector<std::string> words_of(const YamlNode& step) {
  std::vector<std::string> said;
  for (const YamlEntry& entry : step.entries) {
    const Spot spot = read_spot(entry.value.text);
    said.push_back(entry.key != "on"     ? entry.value.text
                   : spot.target.empty() ? spot.group
                                         : fmt::format("from {} to {}", spot.group, spot.target));
  }
  return said;
}

// Sees only what the editor shows, and does only what a mouse can.
class Student {
 public:
  explicit Student(const Challenge& challenge) : challenge_(challenge) { show(challenge.start); }

  const std::string& text() const { return editor_.document()->text(); }

  void take(const YamlNode& step) {
    INFO(flow_text(step));
    editor_.cancel();
    if (child(step, "add") != nullptr)
      add(step);
    else
      enter(step);
    const std::string changed = editor_.take_change().value_or(screens::TextChange()).text;
    INFO(screen());
    REQUIRE(!changed.empty());
    show(changed);
  }

 private:
  void show(const std::string& text) {
    editor_.show(screens::editable_design(challenge_, design_of(challenge_, text)));
  }

  static void flatten(const Parts& parts, Parts& flat) {
    for (const screens::Part& part : parts) {
      flat.push_back(part);
      flatten(part.parts, flat);
    }
  }

  Parts shown() {
    const screens::View view = editor_.view();
    Parts flat;
    for (const Parts* parts : {&view.head, &view.body, &view.foot}) flatten(*parts, flat);
    return flat;
  }

  std::string screen() {
    std::string lines;
    for (const screens::Part& part : shown())
      if (!part.text.empty()) lines += fmt::format("{}{}\n", part.text, part.field ? " = " + part.field->value : "");
    return lines;
  }

  // The words must leave no doubt: they are the whole label, or else occur in only one.
  std::string only(std::string_view id_start, const std::string& label) {
    Parts found = shown();
    std::erase_if(found, [&](const auto& part) {
      return part.id.empty() || !part.id.starts_with(id_start) || !has_words(part.text, label);
    });
    const auto is_other = [&](const screens::Part& part) { return spaced_words(part.text) != spaced_words(label); };
    if (!std::ranges::all_of(found, is_other) && found.front().type != Type::field) std::erase_if(found, is_other);
    INFO("'" << label << "' in:\n" << screen());
    REQUIRE(found.size() == 1);
    return found.front().id;
  }

  void add(const YamlNode& step) {
    const std::string tile = only(screens::Editor::kTileId, text_at(step, "add"));
    if (child(step, "on") != nullptr) {
      const Spot spot = read_spot(text_at(step, "on"));
      editor_.pick_up(tile);
      INFO(screen());
      REQUIRE(std::ranges::count(editor_.marks(), spot) == 1);
      editor_.drop({spot});
    } else {
      editor_.act(tile);
    }
    if (editor_.is_placing()) editor_.act(only("place/", text_at(step, "choose")));
  }

  void enter(const YamlNode& step) {
    editor_.act(only("item/", text_at(step, "open")));
    if (child(step, "click") != nullptr) editor_.act(only("", text_at(step, "click")));
    const std::string field = only(screens::SettingsForm::kFieldId, text_at(step, "field"));
    editor_.enter(field, text_at(step, "enter"), false);
  }

  const Challenge& challenge_;
  screens::Editor editor_;
};

}  // namespace

TEST_CASE("each shipped challenge has clicks, and its hints give every part, place, field and value of them") {
  const std::vector<Challenge> challenges = shipped_challenges();
  REQUIRE(challenges.size() == exercise::shipped_challenge_names().size());
  CHECK(scripts().entries.size() == challenges.size());
  for (const Challenge& challenge : challenges) {
    INFO(challenge.name);
    REQUIRE(!challenge.hints.empty());
    REQUIRE(!items_at(scripts(), challenge.name).empty());
    const std::string& last = challenge.hints.back();
    const std::vector<std::string_view> sentences = parts_between(last, ". ");
    std::string used;
    for (const YamlNode* step : items_at(scripts(), challenge.name)) {
      const std::vector<std::string> said = words_of(*step);
      used += fmt::format("{} ", fmt::join(said, " "));
      INFO(flow_text(*step));
      CHECK(std::ranges::any_of(sentences, [&](std::string_view sentence) {
        return std::ranges::all_of(said, [&](const std::string& one) { return has_words(sentence, one); });
      }));
    }
    // Conversely, the clicks try each part and each number that the hint recommends.
    for (const Part& part : challenge.parts) {
      INFO(part.name);
      CHECK((!has_words(last, part.name) || has_words(used, part.name)));
    }
    for (const std::string_view word : words(last)) {
      INFO(word);
      CHECK((std::ranges::none_of(word, ascii::is_digit) || has_words(used, word)));
    }
  }
}

TEST_CASE("following the hints with the mouse passes each challenge (sampled)", "[slow]") {
  for (const std::string& name : test::sample(exercise::shipped_challenge_names(), 6, 1)) DYNAMIC_SECTION(name) {
      const exercise::Exercise task = exercise::read_exercise("challenges/" + name).value();
      Student student(*task.challenge);
      for (const YamlNode* step : items_at(scripts(), name)) student.take(*step);
      const exercise::Grade grade = exercise::grade_design(task, student.text(), {}).value();
      INFO(student.text() << exercise::proof_text({{grade}, {}, {}}));
      CHECK(grade.points() == grade.points_max());
    }
}

}  // namespace orrery::challenge::hints
