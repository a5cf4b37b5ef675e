// Opening traces in the window, with a real import.
#include <sys/stat.h>

#include <QFile>
#include <QMimeData>
#include <QTemporaryDir>

#include <catch2/catch.hpp>

#include "gui/analysed_window.h"
#include "models/save_file.h"
#include "views/editor/editor_desk.h"
#include "views/editor/scenario_editor.h"
#include "views/window/import_dialog.h"

namespace orrery::gui {

namespace {

struct ImportWindow : GalleryWindow {
  // Forty requests of 5 ms, in Zipkin's format.
  QString writeTraces(const QString& service, const QString& operation) {
    QStringList spans;
    for (qint64 i = 0; i < 40; ++i)
      spans << QStringLiteral(R"({"traceId":"%1","id":"%1","kind":"SERVER","name":"%2","timestamp":%3,)"
                              R"("duration":5000,"localEndpoint":{"serviceName":"%4"}})")
                   .arg(QString::number(++lastId), operation, QString::number(1'700'000'000'000'000 + i * 100'000),
                        service);
    QString path = folder.filePath(service + ".json");
    REQUIRE(saveFile(path, ('[' + spans.join(',') + ']').toUtf8()).isEmpty());
    return path;
  }

  void drop(const QStringList& paths) {
    QList<QUrl> urls;
    for (const QString& path : paths) urls << QUrl::fromLocalFile(path);
    QMimeData data;
    data.setUrls(urls);
    QDragEnterEvent entered({9, 9}, Qt::CopyAction, &data, Qt::LeftButton, {});
    QDropEvent dropped({9, 9}, Qt::CopyAction, &data, Qt::LeftButton, {});
    QApplication::sendEvent(&window, &entered);
    QApplication::sendEvent(&window, &dropped);
  }

  QString report() {
    REQUIRE(dialog.isVisible());
    REQUIRE(QTest::qWaitFor([this] { return !dialog.isBusy(); }, test::kPatienceMs));
    settleLayouts();
    return QString::fromStdString(labelsOf(dialog));
  }

  // False if the dialog has no such button, or if it is disabled.
  bool click(const QString& label) {
    for (QAbstractButton* button : dialog.findChildren<QAbstractButton*>()) {
      if (button->text() != label || !button->isEnabled()) continue;
      button->click();
      test::letPass(1);
      return true;
    }
    return false;
  }

  QTemporaryDir folder;
  ImportDialog& dialog = window.importDialog();
  qint64 lastId = 1'000'000'000'000'000;
};

}  // namespace

TEST_CASE_METHOD(ImportWindow, "dropped traces give a report, and an unsaved draft that cannot replace them",
                 "[slow]") {
  const QString traces = writeTraces("shop", "<b>buy");
  const qint64 size = QFile(traces).size();
  drop({traces, writeTraces("mail", "send")});
  CHECK(report().contains("2 of 2 operations"));
  CHECK(report().contains("shop: <b>buy"));
  REQUIRE(click("Open the draft"));
  REQUIRE(test::comes(opened));
  CHECK(window.room()->scenarioText().contains("# assumed"));
  CHECK(window.desk().editor()->isModified());
  CHECK(QDir(folder.path()).entryList(QDir::Files).size() == 2);

  QString chosen = traces;
  window.desk().questions().fileName = [&](const QString& suggested) {
    CHECK(suggested.endsWith(".yaml"));
    return chosen;
  };
  CHECK_FALSE(window.desk().save());
  CHECK(QFile(traces).size() == size);
  chosen = folder.filePath("shop.yaml");
  CHECK(window.desk().save());

  window.open(folder.path());
  CHECK(report().contains("not a trace file: shop.yaml"));
}

TEST_CASE_METHOD(ImportWindow, "an import of traces can be cancelled, and explains a bad file") {
  // Nobody writes to the pipe, so this import cannot end by itself.
  const QString pipe = folder.filePath("pipe");
  REQUIRE(::mkfifo(qPrintable(pipe), 0600) == 0);
  dialog.start({pipe});
  CHECK(dialog.isBusy());
  REQUIRE(click("Cancel"));
  CHECK_FALSE(dialog.isBusy());
  CHECK_FALSE(dialog.isVisible());

  const QString bad = folder.filePath("bad.json");
  REQUIRE(saveFile(bad, R"({"resourceSpans": [oops]})").isEmpty());
  window.open(bad);
  CHECK(report().contains("bad.json:1:"));
  CHECK_FALSE(click("Open the draft"));
  CHECK(opened.isEmpty());
}

}  // namespace orrery::gui
