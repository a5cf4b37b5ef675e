#include <string>

#include <catch2/catch.hpp>

#include "base/input/data_files.h"
#include "support/temporary_folder.h"

using namespace orrery;
using orrery::test::TemporaryFolder;

namespace {

Read<Distribution> read_empirical(const TemporaryFolder& directory, const std::string& file) {
  return read_distribution("empirical file=" + file, DataFiles(directory.path().string()));
}

std::string error_of(const Read<Distribution>& read) { return read ? "no error" : read.error().text; }

}  // namespace

TEST_CASE("an empirical distribution is read from a file beside the scenario") {
  const TemporaryFolder directory;
  directory.write("latency.csv", "5ms\r\n0.007\n\n9ms\n");
  const auto read = read_empirical(directory, "latency.csv");
  REQUIRE(read.has_value());
  CHECK(read->mean() == Approx(0.007));
  CHECK(read->minimum() == 0.005);
  CHECK(read->quantile(0.99) == Approx(0.009));
}

TEST_CASE("samples may have a byte order mark and the line ends of any system, and none is passed over") {
  const TemporaryFolder directory;
  for (const char* text : {"\xEF\xBB\xBF"
                           "5ms\n9ms\n",
                           "5ms\r9ms", "5ms\r9ms\r", "5ms\r\n\r\n9ms\r\n"}) {
    directory.write("latency.csv", text);
    const auto read = read_empirical(directory, "latency.csv");
    REQUIRE(read.has_value());
    CHECK(read->mean() == Approx(0.007));
  }
  directory.write("latency.csv", "5ms\rsoon\n");
  CHECK(error_of(read_empirical(directory, "latency.csv")).find("/latency.csv:2: ") != std::string::npos);
}

TEST_CASE("a file of samples that is wrong is named with its line") {
  const TemporaryFolder directory;
  directory.write("bad.csv", "5ms\nsoon\n");
  directory.write("negative.csv", "5ms\n6ms\n-1\n");
  directory.write("empty.csv", "\n\n");
  const auto read = [&](const std::string& file) { return error_of(read_empirical(directory, file)); };
  CHECK(read("bad.csv") == "file: " + directory.path().string() +
                               "/bad.csv:2: expected one duration such as 5ms or a number of seconds, "
                               "found 'soon' (it does not begin with a number)");
  CHECK(read("negative.csv").find("/negative.csv:3: ") != std::string::npos);
  CHECK(read("empty.csv") == "file: '" + directory.path().string() + "/empty.csv' contains no values");
  CHECK(read("none.csv") == "file: cannot read '" + directory.path().string() + "/none.csv'");
  CHECK(read(".").find("cannot read") != std::string::npos);
}
