// Moodle's grading worksheet, in any language and with its columns in any order.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

namespace orrery::exercise {

struct Worksheet {
  std::vector<std::string> headings;
  std::vector<std::vector<std::string>> students = {};
  double grade_max = 0;
  std::size_t identifier_column = 0, name_column = 0, grade_column = 0;  // without a known name, the first two agree
  // The columns that can hold a group's name, and those among them whose heading or position suggests it.
  std::vector<std::size_t> possible_group_columns = {}, likely_group_columns = {};
  // The columns to upload. Moodle would also import the feedback, which must stay as it is there.
  std::vector<std::size_t> upload_columns = {};
  std::optional<std::size_t> comment_column = {};  // "Feedback comments"
  std::vector<std::size_t> date_columns = {};      // "Last modified (grade)", or else each column that could be it
  std::string path = {};

  std::string csv() const;
};

// The error is one line.
tl::expected<Worksheet, std::string> read_worksheet(const std::string& path);

// Reads a decimal point or comma. Any other text gives 0.
double number_in(std::string cell);
// "12" for "Participant 12".
std::string participant_id(const std::string& cell);

}  // namespace orrery::exercise
