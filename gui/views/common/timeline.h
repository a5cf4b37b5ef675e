// The scenario's claim over the time of the run, with its chapters and faults. It seeks and zooms.
#pragma once

#include <optional>

#include <QWidget>

#include "presenters/claims.h"
#include "view/timeline_axis.h"
#include "views/common/shape_painter.h"
#include "views/common/text_equivalent.h"

namespace orrery::gui {

class RunSession;

class Timeline final : public QWidget, public TextEquivalent {
  Q_OBJECT
 public:
  static constexpr int kInset = 8;

  // All must outlive this.
  Timeline(RunSession& session, const view::Marks& marks, const Claims& claims, QWidget* parent = nullptr);

  // Marks the moment at which this run and another part.
  void setParting(std::optional<Instant> parting);

  // What was marked by dragging with Shift; a click without it takes the mark away.
  std::optional<view::TimeSpan> passage() const;

  // It begins at x = kInset, which leaves room for the playhead.
  view::TimelineAxis axis() const;
  QString textEquivalent() const override;

  // For editing: the lines go on faintly beyond the playhead, and the claim's bound is left to the editor.
  void setEditing(bool editing);
  picture::Diagram draw(scene::PlotScale* plot = nullptr) const;
  ShapeMapping mapping() const;
  Instant timeAt(double x) const;
  // Moves the playhead as a click at this point does.
  void seekAt(QPointF position);

 signals:
  void scrubbed();  // by hand, with the mouse or the keys

 protected:
  void paintEvent(QPaintEvent*) override;
  void mousePressEvent(QMouseEvent*) override;
  void mouseMoveEvent(QMouseEvent*) override;
  void wheelEvent(QWheelEvent*) override;
  void keyPressEvent(QKeyEvent*) override;
  bool event(QEvent*) override;

 private:
  void zoom(double factor, Instant fixed);
  QString tipAt(QPointF position) const;
  void scrub(double x);

  RunSession& session_;
  const view::Marks& marks_;
  const Claims& claims_;
  bool isEditing_ = false;
  std::optional<Instant> parting_;
  std::optional<std::pair<Instant, Instant>> dragged_;  // from where, and to where
};

}  // namespace orrery::gui
