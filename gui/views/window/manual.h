// The manual in a window of its own, and the About box.
#pragma once

#include <QDialog>
#include <QUrl>

class QListWidget;
class QTextBrowser;

namespace orrery::gui {

class Manual final : public QDialog {
  Q_OBJECT
 public:
  // Shows the Markdown pages that are installed with the program.
  explicit Manual(QWidget* parent);

  // The link is relative to the page that is shown. The desktop opens whatever is not a page.
  void follow(const QUrl& link);

 private:
  void listPages(const QString& folder, const QString& heading);

  QListWidget* contents_;
  QTextBrowser* text_;
  QUrl page_;
};

void showManual(QWidget& window);
void showAbout(QWidget& window);

}  // namespace orrery::gui
