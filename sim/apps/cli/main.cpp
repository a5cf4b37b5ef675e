#include "apps/cli/command_line.h"

int main(int argc, char** argv) { return orrery::cli::main(argc, argv, orrery::cli::Program::orrery); }
