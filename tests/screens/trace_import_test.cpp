#include "screens/trace_import.h"

#include <catch2/catch.hpp>

namespace orrery::screens {
namespace {

using Wish = TraceImport::Wish;

Part import_part(TraceImport& screen, std::string_view id) {
  const View view = screen.view();
  REQUIRE(find_part(view, id) != nullptr);
  return *find_part(view, id);
}

TEST_CASE("the import screen offers the draft only with a report, and marks the operations that differ") {
  TraceImport screen(true);
  CHECK(screen.act("example") == Wish::try_example);
  CHECK_FALSE(screen.act("open"));
  screen.on_start();
  CHECK_FALSE(screen.act("choose"));
  CHECK(import_part(screen, "close").text == "Cancel");
  screen.on_progress({{"text", "Fitting"}, {"share", 0.5}});
  CHECK(import_part(screen, "progress").share == 0.5);
  CHECK(import_part(screen, "status").parts.front().text == "Fitting");

  screen.on_report(Json::parse(R"({
    "fit": "1 of 2", "scenario": "orrery: 1  # assumed", "columns": ["Operation", "Median"],
    "operations": [{"verdict": "differs", "cells": ["buy", "5 ms"]}, {"verdict": "agrees", "cells": ["send", "1 ms"]}],
    "structure": {"verdict": "differs", "columns": ["Call"], "calls": [{"verdict": "differs", "cells": ["web → cart"]}]}
  })"));
  const Part fit = import_part(screen, "fit");
  REQUIRE(fit.parts.size() == 3);
  CHECK(fit.parts[1].parts.at(1).text == "5 ms");
  CHECK(fit.parts[1].parts.at(1).shade == Shade::bad);
  CHECK(fit.parts[2].parts.at(1).shade == Shade::plain);
  CHECK(import_part(screen, "calls").parts.at(1).parts.at(0).shade == Shade::bad);
  CHECK(import_part(screen, "open").is_strong);
  CHECK(screen.act("open") == Wish::open_draft);
  CHECK_THAT(screen.scenario(), Catch::Contains("# assumed"));
}

TEST_CASE("the import screen shows an error, and ignores the result of a cancelled import") {
  TraceImport screen(false);
  CHECK_FALSE(screen.act("example"));
  screen.on_start();
  screen.on_error("bad.json:1: no spans");
  CHECK(import_part(screen, "introduction").parts.front().text == "✗ bad.json:1: no spans");
  CHECK(import_part(screen, "choose").is_strong);

  screen.on_start();
  CHECK(screen.error().empty());
  screen.on_cancel();
  screen.on_report({{"scenario", "orrery: 1"}});
  CHECK_FALSE(screen.has_report());
  CHECK(import_part(screen, "progress").share < 0);
}

TEST_CASE("the import screen hides unknown words until it is asked to keep them, and then imports again") {
  TraceImport screen(false);
  CHECK_FALSE(screen.keeps_names());
  CHECK_FALSE(screen.act("names"));
  CHECK(screen.keeps_names());
  screen.on_start();
  CHECK_FALSE(screen.act("names"));
  CHECK(screen.keeps_names());
  screen.on_report({{"scenario", "title: private"}});
  CHECK(screen.act("names") == Wish::import_again);
  CHECK_FALSE(screen.keeps_names());
  CHECK_FALSE(screen.act("open"));
}

}  // namespace
}  // namespace orrery::screens
