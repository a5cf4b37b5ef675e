#include "apps/cli/documents/documents.h"
#include "base/core/check.h"
#include "teaching/course/course_file.h"
#include "teaching/exercise/exercise.h"
#include "teaching/lesson/format.h"

namespace orrery::cli {

language::Format document_format(const std::string& name) {
  if (name == "lesson") return lesson::file_format();
  if (name == "exercise") return exercise::file_format();
  if (name == "challenge") return challenge::file_format();
  ORRERY_CHECK(name == "course", "the name of a file format");
  return teaching::course_format();
}

}  // namespace orrery::cli
