#include "core/trace.h"
#include "core/value_text.h"
#include "harnesses.h"

namespace orrery::fuzz {

void fuzz_table(std::string_view input) {
  write_file("table.csv", input);
  static_cast<void>(read_trace("table.csv", "."));
  static_cast<void>(read_distribution("empirical file=table.csv"));
}

}  // namespace orrery::fuzz
