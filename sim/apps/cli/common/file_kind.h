// What a file, folder or library name on the command line stands for.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace orrery::cli {

enum class FileKind : std::uint8_t {
  unknown,  // also what does not exist; the command's own reader explains what is wrong
  scenario,
  experiment,
  lesson,
  course,  // a folder of lessons
  course_file,
  exercise,
  challenge,
  solutions,  // of a challenge
  run_file,
  results,
  program,
  table,
  platform,
  traces,
};

// By the content where possible. It reads no pipe or device.
FileKind kind_of(const std::string& name);

// Empty unless the name is of a known kind other than these. Otherwise one line that says what it is, what is needed
// and which command takes it.
std::string wrong_kind_error(const std::string& name, const std::vector<FileKind>& accepted);

}  // namespace orrery::cli
