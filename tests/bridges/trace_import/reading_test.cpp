#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "bridges/trace_import/reading/names.h"
#include "bridges/trace_import/reading/read_traces.h"

namespace orrery::trace_import {

namespace {

std::string zipkin_lines(int spans) {
  std::string text;
  for (int i = 1; i <= spans; ++i)
    text += fmt::format(R"({{"traceId":"{0:032x}","id":"{0:016x}","timestamp":1,"duration":1}})"
                        "\n",
                        i);
  return text;
}

}  // namespace

TEST_CASE("ids in the name of a span become placeholders") {
  const std::pair<const char*, const char*> cases[] = {
      {"GET /orders/7/items/AB12CD34EF?token=x", "GET /orders/{id}/items/{id}"},
      {"GET https://ann:secret@shop.example/a;jsessionid=x#top", "GET /a"},
      {"GET /files/ann-cv.pdf", "GET /files/{file}"},
      {"GET /find/Ann%20Lee/2024-03-01/-122.41", "GET /find/{id}/{id}/{id}"},
      {"GET /reset/eyJhbGciOiJIUzI1NiJ9.e30.x", "GET /reset/{id}"},
      {"job-123e4567-e89b-12d3-a456-426614174000", "job-{id}"},
      {"mail ann.o'lee+x@example.org now", "mail {id} now"},
      {"dial 192.0.2.1:80 2001:db8::1", "dial {id}:{id} {id}"},
      {"ship order_12345", "ship order_{id}"},
      {"notify user7 of tenant-12", "notify user{id} of tenant-{id}"},
      {"find name=Ann Lee", "find name={id}"},
      {"find 'Ann Lee'", "find {id}"},
      {"two\n\tlines", "two lines"}};
  for (const auto& [name, expected] : cases) CHECK(without_ids(name) == expected);
}

TEST_CASE("the ordinary name of a span stays") {
  for (const char* name :
       {"GET /api/v2/oauth2/{userId}/:tab", "/shop.v1.Cart/GetS3Object", "Carts#show", "Cache::add", "sha256", "op-12",
        "GET /", "ListRecommendationsForUser", "getUserByIDAndAPIKey", "EC2.RunInstances"})
    CHECK(without_ids(name) == name);
}

TEST_CASE("a long name is cut between characters") {
  std::string name = "x";
  for (int i = 0; i < 50; ++i) name += "ü";
  CHECK(safe_name(name) == name.substr(0, 79));
}

TEST_CASE("only the verb and the table of a statement remain") {
  CHECK(sql_summary("/* from ann */ select a from `shop`.`carts` where b = 'x'") == "SELECT shop.carts");
  CHECK(sql_summary("INSERT INTO \"users\"(name) VALUES ('ann')") == "INSERT users");
  CHECK(sql_summary("update stock set n = 1") == "UPDATE stock");
  CHECK(sql_summary("SELECT 'it\\'s from ann'") == "SELECT");
  CHECK(sql_summary("SELECT \"greetings from ann\"") == "SELECT");
  CHECK(sql_summary("SELECT n FROM STOCK") == "SELECT stock");
  CHECK(sql_summary("HGET ann").empty());
}

TEST_CASE("a span can name its instance, but a user's address does not") {
  const auto set = read_traces({{"t", R"({"processes":{"p":{"serviceName":"a"}},"spans":[
      {"traceID":"1","spanID":"1","processID":"p","tags":[{"key":"service.instance.id","value":"a-1"}]},
      {"traceID":"1","spanID":"2","processID":"p","tags":[{"key":"ip","value":"192.0.2.1"}]}]})"}});
  REQUIRE(set);
  CHECK(set->spans.at(0).instance != 0);
  CHECK(set->spans.at(1).instance == 0);
}

TEST_CASE("nanoseconds are read exactly") {
  const auto set = read_traces({{"t", R"({"resourceSpans":[{"scopeSpans":[{"spans":[{"traceId":"1","spanId":"1",
      "startTimeUnixNano":1700000000000000001,"endTimeUnixNano":1.700000000000000004e18}]}]}]})"}});
  REQUIRE(set);
  CHECK(set->spans.at(0).start == 1'700'000'000'000'000'001);
  CHECK(set->spans.at(0).duration == 3);
}

TEST_CASE("reading traces reports its progress, can be cancelled, and refuses too many spans early") {
  const std::string text = zipkin_lines(30'000);
  std::vector<ReadProgress> reports;
  ReadOptions options;
  options.on_progress = [&](const ReadProgress& progress) {
    reports.push_back(progress);
    return reports.size() < 2;
  };
  const auto error = [&] {
    const auto set = read_traces({{"t", text}}, options);
    return set ? "" : set.error();
  };
  CHECK(error() == "t: the import was cancelled");
  REQUIRE(reports.size() == 2);
  CHECK(reports[0].spans < reports[1].spans);
  CHECK(reports[1].bytes_total == std::ssize(text));

  reports.clear();
  options.spans_max = 20'000;
  CHECK(error().starts_with("t: the limit is 20000 spans, and the traces have about 1.5 times as many"));
  CHECK(reports.empty());

  options = {.spans_max = 29'999};
  CHECK(error().starts_with("t: the limit is 29999 spans"));
  options.spans_max = 30'000;
  CHECK(error().empty());
}

}  // namespace orrery::trace_import
