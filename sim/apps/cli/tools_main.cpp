#include "apps/cli/command_line.h"
#include "teaching/exercise/sandbox.h"

int main(int argc, char** argv) {
  if (argc > 3 && argv[1] == orrery::exercise::kInJailOption)
    return orrery::exercise::execute_in_jail(argv[2], argv + 3);
  return orrery::cli::main(argc, argv, orrery::cli::Program::tools);
}
