// The one visual language of the window: colours, type and the shapes of states. Never by colour alone.
#pragma once

#include <QColor>
#include <QFont>
#include <QObject>

#include "base/core/observed.h"

class QApplication;

namespace orrery::gui {

class Look final : public QObject {
  Q_OBJECT
 public:
  static Look& instance();
  // Sets the fonts, the palette and style/widgets.qss. Before the first widget.
  void applyTo(QApplication& application);

  bool isDark() const { return dark_; }
  void setDark(bool dark);
  // Of all type and lines: 1 at a desk, 1.6 when presenting, times what whoever sits there wishes.
  double scale() const { return widgetScale() * pictureScale_; }
  double widgetScale() const { return roomScale_ * textScale_; }
  // Enlarges what is painted, but not menus and ordinary widgets.
  void setPictureScale(double scale);
  void setRoomScale(double scale);
  double textScale() const { return textScale_; }
  void setTextScale(double scale);

  QColor ground() const;
  QColor panel() const;
  QColor ink() const;
  QColor quietInk() const;
  QColor hairline() const;
  QColor of(Standing standing) const;
  QColor of(Tone tone) const;
  QColor tint(Tone tone) const;  // a pale background
  // Of a sentence of the story. That a node is gone is what a story turns on: no quiet ink for it.
  QColor ofSentence(Tone tone) const { return tone == Tone::down || tone == Tone::paused ? ink() : of(tone); }

  // What is divided among many, such as the data of shards, has the colour of its owner, by the owner's place from 0.
  QColor ofOwner(std::int64_t place) const;

  // Inter, `pixels` at scale 1.
  QFont words(double pixels = 13) const;
  // Semibold, at the scale of widgets.
  QFont heading(double pixels = 15) const;
  // JetBrains Mono, for ids, times and code.
  QFont figures(double pixels = 13) const;

 signals:
  void changed();

 private:
  Look() = default;
  void restyle();
  void rescale(double& scale, double to);

  QApplication* application_ = nullptr;
  bool dark_ = false;
  double roomScale_ = 1, textScale_ = 1, pictureScale_ = 1;
};

}  // namespace orrery::gui
