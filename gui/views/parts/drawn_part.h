// The widgets that draw the parts of a presenter's view. They have no text and no rule of their own.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include <QWidget>

#include "screens/part.h"
#include "view/picture.h"

namespace orrery::gui {

// Each gets the id of a part.
struct PartActions {
  std::function<void(const QString& id)> click;
  std::function<void(const QString& id, const std::string& value, bool insists)> enter;
  // The position is on the screen.
  std::function<void(const QString& id, QPoint position, bool isReleased)> drag;
};

// Its widget has the part's id as its object name, and is deleted with it.
class DrawnPart {
 public:
  DrawnPart(const DrawnPart&) = delete;
  DrawnPart& operator=(const DrawnPart&) = delete;
  virtual ~DrawnPart();

  static std::unique_ptr<DrawnPart> make(const screens::Part& part, QWidget& parent, const PartActions& act);

  QWidget& widget() const { return *widget_; }
  bool canShow(const screens::Part& part) const { return part.type == type_ && part.id == id_; }
  virtual void update(const screens::Part& part) = 0;

 protected:
  DrawnPart(const screens::Part& part, QWidget* widget);

 private:
  QWidget* widget_;
  screens::Part::Type type_;
  std::string id_;
};

// The parts in one layout. A part keeps its widget, and so the focus and its state, while its type and id stay.
class DrawnParts {
 public:
  DrawnParts(QLayout& layout, PartActions act) : layout_(layout), act_(std::move(act)) {}

  void update(const screens::Parts& parts);

 private:
  QLayout& layout_;
  PartActions act_;
  std::vector<std::unique_ptr<DrawnPart>> drawn_;
};

picture::Ink inkOf(screens::Shade shade);
// Gives a clickable widget the part's tool tip or the reason why it is disabled.
void describePart(QWidget& widget, const screens::Part& part);

}  // namespace orrery::gui
