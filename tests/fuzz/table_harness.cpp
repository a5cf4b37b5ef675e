#include "core/value_text.h"
#include "harnesses.h"
#include "input/data_files.h"

namespace orrery::fuzz {

void fuzz_table(std::string_view input) {
  write_file("table.csv", input);
  static_cast<void>(DataFiles(".").trace({"table.csv"}));
  static_cast<void>(read_distribution("empirical file=table.csv", DataFiles(".")));
}

}  // namespace orrery::fuzz
