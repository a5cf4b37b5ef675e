// Builds a system on the stage: turns what is done with the palette, the scene, the timeline and the keyboard's menus
// into edits of the document.
#pragma once

#include <QPointer>

#include "builder/pattern_blocks.h"
#include "views/build/link_layer.h"
#include "views/build/load_slider.h"

class QMenu;

namespace orrery::gui {

class BlockPalette;
class RunRoom;
class SettingsCard;
class SketchPage;
class TimelineLayer;

class StageBuilder final : public QObject {
  Q_OBJECT
 public:
  // Its actions are the window's. `centre` contains the pages.
  StageBuilder(QWidget& window, QWidget& centre, EditorDesk& desk);

  // The window places it.
  BlockPalette& palette() { return *palette_; }
  const QList<QAction*>& actions() const { return actions_; }
  // Each gets its layers, which end with it.
  void workOn(RunRoom& room);
  void workOn(SketchPage& sketch);
  // Null unless one is open.
  SettingsCard* card();

 signals:
  // Empty: the user chooses the setting.
  void variationWanted(const QString& path);
  void failed(const QString& why);

 private:
  void makeActions();
  LinkLayer* makeLayer(QWidget& canvas, LinkLayer::Scene scene);
  // Of the page in front; null if the run is not that.
  RunRoom* room() const;
  LinkLayer* layer() const;
  void refresh();
  void take(const EditedText& edited, const QString& name = {});
  void refuse(const QString& why);

  void drop(const Block& block, std::optional<QPoint> onScreen);
  void dropPattern(const Block& pattern, const ScenarioPart& under, std::optional<QPoint> onScreen);
  void addPattern(const Block& pattern, const PatternChoice& choice, std::optional<QPointF> wish);
  // The edit with the present places of all cards. The first new group gets the free place nearest to `wish`.
  EditedText withCardsKept(const EditedText& edited, std::optional<QPointF> wish = {});
  // The place to the right of the group; nothing if it has no card.
  std::optional<QPointF> placeAfter(const std::string& group) const;
  void moveCard(const std::string& group, CardPlaces places);
  void addFault(const Block& block, NodeId node);
  void addExpectation();
  void link(const std::string& from, const std::string& to, QPoint onScreen);
  void addLink(const GroupLink& link);
  void remove(const ScenarioPart& part);
  void duplicate(const ScenarioPart& part);
  // The part whose card is open, or else the group of the selected node, or else the scenario.
  ScenarioPart selection();
  // Opens its card without putting the keyboard into a field, so that Delete means the part.
  void select(const ScenarioPart& part, NodeId node = kNoNode);
  void keepAsVariant();
  ScenarioPart partOf(const std::string& group, const std::string& other);
  void openCard(const ScenarioPart& part, NodeId node = kNoNode);

  QMenu* makeMenu();
  void popUp(QMenu* menu, const QString& ifEmpty = {});
  void fillKinds(QMenu& menu);
  void fillPatterns(QMenu& menu);
  void fillLinks(QMenu& menu, const std::string& group);
  void fillParts(QMenu& menu, bool removes);
  void fillFigures(QMenu& menu);

  QWidget &window_, &centre_;
  EditorDesk& desk_;
  BlockPalette* palette_ = nullptr;
  QList<QAction*> actions_;
  QAction *delete_ = nullptr, *allSettings_ = nullptr;
  QPointer<RunRoom> room_;
  QPointer<LinkLayer> ofRoom_, ofSketch_;
  QPointer<TimelineLayer> timeline_;
  QPointer<SettingsCard> card_;
  std::map<std::pair<int, QString>, LoadSlider::Memory> loads_;  // by document and variant
  std::string noted_;                                            // the text that the palette's note is about
};

}  // namespace orrery::gui
