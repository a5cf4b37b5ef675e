#include "cli/command_line.h"
#include "tools/commands.h"

int main(int argc, char** argv) { return orrery::cli::main(argc, argv, orrery::cli::all_tools()); }
