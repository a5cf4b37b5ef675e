#include "views/window/program_bar.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>

#include "models/qt_text.h"
#include "patterns/registry.h"
#include "presenters/program_choices.h"
#include "run/programs.h"
#include "run/run_file/sqlite.h"
#include "views/common/actions.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {

ProgramBar::ProgramBar(MainWindow& window)
    : QFrame(&window), window_(window), text_(new QLabel(this)), rerun_(new QToolButton(this)) {
  setAccessibleName(tr("Programs"));
  setAutoFillBackground(true);
  text_->setTextFormat(Qt::PlainText);
  text_->setWordWrap(true);
  rerun_->setDefaultAction(makeAction(*this, tr("Run again"), tr("Run the scenario with the saved program"),
                                      {QKeySequence(Qt::Key_F9)}, [this] { runAgain(); }));
  auto* choose = new QToolButton(this);
  choose->setDefaultAction(makeAction(*this, tr("Choose a program…"), tr("Run the scenario with another program"),
                                      {QKeySequence(Qt::SHIFT | Qt::Key_F9)}, [this] { chooseOthers(); }));
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(10, 3, 10, 3);
  row->addWidget(text_, 1);
  row->addWidget(rerun_);
  row->addWidget(choose);
  settled_.setSingleShot(true);
  settled_.setInterval(100);
  connect(&settled_, &QTimer::timeout, this, &ProgramBar::refresh);
  connect(&watcher_, &QFileSystemWatcher::fileChanged, &settled_, qOverload<>(&QTimer::start));
  connect(&watcher_, &QFileSystemWatcher::directoryChanged, &settled_, qOverload<>(&QTimer::start));
  connect(&ProgramChoices::instance(), &ProgramChoices::changed, this, &ProgramBar::refresh, Qt::QueuedConnection);
  connect(&window, &MainWindow::roomOpened, this, &ProgramBar::followRoom);
  hide();
}

ProgramBar::~ProgramBar() { ProgramChoices::instance().setChooser({}); }

void ProgramBar::askWithDialogues(QWidget& window) {
  ProgramChoices::instance().setChooser([&window](const QString& group) {
    return QFileDialog::getOpenFileName(&window, tr("Choose the program to run as \"%1\"").arg(group), {},
                                        tr("Python files (*.py);;Executables (*)"));
  });
}

void ProgramBar::followRoom() {
  const RunSession& session = window_.room()->session();
  groups_.clear();
  for (const RunInfo::NodeInfo& node : session.file().info().nodes)
    if (const NodeKind* kind = find_node_kind(node.kind); kind != nullptr && kind->make_host != nullptr)
      groups_ << qt(node.group);
  groups_.removeDuplicates();
  warnings_.clear();
  hasResult_ = false;
  connect(&session, &RunSession::grew, this, &ProgramBar::readResult);
  connect(window_.room(), &QObject::destroyed, &settled_, qOverload<>(&QTimer::start));
  readResult();
  refresh();
}

void ProgramBar::readResult() try {
  if (groups_.isEmpty() || hasResult_ || window_.room() == nullptr) return;
  const auto result = window_.room()->session().file().result();
  if (!result) return;
  hasResult_ = true;
  warnings_ = qt(program_warnings_text(*result)).trimmed();
  if (result->program_failure) window_.room()->showFailure(qt(program_failure_text(*result)));
  refresh();
} catch (const SqliteError&) {
  hasResult_ = true;  // the room reports a damaged file
}

void ProgramBar::refresh() {
  const ProgramChoices& choices = ProgramChoices::instance();
  // An editor may replace the file, which ends the watch on it. That shows as a change of its folder.
  if (const QStringList watched = watcher_.files() + watcher_.directories(); !watched.isEmpty())
    watcher_.removePaths(watched);
  for (const QString& file : choices.files()) watcher_.addPaths({file, QFileInfo(file).path()});

  const QStringList changed = choices.changedGroups();
  QStringList parts;
  for (const QString& group : groups_) {
    const auto choice = choices.chosen().find(group);
    const QString file = choice == choices.chosen().end() ? QString() : QFileInfo(choice->second.path).fileName();
    parts << (file.isEmpty()            ? tr("%1: recorded; choose its program to run it again").arg(group)
              : changed.contains(group) ? tr("%1: %2 has changed. Run again? (F9)").arg(group, file)
                                        : tr("%1: %2").arg(group, file));
  }
  text_->setText(parts.join(QStringLiteral("  ·  ")) + (warnings_.isEmpty() ? QString() : u'\n' + warnings_));
  setBackgroundRole(changed.isEmpty() ? QPalette::Window : QPalette::Highlight);
  text_->setForegroundRole(changed.isEmpty() ? QPalette::WindowText : QPalette::HighlightedText);
  setVisible(window_.room() != nullptr && !groups_.isEmpty());
}

void ProgramBar::chooseOthers() {
  bool isChosen = false;
  for (const QString& group : QStringList(groups_)) isChosen = ProgramChoices::instance().choose(group) || isChosen;
  if (isChosen) runAgain();
}

void ProgramBar::runAgain() {
  if (window_.room() != nullptr) window_.runAgain(window_.room()->order());
}

}  // namespace orrery::gui
