// A card of the gallery: a title and a text, below a picture if it has one.
#pragma once

#include <QAbstractButton>

#include "view/picture.h"

namespace orrery::gui {

class GalleryCard final : public QAbstractButton {
  Q_OBJECT
 public:
  // `diagram` must outlive it.
  GalleryCard(const QString& title, const QString& about, const picture::Diagram* diagram, QWidget* parent);

  // A button in a row at the bottom. The first is emphasised.
  // Without `act`, it only says what a click on the card does, and is no target of its own.
  void addLink(const QString& label, const std::function<void()>& act = {});
  // Shown faintly while the diagram has no shapes. It must outlive the card.
  void setPlaceholder(const picture::Diagram& placeholder) { placeholder_ = &placeholder; }
  // A pattern's card has larger text, and a picture that shrinks in a low window.
  void setPattern() { isPattern_ = true; }
  int heightForWidth(int cardWidth) const override;

 protected:
  void paintEvent(QPaintEvent*) override;

 private:
  // Of the title, or else of the text.
  QStringList lines(bool isTitle, int cardWidth) const;
  QFont fontOf(bool isTitle) const;
  int pictureHeight(int cardWidth) const;

  const picture::Diagram *diagram_, *placeholder_ = diagram_;
  bool isPattern_ = false;
};

}  // namespace orrery::gui
