#include "screenshot.h"

#include <algorithm>
#include <memory>

#include <QCoreApplication>
#include <QTimer>

#include "apps/cli/common/console.h"
#include "lesson_options.h"
#include "models/save_file.h"
#include "presenters/passage.h"
#include "presenters/run_session.h"
#include "stage_options.h"
#include "teaching/lesson/catalog.h"
#include "view/run_scenario.h"
#include "views/challenge/challenge_room.h"
#include "views/compare/batch_room.h"
#include "views/compare/compare_room.h"
#include "views/panels/charts.h"
#include "views/panels/panel.h"
#include "views/panels/panel_view.h"
#include "views/stage/stage.h"
#include "views/window/analysis_desk.h"
#include "views/window/import_dialog.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"
#include "window_command.h"

namespace orrery::gui {

namespace {

// Views that compute in the background have filled themselves by then.
constexpr int kChartsAndLayoutMs = 400;
// The inspector and the log are a little behind what is played.
constexpr int kInspectorMs = 130;

// Calls when the claims are read, and the charts that can be seen are drawn to their end.
void whenCharted(MainWindow& window, std::function<void()> act) {
  constexpr int kLookEveryMs = 50;
  const auto isAnyComputing = [](const auto& charts) {
    return std::any_of(charts.begin(), charts.end(), [](auto* one) { return one->isVisible() && one->isComputing(); });
  };
  const auto panels = window.findChildren<PanelView*>();
  const bool areRead = std::ranges::all_of(panels, [](const PanelView* one) { return one->isReady(); });
  const bool isMeasuring = (window.room() != nullptr && window.room()->claims().isBusy()) ||
                           (window.challengeRoom() != nullptr && window.challengeRoom()->isBusy()) ||
                           (window.compareRoom() != nullptr && window.compareRoom()->claims().isBusy());
  const bool isSearching = window.analysis().session().isBusy() || window.importDialog().isBusy();
  if (areRead && !isSearching && !isMeasuring && !isAnyComputing(window.findChildren<ChartsView*>())) return act();
  QTimer::singleShot(kLookEveryMs, &window, [&window, act] { whenCharted(window, act); });
}

int write(MainWindow& window, const WindowCommand& command) {
  QString error;
  if (command.screenshot.endsWith(QLatin1String(".svg"))) {
    error = window.room() == nullptr
                ? QStringLiteral("an SVG screenshot shows the stage: specify a scenario or run file")
                : window.room()->stage().exportPicture(command.screenshot);
  } else if (command.isTraces) {
    // The report is new, and each of its nested layouts asks the next outer one for room in a further event.
    constexpr int kNestedLayoutsMax = 8;
    for (int i = 0; i < kNestedLayoutsMax; ++i) QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    error = window.importDialog().error();
    if (error.isEmpty()) error = saveImage(command.screenshot, window.importDialog().grab());
  } else {
    error = saveImage(command.screenshot, window.grab());
  }
  if (error.isEmpty()) return 0;
  cli::complain(error.toStdString(), "gui");
  return kBadInput;
}

// A view by itself, of any size.
class FreeView {
 public:
  FreeView(RunRoom& room, const QString& view) {
    if (view == QLatin1String("stage")) {
      scenario_ = run_file::scenario_of(room.session().file());
      marks_ = std::make_unique<view::Marks>(room.session().file());
      auto stage = std::make_unique<Stage>(room.session(), *marks_, room.playback(), scenario_ ? scenario_->show : show_);
      stage->setCardLayout(nullptr);
      widget_ = std::move(stage);
    }
    for (const Panel& panel : panels())
      if (panel.id == view && panel.isOffered(room.session())) widget_.reset(panel.make(room.session(), nullptr));
  }
  // nullptr where the run has no such view.
  QWidget* widget() { return widget_.get(); }

 private:
  std::optional<Scenario> scenario_;
  Show show_;
  std::unique_ptr<view::Marks> marks_;
  std::unique_ptr<QWidget> widget_;
};

// Why there is nothing to take a picture of, in one line; empty where there is.
QString findMissing(const RunRoom& room, const WindowCommand& command) {
  const bool hasView =
      command.view.isEmpty() || command.view == QLatin1String("editor") || room.views().contains(command.view);
  if (!hasView) return room.missingViewText(command.view);
  for (const auto& [option, time] : {std::pair("--seek", command.seek), std::pair("--until", command.until)})
    if (const QString beyond = time ? room.session().findBeyond(*time) : QString(); !beyond.isEmpty())
      return QStringLiteral("%1: %2").arg(QLatin1String(option), beyond);
  return {};
}

void film(MainWindow& window, const WindowCommand& command, std::function<void(int)> done) {
  RunRoom& room = *window.room();
  const auto refuse = [done](const QString& error) {
    cli::complain(error.toStdString(), "gui");
    done(kBadInput);
  };
  PassageFilm::Order order{command.seek.value_or(Instant::start()), *command.until, command.gif,
                           [&window] { return window.grab().toImage(); }};
  auto view = std::make_shared<FreeView>(room, command.view);
  if (command.view.isEmpty()) {
    if (!room.sight().sidePanel.isEmpty()) order.settleMs = kInspectorMs;
  } else if (view->widget() == nullptr) {
    return refuse(QStringLiteral("--gif records the window, the stage or a panel, not '%1'").arg(command.view));
  } else {
    constexpr QSize kUsual(960, 600);
    view->widget()->resize(command.size.isEmpty() ? kUsual : command.size);
    view->widget()->setAttribute(Qt::WA_DontShowOnScreen);
    view->widget()->show();
    if (auto* stage = qobject_cast<Stage*>(view->widget())) applyStageOptions(*stage, room.session(), command);
    if (command.view != QLatin1String("stage")) order.settleMs = kInspectorMs;
    order.picture = [view] { return view->widget()->grab().toImage(); };
  }
  auto* film = new PassageFilm(room.session(), room.playback(), std::move(order));
  film->setParent(&room);
  QObject::connect(film, &PassageFilm::finished, &room, [done, refuse](const QString& error) {
    if (!error.isEmpty()) return refuse(error);
    done(0);
  });
  film->start();
}

}  // namespace

void takeScreenshot(MainWindow& window, const WindowCommand& command, std::function<void(int)> done) {
  const auto finish = [&window, command, done] {
    if (const QString error = applyStageOptions(window, command); !error.isEmpty()) {
      cli::complain(error.toStdString(), "gui");
      return done(kBadInput);
    }
    if (!command.gif.isEmpty()) window.room()->showDrawer(RunRoom::Drawer::none);
    QTimer::singleShot(kChartsAndLayoutMs, &window, [&window, command, done] {
      whenCharted(window, [&window, command, done] {
        command.gif.isEmpty() ? done(write(window, command)) : film(window, command, done);
      });
    });
  };
  const auto refuse = [done](const QString& why) {
    cli::complain(why.toStdString(), "gui");
    done(kBadInput);
  };
  // A run file is opened at once, before anyone listens.
  if (!window.failure().isEmpty()) return refuse(window.failure());
  QObject::connect(&window, &MainWindow::failed, &window, refuse);
  if (command.subject.isEmpty() || command.isChallenge || command.isTraces) return finish();
  if (command.isLesson) {
    if (lesson::is_course(command.subject.toStdString())) return finish();
    QObject::connect(
        &window, &MainWindow::lessonOpened, &window, [&window, command, done] { takeLessonScreenshots(window, command, done); },
        Qt::QueuedConnection);
    return;
  }
  if (BatchRoom* room = window.batchRoom()) {
    if (!room->batch().isRunning()) return finish();
    QObject::connect(&room->batch(), &SeedBatch::ended, &window,
                     [finish, refuse](const QString& why) { why.isEmpty() ? finish() : refuse(why); });
    return;
  }
  const auto whenComplete = [&window, command, finish, refuse] {
    if (CompareRoom* two = window.compareRoom()) {
      const auto& sides = two->comparison().sides();
      RunSession& longer = *sides[sides[0].session->reached() < sides[1].session->reached() ? 1 : 0].session;
      const QString beyond = command.seek ? longer.findBeyond(*command.seek) : QString();
      if (!beyond.isEmpty()) return refuse(QStringLiteral("--seek: %1").arg(beyond));
      if (command.seek) longer.seek(*command.seek);
      if (two->comparison().found()) return finish();
      QObject::connect(&two->comparison(), &Comparison::compared, &window, finish, Qt::SingleShotConnection);
      return;
    }
    RunSession& session = window.room()->session();
    const auto isFirst = std::make_shared<bool>(true);
    const auto look = [&window, &session, command, finish, refuse, isFirst] {
      if (!*isFirst || (session.isRecording() && session.failure().isEmpty())) return;
      *isFirst = false;
      if (!session.failure().isEmpty()) return refuse(session.failure());
      if (const QString missing = findMissing(*window.room(), command); !missing.isEmpty()) return refuse(missing);
      // The window opens some runs at their first harm, but a picture is of the start by default.
      const bool isPicture = !command.screenshot.isEmpty() || !command.gif.isEmpty();
      if (command.seek || (isPicture && session.time() > Instant::start()))
        session.seek(command.seek.value_or(Instant::start()));
      if (!session.failure().isEmpty()) return refuse(session.failure());
      finish();
    };
    QObject::connect(&session, &RunSession::grew, &window, look);
    QObject::connect(&session, &RunSession::failed, &window, look);
    look();
  };
  if (window.room() != nullptr) return whenComplete();
  QObject::connect(&window, &MainWindow::roomOpened, &window, whenComplete, Qt::SingleShotConnection);
}

}  // namespace orrery::gui
