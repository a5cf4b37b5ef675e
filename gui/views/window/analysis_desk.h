// Gives each room the Analyse panel, tells its presenter which run is shown, and carries out what that asks for. It
// outlives the rooms, because each applied remedy and each opened cell makes a new one.
#pragma once

#include <optional>

#include <QPointer>

#include "presenters/analysis_session.h"

namespace orrery::gui {

class MainWindow;
class RunRoom;
class ScreenView;

class AnalysisDesk final : public QObject {
  Q_OBJECT
 public:
  // A child of the window. `program` is the command orrery.
  AnalysisDesk(MainWindow& window, const QString& program);

  AnalysisSession& session() { return session_; }
  ScreenView& panel() { return *panel_; }

  // The room's document must be the current one.
  void enter(RunRoom& room);
  // Before the room is deleted.
  void leave();
  // Where the user was when the first copy was opened.
  struct Departure {
    Instant time;
    screens::Analysis::Tab tab;
  };
  const std::optional<Departure>& departure() const { return departure_; }

 signals:
  // The order is to be shown as a new document, from that time on if one is given.
  void copyWanted(const orrery::gui::RunOrder& order, const QString& name, std::optional<orrery::Instant> playsFrom);
  void lessonWanted(const QString& name);

 private:
  void tellShownRun();
  void carryOut(const screens::Request& request);
  void edit(const screens::EditText& wanted);
  void openCopy(const screens::OpenCopy& copy);
  void compare(const screens::CompareRuns& wanted);
  void save(const screens::SaveFile& file);

  MainWindow& window_;
  AnalysisSession session_;
  ScreenView* panel_;
  QPointer<RunRoom> room_;
  std::optional<Departure> departure_;
  Instant playheadBeforeRemedy_;
  // What is done once the run with this text has been recorded.
  std::string awaitedText_;
  std::function<void(RunRoom&)> onRecorded_;
};

}  // namespace orrery::gui
