// Connects the editor's presenter to the views that draw it and to the stage that it works on.
#pragma once

#include <functional>
#include <memory>

#include <QPointer>
#include <QTimer>

#include "screens/editor.h"
#include "views/build/link_layer.h"

namespace orrery::gui {

class ScreenView;

class EditorDriver final : public QObject {
  Q_OBJECT
 public:
  // Gives the present document, the same object while its text stays. Null while there is none.
  using Source = std::function<std::shared_ptr<const screens::Editable>()>;

  EditorDriver(Source source, QObject* parent);

  // For reading. Changes go through perform().
  screens::Editor& editor() { return editor_; }
  // Calls `act` with the present document and stage, unless there is no document.
  void perform(const std::function<void(screens::Editor&)>& act);
  // Shows the editor the present document.
  void refresh() {
    perform([](screens::Editor&) {});
  }
  // Ends a placing or closes the form. False if there was neither.
  bool cancel();

  // The view's clicks, values and drags go to the editor.
  void listenTo(ScreenView& view);
  // The layer ends with its canvas. The editor works on the latest one that is visible.
  LinkLayer& addLayer(QWidget& canvas, DrawnScene scene, LinkLayer::Mouse mouse);
  // The layers show and take nothing unless this is set.
  void setActive(bool isActive);
  bool isActive() const { return isActive_; }

 signals:
  void changeWanted(const orrery::screens::TextChange& change);
  // The editor's views are to be drawn again. It comes from the event loop, so the views may delete any widget.
  void changed();

 private:
  LinkLayer* layer() const;
  // The control that shows a typed value which the document has refused; null if there is none.
  QWidget* refusedControl(const ScreenView& view);
  void drag(const QString& tile, QPoint onScreen, bool isReleased);

  Source source_;
  screens::Editor editor_;
  QList<QPointer<LinkLayer>> layers_;
  QTimer redraw_;
  bool isActive_ = false, isDragging_ = false;
};

}  // namespace orrery::gui
