// What every view along the time axis has in common: the ruler, the column of names at its left, the playhead, zoom and
// pan by mouse and keys, hints and clicks. The picture itself is drawn once and kept until something in it changes.
#pragma once

#include <functional>
#include <optional>

#include <QAbstractScrollArea>
#include <QPixmap>
#include <QTimer>

#include "presenters/shared_axis.h"
#include "view/picture.h"
#include "views/common/text_equivalent.h"

namespace orrery::gui {

class TimeView : public QAbstractScrollArea, public TextEquivalent {
  Q_OBJECT
 public:
  TimeView(RunSession& session, const QString& name, QWidget* parent);

  // Where `x` of the picture lies; for tests and for views that stand beside it.
  view::TimelineAxis axis() const;
  int gutterWidth() const;
  // At scale 1, before the view is shown.
  void setGutterWidth(int pixels) { gutter_ = pixels; }
  int rulerHeight() const;
  // All that the file holds so far has been read.
  bool isReady() const { return !reading_.isActive(); }
  // For a lesson: it follows its session and scrolls, but takes no other input and offers no commands.
  void makePassive();

 protected:
  bool isPassive() const { return isPassive_; }

  // What is under the mouse.
  struct Hit {
    std::optional<RecordId> event;
    std::optional<NodeId> node;
    QString text;
  };

  virtual int contentHeight() const = 0;
  // Origin: the left end of the axis, and the top of the rows as they are scrolled. Only `visible` needs painting.
  virtual void paintContent(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) = 0;
  // Origin: the left edge of the names.
  virtual void paintGutter(QPainter& painter, const QRect& visible) = 0;
  // How far down the rows stand on the time axis; what is below has neither its lines nor the playhead.
  virtual double axisBottom() const { return 1e9; }
  // What changes with the moment shown, over the kept picture; same origin as paintContent.
  virtual void paintMoment(QPainter&, const view::TimelineAxis&, const QRect&) {}
  // Texts that neither the cover nor the playhead may hide; same origin as paintContent.
  virtual void paintOnTop(QPainter&, const view::TimelineAxis&, const QRect&) {}
  // As paintMoment, among the names; same origin as paintGutter.
  virtual void paintGutterMoment(QPainter&, const QRect&) {}
  // In the coordinates of paintContent; x < 0 is among the names.
  virtual Hit hitAt(const QPointF& at) = 0;
  // By default selects what was hit, and goes there on a double click.
  virtual void clicked(const Hit& hit);

  // Reads on when the file has come further, before the picture is drawn anew.
  void readOnGrowth(std::function<void()> read);
  // The same for what takes long to read: `readOn` reads at most so many events and says whether there are more. The
  // window stays awake between the pieces, and the picture grows with them.
  void readInPieces(std::function<bool(std::size_t events)> readOn);
  // What a picture::PanelSource has to show.
  picture::Viewport sourceViewport() const;
  // The left end of a plate of this width beside the playhead: on its right, unless the axis or what was seen ends
  // there and the left has room. It stays within the axis.
  double besidePlayhead(const view::TimelineAxis& axis, double width) const;
  QPointF toContent(const QPointF& viewportPoint) const;
  // What a damaged file says stands in the view's place: painting must not end the window.
  void guarded(const std::function<void()>& body);
  // The picture has to be drawn anew.
  void invalidate();
  void updateScrollRange();
  RunSession& session() const { return session_; }
  SharedAxis& sharedAxis() const { return axis_; }
  double scale() const;
  // Puts an action on the view, its key and its tool tip; the key works while the view has the focus.
  QAction* addCommand(const QString& text, const QKeySequence& key, const std::function<void()>& run);

  bool viewportEvent(QEvent* event) override;
  void paintEvent(QPaintEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void wheelEvent(QWheelEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void mouseDoubleClickEvent(QMouseEvent* event) override;
  void scrollContentsBy(int dx, int dy) override;

 private:
  void addCommands();
  // Of the selected node, or of any where none is selected.
  void selectNeighbour(bool forward);
  // Where the ruler shows the present time; null if that is out of view.
  QRectF timePlate(const view::TimelineAxis& axis) const;
  void paintRuler(QPainter& painter, const view::TimelineAxis& axis);
  void paintCover(QPainter& painter, const view::TimelineAxis& axis);
  void paintPlayhead(QPainter& painter, const view::TimelineAxis& axis);
  void drawKept();
  void paintFaults(QPainter& painter, const view::TimelineAxis& axis, const QRectF& area) const;
  Hit safeHitAt(const QPointF& at);
  bool showHint(const QPoint& at, const QPoint& global);

  RunSession& session_;
  SharedAxis& axis_;
  int gutter_ = 112;
  QPixmap kept_;
  bool isKept_ = false;
  QString failure_;  // of reading the file
  QTimer reading_;   // runs while there is more to read
  QPointF pressedAt_;
  view::TimeSpan pressedSpan_;
  bool isPassive_ = false;
  bool isPressed_ = false, isPanning_ = false, isScrubbing_ = false;
};

}  // namespace orrery::gui
