// What a class got wrong, as counts and groups. It is made from the rows and records of a grade folder alone.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "teaching/class_report/causes.h"
#include "teaching/class_report/suspects.h"

namespace orrery::class_report {

// The anonymous form has no name, id or file name, and no text from a submission.
enum class Form : std::uint8_t { named, anonymous };

enum class Result : std::uint8_t { passed, failed, not_allowed, ungraded };

struct Student {
  exercise::GradeRow row;
  exercise::GradeRecord record;
  std::optional<std::int64_t> points = {}, price = {};
  Result result = Result::ungraded;  // of the whole submission
  std::vector<Result> stages = {};
};

// One submission's run, which has a page.
struct ExampleRun {
  std::size_t student = 0;
  std::string id;
  bool is_private = false;  // its seed
};

struct Failure {
  std::optional<std::size_t> stage;  // nothing: the design is not allowed
  Cause cause;
  std::string sample = {};  // the full text for one submission; that of the run, if there is one
  std::optional<ExampleRun> run = {};
  std::map<std::string, std::size_t> goals = {};  // how many designs miss each goal first, unless the cause names it
};

// Submissions that fail in the same way. If exactly the same ones share further failures, it has those too. A design is
// in a group for each of its failures, and a program only for the first.
struct Group {
  Members members;
  std::vector<Failure> failures;
  Members compared = {};  // the designs that `traits` set the members apart from
  std::vector<Trait> traits = {};
};

// The outcomes of the suspect are the stages.
struct Misconception {
  Suspect suspect;
  std::optional<ExampleRun> run = {};
};

struct Summary {
  std::vector<Student> students;
  std::vector<Outcome> stages = {};
  std::vector<Group> groups = {};  // the largest first
  std::vector<Misconception> misconceptions = {};
  std::size_t graded = 0;  // the students who have points; every percentage of the class refers to them
};

// Whether the run with this id has a page. It may write that page first.
using HasPage = std::function<bool(const std::string& id)>;

// Takes one row for each student.
Summary summarize(const exercise::Exercise& exercise, const std::vector<exercise::RecordedRow>& rows, Form form,
                  const HasPage& has_page);

}  // namespace orrery::class_report
