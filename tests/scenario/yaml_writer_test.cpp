#include "scenario/document/yaml_writer.h"

#include <catch2/catch.hpp>

#include "scenario/document/yaml_nodes.h"

namespace orrery {
namespace {

TEST_CASE("a written file has quotes where they are needed") {
  const YamlNode root = value_node(R"yaml({
    title: "Raft: two leaders", story: "It's one line.",
    system: { a: { on: [yes, "no", none, "none", "null", ~, "", 5, "007", -1, "-", a -> b, 50%, "%", " a", "a, b"] },
              b: { "x: y": "a#b", c: "(a); é", d: "a\tb\n\u001b\"\\", e: a*, f: /a } },
    faults: [{ at: 1s, crash: a-1 }] })yaml");
  CHECK(document_yaml(root) == R"yaml(title: "Raft: two leaders"
story: >
  It's one line.

system:
  a: { on: [yes, "no", none, "none", "null", null, "", 5, 007, -1, "-", a -> b, 50%, "%", " a", "a, b"] }
  b: { "x: y": "a#b", c: (a); é, d: "a\tb\n\u001b\"\\", e: a*, f: /a }

faults:
  - { at: 1s, crash: a-1 }
)yaml");
}

}  // namespace
}  // namespace orrery
