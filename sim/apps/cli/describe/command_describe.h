// The declaration of `orrery describe`.
#pragma once

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct DescribeOptions {
  std::string what;
  std::optional<std::uint64_t> seed;  // also describes what a scenario's nemesis draws for it
};

ExitCode describe(const DescribeOptions& options);
Words describe_candidates(const Words& line);

inline Command declare_describe(DescribeOptions& options) {
  Command command{.name = "describe",
                  .group = kWriting,
                  .about = "Explain a term, pattern, scenario, node kind, setting or metric",
                  .synonyms = {"show", "info"}};
  command
      .option("name", {}, store_phrase(options.what),
              "A term, a name that `orrery list` shows, or a scenario, experiment, lesson, exercise or challenge")
      .repeated(Arity::list)
      .required()
      .reads()
      .completes(describe_candidates);
  add_one_seed(
      command, [&options](std::uint64_t seed) { options.seed = seed; },
      "For a scenario, also list the random faults that this seed generates; for a lesson, its seed");
  return command;
}

}  // namespace orrery::cli
