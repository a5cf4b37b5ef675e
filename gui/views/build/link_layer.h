// A transparent layer over a scene that is being edited. A drag from a group to another connects them, a drag of a card
// to free space moves it, and a click chooses a group or a line. It works alike on a run's stage and on a sketch.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>

#include <QWidget>

#include "views/build/scene_hits.h"

namespace orrery::gui {

class EditorDesk;

class LinkLayer final : public QWidget {
  Q_OBJECT
 public:
  using Scene = DrawnScene;
  using Hit = SceneHit;

  // It is a child of the canvas, and active while the desk is open.
  LinkLayer(QWidget& canvas, Scene scene, EditorDesk& desk);

  Hit hitAt(QPointF position) const;
  // Of each group's cards.
  std::map<std::string, QRectF> areas() const { return scene_.areas(); }
  // The places of all groups, if this one had its centre there.
  CardPlaces placesWith(const std::string& group, QPointF centre) const;
  // The same with a new group, at the free place that is nearest to the wish, or else to the left edge.
  CardPlaces placesWithNew(const std::string& group, std::optional<QPointF> wish, bool hasSeveralNodes) const;
  // Outlines what is there, as the pointer does.
  void pointAt(QPointF position);

 signals:
  void pressed();  // anywhere on the canvas, even while the desk is closed
  void clicked(const orrery::gui::LinkLayer::Hit& hit);
  void linkDrawn(const std::string& from, const std::string& to, QPoint onScreen);
  void cardMoved(const std::string& group, const orrery::CardPlaces& places);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;
  void paintEvent(QPaintEvent*) override;

 private:
  QPointF dotOf(const QRectF& area) const;
  bool onMove(QPointF position);

  Scene scene_;
  EditorDesk& desk_;
  Hit pointed_;
  std::optional<Hit> grabbed_;
  QPointF from_, to_;
  bool holdsDot_ = false;
  std::optional<std::set<std::string>> targets_;  // the valid ones, from when the pointer has moved
};

}  // namespace orrery::gui
