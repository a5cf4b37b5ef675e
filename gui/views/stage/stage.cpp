#include "views/stage/stage.h"

#include <algorithm>

#include <QBuffer>
#include <QSvgGenerator>

#include "models/qt_text.h"
#include "models/save_file.h"
#include "presenters/playback.h"
#include "presenters/run_session.h"
#include "run/run_file/sqlite.h"
#include "view/scene/layout.h"
#include "views/common/local_commands.h"
#include "views/common/look.h"

namespace orrery::gui {

namespace {

constexpr double kZoomStep = 1.25;

}  // namespace

Stage::Stage(RunSession& session, const view::Marks& marks, Playback& playback, const Show& show, QWidget* parent)
    : QWidget(parent),
      session_(session),
      marks_(marks),
      playback_(playback),
      pane_(session, playback, [this] { return overlay(); }),
      diagrams_(session) {
  setAttribute(Qt::WA_OpaquePaintEvent);
  setMouseTracking(true);
  setFocusPolicy(Qt::StrongFocus);
  setAccessibleName(tr("Stage"));
  setMinimumSize(240, 180);
  setCardLayout(std::make_shared<scene::Layout>());
  if (!show.picture.empty()) diagrams_.choose(show.picture);
  const auto redraw = [this] {
    pane_.redraw();
    update();
  };
  connect(&session_, &RunSession::moved, this, redraw);
  connect(&session_, &RunSession::selectionChanged, this, redraw);
  connect(&session_, &RunSession::chainChanged, this, redraw);
  connect(&playback_, &Playback::changed, this, redraw);
  connect(&Look::instance(), &Look::changed, this, &Stage::arrange);
  for (const bool opens : {true, false})
    addLocalCommand(*this, opens ? tr("Unfold the selected node's group") : tr("Fold the selected node's group"),
                    QKeySequence(Qt::SHIFT | (opens ? Qt::Key_Down : Qt::Key_Up)), [this, opens] {
                      if (const auto node = session_.selectedNode())
                        setGroupOpen(session_.file().info().nodes[index(*node)].group, opens);
                    });
  connect(&session_, &RunSession::grew, this, [this] {
    pane_.invalidate();
    diagrams_.invalidate();
    if (session_.isRecording()) return update();
    if (const auto old = std::move(followed_)) follow([&](auto& viewer) { viewer.open(old->trace().invoked); });
    arrange();
  });
  connect(&session_, &RunSession::requestsWanted, this, [this](const RunFinding& finding) {
    if (follow([&](auto& viewer) { viewer.open(finding); })) seekFollowed();
  });
}

Stage::~Stage() = default;

const scene::Content& Stage::content() {
  static const scene::Content kNothing;
  const scene::Content* present = &kNothing;
  guarded([&] { present = &pane_.content(); });
  return *present;
}

std::span<const picture::Shape> Stage::shapes() {
  std::span<const picture::Shape> shown;
  guarded([&] { shown = (diagrams_.isShown() ? diagrams_.diagram() : pane_.diagram()).shapes; });
  return shown;
}

ShapeMapping Stage::mapping() {
  ShapeMapping placed = uniformMapping({}, 1);
  guarded([&] { placed = diagrams_.isShown() ? diagrams_.mapping() : pane_.mapping(); });
  return placed;
}

std::optional<QRectF> Stage::placeOf(NodeId node) {
  std::optional<QRectF> place;
  guarded([&] { place = pane_.placeOf(node); });
  return place;
}

void Stage::setCardLayout(std::shared_ptr<scene::Layout> layout) {
  scene().keep(std::move(layout));
  pane_.redraw();
  update();
}

CardPlaces Stage::places() {
  CardPlaces all;
  guarded([&] {
    for (const auto& [group, area] : pane_.groupAreas()) all[group] = placeAt(area.center());
  });
  return all;
}

CardPlaces::mapped_type Stage::placeAt(QPointF position) {
  QRectF area = rect();
  guarded([&] { area = pane_.area(); });
  return {(position.x() - area.x()) / area.width(), (position.y() - area.y()) / area.height()};
}

QString Stage::textEquivalent() const {
  QStringList parts;
  // Reading a diagram only fills its cache.
  auto& self = const_cast<Stage&>(*this);
  self.guarded([&] { parts << qt(self.diagrams_.diagram().summary) << qt(self.pane_.diagram().summary); });
  for (const view::FaultSpan* fault : marks_.inForce(session_.event())) parts << tr("Active fault: %1.").arg(qt(fault->text));
  if (followed_ != nullptr) parts << qt(requests::chart_text(followed_->viewer().chart()));
  parts.removeAll(QString());
  return parts.join(u'\n');
}

scene::Overlay Stage::overlay() const {
  // Faster than a tenth of real time, a message is gone before its name can be read.
  const view::Rate realTime = Playback::rates()[static_cast<std::size_t>(Playback::stepOfLife())];
  const bool isSlow = playback_.effectiveRate() * 10 <= realTime;
  // Single-stepping pauses half way from an event to the arrival of a message.
  const auto last = session_.file().event(session_.event());
  const auto isHalfWay = [&](const run_file::MessageUnderWay& one) {
    return last && last->record.time + (one.arrives - last->record.time) / 2 == session_.time();
  };
  scene::Overlay made{.names_messages = isSlow || !playback_.isPlaying(), .selected = session_.selectedNode()};
  made.names_all = isSlow || (!playback_.isPlaying() && std::ranges::any_of(session_.frame().messages, isHalfWay));
  if (followed_ != nullptr) {
    made.hops = followed_->trace().hops;
    made.hops.resize(followed_->begun());
    return made;
  }
  for (const run_file::Cause& cause : session_.chain().causes)
    if (const auto hop = hopOfMessage(session_.file(), cause.event.record)) made.hops.push_back(*hop);
  return made;
}

void Stage::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  paintAll(painter);
}

void Stage::paintCut(QPainter& painter, const view::Divider& line) {
  if (line.from == line.to) return;
  const view::Vec2 along = (line.to - line.from) * ((width() + height()) / view::norm(line.to - line.from));
  const auto at = [&](double ahead, double aside) {
    return picture::Point{line.from.x + along.x * ahead - along.y * aside,
                          line.from.y + along.y * ahead + along.x * aside};
  };
  const picture::Shape cut[] = {{.form = picture::Form::series,
                                 .points = {at(-1, 0), at(1, 0), at(1, 1), at(-1, 1)},
                                 .fill = {picture::Ink::refusing, 0, 0.08},
                                 .stroke = {picture::Ink::refusing},
                                 .stroke_width = 4,
                                 .is_dashed = true}};
  paintShapes(painter, cut, uniformMapping({}, 1));
}

void Stage::paintAll(QPainter& painter) {
  painter.fillRect(rect(), Look::instance().ground());
  guarded([&] { diagrams_.isShown() ? diagrams_.paint(painter) : pane_.paint(painter); });
  if (!draggedBy_.isNull())
    guarded([&] {
      const QRectF area = pane_.groupAreas()[dragged_].adjusted(-2, -6, 6, 3);
      painter.save();
      painter.setOpacity(0.85);
      painter.fillRect(area, Look::instance().ground());
      painter.translate(draggedBy_);
      painter.setClipRect(area);
      pane_.paint(painter);
      painter.restore();
    });
  if (line_) paintCut(painter, *line_);
  if (followed_ != nullptr) followed_->paint(painter, buttons_.front().area.left());
  paintButtons(painter, buttons_);
}

// An exception must not leave a handler of Qt's: a file that is damaged is told once, and what can be seen stays.
void Stage::guarded(const std::function<void()>& body) {
  try {
    body();
  } catch (const SqliteError& error) {
    if (isDamageTold_) return;
    isDamageTold_ = true;
    playback_.pause();
    emit session_.failed(QString::fromStdString(session_.file().path() + ": " + error.what()));
  }
}

void Stage::resizeEvent(QResizeEvent*) { arrange(); }

QString Stage::exportPicture(const QString& path) {
  if (!path.endsWith(QLatin1String(".svg"))) return saveImage(path, grab());
  QBuffer bytes;
  QSvgGenerator svg;
  svg.setOutputDevice(&bytes);
  svg.setSize(size());
  svg.setViewBox(rect());
  svg.setTitle(QString::fromStdString(session_.file().head().title));
  svg.setDescription(textEquivalent());
  QPainter painter;
  if (!painter.begin(&svg)) return tr("%1 cannot be written").arg(path);
  paintAll(painter);
  return painter.end() ? saveFile(path, bytes.data()) : tr("%1 cannot be written").arg(path);
}

void Stage::fit() {
  pane_.resetZoom();
  update();
}

void Stage::zoomIn() { zoomAt(kZoomStep, rect().center()); }
void Stage::zoomOut() { zoomAt(1 / kZoomStep, rect().center()); }

void Stage::zoomAt(double factor, QPointF cursor) {
  if (!diagrams_.isShown()) guarded([&] { pane_.zoomBy(factor, cursor); });
  update();
}

void Stage::setHiddenShown(bool shown) {
  pane_.setHiddenShown(shown);
  update();
}

void Stage::setOpenGroups(std::map<std::string, bool> groups) {
  pane_.setOpenGroups(std::move(groups));
  update();
  emit diagramChanged();
}

void Stage::setCutting(bool on) {
  isCutting_ = on;
  draggedBy_ = {};
  if (on) showDiagram(DiagramPane::kNone);
  if (on && followed_ != nullptr) toggleFollowing();
  if (std::exchange(grabbed_, std::nullopt)) forgetLine();
  setCursor(on ? Qt::CrossCursor : Qt::ArrowCursor);
}

void Stage::forgetLine() {
  line_.reset();
  update();
}

void Stage::arrange() {
  QSizeF above = size();
  if (followed_ != nullptr) followed_->place(size(), isChartExpanded_);
  if (followed_ != nullptr && !isChartExpanded_) above.setHeight(followed_->area().top());
  pane_.setSize(above);
  diagrams_.setSize(above);
  makeButtons();
  update();
}

// Those of the followed request come first.
void Stage::makeButtons() {
  buttons_.clear();
  if (followed_ != nullptr) makeRequestButtons();
  if (!diagrams_.isShown()) return;
  std::vector<StageButton> tabs{
      {tr("‹ Back to the scene"), tr("Show the whole system (Shift+I)"), [this] { showDiagram(DiagramPane::kNone); }}};
  if (diagrams_.offered().size() > 1)
    for (const auto& one : diagrams_.offered())
      tabs.push_back({qt(one.title), tr("Show the diagram: %1 (I)").arg(qt(one.title)),
                      [this, id = one.id] { showDiagram(id); }, one.id == diagrams_.chosen()});
  placeButtons(tabs, QRectF(22, 9, width() - 44, stageButtonHeight()));
  const double indent = tabs.front().area.left() - 22;
  for (StageButton& tab : tabs) tab.area.translate(-indent, 0);
  buttons_.insert(buttons_.end(), tabs.begin(), tabs.end());
}

bool Stage::showDiagram(const std::string& id) {
  if (id == diagrams_.chosen()) return true;
  if (!diagrams_.choose(id)) return false;
  if (diagrams_.isShown()) isChartExpanded_ = false;
  arrange();
  emit diagramChanged();
  return true;
}

void Stage::compareWith(Stage& other) {
  setCardLayout(std::make_shared<scene::Layout>(scene::Layout{{680, 360}}));
  other.setCardLayout(cardLayout());
  for (const auto& [one, two] : {std::pair(this, &other), std::pair(&other, this)})
    connect(one, &Stage::diagramChanged, two, [from = one, to = two] {
      const QSignalBlocker blocker(to);
      to->showDiagram(from->diagrams_.chosen());
      to->setOpenGroups(from->openGroups());
    });
}

void Stage::makeRequestButtons() {
  const requests::RequestViewer& viewer = followed_->viewer();
  if (viewer.has_history())
    buttons_.push_back({tr("History"), tr("Show what all clients did with this key (Shift+Y)"),
                        [this] { toggleRequestHistory(); }, viewer.shows_history()});
  buttons_.insert(buttons_.end(),
                  {{isChartExpanded_ ? tr("Collapse") : tr("Expand"), tr("Show all rows, or the scene too (Alt+Y)"), [this] { toggleRequestExpanded(); }},
                   {tr("‹ Previous"), tr("Previous request (Alt+Up)"), [this] { followNeighbour(-1); }},
                   {tr("Next ›"), tr("Next request (Alt+Down)"), [this] { followNeighbour(1); }},
                   {tr("Close"), tr("Stop following (Y)"), [this] { toggleFollowing(); }}});
  placeButtons(buttons_, followed_->titleRow());
}

bool Stage::follow(const std::function<void(requests::RequestViewer&)>& choose) {
  guarded([&] {
    if (followed_ == nullptr) {
      followed_ = std::make_unique<FollowedRequest>(session_);
      isChartExpanded_ = false;
      arrange();
      isChartExpanded_ = !pane_.fitsHeight();
    }
    choose(followed_->viewer());
  });
  showDiagram(DiagramPane::kNone);
  arrange();
  return followed_ != nullptr && followed_->viewer().request() != nullptr;
}

void Stage::seekFollowed() {
  playback_.pause();
  session_.seekEvent(followed_->viewer().moment());
}

void Stage::toggleFollowing() {
  if (std::exchange(followed_, nullptr) != nullptr) return arrange();
  follow([&](auto& viewer) {
    const auto selected = session_.selectedEvent();
    const auto invoked = selected ? view::requestOf(session_.file(), *selected) : std::nullopt;
    viewer.open(invoked ? invoked : view::requestNear(session_.file(), session_.event(), session_.selectedNode()));
  });
}

bool Stage::followRequestAt(NodeId node, Instant time) {
  return follow([&](auto& viewer) { viewer.open(view::requestNear(session_.file(), session_.file().last_until(time), node)); });
}

bool Stage::followRequest(const RequestName& name) {
  const bool isFound = follow([&](auto& viewer) { viewer.open(name); });
  if (isFound) seekFollowed();
  return isFound;
}

void Stage::followNeighbour(int direction) {
  if (followed_ == nullptr) return toggleFollowing();
  if (follow([&](auto& viewer) { viewer.step(direction); })) seekFollowed();
}

void Stage::toggleRequestHistory() {
  if (followed_ == nullptr) toggleFollowing();
  follow([](auto& viewer) { viewer.toggle_history(); });
}

void Stage::toggleRequestExpanded() {
  if (followed_ == nullptr) toggleFollowing();
  isChartExpanded_ = !isChartExpanded_;
  showDiagram(DiagramPane::kNone);
  arrange();
}

void Stage::stepRequest(int direction) {
  if (followed_ == nullptr) toggleFollowing();
  playback_.pause();
  if (followed_ != nullptr) followed_->step(direction);
}

}  // namespace orrery::gui
