#include "views/stage/stage.h"

#include <algorithm>

#include <QBuffer>
#include <QHelpEvent>
#include <QMouseEvent>
#include <QSettings>
#include <QSvgGenerator>
#include <QToolTip>
#include <QWheelEvent>

#include "models/qt_text.h"
#include "models/save_file.h"
#include "presenters/playback.h"
#include "presenters/run_session.h"
#include "run_file/sqlite.h"
#include "views/common/command_menu.h"
#include "views/common/look.h"
#include "views/stage/stage_layers.h"

namespace orrery::gui {

namespace {

constexpr double kZoomStep = 1.25;
// How long after the last turn of the wheel the static layer is painted anew.
constexpr int kSettleMs = 120;

}  // namespace

Stage::Stage(RunSession& session, const Marks& marks, Playback& playback, const Show& show, QWidget* parent)
    : QWidget(parent),
      session_(session),
      playback_(playback),
      scene_(session, marks, show),
      diagrams_(session),
      painted_(session.event()) {
  setAttribute(Qt::WA_OpaquePaintEvent);
  setMouseTracking(true);
  setFocusPolicy(Qt::StrongFocus);
  setAccessibleName(tr("Stage"));
  setMinimumSize(240, 180);
  recallPlaces();
  if (!show.picture.empty()) diagrams_.choose(show.picture);
  settle_.setSingleShot(true);
  connect(&settle_, &QTimer::timeout, this, [this] {
    scene_.settle();
    update();
  });
  connect(&scene_.force(), &ForceJob::done, this, [this] {
    scene_.layOutAnew();
    update();
  });
  connect(&session_, &RunSession::moved, this, &Stage::follow);
  connect(&session_, &RunSession::selectionChanged, this, qOverload<>(&QWidget::update));
  connect(&session_, &RunSession::chainChanged, this, qOverload<>(&QWidget::update));
  connect(&playback_, &Playback::animated, this, qOverload<>(&QWidget::update));
  connect(&Look::instance(), &Look::changed, this, [this] {
    scene_.rescale();
    arrange();
  });
  connect(&session_, &RunSession::grew, this, [this] {
    diagrams_.invalidate();
    if (session_.isRecording()) return update();
    if (followed_ != nullptr)
      guarded([&] { setFollowed(std::make_unique<FollowedRequest>(session_, followed_->trace().invoked)); });
    arrange();
  });
}

Stage::~Stage() = default;

QString Stage::textEquivalent() const {
  QStringList parts{qt(scene_.glyphs().describe(session_.frame())), flowsText(scene_, scene_.flows())};
  // Reading a diagram only fills its cache.
  auto& self = const_cast<Stage&>(*this);
  self.guarded([&] { parts.prepend(qt(self.diagrams_.diagram().summary)); });
  if (followed_ != nullptr) parts << followed_->heading() << followed_->currentStep();
  parts.removeAll(QString());
  return parts.join(u'\n');
}

void Stage::follow() {
  const RecordId now = session_.event();
  // What is played fades. Whoever steps sees what the event shown did, as long as it is shown.
  if (!playback_.isPlaying()) {
    scene_.forgetPassing();
    painted_ = now > RecordId{} ? RecordId{static_cast<std::uint64_t>(now) - 1} : now;
  }
  guarded([&] { scene_.follow(painted_, now, playback_.animationTime()); });
  painted_ = session_.event();
  update();
}

void Stage::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  paintAll(painter, false);
}

void Stage::paintAll(QPainter& painter, bool directly) {
  const StageViewPort& port = scene_.viewPort();
  scene_.setWaits(playback_.waits());
  if (!isEnlarged())
    guarded([&] {
      directly ? scene_.paintDirectly(painter, playback_.animationTime())
               : scene_.paint(painter, devicePixelRatioF(), playback_.animationTime());
    });
  if (line_)
    paintDivider(painter, scene_, {port.toPlace(line_->p1()), port.toPlace(line_->p2())});
  else if (drawn_)
    paintDivider(painter, scene_, *drawn_);
  guarded([&] { diagrams_.paint(painter); });
  if (followed_ != nullptr) followed_->paintCaption(painter, caption_, width() - buttons_.front().area.left());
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
  paintAll(painter, true);
  return painter.end() ? saveFile(path, bytes.data()) : tr("%1 cannot be written").arg(path);
}

void Stage::fit() {
  scene_.viewPort().fit();
  scene_.restyle();
  update();
}

void Stage::zoomIn() { zoomAt(kZoomStep, QRectF({}, scene_.viewPort().size()).center()); }
void Stage::zoomOut() { zoomAt(1 / kZoomStep, QRectF({}, scene_.viewPort().size()).center()); }

void Stage::zoomAt(double factor, QPointF cursor) {
  scene_.viewPort().zoomBy(factor, cursor);
  scene_.restyle();
  update();
}

void Stage::setHiddenShown(bool shown) {
  scene_.setHiddenShown(shown);
  update();
}

void Stage::selectNeighbour(int step) {
  const std::vector<NodeId>& shown = scene_.shown();
  if (shown.empty()) return;
  diagrams_.setFocus(std::nullopt);
  const auto count = static_cast<std::ptrdiff_t>(shown.size());
  const auto known =
      session_.selectedNode() ? std::find(shown.begin(), shown.end(), *session_.selectedNode()) : shown.end();
  const std::ptrdiff_t at = known == shown.end() ? (step > 0 ? -1 : 0) : known - shown.begin();
  session_.selectNode(shown[static_cast<std::size_t>((at + step + count) % count)]);
}

void Stage::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  hasMoved_ = false;
  if (const StageButton* button = buttonAt(event->position())) {
    // Pressing it replaces the buttons.
    const std::function<void()> press = button->press;
    return press();
  }
  diagrams_.setFocus(std::nullopt);
  if (!isCutting_ && !isOnNodes(event->position())) {
    if (const picture::Shape* shape = shapeUnder(event->position())) select(*shape);
    return update();
  }
  if (isCutting_) {
    line_ = QLineF(event->position(), event->position());
    drawn_.reset();
    return;
  }
  grabbed_ = event->position();
  dragged_ = scene_.nodeAt(event->position());
}

void Stage::mouseMoveEvent(QMouseEvent* event) {
  if (line_) {
    line_->setP2(event->position());
    return update();
  }
  if (isCutting_) return;
  if (!grabbed_) {
    const QPointF at = event->position();
    const bool canBeClicked =
        buttonAt(at) != nullptr ||
        (isOnNodes(at) ? scene_.nodeAt(at) || scene_.messageAt(at) || scene_.linkAt(at) : shapeUnder(at) != nullptr);
    setCursor(canBeClicked ? Qt::PointingHandCursor : Qt::ArrowCursor);
    return;
  }
  const QPointF way = event->position() - *grabbed_;
  constexpr double kClickReach = 4;
  if (!hasMoved_ && way.manhattanLength() < kClickReach) return;
  hasMoved_ = true;
  if (dragged_) {
    scene_.placeByHand(*dragged_, scene_.viewPort().toPlace(event->position()));
  } else {
    scene_.viewPort().panBy(way);
    grabbed_ = event->position();
    settle_.start(kSettleMs);
  }
  update();
}

void Stage::mouseReleaseEvent(QMouseEvent* event) {
  if (line_ && event->button() == Qt::LeftButton) {
    const StageViewPort& port = scene_.viewPort();
    const Divider drawn{port.toPlace(line_->p1()), port.toPlace(line_->p2())};
    line_.reset();
    drawn_ = drawn;
    scene_.setDrawnLine(drawn);
    update();
    return emit lineDrawn(drawn, event->globalPosition().toPoint());
  }
  if (!grabbed_) return;
  grabbed_.reset();
  if (hasMoved_) {
    if (dragged_) rememberPlaces();
    dragged_.reset();
    return;
  }
  dragged_.reset();
  if (const auto node = scene_.nodeAt(event->position())) return session_.selectNode(node);
  if (const auto message = scene_.messageAt(event->position())) return session_.selectEvent(message);
  if (const auto link = scene_.linkAt(event->position()))
    return emit linkMenuWanted(link->first, link->second, event->globalPosition().toPoint());
  session_.selectNode(std::nullopt);
  session_.selectEvent(std::nullopt);
}

void Stage::mouseDoubleClickEvent(QMouseEvent* event) {
  if (buttonAt(event->position()) != nullptr) return mousePressEvent(event);
  if (diagrams_.area().contains(event->position())) return setEnlarged(!isEnlarged());
  if (!scene_.nodeAt(event->position())) fit();
}

void Stage::wheelEvent(QWheelEvent* event) {
  constexpr double kNotch = 120;
  if (!isOnNodes(event->position())) return;
  const double notches = event->angleDelta().y() / kNotch;
  double factor = 1;
  for (double i = 0; i < std::abs(notches); i += 0.5) factor *= notches > 0 ? 1.1 : 1 / 1.1;
  zoomAt(factor, event->position());
}

void Stage::keyPressEvent(QKeyEvent* event) {
  switch (event->key()) {
    case Qt::Key_Down:
      if (moveInDiagram(1)) return;
      [[fallthrough]];
    case Qt::Key_Right: return selectNeighbour(1);
    case Qt::Key_Up:
      if (moveInDiagram(-1)) return;
      [[fallthrough]];
    case Qt::Key_Left: return selectNeighbour(-1);
    default: QWidget::keyPressEvent(event);
  }
}

void Stage::contextMenuEvent(QContextMenuEvent* event) {
  if (event->reason() == QContextMenuEvent::Keyboard) {
    const picture::Shape* shape = nullptr;
    guarded([&] { shape = diagrams_.focused(); });
    if (shape != nullptr) return openMenuOf(*shape, mapToGlobal(diagrams_.pixelsOf(*shape).center().toPoint()));
    const auto node = session_.selectedNode();
    if (!node) return;
    return emit nodeMenuWanted(*node, mapToGlobal(scene_.pixelsOf(*node).value_or(event->pos()).toPoint()));
  }
  const QPointF at = event->pos();
  if (!isOnNodes(at)) {
    if (const picture::Shape* shape = shapeUnder(at)) openMenuOf(*shape, event->globalPos());
    return;
  }
  if (const auto node = scene_.nodeAt(at)) return emit nodeMenuWanted(*node, event->globalPos());
  if (const auto link = scene_.linkAt(at)) emit linkMenuWanted(link->first, link->second, event->globalPos());
}

void Stage::setCutting(bool on) {
  isCutting_ = on;
  if (on) setEnlarged(false);
  line_.reset();
  setCursor(on ? Qt::CrossCursor : Qt::ArrowCursor);
  update();
}

void Stage::forgetLine() {
  drawn_.reset();
  update();
}

QString Stage::tipAt(QPointF position) {
  if (const StageButton* button = buttonAt(position)) return button->tip;
  if (caption_.contains(position) && followed_ != nullptr) return followed_->currentStep();
  if (!isOnNodes(position)) {
    const picture::Shape* shape = shapeUnder(position);
    if (shape == nullptr) return {};
    const QString hint = shape->subject == picture::Subject{} ? QString() : tr("\nRight-click for commands.");
    return (qt(shape->tip) + hint).trimmed();
  }
  if (const auto node = scene_.nodeAt(position))
    return QString::fromStdString(scene_.glyphs().describe(*node, session_.frame())) +
           tr("\nClick to select. Right-click or press X to inject a fault; Y follows a request.");
  const auto message = scene_.messageAt(position);
  if (!message) {
    const auto link = scene_.linkAt(position);
    if (!link) return {};
    std::vector<Flow> flows = scene_.flows();
    std::erase_if(flows, [&](const Flow& flow) {
      return std::minmax(flow.from, flow.to) != std::minmax(link->first, link->second);
    });
    if (!flows.empty())
      return flowsText(scene_, flows) + tr("\nClick to cut the link, or to drop or delay its messages.");
    return tr("%1 and %2\nClick to cut the link, or to drop or delay its messages.")
        .arg(QString::fromStdString(std::string(session_.file().node_name(link->first))),
             QString::fromStdString(std::string(session_.file().node_name(link->second))));
  }
  for (const run_file::MessageUnderWay& one : session_.frame().messages) {
    if (one.ends != *message) continue;
    const std::string traits = MessageReader::describe(scene_.messages().of(one.ends));
    return tr("%1 from %2 to %3%7\nsent at %4, %5 %6")
        .arg(QString::fromUtf8(session_.file().name(one.name).data(),
                               static_cast<qsizetype>(session_.file().name(one.name).size())),
             QString::fromStdString(std::string(session_.file().node_name(one.from))),
             QString::fromStdString(std::string(session_.file().node_name(one.to))),
             QString::fromStdString(to_text(one.sent, Duration::microseconds(1))),
             one.is_lost ? tr("lost by") : tr("arrives at"),
             QString::fromStdString(to_text(one.arrives, Duration::microseconds(1))),
             traits.empty() ? QString() : QStringLiteral(", ") + QString::fromStdString(traits));
  }
  return {};
}

bool Stage::event(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QWidget::event(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  QString tip;
  guarded([&] { tip = tipAt(help->pos()); });
  if (tip.isEmpty())
    QToolTip::hideText();
  else
    QToolTip::showText(help->globalPos(), tip, this);
  return true;
}

QString Stage::settingsKey() const {
  return QStringLiteral("layout/") +
         QString::fromStdString(session_.file().head().scenario).replace(QLatin1Char('/'), QLatin1Char('.'));
}

void Stage::rememberPlaces() const {
  QVariantMap places;
  for (const auto& [name, place] : scene_.handPlaces()) places[QString::fromStdString(name)] = place;
  QSettings().setValue(settingsKey(), places);
}

void Stage::recallPlaces() {
  std::map<std::string, QPointF> places;
  const QVariantMap kept = QSettings().value(settingsKey()).toMap();
  for (auto place = kept.begin(); place != kept.end(); ++place) places[place.key().toStdString()] = place->toPointF();
  if (!places.empty()) scene_.setHandPlaces(std::move(places));
}

}  // namespace orrery::gui
