#include "models/gallery_model.h"

#include <algorithm>
#include <set>

#include <QAbstractItemModelTester>

#include "gui/run_files.h"
#include "reference/starters.h"

namespace orrery::gui {
namespace {

const std::string kLibrary = ORRERY_SOURCE_DIR "/scenarios";

QStringList subjects(const GalleryModel& model, const std::vector<int>& rows) {
  QStringList all;
  for (const int row : rows) all << model.entry(row).subject;
  return all;
}

TEST_CASE("the gallery is a sound model, before its pictures are read and after (long)") {
  const test::MadeRun run("leader-election/first-election");
  GalleryModel model(kLibrary, {QString::fromStdString(run.path()), "/nowhere/gone.orrery"});
  const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
  CHECK(model.rowCount() > 20);
  CHECK(model.entry(0).isRunFile);
  CHECK(model.entry(0).title == "Leader election: three Raft servers choose a leader");
  CHECK_FALSE(model.entry(1).isRunFile);
  CHECK(model.entry(1).thumbnail.shapes.empty());
  for (std::size_t i = 0; i < lesson::shipped_lessons().size() + 3; ++i) REQUIRE(model.readNext());
  CHECK_FALSE(model.entry(1).thumbnail.shapes.empty());
  CHECK(model.entry(10).thumbnail.shapes.empty());
}

TEST_CASE("every scenario of the library has a story and a picture, and stands on a shelf (long)") {
  GalleryModel model(kLibrary, {});
  while (model.readNext()) {
  }
  std::set<int> onShelves;
  for (const GalleryShelf& shelf : model.shelves()) onShelves.insert(shelf.rows.begin(), shelf.rows.end());
  for (int row = 0; row < model.rowCount(); ++row) {
    INFO(model.entry(row).subject.toStdString());
    CHECK_FALSE(model.entry(row).title.isEmpty());
    CHECK_FALSE(model.entry(row).story.isEmpty());
    CHECK_FALSE(model.entry(row).thumbnail.shapes.empty());
    CHECK(onShelves.contains(row));
  }
}

TEST_CASE("the shelves begin with the lessons, then where to start, then one's own, then each pattern as it is explained") {
  const QTemporaryDir folder;
  QFile mine(folder.filePath("shop.yaml"));
  REQUIRE(mine.open(QIODevice::WriteOnly));
  mine.write("orrery: 1\ntitle: My shop\nstory: A shop.\n");
  mine.close();
  const GalleryModel model(kLibrary, {mine.fileName()});
  REQUIRE(model.shelves().size() > 5);
  CHECK(model.shelves()[0].id == "lessons");
  CHECK(subjects(model, model.shelves()[0].rows).contains("lessons/sharding"));
  CHECK(model.shelves()[1].id == "start");
  CHECK(model.shelves()[2].id == "yours");
  CHECK(model.entry(model.shelves()[2].rows.at(0)).title == "My shop");
  for (const Pattern* pattern : patterns()) {
    if (pattern->explanation.title.empty()) continue;
    INFO(pattern->name);
    const auto shelf = std::find_if(model.shelves().begin(), model.shelves().end(),
                                    [&](const GalleryShelf& one) { return one.id.toStdString() == pattern->name; });
    REQUIRE(shelf != model.shelves().end());
    CHECK(shelf->explanation == &pattern->explanation);
    // It begins with the scenario that the pattern names.
    CHECK(model.entry(shelf->rows.at(0)).subject.toStdString() == pattern->explanation.first);
  }
  QStringList expected;
  for (const std::string_view name : reference::starters()) expected << QString::fromUtf8(name);
  CHECK(subjects(model, model.shelves()[1].rows) == expected);
}

TEST_CASE("a scenario of the library is nobody's own, by whichever name it was opened") {
  const GalleryModel model(kLibrary,
                           {QString::fromStdString(std::string(kLibrary) + "/leader-election/leader-crash.yaml")});
  CHECK(std::none_of(model.shelves().begin(), model.shelves().end(),
                     [](const GalleryShelf& one) { return one.title == "Yours"; }));
  CHECK(model.find("leader crash").size() == GalleryModel(kLibrary, {}).find("leader crash").size());
}

TEST_CASE("a search finds what is meant: by name first, by node kinds, by other words and past a wrong letter") {
  const GalleryModel model(kLibrary, {});
  CHECK(subjects(model, model.find("LEADER crash")).value(0) == "leader-election/leader-crash");
  CHECK(subjects(model, model.find("leader election")).value(0) == "leader-election/first-election");
  int rafts = 0;
  for (int row = 0; row < model.rowCount(); ++row) rafts += model.entry(row).kinds.contains("raft");
  CHECK(static_cast<int>(model.find("raft").size()) >= rafts);
  CHECK(rafts > 10);
  CHECK_FALSE(model.find("consensus").empty());
  CHECK_FALSE(model.find("dependency").empty());
  QString understood;
  CHECK(model.find("electon", &understood) == model.find("election"));
  CHECK(understood == "election");
  CHECK(model.find("zebra quilt anywhere").empty());
}

TEST_CASE("each scenario of a pattern leads on to the next, and the last to none") {
  const GalleryModel model(kLibrary, {});
  QStringList way{"leader-election/first-election"};
  while (const GalleryEntry* next = model.after(way.last())) {
    REQUIRE_FALSE(way.contains(next->subject));
    way << next->subject;
  }
  CHECK(way.size() > 10);
  for (const QString& one : way) CHECK(one.startsWith("leader-election/"));
}

TEST_CASE("the rows that are shown are those asked for, in their order") {
  GalleryModel model(kLibrary, {});
  GalleryRows rows;
  rows.setSourceModel(&model);
  rows.show({7, 3, 5});
  REQUIRE(rows.rowCount() == 3);
  for (const auto& [row, source] : {std::pair(0, 7), {1, 3}, {2, 5}})
    CHECK(rows.mapToSource(rows.index(row, 0)).row() == source);
}

}  // namespace
}  // namespace orrery::gui
