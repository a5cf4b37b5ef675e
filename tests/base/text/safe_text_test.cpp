#include "base/text/safe_text.h"

#include <catch2/catch.hpp>

using namespace orrery;

TEST_CASE("control characters become visible, and other text stays") {
  CHECK(terminal_text("Zoë ✓ 😀\tx\n") == "Zoë ✓ 😀\tx\n");
  CHECK(terminal_text("\033[1m\r\x7f\xc2\x9b") == R"(\u001b[1m\u000d\u007f\u009b)");
  CHECK(single_line("a\nb\tc\xe2\x80\xa8") == R"(a\nb\tc\u2028)");
  CHECK(xml_text("<a b=\"&\">\033") == R"(&lt;a b=&quot;&amp;&quot;&gt;\u001b)");
}

TEST_CASE("bytes that are not UTF-8 become replacement characters") {
  CHECK(terminal_text("\x9bx") == "\uFFFDx");
  CHECK(terminal_text("\xc0\x9b") == "\uFFFD\uFFFD");
  CHECK(terminal_text("\xed\xa0\x80") == "\uFFFD\uFFFD\uFFFD");
  CHECK(terminal_text("x\xe2\x9c") == "x\uFFFD\uFFFD");
}

TEST_CASE("a CSV cell is never a formula, and a number stays a number") {
  for (const std::string formula : {"=1+1", "@A1", "+A1", "-2+3", "--1", " =1", "-SUM(A1)"})
    CHECK(csv_cell(formula) == "'" + formula);
  for (const std::string plain : {"", "-", "-5", "+3", "-1.5e-07", "-inf", "-5 ms", "-3%", "a=b"})
    CHECK(csv_cell(plain) == plain);
  CHECK(csv_cell("=\"a\",b") == "\"'=\"\"a\"\",b\"");
  CHECK(csv_cell("a;=1") == "\"a;=1\"");
}

TEST_CASE("a planted case that checks nothing", "[.empty]") {}
