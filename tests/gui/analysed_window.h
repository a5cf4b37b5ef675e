// A window whose Analyse panel is used by its buttons.
#pragma once

#include <QAbstractButton>
#include <QLabel>
#include <QTemporaryDir>
#include <catch2/catch.hpp>

#include "gui/gallery_window.h"
#include "presenters/branches.h"
#include "presenters/draft_backup.h"
#include "views/common/top_bar.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/parts/part_buttons.h"
#include "views/parts/screen_view.h"
#include "views/window/analysis_desk.h"

namespace orrery::gui {

// Each level of nested layouts needs a turn of the event loop.
inline void settleLayouts() {
  for (int turn = 0; turn < 12; ++turn) test::letPass(1);
}

// The texts of the visible labels, one on each line.
inline std::string labelsOf(const QWidget& parent) {
  QString all;
  for (const QLabel* label : parent.findChildren<QLabel*>())
    if (label->isVisibleTo(&parent)) all += label->text().simplified() + '\n';
  return all.toStdString();
}

struct AnalysedWindow : GalleryWindow {
  AnalysedWindow() { window.resize(1366, 768); }
  ~AnalysedWindow() { QSettings().clear(); }

  void openText(const QString& text) {
    reruns([&] { window.openDraft({folder.filePath("new.yaml"), {}, text, text, true}); });
  }
  void reruns(const std::function<void()>& act) {
    opened.clear();
    act();
    REQUIRE(test::comes(opened));
    REQUIRE(settles());
  }
  void goBack() {
    reruns([this] { emit window.room()->topBar().backWanted(); });
  }

  ScreenView& panel() { return window.analysis().panel(); }
  // From the top. A search can change the order of its cards.
  template <class Widget>
  QList<Widget*> inPanel() {
    QList<Widget*> all = panel().findChildren<Widget*>();
    std::ranges::stable_sort(all, {}, [this](const Widget* one) { return one->mapTo(&panel(), QPoint()).y(); });
    return all;
  }
  QList<CardFrame*> cards() { return inPanel<CardFrame>(); }
  bool isSearching() { return window.analysis().session().isBusy(); }
  void waitForPanel() {
    const auto isAtRest = [this] { return !isSearching() && std::ranges::all_of(cards(), &CardFrame::isSettled); };
    test::letPass(1);
    REQUIRE(QTest::qWaitFor(isAtRest, test::kPatienceMs));
    settleLayouts();
  }
  void analyse(const QString& tab) {
    REQUIRE(window.room()->bringToFront(tab));
    waitForPanel();
  }
  // The first one with this label or id.
  QAbstractButton& button(const QString& name) {
    for (QAbstractButton* one : inPanel<QAbstractButton>())
      if (one->text() == name || one->objectName() == name) return *one;
    FAIL("the panel has no button " << name.toStdString() << ":\n" << labelsOf(panel()));
    std::abort();
  }
  void click(const QString& name) {
    waitForPanel();
    REQUIRE(button(name).isEnabled());
    button(name).click();
  }

  std::string text() { return window.desk().editor()->draft().text().toStdString(); }
  std::string fingerprint() { return window.room()->session().file().fingerprint(); }
  std::string runName() { return window.room()->branches().runs().name_of(window.room()->branch()); }

  QTemporaryDir folder;
};

}  // namespace orrery::gui
