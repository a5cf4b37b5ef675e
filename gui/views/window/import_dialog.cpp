#include "views/window/import_dialog.h"

#include <QBoxLayout>
#include <QDropEvent>
#include <QFileDialog>
#include <QMimeData>

#include "base/text/json.h"
#include "models/qt_text.h"
#include "views/common/look.h"
#include "views/common/popup_frame.h"
#include "views/parts/screen_view.h"

namespace orrery::gui {

namespace {

constexpr QSize kImportReportSize(1000, 680), kImportStartSize(760, 320);

}  // namespace

QStringList droppedPaths(const QDropEvent& event) {
  QStringList paths;
  for (const QUrl& url : event.mimeData()->urls())
    if (url.isLocalFile()) paths << url.toLocalFile();
  return paths;
}

ImportDialog::ImportDialog(QWidget& window, const QString& program)
    : QDialog(&window), process_(program, QProcess::StandardError) {
  setWindowTitle(tr("Import traces"));
  setAcceptDrops(true);
  process_.useProcessGroup();
  connect(&process_, &ChildCommand::line, this, &ImportDialog::readLine);
  connect(&process_, &ChildCommand::finished, this, &ImportDialog::finish);
}

void ImportDialog::start(const QStringList& paths) {
  if (paths.isEmpty()) return;
  process_.cancel();
  messages_.clear();
  import_.on_start();
  paths_ = paths;
  QStringList command = QStringLiteral("import --json --progress").split(u' ');
  if (import_.keeps_names()) command << QStringLiteral("--keep-names");
  process_.start(command + paths);
  present();
}

void ImportDialog::readLine(const QByteArray& line) {
  const screens::Json progress = parse_json(line.toStdString());
  if (progress.is_object())
    import_.on_progress(progress);
  else
    messages_ += QString::fromUtf8(line);
  view_->setView(import_.view());
}

void ImportDialog::finish(ChildCommand::Result result) {
  const screens::Json report = parse_json(result.output.toStdString());
  result.errors = (messages_ + result.errors).trimmed().remove(QLatin1String("orrery import: "));
  report.is_object() ? import_.on_report(report) : import_.on_error(result.why(tr("The import")).toStdString());
  present();
}

void ImportDialog::present() {
  if (view_ == nullptr) {
    view_ = new ScreenView(windowTitle(), this);
    auto* column = new QVBoxLayout(this);
    framePopup(*this);
    column->addWidget(view_, 1);
    connect(view_, &ScreenView::acted, this, &ImportDialog::act, Qt::QueuedConnection);
  }
  view_->setView(import_.view());
  const QRect window = parentWidget()->geometry();
  const QSize size = import_.has_report() ? kImportReportSize : kImportStartSize;
  resize((size * Look::instance().widgetScale()).boundedTo(window.size()));
  move(window.center() - rect().center());
  if (!isVisible()) open();
  view_->focusNextStep();
}

void ImportDialog::act(const QString& id) {
  using Wish = screens::TraceImport::Wish;
  const auto wish = import_.act(id.toStdString());
  if (!wish) return view_->setView(import_.view());
  switch (*wish) {
    case Wish::try_example: return start({QStringLiteral("traces/hotrod")});
    case Wish::choose_files:
      return start(QFileDialog::getOpenFileNames(this, tr("Choose trace files"), {},
                                                 tr("Traces (*.json *.jsonl *.ndjson *.gz);;All files (*)")));
    case Wish::import_again: return start(paths_);
    case Wish::close: return reject();
    case Wish::open_draft: break;
  }
  accept();
  emit draftWanted({qt(import_.file_name()), {}, {}, qt(import_.scenario()), true});
}

void ImportDialog::reject() {
  process_.cancel();
  import_.on_cancel();
  QDialog::reject();
}

void ImportDialog::dragEnterEvent(QDragEnterEvent* event) {
  if (event->mimeData()->hasUrls()) event->acceptProposedAction();
}

void ImportDialog::dropEvent(QDropEvent* event) { start(droppedPaths(*event)); }

}  // namespace orrery::gui
