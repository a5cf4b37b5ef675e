#include "scenario/document/value_marks.h"

#include <catch2/catch.hpp>

#include "base/text/quoted.h"
#include "scenario/document/yaml_nodes.h"
#include "support/yaml_edits.h"

namespace orrery {
namespace {

std::vector<std::string> marks_of(const std::string& text) {
  std::vector<std::string> marks;
  for (const MarkedValue& one : marked_values(text))
    marks.push_back(path_from_keys(one.path) + " " + std::string(one.basis));
  return marks;
}

constexpr const char* kMarkedText = R"(# assumed: a line of its own marks nothing
---
story: |
  a: 1 # assumed
a: "x # assumed"
b: 1  # assumed to be enough
c: 2  # measured
"é.f": { kind: service, x: 1, y: { z: 2, w: 3 }, v: 4 }  # assumed: a guess  # ask Ann
steps:
  - { call: db, delay: 1ms }  #inferred
  - { call: db }  # assumed
  - call: db
    times: 2  # measured
)";

TEST_CASE("a mark belongs to the values on its line") {
  CHECK(marks_of(kMarkedText) == std::vector<std::string>{"c measured", R"("é.f".x assumed)", R"("é.f".y.z assumed)",
                                                          R"("é.f".y.w assumed)", R"("é.f".v assumed)",
                                                          "steps.0.delay inferred", "steps.1 assumed",
                                                          "steps.2.times measured"});
  CHECK(marked_values(kMarkedText)[1].reason == "a guess");
}

TEST_CASE("replacing any two values removes exactly their marks") {
  const std::vector<MarkedValue> values = marked_values(kMarkedText);
  const std::vector<std::string> marks = marks_of(kMarkedText);
  for (std::size_t first = 0; first < values.size(); ++first)
    for (std::size_t second = 0; second < values.size(); ++second) {
      std::string text = kMarkedText;
      std::vector<std::string> left = marks;
      for (const std::size_t i : {first, second}) {
        text = test::with_value(text, values[i].path, "9").value();
        std::erase(left, marks[i]);
      }
      CAPTURE(text);
      CHECK(marks_of(text) == left);
      CHECK(text.find("# ask Ann") != std::string::npos);
    }
}

TEST_CASE("a new value takes no mark, and a removed one leaves none") {
  const std::string line = "a: { x: 1 }  # assumed\r\n", split = "a: { x: 1,  # assumed\r\n     y: 2 }\r\n";
  CHECK(test::with_value(line, {"a", "y"}, "2").value() == split);
  CHECK(test::without_key(line, {"a", "x"}).value() == "a: {}\r\n");
  CHECK(test::without_key("a: { x: 1, y: 2 } # assumed\n", {"a", "x"}).value() == "a: { y: 2 } # assumed\n");
  CHECK(test::with_value("a: { operation: x } # measured\n", {"a", "operation"}, "z").value() ==
        "a: { operation: z }\n");
  const std::string block = "a:\n  x: 1 # assumed # mine\n  y: 2 # measured\nb: 3\n";
  CHECK(test::without_key(block, {"a"}).value() == "# mine\nb: 3\n");
  CHECK(test::with_value(block, {"a"}, "[z]").value() == "# mine\na: [z]\nb: 3\n");
  CHECK(test::with_value(block, {"a"}, "{ z: 1 }").value() == "a:\n  z: 1\n  # mine\nb: 3\n");
}

}  // namespace
}  // namespace orrery
