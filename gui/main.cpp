#include <cstdlib>
#include <string>
#include <vector>

#include <QApplication>
#include <QIcon>
#include <QLoggingCategory>
#include <QProcess>
#include <QSettings>
#include <QTemporaryDir>
#include <QTimer>

#include "apps/cli/common/console.h"
#include "apps/cli/dispatch/standard_streams.h"
#include "base/output/temporary.h"
#include "models/version_store.h"
#include "presenters/child_run.h"
#include "screenshot.h"
#include "stage_options.h"
#include "views/common/look.h"
#include "views/common/text_equivalent.h"
#include "views/editor/editor_desk.h"
#include "views/window/analysis_desk.h"
#include "views/window/main_window.h"
#include "views/window/program_bar.h"
#include "views/window/run_room.h"
#include "window_command.h"

namespace {

// Qt aborts when it cannot connect to a display. That is a usage error, and not a crash.
void exitWithoutDisplay(QtMsgType type, const QMessageLogContext&, const QString& message) {
  static std::string warnings;
  if (type == QtWarningMsg) warnings += "Qt: " + message.toStdString() + "\n";
  if (type != QtFatalMsg) return;
  orrery::cli::complain_text(
      "orrery gui: cannot open a display. Use a desktop session or `ssh -X`.\n"
      "Without a display, add --screenshot FILE.png, or play a run in a browser: `orrery export RUN --to html`.\n" +
      warnings);
  std::_Exit(orrery::gui::kBadInput);
}

// A remedy's lesson opens in a process of its own, so the user's document and runs stay as they are.
void openLessonsInNewWindows(orrery::gui::MainWindow& window, const QProcessEnvironment& environment) {
  using orrery::gui::AnalysisDesk;
  const auto open = [&window, environment](const QString& name) {
    QProcess process;
    process.setProgram(QApplication::applicationFilePath());
    process.setArguments({name});
    process.setProcessEnvironment(environment);
    if (process.startDetached()) return window.room()->showDone(QObject::tr("Opening %1 in a new window").arg(name));
    window.room()->showFailure(QObject::tr("Cannot open a new window: %1").arg(process.errorString()));
  };
  QObject::connect(&window.analysis(), &AnalysisDesk::lessonWanted, &window, open);
}

}  // namespace

int main(int argc, char** argv) {
  using namespace orrery;
  using namespace orrery::gui;
  cli::secure_standard_streams();
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  const auto command = readCommand(arguments);
  if (!command) {
    command.error().exitCode == 0 ? cli::print(command.error().text) : cli::complain_text(command.error().text);
    return static_cast<int>(cli::finish(static_cast<cli::ExitCode>(command.error().exitCode)));
  }
  const bool isPicture = command->isPicture();
  // A picture needs no display, and is the same with one.
  if (isPicture) qputenv("QT_QPA_PLATFORM", "offscreen");
  // That platform warns of each thing that it cannot do with a window.
  if (isPicture) QLoggingCategory::setFilterRules(QStringLiteral("default.warning=false"));
  // Another window can outlive this one, so it must not inherit the folder below.
  const QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
  // The temporary files of the window and of the commands that it starts are all in one folder, which Ctrl-C removes.
  output::ScratchFolder scratch;
  if (const auto inside = scratch.file("file")) qputenv("TMPDIR", inside->parent_path().c_str());
  int nothing = 1;
  qInstallMessageHandler(exitWithoutDisplay);
  QApplication application(nothing, argv);
  qInstallMessageHandler(nullptr);
  QApplication::setDesktopFileName(QStringLiteral("orrery"));
  QApplication::setWindowIcon(QIcon::fromTheme(QStringLiteral("orrery")));
  QApplication::setOrganizationName(QStringLiteral("Orrery"));
  QApplication::setApplicationName(QStringLiteral("orrery"));
  QSettings::setDefaultFormat(QSettings::IniFormat);
  // It does not depend either on how the window was left.
  const QTemporaryDir settings;
  if (isPicture) QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, settings.path());
  if (isPicture) setVersionFolder(settings.filePath(QStringLiteral("versions")));
  Look::instance().applyTo(application);
  installTextEquivalents();
  MainWindow window(ChildRun::programBesideThis());
  if (!isPicture) window.desk().guard();
  if (!isPicture) ProgramBar::askWithDialogues(window);
  openLessonsInNewWindows(window, environment);
  // Only the whole window has a timeline.
  if (!command->screenshot.endsWith(QLatin1String(".svg")) && (command->gif.isEmpty() || command->view.isEmpty()))
    window.runVariants();
  window.carryOut(*command);
  window.show();
  if (isPicture) {
    // After the event loop has begun, which exit() ends.
    QTimer::singleShot(0, &window,
                       [&] { takeScreenshot(window, *command, [](int code) { QApplication::exit(code); }); });
  } else {
    applyStageOptionsLater(window, *command);
    if (!command->present) QTimer::singleShot(0, &window, [&] { window.desk().offerRecovery(); });
  }
  return QApplication::exec();
}
