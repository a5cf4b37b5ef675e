#include "views/window/analysis_desk.h"

#include "models/qt_text.h"
#include "models/save_file.h"
#include "presenters/branches.h"
#include "views/common/later.h"
#include "views/common/save_dialog.h"
#include "views/editor/editor_desk.h"
#include "views/parts/screen_view.h"
#include "views/window/first_harm.h"
#include "views/window/main_window.h"
#include "views/window/run_room.h"

namespace orrery::gui {

namespace {

void onceRecorded(RunRoom& room, const std::function<void(RunRoom&)>& act) {
  if (!room.session().isRecording()) return act(room);
  QObject::connect(&room.session(), &RunSession::grew, &room, [&room, act, isDone = false]() mutable {
    if (!room.session().isRecording() && !std::exchange(isDone, true)) act(room);
  });
}

void showViolation(RunRoom& room, RecordId record) {
  RunSession& session = room.session();
  const bool hasRecord = record != RecordId{} && record <= session.last();
  session.seekEvent(hasRecord ? record : session.last());
  if (!hasRecord) return;
  session.selectEvent(record);
  session.askWhy(record);
}

}  // namespace

AnalysisDesk::AnalysisDesk(MainWindow& window, const QString& program)
    : QObject(&window),
      window_(window),
      session_(program, screens::Analysis::Use::window),
      panel_(new ScreenView(tr("Analyse"), &window)) {
  panel_->hide();
  connect(&session_, &AnalysisSession::changed, panel_, [this] {
    if (room_ != nullptr && room_->showsAnalysis()) panel_->setView(session_.view());
  });
  connect(&session_, &AnalysisSession::requested, this, &AnalysisDesk::carryOut);
  connectLater(panel_, &ScreenView::acted, [this](const QString& id) {
    if (room_ != nullptr && window_.desk().isActive()) session_.act(id);
  });
  connect(&window_.desk(), &EditorDesk::changed, this, &AnalysisDesk::tellShownRun);
}

void AnalysisDesk::enter(RunRoom& room) {
  room_ = &room;
  room.setAnalysisPanel(*panel_);
  tellShownRun();
  connect(&room, &RunRoom::harmKnown, this, &AnalysisDesk::tellShownRun);
  connect(&room, &RunRoom::analysisOpened, this, [this](std::optional<screens::Analysis::Tab> tab) {
    room_->session().setCovered(false);
    session_.open(tab);
  });
  connect(&room, &RunRoom::analysisClosed, &session_, &AnalysisSession::close);
  const auto act = std::exchange(onRecorded_, {});
  if (act && room.scenarioText().toStdString() == awaitedText_) onceRecorded(room, act);
}

void AnalysisDesk::leave() {
  if (room_ == nullptr) return;
  disconnect(std::exchange(room_, nullptr), nullptr, this, nullptr);
  panel_->setParent(&window_);
  // The next room, if there is one, is entered before the event loop is reached.
  QTimer::singleShot(0, this, [this] {
    if (room_ == nullptr) session_.close();
  });
}

void AnalysisDesk::tellShownRun() {
  EditorDesk& desk = window_.desk();
  if (room_ == nullptr || !desk.showsRunOf(*room_)) return;
  RunOrder asRun = room_->order();
  asRun.draft = room_->scenarioText();
  session_.show({room_->branch(), desk.document(), sourceOf(desk.shownOrder()), sourceOf(asRun), desk.isAheadOfRun(),
                 room_->mayHaveHarm()});
}

void AnalysisDesk::carryOut(const screens::Request& request) {
  if (room_ == nullptr) return;
  if (const auto* wanted = std::get_if<screens::EditText>(&request)) return edit(*wanted);
  if (const auto* copy = std::get_if<screens::OpenCopy>(&request)) return openCopy(*copy);
  if (const auto* runs = std::get_if<screens::CompareRuns>(&request)) return compare(*runs);
  if (const auto* file = std::get_if<screens::SaveFile>(&request)) return save(*file);
  if (const auto* lesson = std::get_if<screens::OpenLesson>(&request)) return emit lessonWanted(qt(lesson->name));
  if (const auto* error = std::get_if<screens::ShowError>(&request)) return room_->showFailure(qt(error->text));
  ORRERY_CHECK(std::holds_alternative<screens::OpenBatch>(request), "the session has taken the requests for jobs");
  emit room_->variationWanted();
}

void AnalysisDesk::edit(const screens::EditText& wanted) {
  using Step = screens::EditText::Step;
  if (wanted.step == Step::apply) playheadBeforeRemedy_ = room_->session().time();
  const Instant time = wanted.step == Step::undo ? playheadBeforeRemedy_ : Instant::max();
  awaitedText_ = wanted.text;
  onRecorded_ = [time](RunRoom& room) { room.session().seek(std::min(time, room.session().reached())); };
  Branches& branches = room_->branches();
  const int next = branches.count();
  window_.desk().edit(wanted.text, qt(wanted.name));
  if (wanted.step != Step::undo && branches.count() > next) branches.setRemedy(next, wanted.before_id);
}

void AnalysisDesk::openCopy(const screens::OpenCopy& copy) {
  if (!room_->branches().runs().origin_of(room_->branch())) departure_ = {room_->session().time(), session_.tab()};
  room_->playback().pause();
  awaitedText_ = copy.source.text;
  onRecorded_ = [copy](RunRoom& room) {
    if (copy.violation) return showViolation(room, copy.record);
    if (!copy.plays_from) goToFirstHarm(room);
  };
  emit copyWanted(orderOf(copy.source), qt(copy.name), copy.plays_from);
}

void AnalysisDesk::compare(const screens::CompareRuns& wanted) {
  if (wanted.is_after_shown) return emit room_->comparisonWanted(wanted.before_id, room_->branch());
  room_->compareWithRerun(wanted.before_id, orderOf(wanted.after), qt(wanted.name));
}

void AnalysisDesk::save(const screens::SaveFile& file) {
  const QString path =
      askSavePath(*room_, tr("Save the policy"), qt(file.name), tr("Configuration files (*.yaml *.conf)"));
  if (path.isEmpty()) return;
  const QString error = saveFile(path, QByteArray::fromStdString(file.text));
  error.isEmpty() ? room_->showDone(tr("Saved as %1").arg(path)) : room_->showFailure(error);
}

}  // namespace orrery::gui
