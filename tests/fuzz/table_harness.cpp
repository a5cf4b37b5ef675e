#include "base/core/value_text.h"
#include "base/input/data_files.h"
#include "harnesses.h"

namespace orrery::fuzz {

void fuzz_table(std::string_view input) {
  write_file("table.csv", input);
  static_cast<void>(DataFiles(".").trace({"table.csv"}));
  static_cast<void>(read_distribution("empirical file=table.csv", DataFiles(".")));
}

}  // namespace orrery::fuzz
