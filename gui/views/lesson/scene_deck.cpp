#include "views/lesson/scene_deck.h"

#include <algorithm>
#include <set>

#include "presenters/lesson_export.h"
#include "presenters/lesson_script.h"
#include "view/scene/layout.h"
#include "views/lesson/fitted_box.h"
#include "views/lesson/scene_view.h"

namespace orrery::gui {

namespace {

constexpr int kSceneFrameMs = 16;
// The current step is painted first.
constexpr int kOpenNeighbourMs = 60;

}  // namespace

SceneDeck::SceneDeck(LessonExport& prepared, LessonScript& script, QWidget* parent)
    : QWidget(parent), prepared_(prepared), script_(script) {
  frames_.setTimerType(Qt::PreciseTimer);
  connect(&frames_, &QTimer::timeout, this, [this] {
    constexpr qint64 kLongestFrameMs = 100;
    advance(Duration::milliseconds(std::min(kLongestFrameMs, clock_.restart())));
  });
  opening_.setSingleShot(true);
  connect(&opening_, &QTimer::timeout, this, [this] { guarded([this] { openNextNeighbour(); }); });
  connect(&script_, &LessonScript::scenesChanged, this, [this] { guarded([this] { showScenes(); }); });
  connect(&script_, &LessonScript::changed, this, [this] {
    if (!script_.isPlaying()) guarded([this] { stop(); });
  });
}

template <class Body>
void SceneDeck::guarded(Body body) {
  try {
    body();
  } catch (const SqliteError& error) {
    frames_.stop();
    emit failed(tr("A run of the lesson cannot be read: %1").arg(QString::fromUtf8(error.what())));
  }
}

SceneView& SceneDeck::viewOf(std::span<const lesson::Scene> scenes, std::size_t side) {
  const lesson::Scene& scene = scenes[side];
  if (const auto known = views_.find(&scene); known != views_.end()) return *known->second;
  std::weak_ptr<LessonRun>& cached = runs_[{scene.run, side}];
  std::shared_ptr<LessonRun> run = cached.lock();
  if (run == nullptr) cached = run = std::make_shared<LessonRun>(prepared_.runPath(scene.run).toStdString());
  auto* view = new SceneView(prepared_, run, scene, scenes.size() > 1, this);
  views_[&scene] = view;
  return *view;
}

void SceneDeck::showScenes() {
  opening_.stop();
  for (SceneView* view : std::exchange(shown_, {})) view->hide();
  const std::span<const lesson::Scene> scenes = script_.scenes();
  for (std::size_t side = 0; side < scenes.size(); ++side) shown_.push_back(&viewOf(scenes, side));
  // The title describes the run before any control was changed.
  if (script_.step().type == lesson::StepType::attempt) shown_.front()->hideTitle();
  chooseLayouts();
  choosePaces();
  arrange();
  elapsed_ = {};
  isPaused_ = false;
  for (std::size_t side = 0; side < shown_.size(); ++side) {
    script_.isPlaying() ? shown_[side]->play(paces_[side].at(0), {}) : shown_[side]->showStop();
    shown_[side]->show();
  }
  clock_.start();
  if (script_.isPlaying()) frames_.start(kSceneFrameMs);
}

// Compared stages share an arrangement. So do a question and its answer, whose figures change the size of the stage.
void SceneDeck::chooseLayouts() {
  constexpr double kWidth = 1180, kWidthBesideForm = 850, kHeight = 440, kHeightAbovePanel = 220;
  std::vector<scene::Scene*> stages;
  for (SceneView* view : shown_)
    if (view->scene().diagram.empty()) stages.push_back(&view->run().stage());
  if (stages.empty()) return;
  const double high = shown_[0]->scene().panel.empty() ? kHeight : kHeightAbovePanel;
  const bool isQuestion = script_.step().type == lesson::StepType::ask;
  const view::Vec2 room{(isQuestion ? kWidthBesideForm : kWidth) / static_cast<double>(shown_.size()), high};
  if (stages.size() == 2) {
    const auto layouts =
        scene::paired_layouts(scene::survey_of(stages[0]->reader()), scene::survey_of(stages[1]->reader()), room);
    for (std::size_t side = 0; side < stages.size(); ++side)
      stages[side]->keep(std::make_shared<scene::Layout>(layouts[side]));
  } else if (isQuestion) {
    stages[0]->keep(std::make_shared<scene::Layout>(scene::Layout{.size = room}));
  } else if (stages[0]->kept() != nullptr) {
    stages[0]->keep(nullptr);
  }
}

void SceneDeck::choosePaces() {
  paces_.clear();
  const bool isAttempt = script_.step().type == lesson::StepType::attempt;
  if (shown_.size() == 1 && !isAttempt) return paces_.push_back(shown_.front()->pace());
  // Compared runs play at the same speed. Attempts are short, because a student makes several.
  Duration longest = Duration::nanoseconds(1);
  for (const lesson::Scene& scene : script_.scenes())
    longest = std::max(longest, Duration::nanoseconds(scene.time_ns - scene.from_ns));
  const double seconds = isAttempt ? ScenePace::kLeastSeconds : ScenePace::plainSeconds(longest);
  for (const lesson::Scene& scene : script_.scenes()) {
    const Instant from = Instant::nanoseconds(scene.from_ns), to = Instant::nanoseconds(scene.time_ns);
    paces_.push_back(ScenePace::uniform(from, to, seconds * (to - from).seconds() / longest.seconds()));
  }
}

void SceneDeck::advance(Duration wall) {
  if (!script_.isPlaying() || isPaused_) return;
  elapsed_ += wall;
  if (std::ranges::all_of(paces_, [this](const ScenePace& pace) { return pace.seconds() <= elapsed_.seconds(); }))
    return script_.arrive();
  guarded([this] {
    for (std::size_t side = 0; side < paces_.size(); ++side)
      shown_[side]->play(paces_[side].at(elapsed_.seconds()), elapsed_);
  });
}

void SceneDeck::setPaused(bool paused) {
  if (!script_.isPlaying() || std::exchange(isPaused_, paused) == paused) return;
  clock_.start();
  paused ? frames_.stop() : frames_.start(kSceneFrameMs);
  emit pausedChanged();
}

void SceneDeck::stop() {
  frames_.stop();
  isPaused_ = false;
  for (SceneView* view : shown_) view->showStop();
  opening_.start(kOpenNeighbourMs);
}

// One at a time, so that keys are handled in between. Closes the scenes that are no longer near.
void SceneDeck::openNextNeighbour() {
  std::set<const lesson::Scene*> wanted;
  for (const lesson::Scene& scene : script_.scenes()) wanted.insert(&scene);
  for (const std::span<const lesson::Scene> scenes : script_.neighbours())
    for (std::size_t side = 0; side < scenes.size(); ++side) {
      wanted.insert(&scenes[side]);
      if (views_.contains(&scenes[side])) continue;
      viewOf(scenes, side);
      return opening_.start(0);
    }
  for (auto view = views_.begin(); view != views_.end();) {
    if (wanted.contains(view->first)) {
      ++view;
    } else {
      delete view->second;
      view = views_.erase(view);
    }
  }
}

void SceneDeck::resizeEvent(QResizeEvent*) { arrange(); }

void SceneDeck::arrange() {
  const int gap = qRound(28 * slideScale(*this)), count = static_cast<int>(shown_.size());
  int left = 0;
  for (SceneView* view : shown_) {
    const int wide = (width() + gap) / count - gap;
    view->setGeometry(left, 0, wide, height());
    left += wide + gap;
  }
}

}  // namespace orrery::gui
