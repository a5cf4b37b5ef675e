#include "bridges/export/lesson_gift.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include <fmt/format.h>

#include "base/text/safe_text.h"

namespace orrery {

namespace {

// Moodle accepts only certain weights, of which the smallest is 5%.
constexpr std::size_t kMostRightChoices = 20;

// Plain text as HTML within GIFT. At the start of a choice, % would begin a weight and [ a format.
std::string gift_text(std::string_view text) {
  std::string escaped;
  while (text.ends_with('\n')) text.remove_suffix(1);
  for (const char character : xml_text(text)) {
    if (character == '\n' || character == '\r')
      escaped += "<br>";
    else if (escaped.empty() && (character == '%' || character == '['))
      escaped += fmt::format("&\\#{};", static_cast<int>(character));
    else
      escaped.append(std::string_view("~=#{}:\\").find(character) == std::string_view::npos ? 0 : 1, '\\') += character;
  }
  return escaped;
}

// Moodle strips tags from names instead of decoding them, and reads no escapes in a category.
std::string gift_name(std::string_view text, bool is_category) {
  std::string name;
  for (const char character : single_line(text)) {
    if (character == '<' || character == '>')
      name += character == '<' ? "‹" : "›";
    else if (is_category && (character == '/' || character == '\\'))
      name += character == '/' ? "∕" : "∖";
    else if (!is_category && std::string_view("~=#{}:\\").find(character) != std::string_view::npos)
      name.append(1, '\\') += character;
    else
      name += character;
  }
  return name;
}

// The weights of `count` choices add up to 100, as far as Moodle's list of weights allows.
std::string gift_weight(std::size_t position, std::size_t count) {
  constexpr std::size_t kMostEqual = 10;
  if (count > kMostEqual) return position + count < kMostRightChoices ? "10" : "5";
  std::string weight = fmt::format("{:.5f}", 100.0 / static_cast<double>(count));
  weight.erase(weight.find_last_not_of('0') + 1);
  if (weight.ends_with('.')) weight.pop_back();
  return weight;
}

std::size_t right_count(const std::vector<lesson::Choice>& choices) {
  return static_cast<std::size_t>(std::ranges::count(choices, true, &lesson::Choice::is_right));
}

std::string choices_text(const lesson::Question& question) {
  std::vector<lesson::Choice> choices = question.choices;
  // Moodle gives no points for selecting nothing.
  if (question.is_multiple) choices.push_back({"None of these", right_count(choices) == 0, {}});
  const std::size_t right = right_count(choices);
  std::size_t rights = 0, wrongs = 0;
  std::string text;
  for (const lesson::Choice& choice : choices) {
    std::string mark = choice.is_right ? "=" : "~";
    if (question.is_multiple)
      mark = choice.is_right ? fmt::format("~%{}%", gift_weight(rights++, right))
                             : fmt::format("~%-{}%", gift_weight(wrongs++, choices.size() - right));
    text += fmt::format("  {}{}{}{}\n", mark, gift_text(choice.text), choice.feedback.empty() ? "" : "#",
                        gift_text(choice.feedback));
  }
  return text;
}

// The situation and the question. `describes_pictures` adds what the student of the lesson would see.
std::string stem_of(const lesson::Lesson& lesson, const lesson::Step& step, bool describes_pictures) {
  std::string stem;
  const auto add = [&](std::string_view text) {
    if (!text.empty()) stem += fmt::format("<p>{}</p>", gift_text(text));
  };
  add(step.question.context);
  for (const lesson::Scene& scene : step.scenes) {
    std::vector<std::string> lines;
    lines.reserve(scene.figures.size() + 2);
    if (describes_pictures && !scene.summary.empty()) lines.push_back(scene.summary);
    for (const lesson::Figure& figure : scene.figures)
      lines.push_back(fmt::format("{}: {}", figure.label, figure.value));
    if (!lines.empty() && step.scenes.size() > 1) lines.insert(lines.begin(), lesson.runs.at(scene.run).title);
    add(fmt::format("{}", fmt::join(lines, "\n")));
  }
  add(step.question.text);
  return stem;
}

// Sorted, because Moodle shuffles the choices.
std::set<std::string> choice_texts(const lesson::Question& question, bool only_right) {
  std::set<std::string> texts;
  for (const lesson::Choice& choice : question.choices)
    if (choice.is_right || !only_right) texts.insert(choice.text);
  return texts;
}

struct QuestionInstance {
  const lesson::Lesson* lesson;
  const lesson::Step* step;
  std::string stem = {};
};

// Whether another instance reads the same but has another answer.
bool is_ambiguous(const QuestionInstance& one, const std::vector<QuestionInstance>& pool) {
  return std::ranges::any_of(pool, [&](const QuestionInstance& other) {
    const lesson::Question &a = one.step->question, &b = other.step->question;
    return one.stem == other.stem && choice_texts(a, false) == choice_texts(b, false) &&
           choice_texts(a, true) != choice_texts(b, true);
  });
}

// A question needs its pictures in words if it has no context of its own, or if that does not determine the answer.
void write_stems(std::vector<QuestionInstance>& pool) {
  for (QuestionInstance& one : pool)
    one.stem = stem_of(*one.lesson, *one.step, one.step->question.context == one.step->say);
  if (std::ranges::none_of(pool, [&](const QuestionInstance& one) { return is_ambiguous(one, pool); })) return;
  for (QuestionInstance& one : pool) one.stem = stem_of(*one.lesson, *one.step, true);
}

void write_pool(std::vector<QuestionInstance>& pool, std::size_t number, const std::string& category, Gift& gift) {
  const bool has_seeds = !category.empty();
  write_stems(pool);
  std::set<std::pair<std::string, std::set<std::string>>> written;
  std::set<std::string> reasons;
  for (const QuestionInstance& one : pool) {
    const lesson::Question& question = one.step->question;
    if (right_count(question.choices) > kMostRightChoices) {
      reasons.insert(fmt::format("Moodle cannot weight more than {} right choices", kMostRightChoices));
    } else if (is_ambiguous(one, pool)) {
      reasons.insert("some seeds give the same text with different answers; add the deciding facts to `context`");
    } else if (written.emplace(one.stem, choice_texts(question, false)).second) {
      if (has_seeds && written.size() == 1) gift.text += fmt::format("$CATEGORY: {}/Question {}\n\n", category, number);
      const std::string name = fmt::format("{}, question {}{}", one.lesson->title, number,
                                           has_seeds ? fmt::format(", seed {}", one.lesson->seed) : "");
      gift.text += fmt::format("::{}::[html]{}{{\n{}  ####{}\n}}\n\n", gift_name(name, false), one.stem,
                               choices_text(question), gift_text(one.step->explanation));
    }
  }
  gift.questions += written.size();
  for (const std::string& reason : reasons)
    gift.left_out.push_back(
        fmt::format("{}: instances of this question are left out: {}", pool.front().step->line, reason));
}

}  // namespace

Gift lesson_gift(std::span<const lesson::Lesson> instances, const std::string& category) {
  std::map<std::size_t, std::vector<QuestionInstance>> pools;  // by step
  for (const lesson::Lesson& lesson : instances)
    for (std::size_t step = 0; step < lesson.steps.size(); ++step)
      if (lesson.steps[step].type == lesson::StepType::ask) pools[step].push_back({&lesson, &lesson.steps[step]});
  Gift gift;
  if (pools.empty()) return gift;
  const std::string path = fmt::format("Orrery/{}", gift_name(category, true));
  gift.text = fmt::format("$CATEGORY: {}\n\n", path);
  std::size_t number = 0;
  for (auto& [step, pool] : pools) write_pool(pool, ++number, instances.size() > 1 ? path : "", gift);
  return gift;
}

}  // namespace orrery
