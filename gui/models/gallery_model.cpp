#include "models/gallery_model.h"

#include <algorithm>

#include <QDir>
#include <QFileInfo>

#include "models/qt_text.h"
#include "presentation/run_scenario.h"
#include "presentation/scene/scene.h"
#include "reference/catalog.h"
#include "reference/search.h"
#include "reference/starters.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/loader.h"

namespace orrery::gui {

namespace {

constexpr QLatin1String kYours("yours"), kLessons("lessons");

picture::Diagram thumbnailOf(const Scenario& scenario) {
  return scene::outline_of(scenario, {kThumbnailWidth, kThumbnailHeight});
}

// The scenario that most runs use, since the first often lacks the pattern; empty if there is none.
std::string mainScenarioOf(const std::string& lessonPath) {
  const std::optional<YamlNode> root = parse_map(read_text_file(lessonPath).value_or(""));
  if (!root) return {};
  const YamlNode* name = yaml_at(*root, {"steps", "0", "run", "scenario"});
  std::map<std::string, int> uses;
  if (const YamlNode* runs = yaml_at(*root, {"runs"}))
    for (const YamlEntry& run : runs->entries)
      if (const YamlNode* used = yaml_at(run.value, {"scenario"}))
        if (const int count = ++uses[used->text]; name == nullptr || count >= uses[name->text]) name = used;
  if (name == nullptr) return {};
  const QFileInfo beside(QFileInfo(qt(lessonPath)).dir(), qt(name->text));
  return beside.isFile() ? beside.filePath().toStdString() : name->text;
}

}  // namespace

GalleryModel::GalleryModel(const std::string& directory, const QStringList& recent, const QString& course) {
  const QString library = QFileInfo(QString::fromStdString(directory)).canonicalFilePath() + QLatin1Char('/');
  for (const QString& path : recent) {
    const QString whole = QFileInfo(path).canonicalFilePath();  // empty where it is gone
    if (path.endsWith(QLatin1String(".orrery")))
      takeRunFile(path);
    else if (whole.isEmpty() || whole.startsWith(library))
      continue;
    else if (const auto lessons = lesson::find_lessons(path.toStdString()); !lessons.empty())
      takeLesson(lessons.front(), kYours);
    else
      take(read_library_entry(path.toStdString()), kYours);
  }
  for (const LibraryEntry& one : library_entries(directory))
    take(one, QString::fromStdString(one.name).section(QLatin1Char('/'), 0, 0));
  for (const lesson::Entry& one : course.isEmpty() ? lesson::shipped_lessons() : lesson::find_lessons(course.toStdString()))
    takeLesson(one, kLessons);
  fillShelves();
}

void GalleryModel::takeLesson(const lesson::Entry& one, const QString& heading) {
  GalleryEntry entry;
  entry.subject = qt(one.name);
  entry.title = qt(one.title);
  entry.heading = heading;
  entry.story = qt(one.summary).simplified();
  entry.isLesson = true;
  entry.minutes = one.minutes;
  entry.path = one.path;
  searchable_.push_back(
      {.category = reference::Category::scenario, .name = one.name, .summary = one.title, .details = one.summary});
  entries_.push_back(std::move(entry));
}

void GalleryModel::takeRunFile(const QString& path) {
  const auto file = run_file::RunFile::open(path.toStdString());
  if (!file) return;
  GalleryEntry entry;
  entry.subject = path;
  entry.title = QString::fromStdString(file->head().title);
  entry.heading = kYours;
  entry.story = tr("Run file %1, seed %2").arg(QFileInfo(path).fileName()).arg(file->head().seed);
  if (!file->head().variant.empty())
    entry.story += tr(", variant %1").arg(QString::fromStdString(file->head().variant));
  if (const auto scenario = run_file::scenario_of(*file)) entry.thumbnail = thumbnailOf(*scenario);
  entry.isRunFile = entry.isRead = true;
  searchable_.push_back({.category = reference::Category::scenario,
                         .name = path.toStdString(),
                         .summary = file->head().title,
                         .details = entry.story.toStdString()});
  entries_.push_back(std::move(entry));
}

void GalleryModel::take(const LibraryEntry& one, const QString& heading) {
  GalleryEntry entry;
  entry.subject = QString::fromStdString(one.name);
  entry.title = QString::fromStdString(one.title);
  entry.heading = heading;
  entry.story = QString::fromStdString(one.story).simplified();
  entry.length = one.length;
  for (const std::string& pattern : one.patterns) entry.patterns << QString::fromStdString(pattern);
  for (const std::string& kind : one.kinds) entry.kinds << QString::fromStdString(kind);
  searchable_.push_back(reference::scenario_entry(one));
  entries_.push_back(std::move(entry));
}

void GalleryModel::fillShelves() {
  GalleryShelf start{
      QStringLiteral("start"),
      tr("Start here"),
      tr("One small scenario for each pattern, then a shop that combines them. Choose one to run it; the same seed "
         "always gives the same run. You can then pause, rewind, trace the cause of an event and inject faults."),
      nullptr,
      {}};
  GalleryShelf yours{kYours, tr("Yours"), tr("Your recently opened or saved scenarios and runs."), nullptr, {}};
  std::vector<GalleryShelf> others;
  GalleryShelf lessons{kLessons,
                       tr("Lessons"),
                       tr("Step-by-step lessons for a class or for yourself. Page Down goes on; predict what happens "
                          "before you see it."),
                       nullptr,
                       {}};
  for (int row = 0; row < rowCount(); ++row)
    for (GalleryShelf* shelf : {&yours, &lessons})
      if (entry(row).heading == shelf->id) shelf->rows.push_back(row);
  const auto fill = [this](GalleryShelf& shelf, const QString& first) {
    for (int row = 0; row < rowCount(); ++row)
      if (entry(row).heading == shelf.id || (entry(row).patterns.contains(shelf.id) && entry(row).heading != kYours))
        shelf.rows.push_back(row);
    // What stands in the pattern's own folder comes before what it has a part in.
    const auto place = [&](int row) {
      const GalleryEntry& one = entry(row);
      return std::tuple(one.subject != first, one.heading != shelf.id, one.length, row);
    };
    std::sort(shelf.rows.begin(), shelf.rows.end(), [&](int a, int b) { return place(a) < place(b); });
  };
  QStringList known{yours.id, lessons.id};
  for (const Pattern* pattern : patterns()) {
    const Explanation& told = pattern->explanation;
    if (told.title.empty()) continue;
    GalleryShelf shelf{qt(pattern->name), qt(told.title), {}, &told, {}};
    fill(shelf, qt(told.first));
    known << shelf.id;
    if (shelf.rows.empty()) continue;
    others.push_back(std::move(shelf));
  }
  for (int row = 0; row < rowCount(); ++row) {
    const QString folder = entry(row).heading;
    if (known.contains(folder)) continue;
    known << folder;
    GalleryShelf shelf{folder, folder.left(1).toUpper() + folder.mid(1), {}, nullptr, {}};
    if (folder == QLatin1String("composed"))
      shelf.about = tr("Systems that combine several patterns and show how they interact.");
    if (folder == QLatin1String("experiments"))
      shelf.about = tr("Experiments from papers and books, for comparison with the published results.");
    fill(shelf, {});
    others.push_back(std::move(shelf));
  }
  for (const std::string_view name : reference::starters())
    if (const auto found = std::ranges::find(entries_, qt(name), &GalleryEntry::subject); found != entries_.end())
      start.rows.push_back(static_cast<int>(found - entries_.begin()));
  if (!lessons.rows.empty()) shelves_.push_back(std::move(lessons));
  if (!start.rows.empty()) shelves_.push_back(std::move(start));
  if (!yours.rows.empty()) shelves_.push_back(std::move(yours));
  std::move(others.begin(), others.end(), std::back_inserter(shelves_));
}

int GalleryModel::rowCount(const QModelIndex& parent) const {
  return parent.isValid() ? 0 : static_cast<int>(entries_.size());
}

QVariant GalleryModel::data(const QModelIndex& index, int role) const {
  if (!index.isValid() || index.row() >= rowCount()) return {};
  const GalleryEntry& one = entry(index.row());
  switch (role) {
    case Qt::DisplayRole: return one.title.isEmpty() ? one.subject : one.title;
    case Qt::ToolTipRole: return tr("%1\n%2\nPress Enter to open").arg(one.subject, one.story);
    case Qt::AccessibleTextRole: return tr("%1, %2. %3").arg(one.title, one.subject, one.story);
    case SubjectRole: return one.subject;
    case HeadingRole: return one.heading;
    case StoryRole: return one.story;
    default: return {};
  }
}

std::vector<int> GalleryModel::find(const QString& text, QString* understood) const {
  const auto rowOf = [this](const reference::Entry* one) { return static_cast<int>(one - searchable_.data()); };
  // Among equally good matches, the shortest scenario comes first.
  reference::Entries candidates = reference::pointers_to(searchable_);
  std::ranges::sort(candidates, {},
                    [&](const reference::Entry* one) { return std::pair(entry(rowOf(one)).length, rowOf(one)); });
  const reference::SearchResult result = reference::search(text.toStdString(), candidates);
  if (understood != nullptr) *understood = QString::fromStdString(result.corrected);
  std::vector<int> rows;
  std::ranges::transform(result.hits, std::back_inserter(rows), rowOf);
  // Return runs the first result, and a search is for a scenario unless only lessons match.
  const auto scenario = std::ranges::find_if(rows, [this](int row) { return !entry(row).isLesson; });
  if (scenario != rows.end()) std::rotate(rows.begin(), scenario, std::next(scenario));
  return rows;
}

const GalleryEntry* GalleryModel::after(const QString& subject) const {
  for (const GalleryShelf& shelf : shelves_) {
    if (shelf.explanation == nullptr) continue;
    const auto here = std::find_if(shelf.rows.begin(), shelf.rows.end(), [&](int row) {
      return entry(row).subject == subject && entry(row).heading == shelf.id;
    });
    if (here == shelf.rows.end() || std::next(here) == shelf.rows.end()) continue;
    const GalleryEntry& next = entry(*std::next(here));
    return next.heading == shelf.id ? &next : nullptr;
  }
  return nullptr;
}

bool GalleryModel::readNext() {
  // Lessons first, as they are shown first.
  auto next = std::ranges::find_if(entries_, [](const GalleryEntry& one) { return one.isLesson && !one.isRead; });
  if (next == entries_.end()) next = std::ranges::find(entries_, false, &GalleryEntry::isRead);
  if (next == entries_.end()) return false;
  GalleryEntry& entry = *next;
  entry.isRead = true;
  if (const auto scenario = load_scenario(entry.isLesson ? mainScenarioOf(entry.path) : entry.subject.toStdString()))
    entry.thumbnail = thumbnailOf(*scenario);
  else if (!entry.isLesson)
    entry.story = tr("This file has errors. Open it to see them in the editor.");
  const QModelIndex changed = index(static_cast<int>(next - entries_.begin()));
  emit dataChanged(changed, changed);
  return true;
}

void GalleryRows::show(const std::vector<int>& rows) {
  placeOf_.assign(static_cast<std::size_t>(sourceModel()->rowCount()), -1);
  int place = 0;
  for (const int row : rows) placeOf_[static_cast<std::size_t>(row)] = place++;
  invalidateFilter();  // tells of the rows that come and go, which invalidate() does not
  invalidate();
  sort(0);
}

bool GalleryRows::filterAcceptsRow(int row, const QModelIndex&) const {
  return static_cast<std::size_t>(row) < placeOf_.size() && placeOf_[static_cast<std::size_t>(row)] >= 0;
}

bool GalleryRows::lessThan(const QModelIndex& left, const QModelIndex& right) const {
  return placeOf_[static_cast<std::size_t>(left.row())] < placeOf_[static_cast<std::size_t>(right.row())];
}

}  // namespace orrery::gui
