// The stage: the system at the moment shown. Paints the scene and forwards what is done with mouse and keys.
#pragma once

#include <QWidget>

#include "views/common/text_equivalent.h"
#include "views/stage/diagram_pane.h"
#include "views/stage/followed_request.h"
#include "views/stage/scene_pane.h"
#include "views/stage/stage_buttons.h"

namespace orrery::gui {

class Playback;

class Stage final : public QWidget, public TextEquivalent {
  Q_OBJECT
 public:
  // All must outlive this. May throw SqliteError.
  Stage(RunSession& session, const view::Marks& marks, Playback& playback, const Show& show, QWidget* parent = nullptr);
  ~Stage() override;

  scene::Scene& scene() { return pane_.scene(); }
  // Of the moment shown, and valid until that moves. Empty if the file is damaged.
  const scene::Content& content();
  // What is painted: the scene, or the diagram that replaces it.
  std::span<const picture::Shape> shapes();
  ShapeMapping mapping();
  // The mouse acts on the scene: no diagram or chart replaces it, and no partition is being drawn.
  bool showsScene() const { return !diagrams_.isShown() && !isCutting_ && !(followed_ && isChartExpanded_); }
  // Of the node's card or dot in the scene, in pixels. Nothing if it is hidden.
  std::optional<QRectF> placeOf(NodeId node);
  const view::Marks& marks() const { return marks_; }
  Playback& playback() { return playback_; }
  QString textEquivalent() const override;
  QSize sizeHint() const override { return {900, 560}; }

  DiagramPane& diagrams() { return diagrams_; }
  // Replaces the scene by the diagram with this id; DiagramPane::kNone returns. False if the run has no such diagram.
  bool showDiagram(const std::string& id);
  // The groups that the user has unfolded (true) or folded.
  const std::map<std::string, bool>& openGroups() const { return pane_.openGroups(); }
  void setOpenGroups(std::map<std::string, bool> groups);
  // Pass it on to the stage of the next run, so that the cards stay where they are. See scene::Scene::keep.
  std::shared_ptr<scene::Layout> cardLayout() { return scene().kept(); }
  void setCardLayout(std::shared_ptr<scene::Layout> layout);
  // Where all visible groups stand, and the place of a point on the stage.
  CardPlaces places();
  CardPlaces::mapped_type placeAt(QPointF position);
  // Two stages side by side show the same diagram, and have the same layout.
  void compareWith(Stage& other);

  // Null while none is followed.
  const FollowedRequest* followed() const { return followed_.get(); }
  // Follows the request of the selected event, else one of the selected node, else the latest; or stops following.
  void toggleFollowing();
  // False if no request passes the node near that time.
  bool followRequestAt(NodeId node, Instant time);
  // Also seeks to its end. False if the run has no such request.
  bool followRequest(const RequestName& name);
  // To the next or previous message of the followed request.
  void stepRequest(int direction);
  void followNeighbour(int direction);
  void toggleRequestHistory();
  void toggleRequestExpanded();

  double zoom() const { return pane_.zoom(); }
  void fit();
  void zoomIn();
  void zoomOut();
  void setHiddenShown(bool shown);
  // The next or previous node, in their order.
  void selectNeighbour(int step);
  // Asks for the card of what is selected. False if nothing is.
  bool actOnSelection();
  // The error is one line; the file's ending says the format: .png or .svg.
  QString exportPicture(const QString& path);
  // While it is on, the mouse draws a line instead of panning.
  void setCutting(bool on);
  // The line that was drawn last, and its two sides, are shown until this is called or another is drawn.
  void forgetLine();

 signals:
  // For a node or a link, which lies at `beside` on the stage.
  void cardWanted(const orrery::picture::Subject& subject, QRectF beside, bool takesFocus);
  // The line is in the stage's pixels; `where` is on the screen.
  void lineDrawn(const orrery::view::Divider& line, QPoint where);
  // Another diagram is shown, or a group was folded or unfolded.
  void diagramChanged();
  // The user has dragged this group's card. The places are those of all visible groups.
  void cardMoved(const std::string& group, const orrery::CardPlaces& places);

 protected:
  void paintEvent(QPaintEvent*) override;
  void resizeEvent(QResizeEvent*) override;
  void mousePressEvent(QMouseEvent*) override;
  void mouseMoveEvent(QMouseEvent*) override;
  void mouseReleaseEvent(QMouseEvent*) override;
  void mouseDoubleClickEvent(QMouseEvent*) override;
  void wheelEvent(QWheelEvent*) override;
  void keyPressEvent(QKeyEvent*) override;
  void contextMenuEvent(QContextMenuEvent*) override;
  bool event(QEvent*) override;

 private:
  void guarded(const std::function<void()>& body);
  scene::Overlay overlay() const;
  // Shares the widget between the picture and the chart of a followed request.
  void arrange();
  void makeButtons();
  void paintAll(QPainter& painter);
  void paintCut(QPainter& painter, const view::Divider& line);
  void makeRequestButtons();
  // Starts to follow if necessary. False if `choose` leaves no request.
  bool follow(const std::function<void(requests::RequestViewer&)>& choose);
  void seekFollowed();
  bool isOnChart(QPointF position) const { return followed_ != nullptr && followed_->area().contains(position); }
  const StageButton* buttonAt(QPointF position) const;
  // With `mustAct`, it looks beneath shapes that have only a tooltip.
  std::optional<picture::Shape> shapeUnder(QPointF position, bool mustAct);
  void click(QPointF position);
  void dropCard();
  void select(const picture::Shape& shape);
  bool moveInDiagram(int step);
  bool setGroupOpen(const std::string& group, bool isOpen);
  void actOn(const picture::Subject& subject, QPointF position, bool takesFocus);
  void zoomAt(double factor, QPointF cursor);
  QString tipAt(QPointF position);

  RunSession& session_;
  const view::Marks& marks_;
  Playback& playback_;
  ScenePane pane_;
  DiagramPane diagrams_;
  std::unique_ptr<FollowedRequest> followed_;
  bool isChartExpanded_ = false;
  std::vector<StageButton> buttons_;
  std::optional<QPointF> grabbed_;
  std::string dragged_;  // the group under the pressed mouse
  QPointF draggedBy_;
  bool hasMoved_ = false;
  bool isCutting_ = false;
  std::optional<view::Divider> line_;  // in pixels
  bool isDamageTold_ = false;
};

}  // namespace orrery::gui
