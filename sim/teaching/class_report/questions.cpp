// The keys must equal those of export/player/lesson/answers.js, which are checksums of JavaScript's UTF-16 strings.
#include "teaching/class_report/questions.h"

#include <algorithm>
#include <charconv>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/text/json.h"
#include "base/text/text_encoding.h"

namespace orrery::class_report {

namespace {

using Json = nlohmann::ordered_json;

std::u16string utf16_of(std::string_view text) {
  std::u16string units;
  while (!text.empty()) {
    const std::size_t length = std::max<std::size_t>(utf8_length(text), 1);
    std::uint32_t point = static_cast<unsigned char>(text.front()) & (length == 1 ? 0x7FU : 0x7FU >> length);
    for (const unsigned char next : text.substr(1, length - 1)) point = point << 6U | (next & 0x3FU);
    if (point > 0xFFFF) {
      units += static_cast<char16_t>(0xD7C0 + (point >> 10U));
      point = 0xDC00 + (point & 0x3FFU);
    }
    units += static_cast<char16_t>(point);
    text.remove_prefix(length);
  }
  return units;
}

// As checksumOf() in export/player/saved/entries.js.
std::string checksum_of(const std::string& text, const std::vector<std::string>& list) {
  const std::u16string units = utf16_of(dump_json(Json::array({text, list})));
  std::uint32_t hash = 0x811C9DC5;
  for (const char16_t unit : units) hash = (hash ^ unit) * 0x01000193U;
  char digits[8] = {};
  char* const end = std::to_chars(std::begin(digits), std::end(digits), hash, 36).ptr;
  return fmt::format("{}-{}", units.size(), std::string_view(std::begin(digits), end));
}

class QuestionList {
 public:
  QuestionList(const std::string& page, const std::string& title) : lesson_{page, title} {}

  void add_question(Question question) {
    std::vector<std::string> right;
    for (const lesson::Choice& choice : question.choices)
      if (choice.is_right) right.push_back(choice.text);
    std::ranges::sort(right, {}, utf16_of);
    question.key = next_key(checksum_of(question.text, right));
    lesson_.questions.push_back(std::move(question));
  }

  void add_task(const std::string& title, const std::vector<std::string>& labels) {
    lesson_.task_keys.push_back(next_key(checksum_of(title, labels)));
  }

  const LessonQuestions& lesson() const { return lesson_; }

 private:
  std::string next_key(const std::string& checksum) { return fmt::format("{}-{}", checksum, uses_[checksum]++); }

  LessonQuestions lesson_;
  std::map<std::string, int> uses_;
};

// A page and a grade folder have the same form, that of export/player/lesson/types.js.
Question question_in(const Json& json) {
  Question question{json.value("key", ""), json.at("text").get<std::string>(), json.at("isMultiple").get<bool>()};
  for (const Json& choice : json.at("choices"))
    question.choices.push_back(
        {choice.at("text").get<std::string>(), choice.at("isRight").get<bool>(), choice.value("feedback", "")});
  return question;
}

}  // namespace

LessonQuestions questions_of(const std::string& page, const lesson::Lesson& lesson) {
  QuestionList list(page, lesson.title);
  for (const lesson::Step& step : lesson.steps) {
    std::vector<std::string> labels;
    labels.reserve(step.task.controls.size());
    for (const lesson::Control& control : step.task.controls) labels.push_back(control.label);
    if (step.type == lesson::StepType::attempt) list.add_task(step.title, labels);
    if (step.type == lesson::StepType::ask)
      list.add_question({"", step.question.text, step.question.is_multiple, step.question.choices});
  }
  return list.lesson();
}

std::optional<LessonQuestions> questions_in_page(const std::string& page, const std::string& html) try {
  constexpr std::string_view kDataElement = R"(<script type="application/json" id="data">)";
  const std::size_t element = html.find(kDataElement), start = element + kDataElement.size();
  if (element == std::string::npos) return std::nullopt;
  const Json data = parse_json(std::string_view(html).substr(start, html.find('<', start) - start));
  QuestionList list(page, data.at("lesson").at("title").get<std::string>());
  for (const Json& step : data.at("lesson").at("steps")) {
    if (step.contains("question")) list.add_question(question_in(step.at("question")));
    if (!step.contains("task")) continue;
    std::vector<std::string> labels;
    for (const Json& control : step.at("task").at("controls")) labels.push_back(control.at("label").get<std::string>());
    list.add_task(step.at("title").get<std::string>(), labels);
  }
  return list.lesson();
} catch (const Json::exception&) {
  return std::nullopt;
}

Json questions_json(const LessonQuestions& lesson) {
  Json questions = Json::array();
  for (const Question& question : lesson.questions) {
    Json choices = Json::array();
    for (const lesson::Choice& choice : question.choices)
      choices.push_back({{"text", choice.text}, {"isRight", choice.is_right}, {"feedback", choice.feedback}});
    questions.push_back(
        {{"key", question.key}, {"text", question.text}, {"isMultiple", question.is_multiple}, {"choices", choices}});
  }
  return {{"page", lesson.page}, {"title", lesson.title}, {"questions", questions}, {"task_keys", lesson.task_keys}};
}

LessonQuestions questions_in(const Json& json) {
  LessonQuestions lesson{json.at("page").get<std::string>(), json.at("title").get<std::string>()};
  for (const Json& question : json.at("questions")) lesson.questions.push_back(question_in(question));
  json.at("task_keys").get_to(lesson.task_keys);
  return lesson;
}

}  // namespace orrery::class_report
