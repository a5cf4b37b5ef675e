#include "views/lesson/add_moment.h"

#include <utility>

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

#include "base/output/digest.h"
#include "models/qt_text.h"
#include "models/save_file.h"
#include "scenario/library.h"
#include "scenario/loader.h"
#include "scenario/migration/migration.h"
#include "teaching/lesson/highlight.h"
#include "teaching/lesson/stop_text.h"
#include "view/comparison/changed_example.h"
#include "views/common/look.h"
#include "views/stage/stage.h"
#include "views/window/run_room.h"

namespace orrery::gui {

namespace {

// A message or a domain event as a lesson's moment; empty for other events.
std::string momentOfEvent(const run_file::RunFile& file, const Record& record) {
  const char* key = record.kind == RecordKind::event       ? "event"
                    : record.kind == RecordKind::delivered ? "message"
                    : record.kind == RecordKind::dropped   ? "lost"
                                                           : nullptr;
  if (key == nullptr) return {};
  constexpr std::uint64_t kBlock = 4096;
  const auto last = static_cast<std::uint64_t>(record.id);
  int nth = 0;
  for (std::uint64_t first = 1; first <= last; first += kBlock)
    for (const run_file::Event& event : file.events(RecordId{first}, std::min(kBlock, last + 1 - first)))
      if (event.record.kind == record.kind && event.record.name == record.name && event.record.node == record.node)
        ++nth;
  return QStringLiteral("{ %1: %2, of: %3, nth: %4 }")
      .arg(QLatin1String(key), qt(file.name(record.name)), qt(file.node_name(record.node)), QString::number(nth))
      .toStdString();
}

}  // namespace

AddMomentDialog::AddMomentDialog(RunRoom& room, QString program, const QString& lessonPath, QWidget* parent)
    : QDialog(parent), program_(std::move(program)), head_(room.session().file().head()) {
  setWindowTitle(tr("Add this moment to a lesson"));
  takeMoment(room);
  makeForm(lessonPath);
  connect(&validation_, &ChildCommand::finished, this, &AddMomentDialog::commit);
}

AddMomentDialog::~AddMomentDialog() {
  validation_.cancel();
  removeDrafts();
}

void AddMomentDialog::takeMoment(RunRoom& room) {
  const RunSession& session = room.session();
  const run_file::RunFile& file = session.file();
  step_.stop = lesson::stop_text(file, session.frame());
  DiagramPane& diagrams = room.stage().diagrams();
  if (diagrams.isShown()) step_.diagram = diagrams.chosen();
  for (const picture::PanelKind& kind : picture::panel_kinds())
    if (qt(kind.id) == room.sight().panel) {
      step_.panel = kind.id;
      panelTitle_ = qt(kind.title);
    }
  if (const auto node = session.selectedNode()) step_.node = file.node_name(*node);
  if (const picture::Shape* shape = diagrams.focused(); shape != nullptr && !shape->text.empty())
    if (!lesson::outlines(diagrams.diagram(), {{}, {shape->text}, 0}, file.info()).empty()) step_.label = shape->text;
  if (const auto event = file.event(session.selectedEvent().value_or(RecordId{})))
    step_.event = momentOfEvent(file, event->record);
}

void AddMomentDialog::makeForm(const QString& lessonPath) {
  auto* form = new QFormLayout(this);
  const auto field = [&](const char* name, const QString& label, const QString& placeholder) {
    auto* line = new QLineEdit(this);
    line->setObjectName(QLatin1String(name));
    line->setAccessibleName(QString(label).remove(u'&'));
    line->setPlaceholderText(placeholder);
    form->addRow(label, line);
    return line;
  };
  say_ = field("say", tr("&Sentence"), tr("What the class should notice"));
  title_ = field("title", tr("&Heading"), tr("Optional; the previous step's by default"));
  notes_ = field("notes", tr("Speaker &notes"), tr("Optional"));
  file_ = field("file", tr("Lesson &file"), tr("A new or an existing lesson"));
  file_->setText(lessonPath);
  auto* browse = new QPushButton(tr("&Choose…"), this);
  browse->setAutoDefault(false);
  auto* chooser = new QHBoxLayout;
  const QFormLayout::TakeRowResult row = form->takeRow(file_);
  chooser->addItem(row.fieldItem);
  chooser->addWidget(browse);
  form->addRow(row.labelItem->widget(), chooser);
  delete row.labelItem;
  connect(browse, &QPushButton::clicked, this, [this] {
    const QString path = QFileDialog::getSaveFileName(this, windowTitle(), file_->text(), tr("Lessons (*.yaml *.yml)"),
                                                      nullptr, QFileDialog::DontConfirmOverwrite);
    if (!path.isEmpty()) file_->setText(path);
  });
  if (!step_.panel.empty()) {
    panel_ = new QCheckBox(tr("Show the %1 &panel beside the picture").arg(withoutMnemonic(panelTitle_)), this);
    panel_->setChecked(true);
    form->addRow(QString(), panel_);
  }
  error_ = new QPlainTextEdit(this);
  error_->setAccessibleName(tr("Errors"));
  error_->setReadOnly(true);
  error_->setTabChangesFocus(true);
  error_->setFont(Look::instance().figures(12));
  error_->hide();
  form->addRow(error_);
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
  add_ = buttons->button(QDialogButtonBox::Ok);
  add_->setText(tr("Add"));
  form->addRow(buttons);
  connect(buttons, &QDialogButtonBox::accepted, this, &AddMomentDialog::accept);
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
  file_->setMinimumWidth(qRound(420 * Look::instance().scale()));
}

tl::expected<QString, QString> AddMomentDialog::nameScenario() {
  const QFileInfo lessonFile(path_);
  const auto isUnchanged = [this](const std::string& name) {
    const auto current = read_scenario_text(name);
    // A lesson edits a changed example as the window does.
    return current && (migration::editable_text(current->text) == head_.source ||
                       view::withOriginalSetAside(*current, {head_.variant, head_.overrides}) == head_.source);
  };
  const QFileInfo own(qt(head_.path));
  if (!QFileInfo::exists(qt(head_.scenario)) && isUnchanged(head_.scenario)) return qt(head_.scenario);
  if (own.isFile() && isUnchanged(head_.path)) return lessonFile.dir().relativeFilePath(own.absoluteFilePath());
  for (int number = 1;; ++number) {
    QString name = QStringLiteral("%1-scenario-%2.yaml").arg(lessonFile.completeBaseName(), QString::number(number));
    const QString path = lessonFile.dir().filePath(name);
    if (QFileInfo::exists(path)) {
      if (isUnchanged(path.toStdString())) return name;
      continue;
    }
    if (const QString error = saveFile(path, QByteArray::fromStdString(head_.source)); !error.isEmpty())
      return tl::unexpected(error);
    savedScenario_ = path;
    return name;
  }
}

void AddMomentDialog::accept() {
  if (validation_.isRunning()) return;
  QString typed = file_->text().trimmed();
  if (say_->text().trimmed().isEmpty()) return refuse(tr("Write a sentence about this moment."));
  if (typed.isEmpty()) return refuse(tr("Name a lesson file."));
  if (typed.startsWith(QLatin1String("~/"))) typed.replace(0, 1, QDir::homePath());
  if (QFileInfo(typed).suffix().isEmpty()) typed += QLatin1String(".yaml");
  const QFileInfo target(typed);
  path_ = target.absoluteFilePath();
  QFile existing(path_);
  if (target.exists() && (!target.isFile() || !existing.open(QIODevice::ReadOnly)))
    return refuse(tr("%1 cannot be read").arg(path_));
  const auto scenario = nameScenario();
  if (!scenario) return refuse(scenario.error());
  MomentStep step = step_;
  step.scenario = scenario->toStdString();
  step.title = title_->text().trimmed().toStdString();
  step.say = say_->text().trimmed().toStdString();
  step.notes = notes_->text().trimmed().toStdString();
  if (panel_ != nullptr && !panel_->isChecked()) step.panel.clear();
  original_ = existing.isOpen() ? existing.readAll().toStdString() : std::string();
  const auto edited = withLessonStep(original_, target.completeBaseName().toStdString(), head_, step);
  if (!edited) return refuse(QStringLiteral("%1: %2").arg(path_, qt(edited.error())));
  text_ = QByteArray::fromStdString(*edited);
  // Beside the lesson, because its scenarios have relative paths.
  auto candidate = output::Temporary::file(target.absolutePath().toStdString(), output::kStagingPrefix);
  if (!candidate) return refuse(tr("%1 cannot be written: %2").arg(path_, qt(candidate.error())));
  candidate_ = *std::move(candidate);
  if (const QString error = saveFile(qt(candidate_.path().string()), text_); !error.isEmpty()) return refuse(error);
  add_->setEnabled(false);
  add_->setText(tr("Checking…"));
  validation_.start({QStringLiteral("validate"), qt(candidate_.path().string())});
}

void AddMomentDialog::commit(const ChildCommand::Result& result) {
  if (isHidden()) return;  // cancelled
  if (result.exitCode != 0) {
    const QString said = QString::fromUtf8(result.output) + result.errors;
    return refuse(
        tr("The step was not added, because the lesson would not be valid:\n\n%1")
            .arg(QString(said).replace(qt(candidate_.path().filename().string()), QFileInfo(path_).fileName())));
  }
  if (output::file_content(path_.toStdString()).value_or("") != original_)
    return refuse(tr("%1 changed on disk meanwhile. Add the step again.").arg(path_));
  if (const QString error = saveFile(path_, text_); !error.isEmpty()) return refuse(error);
  savedScenario_.clear();
  removeDrafts();
  QDialog::accept();
  emit added(path_);
}

void AddMomentDialog::refuse(const QString& why) {
  removeDrafts();
  add_->setEnabled(true);
  add_->setText(tr("Add"));
  error_->setPlainText(why);
  error_->show();
}

void AddMomentDialog::removeDrafts() {
  candidate_ = {};
  if (!savedScenario_.isEmpty()) QFile::remove(std::exchange(savedScenario_, {}));
}

}  // namespace orrery::gui
