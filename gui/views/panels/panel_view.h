// The widget of every panel that is described as data (picture::PanelSource).
#pragma once

#include <memory>

#include "views/common/time_view.h"
#include "views/panels/lane_painter.h"

class QMenu;
class QToolButton;

namespace orrery::gui {

class ElidedLabel;

class PanelView final : public TimeView {
  Q_OBJECT
 public:
  // May throw SqliteError.
  PanelView(RunSession& session, const picture::PanelKind& kind, QWidget* parent);

  QString textEquivalent() const override;
  // The admin commands of the row or shape at a point of the viewport, or without one, of every row; then the panel's
  // actions and those of the time axis.
  void fillMenu(QMenu& menu, std::optional<QPoint> at);

 protected:
  int contentHeight() const override { return static_cast<int>(details_.bottom()); }
  double axisBottom() const override { return details_.lanes().empty() ? 1e9 : lanes_.bottom(); }
  void paintContent(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) override;
  void paintMoment(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) override;
  void paintOnTop(QPainter& painter, const view::TimelineAxis& axis, const QRect& visible) override;
  void paintGutter(QPainter& painter, const QRect& visible) override;
  void paintGutterMoment(QPainter& painter, const QRect& visible) override;
  Hit hitAt(const QPointF& at) override;
  void clicked(const Hit& hit) override;

  void paintEvent(QPaintEvent* event) override;
  void showEvent(QShowEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void wheelEvent(QWheelEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;

 private:
  // A hidden panel asks its source for nothing until it is shown or read out.
  void lanesChanged();
  void momentChanged();
  void refresh();
  void followSelection();

  // The details stand on a ground of their own, since they are not on the time axis.
  void paintDetailsGround(QPainter& painter, const QRect& visible) const;
  void showHeader(const std::vector<picture::Headline>& headlines);
  void showButtons();
  void placeHeader();
  std::vector<picture::PanelAction> currentActions();
  void addToMenu(QMenu& menu, const picture::PanelAction& action);
  void perform(const picture::PanelAction& action);
  void pressKey(char key);
  void pressButton(QToolButton& button);
  picture::Subject subjectAt(QPointF at) const;

  std::unique_ptr<picture::PanelSource> source_;
  LanePainter lanes_, details_;
  std::vector<RecordId> marked_;
  std::vector<std::string> captions_;
  bool areLanesStale_ = true, isMomentStale_ = true, isRefreshing_ = false;
  Instant lanesSeen_;                         // the Viewport::seen of lanes_
  QTimer uncovering_;                         // limits how often the lanes follow the cover
  std::optional<view::TimeSpan> spanBefore_;  // the axis is zoomed to the selection
  QWidget* header_;
  ElidedLabel* headlines_[2];
  std::vector<QToolButton*> buttons_;  // the first is in the ruler's corner, the others are in the header
};

}  // namespace orrery::gui
