// The window with texts of format 1 and with runs recorded by other versions.
#include "base/input/installation.h"
#include "gui/patience.h"
#include "gui/run_files.h"
#include "presenters/branches.h"
#include "run/run_file/sqlite.h"
#include "scenario/editing/knob_values.h"

namespace orrery::gui {
namespace {

TEST_CASE("a knob reads and edits a text of format 1 that has an old name") {
  const std::string text = "orrery: 1\nsystem:\n  store: { kind: event-store, delivery: { retries: 2 } }  # mine\n";
  Knob knob;
  knob.path = "system.store.delivery.max_attempts";
  CHECK(editing::knobValues(text, {knob}, "", {}).value_or(std::vector<editing::KnobValue>()).at(0).value == "3");
  CHECK(editing::withSetting(text, "", knob.path, "6").value_or("") ==
        "orrery: 2\nsystem:\n  store: { kind: event-store, delivery: { max_attempts: 6 } }  # mine\n");
}

TEST_CASE("branching from a stored run that is not reproduced names both versions") {
  const test::MadeRun stored("leader-election/first-election");
  Database(stored.path(), Database::Mode::create)
      .execute(
          "UPDATE meta SET value = 'different' WHERE key = 'fingerprint';"
          "DELETE FROM meta WHERE key = 'version'; PRAGMA user_version = 1");
  const RunOrder order{"leader-election/first-election", 1, {}, {}};
  Branches branches(ORRERY_PROGRAM);
  QSignalSpy warned(&branches, &Branches::warned);
  branches.branchOff(branches.take(QString::fromStdString(stored.path()), order, "stored"), order, "again", {});
  REQUIRE(test::comes(warned));
  const std::string text = warned[0][0].toString().toStdString();
  CHECK(text.find("0.1.0 (b23dc4a)") != std::string::npos);
  CHECK(text.find(program_version()) != std::string::npos);
}

}  // namespace
}  // namespace orrery::gui
