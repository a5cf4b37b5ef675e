#include "presenters/thumbnail.h"

#include <QDir>
#include <QSaveFile>
#include <QStandardPaths>
#include <nlohmann/json.hpp>

#include "base/input/installation.h"
#include "models/qt_text.h"
#include "scenario/document/text_file.h"
#include "scenario/library.h"
#include "scenario/loader.h"
#include "view/thumbnail.h"

namespace orrery::picture {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Point, x, y)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Colour, ink, index, opacity)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Shape, form, points, fill, stroke, stroke_width, is_dashed, size, from_turn, to_turn,
                                   symbol, text, text_colour, text_size, is_bold, align)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Diagram, width, height, shapes, summary)
}  // namespace orrery::picture

namespace orrery::gui {

Thumbnail::Thumbnail(const QString& scenario)
    : scenario_(scenario),
      cacheFile_(QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) +
                 QStringLiteral("/orrery/thumbnails/%1.json").arg(scenario)) {}

void Thumbnail::load() {
  if (!source_.empty()) return;
  source_ = program_version();
  source_ += read_text_file(library_directory() + "/" + scenario_.toStdString() + ".yaml").value_or("");
  try {
    nlohmann::json::parse(read_text_file(cacheFile_.toStdString()).value_or("")).at(source_).get_to(diagram_);
  } catch (const nlohmann::json::exception&) {
    diagram_ = {};  // the file is missing, outdated or damaged
  }
}

void Thumbnail::make(const QString& program, const std::function<void()>& onDone) {
  if (!diagram_.shapes.empty() || std::exchange(wasStarted_, true)) return;
  const auto loaded = load_scenario(scenario_.toStdString());
  if (!loaded) return;
  const QString variant = loaded->variants.empty() ? QString() : qt(loaded->variants.front().id);
  run_ = std::make_unique<ChildRun>(program, RunOrder{scenario_, loaded->seed, variant, {}});
  const auto draw = [this, path = run_->path().toStdString()] {
    return scene::thumbnail_of(path, [this] { return job_.isWanted(); });
  };
  const auto store = [this, onDone](picture::Diagram drawn) {
    diagram_ = std::move(drawn);
    run_.reset();
    QDir().mkpath(QFileInfo(cacheFile_).path());
    if (QSaveFile file(cacheFile_); file.open(QIODevice::WriteOnly)) {
      file.write(
          nlohmann::json{{source_, diagram_}}.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).c_str());
      file.commit();
    }
    onDone();
  };
  QObject::connect(run_.get(), &ChildRun::ended, [=, this] { job_.start(draw, store); });
  QObject::connect(run_.get(), &ChildRun::failed, [=, this] { job_.post([store] { store({}); }); });
  run_->start(false);
}

}  // namespace orrery::gui
