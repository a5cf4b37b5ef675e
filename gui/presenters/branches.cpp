#include "presenters/branches.h"

#include <algorithm>

#include <QPointer>

#include "base/text/quoted.h"
#include "models/qt_text.h"
#include "run/run_file/run_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"
#include "view/actions/branch_scenario.h"

namespace orrery::gui {

Branches::Branches(QString program, QObject* parent) : QObject(parent), program_(std::move(program)) {}

Branches::~Branches() = default;

int Branches::newDocument() {
  static int documents = 0;
  return ++documents;
}

int Branches::run(const RunOrder& order, std::optional<int> document) {
  auto trunk = std::make_unique<Branch>();
  trunk->document = document.value_or(trunk->document);
  trunk->name = order.variant.isEmpty() ? tr("original run") : tr("variant %1").arg(order.variant);
  if (!order.results.isEmpty())
    trunk->title = trunk->name = tr("%1, seed %2").arg(order.level, QString::number(order.seed));
  trunk->order = order;
  const int number = add(std::move(trunk));
  start(number);
  return number;
}

int Branches::take(const QString& path, const RunOrder& order, const QString& name) {
  auto trunk = std::make_unique<Branch>();
  trunk->title = trunk->name = name;
  trunk->order = order;
  trunk->path = path;
  trunk->progress = Progress::ended;
  return add(std::move(trunk));
}

int Branches::branchOff(int from, const RunOrder& order, const QString& name, std::optional<Instant> at,
                        std::optional<int> document) {
  auto branch = std::make_unique<Branch>();
  branch->document = document.value_or(documentOf(from));
  branch->parent = from;
  branch->name = name;
  if (branch->document != documentOf(from)) branch->title = name;
  branch->order = order;
  branch->at = at;
  const int number = add(std::move(branch));
  const QPointer alive(this);
  start(number);  // which may ask for the programs that the check needs too
  if (alive != nullptr) checkStoredRun(from);
  return number;
}

int Branches::runAside(int from, const RunOrder& order, const QString& remedy) {
  for (int other = count() - 1; other >= 0; --other)
    if (one(other).order == order && progress(other) != Progress::failed) return other;
  const int added = branchOff(from, order, remedy.isEmpty() ? tr("a tested cause") : remedy, std::nullopt);
  if (!remedy.isEmpty()) setRemedy(added, from);
  all_[static_cast<std::size_t>(added)]->isAside = true;
  return added;
}

std::vector<int> Branches::earlierInDocument(int branch) const {
  std::vector<int> earlier;
  for (auto parent = parentOf(branch); parent; parent = parentOf(*parent))
    if (documentOf(*parent) == documentOf(branch)) earlier.push_back(*parent);
  return earlier;
}

std::optional<int> Branches::findVariant(int branch, const QString& variant) const {
  const auto own = run_file::RunFile::open(path(branch).toStdString());
  for (int other = 0; own && other < count(); ++other) {
    if (order(other).variant != variant) continue;
    const auto file = run_file::RunFile::open(path(other).toStdString());
    if (file && !file->fingerprint().empty() && file->head().source == own->head().source &&
        file->head().seed == own->head().seed && file->head().overrides == own->head().overrides)
      return other;
  }
  return std::nullopt;
}

std::optional<int> Branches::findOtherVariant(int branch) const {
  for (int other = 0; other < count(); ++other) {
    const RunOrder &theirs = order(other), &own = order(branch);
    if (theirs.variant != own.variant && theirs.set == own.set && theirs.seed == own.seed && !path(other).isEmpty())
      return other;
  }
  return std::nullopt;
}

std::optional<int> Branches::findOfBatch(const RunOrder& order) const {
  for (int number = 0; number < count(); ++number) {
    const Branch& branch = one(number);
    const auto changesIt = [&](const std::unique_ptr<Branch>& other) {
      return other.get() != &branch && other->document == branch.document && !other->isAside;
    };
    if (branch.isOfBatch && branch.order == order && branch.progress != Progress::failed &&
        std::ranges::none_of(all_, changesIt))
      return number;
  }
  return std::nullopt;
}

void Branches::checkStoredRun(int number) {
  Branch& branch = *all_[static_cast<std::size_t>(number)];
  if (branch.child != nullptr || branch.check != nullptr) return;
  branch.check =
      std::make_unique<ReproductionCheck>(program_, branch.path, [this, number] { emit warned(warning(number)); });
}

QString Branches::warning(int number) const {
  const Branch& branch = one(number);
  if (branch.parent) return warning(*branch.parent);
  return branch.check != nullptr ? branch.check->warning() : QString();
}

int Branches::add(std::unique_ptr<Branch> branch) {
  all_.push_back(std::move(branch));
  return count() - 1;
}

void Branches::start(int number) {
  Branch& branch = *all_[static_cast<std::size_t>(number)];
  branch.child = std::make_unique<ChildRun>(program_, branch.order);
  connect(branch.child.get(), &ChildRun::opened, this, [this, number, &branch](const QString& path) {
    branch.path = path;
    branch.progress = Progress::running;
    emit changed(number);
    emit opened(number);
    if (const QString text = warning(number); !text.isEmpty()) emit warned(text);
  });
  connect(branch.child.get(), &ChildRun::ended, this, [this, number, &branch] {
    branch.progress = Progress::ended;
    emit changed(number);
  });
  connect(branch.child.get(), &ChildRun::failed, this, [this, number, &branch](const QString& why) {
    branch.progress = Progress::failed;
    emit changed(number);
    emit failed(number, why);
  });
  emit changed(number);
  branch.child->start();
}

void Branches::cancel(int number) {
  Branch& branch = *all_[static_cast<std::size_t>(number)];
  if (branch.child == nullptr || !branch.child->isRunning()) return;
  branch.child->cancel();
  branch.progress = branch.path.isEmpty() ? Progress::failed : Progress::ended;
  emit changed(number);
}

scene::Precedent Branches::precedentOf(int branch) const {
  for (auto parent = parentOf(branch); parent; parent = parentOf(*parent))
    if (const auto& legacy = one(*parent).legacy) return *legacy;
  return one(branch).precedent;
}

QString Branches::path(int branch) const { return one(branch).path; }

bool Branches::isAnyStarting() const {
  return std::any_of(all_.begin(), all_.end(),
                     [](const auto& branch) { return branch->progress == Progress::starting; });
}

void Branches::setShown(int branch) {
  if (!isOfBatch(branch)) lastOwn_ = branch;
  shown_ = branch;
}

const screens::RunList& Branches::runs() {
  for (int number = 0; number < count(); ++number) {
    const Branch& branch = one(number);
    if (runs_.contains(number) || branch.path.isEmpty()) continue;
    const auto file = run_file::RunFile::open(branch.path.toStdString());
    if (!file) continue;
    const run_file::Head& head = file->head();
    runs_.add(
        {number,
         branch.remedied ? branch.remedied : branch.parent,
         {branch.order.scenario.toStdString(), view::scenarioOfBranch(head).value_or(head.source), head.variant, head.seed},
         branch.document,
         (branch.remedied ? branch.name : branch.title).toStdString()});
  }
  return runs_;
}

namespace {

QString spaced(const QString& change) { return QString(change).replace(QLatin1Char('='), QLatin1String(" = ")); }

// Empty where nothing was edited.
QString editText(const QString& before, const RunOrder& after) {
  if (before == after.draft) return {};
  const auto changes = editing::settingDifferences(before.toStdString(), after.draft.toStdString(), after.variant.toStdString());
  if (changes.empty()) return Branches::tr("edited");
  const auto& [path, earlier, value] = changes.front();
  const QString first = qt(path + (!value             ? " removed"
                                   : value->is_text() ? " = " + value->text
                                   : earlier          ? " changed"
                                                      : " added"));
  return changes.size() == 1 ? first : Branches::tr("%1, +%2 more").arg(first, QString::number(changes.size() - 1));
}

enum class EditSort : std::uint8_t { settings, load, faults, structure };

EditSort sortOfEdit(const std::string& path) {
  if (path.starts_with("faults") || path.starts_with("nemesis")) return EditSort::faults;
  return path.ends_with(".arrivals") ? EditSort::load : EditSort::settings;
}

}  // namespace

Branches::Series Branches::seriesOf(int branch) const {
  const auto textOf = [this](int number) {
    const auto file = run_file::RunFile::open(path(number).toStdString());
    return file ? view::scenarioOfBranch(file->head()).value_or("") : "";
  };
  const std::string variant = order(branch).variant.toStdString(), last = textOf(branch);
  const YamlNode root = editing::treeOf(last, variant).value_or(empty_map());
  Series series{parentOf(branch).value_or(branch)};
  std::optional<EditSort> sort;
  std::string before = last;
  for (auto at = parentOf(branch); at; at = isAside(branch) ? std::nullopt : parentOf(*at)) {
    if (order(*at).seed != order(branch).seed || order(*at).variant != order(branch).variant ||
        documentOf(*at) != documentOf(branch))
      break;
    const std::string after = std::exchange(before, textOf(*at));
    const auto step = editing::settingDifferences(before, after, variant), all = editing::settingDifferences(before, last, variant);
    if (step.empty()) continue;
    const EditSort own = structureOf(before) != structureOf(after) ? EditSort::structure : sortOfEdit(step[0].path);
    if (!sort) series.lastPart = editing::wordsOf(step[0], root).part;
    if (std::exchange(sort, own).value_or(own) != own) break;
    // Edits that cancel out would compare the run with itself.
    if (all.empty()) continue;
    series.start = *at;
    series.changes.clear();
    for (const editing::SettingDifference& change : all)
      if (own == EditSort::settings || own == EditSort::load) series.changes.push_back(editing::wordsOf(change, root));
  }
  return series;
}

QString Branches::changeText(const RunOrder& before, const RunOrder& after, const QString& textBefore) {
  QStringList changes;
  const bool isEdited = before.draft != after.draft && !after.draft.isEmpty();
  if (isEdited)
    if (const QString edit = editText(textBefore, after); !edit.isEmpty()) changes << edit;
  if (before.variant != after.variant) changes << tr("variant %1").arg(after.variant);
  if (before.seed != after.seed) changes << tr("seed %1").arg(after.seed);
  for (const QString& change : after.set)
    if (!before.set.contains(change)) changes << spaced(change);
  // What was set is in the text that is edited.
  for (const QString& change : isEdited ? QStringList() : before.set) {
    const QString path = QString::fromStdString(path_and_value(change.toStdString()).first);
    const bool isKept = std::any_of(after.set.begin(), after.set.end(),
                                    [&](const QString& one) { return one.startsWith(path + QLatin1Char('=')); });
    if (!isKept) changes << tr("%1 reset to the scenario's value").arg(path);
  }
  return changes.isEmpty() ? tr("run again") : changes.join(QLatin1String(", "));
}

}  // namespace orrery::gui
