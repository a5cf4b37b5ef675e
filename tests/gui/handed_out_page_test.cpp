// The window's export of a page. tests/bridges/export tests the page itself.
#include <filesystem>

#include <QTest>
#include <QWidget>

#include "gui/patience.h"
#include "gui/run_files.h"
#include "views/window/hand_out.h"

namespace orrery::gui {
namespace {

TEST_CASE("the window hands a run out as a page, and says why where it cannot (long)") {
  const test::MadeRun run("leader-election/first-election");
  const QString file = QString::fromStdString(run.path());
  QWidget window;
  QString told;
  bool isWritten = false;
  const auto tell = [&](const QString& text, bool isDone) {
    told = text;
    isWritten = isDone;
  };
  writePage(window, ORRERY_PROGRAM, file, file + ".html", tell);
  REQUIRE(QTest::qWaitFor([&] { return !told.isEmpty(); }, test::kPatienceMs));
  CHECK(told.contains("Exported"));
  CHECK(isWritten);
  CHECK(std::filesystem::file_size(run.path() + ".html") > 10'000);
  told.clear();
  writePage(window, ORRERY_PROGRAM, file, file + ".two.html", tell, {file});
  REQUIRE(QTest::qWaitFor([&] { return !told.isEmpty(); }, test::kPatienceMs));
  CHECK(std::filesystem::file_size(run.path() + ".two.html") > std::filesystem::file_size(run.path() + ".html"));
  told.clear();
  writePage(window, ORRERY_PROGRAM, file, "/no/such/folder/run.html", tell);
  REQUIRE(QTest::qWaitFor([&] { return !told.isEmpty(); }, test::kPatienceMs));
  CHECK(told.contains("/no/such/folder/run.html"));
  CHECK_FALSE(isWritten);
}

}  // namespace
}  // namespace orrery::gui
