#include "presenters/scenario_draft.h"

#include <algorithm>
#include <filesystem>

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>

#include "bridges/trace_import/catalog.h"
#include "models/save_file.h"
#include "scenario/document/text_file.h"
#include "scenario/library.h"
#include "scenario/migration/migration.h"

namespace orrery::gui {

namespace {

// Long enough that nothing flickers between two keys, short enough to be an answer.
constexpr int kPauseMs = 150;

DraftCheck checkText(const ScenarioText& text, const LoadOptions& options) {
  DraftCheck check;
  check.text = QString::fromStdString(text.text);
  LoadOptions chosen = options;
  chosen.tells_warnings = true;
  auto scenario = load_scenario_text(text, chosen);
  // A variant that is being renamed is no mistake of the text.
  const auto isOfText = [](const Diagnostic& one) { return one.file != "--variant"; };
  const auto isMistake = [&](const Diagnostic& one) {
    return one.severity == Diagnostic::Severity::error && isOfText(one);
  };
  if (!scenario && std::none_of(scenario.error().begin(), scenario.error().end(), isMistake)) {
    chosen.variant.clear();
    scenario = load_scenario_text(text, chosen);
  }
  if (scenario) {
    check.found.assign(scenario->warnings.begin(), scenario->warnings.end());
    check.scenario = *std::move(scenario);
  } else {
    std::copy_if(scenario.error().begin(), scenario.error().end(), std::back_inserter(check.found), isOfText);
  }
  return check;
}

// "a\r\nb" -> "a\nb": in an editor every line ends alike.
QString withoutCarriageReturns(QString text) { return text.replace(QLatin1String("\r\n"), QLatin1String("\n")); }

// A file of format 1 with old names is opened as its upgraded text.
QString asOpened(const std::string& text) {
  return withoutCarriageReturns(QString::fromStdString(migration::editable_text(text)));
}

// Also of a text with mistakes.
QString titleOf(const QString& text) {
  static const QRegularExpression kTitle(QStringLiteral("^title: *(.*)$"), QRegularExpression::MultilineOption);
  return kTitle.match(text).captured(1).trimmed();
}

}  // namespace

ScenarioDraft::ScenarioDraft(const QString& subject, const QString& text, QObject* parent)
    : QObject(parent),
      subject_(subject),
      firstTitle_(titleOf(text)),
      place_(scenario_text_as({}, subject.toStdString())),
      onDisk_(withoutCarriageReturns(text)),
      hasCarriageReturns_(text.contains(QLatin1String("\r\n"))) {
  pause_.setSingleShot(true);
  pause_.setInterval(kPauseMs);
  connect(&pause_, &QTimer::timeout, this, &ScenarioDraft::startCheck);
  setText(onDisk_, true);
}

QString ScenarioDraft::fileName() const { return QString::fromStdString(place_.path); }

QString ScenarioDraft::proposedName() const {
  static const QRegularExpression kNoWord(QStringLiteral("[^a-z0-9]+"));
  const QString title = titleOf(text_);
  const QString name = title.toLower().split(kNoWord, Qt::SkipEmptyParts).join(QLatin1Char('-'));
  return title == firstTitle_ || name.isEmpty() ? QFileInfo(fileName()).fileName() : name + QStringLiteral(".yaml");
}

bool ScenarioDraft::isOfLibrary() const {
  std::error_code error;
  const auto path = std::filesystem::weakly_canonical(place_.path, error).string();
  const auto library = std::filesystem::weakly_canonical(library_directory(), error).string() + "/";
  return path.starts_with(library);
}

bool ScenarioDraft::hasChangedOnDisk() const {
  if (!QFileInfo::exists(fileName())) return false;
  const auto now = read_text_file(place_.path);
  return !now || asOpened(*now) != asOpened(onDisk_.toStdString());
}

bool ScenarioDraft::followFile() {
  const auto now = read_text_file(place_.path);
  const bool isSame = now && asOpened(*now) == asOpened(text_.toStdString());
  if (isSame) onDisk_ = text_;
  return isSame;
}

void ScenarioDraft::setVariant(const QString& variant) {
  if (variant == variant_) return;
  variant_ = variant;
  setText(text_, true);
}

void ScenarioDraft::setText(const QString& text, bool now) {
  text_ = text;
  isStale_ = true;
  pause_.start(now ? 0 : kPauseMs);
}

void ScenarioDraft::startCheck() {
  // One at a time: what was typed meanwhile is checked when this one is done.
  if (job_.isRunning()) return;
  pause_.stop();
  isStale_ = false;
  ScenarioText text = place_;
  text.text = text_.toStdString();
  LoadOptions options;
  options.variant = variant_.toStdString();
  job_.start([text, options] { return checkText(text, options); },
             [this](DraftCheck found) { take(std::move(found)); });
}

void ScenarioDraft::take(DraftCheck&& check) {
  check_ = std::move(check);
  if (isStale_ && !pause_.isActive()) startCheck();
  emit checked();
}

void ScenarioDraft::finishCheck() {
  while (!isChecked()) {
    if (!job_.isRunning()) startCheck();
    job_.finish();
  }
}

QString ScenarioDraft::saveTo(const QString& path) {
  if (trace_import::is_trace_file(path.toStdString())) return tr("%1 holds traces: choose another name").arg(path);
  QString text = text_;
  if (hasCarriageReturns_) text.replace(QLatin1Char('\n'), QLatin1String("\r\n"));
  if (QString error = saveFile(path, text.toUtf8()); !error.isEmpty()) return error;
  onDisk_ = text_;
  if (QFileInfo(path) != QFileInfo(fileName())) {
    subject_ = path;
    place_ = scenario_text_as({}, path.toStdString());
    setText(text_, true);
  }
  return {};
}

}  // namespace orrery::gui
