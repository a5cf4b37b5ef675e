// A transparent layer over the timeline. A fault's bar can be moved and stretched. While the system is edited, a line
// that is dragged on the chart becomes an expectation, and the expectations on the claim are drawn with their verdicts.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <QWidget>

#include "models/timeline_edits.h"

namespace orrery::gui {

class EditorDesk;
class RunRoom;

class TimelineLayer final : public QWidget {
  Q_OBJECT
 public:
  // A fault's bar or an expectation's line.
  struct Item {
    builder::ScenarioPart part;
    view::TimeSpan span;
    QRectF area;  // in the timeline's pixels
    QString label = {};
    bool holds = false;
    double offset = 0;  // of a running total: its value where the window begins
  };

  // It is a child of the room's timeline.
  TimelineLayer(RunRoom& room, EditorDesk& desk);

  std::vector<Item> items() const;
  // With a bound that suits the chart, over the whole run. It fails while there is no chart.
  EditedText withUsualExpectation() const;

 signals:
  void edited(const orrery::EditedText& text, const QString& name);
  void cardWanted(const orrery::builder::ScenarioPart& part);
  void removalWanted(const orrery::builder::ScenarioPart& part);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;
  void paintEvent(QPaintEvent*) override;

 private:
  enum class Grip : std::uint8_t { whole, start, end, cross };
  struct Drag {
    std::optional<Item> item = {};  // nothing: a new expectation
    Grip grip = Grip::whole;
    QPointF from = {}, to = {};
    bool hasMoved = false;
  };

  void addExpectations(std::vector<Item>& items, const Scenario& scenario, const scene::PlotScale& plot) const;
  std::optional<Drag> dragAt(QPointF position) const;
  view::TimeSpan spanOf(const Drag& drag) const;
  ClaimBound boundOf(const Drag& drag) const;
  void finish(const Drag& drag);
  scene::PlotScale plot() const;
  double xOf(Instant time) const;
  // As near as it can be without covering `taken`. Returns its area.
  QRect paintLabel(QPainter& painter, const QString& text, QPointF above, const QColor& colour,
                   const QRegion& taken = {}) const;

  RunRoom& room_;
  EditorDesk& desk_;
  std::vector<ExpectationFinding> findings_;
  std::optional<Drag> drag_, pointed_;
};

}  // namespace orrery::gui
