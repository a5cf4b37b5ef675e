#include "commands/parser/command_line.h"

int main(int argc, char** argv) { return orrery::cli::main(argc, argv, nullptr); }
