// The declaration of `orrery list`.
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apps/cli/dispatch/shared_options.h"

namespace orrery::cli {

struct ListOptions {
  std::string topic;  // one of list_topics(); empty: an overview
  std::string search;
  bool all = false;  // instead of the overview, the main topics in full
  bool json = false;
};

ExitCode list(const ListOptions& options);
Words list_topics();

inline Command declare_list(ListOptions& options) {
  Command command{.name = "list",
                  .group = kWriting,
                  .about = "List or search patterns, scenarios, lessons, terms and settings",
                  .synonyms = {"search", "ls"}};
  command.argument("what", options.topic, fmt::format("List only one category: {}", fmt::join(list_topics(), ", ")))
      .completes([](const Words&) { return list_topics(); });
  command
      .option("--search", "WORDS", store_phrase(options.search),
              "List only what matches these words: terms, products or their settings")
      .repeated(Arity::list);
  command.flag("--all", options.all, "List the main categories in full");
  command.flag("--json", options.json, "Print one JSON document");
  return command;
}

}  // namespace orrery::cli
