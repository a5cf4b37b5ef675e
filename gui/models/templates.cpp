#include "models/templates.h"

#include <QObject>

#include "models/qt_text.h"
#include "patterns/registry.h"
#include "scenario/editing/template_texts.h"
#include "scenario/loader.h"
#include "view/comparison/changed_example.h"

namespace orrery::gui {

const std::vector<Template>& templates() {
  static const std::vector<Template> kAll = {{QObject::tr("a client and a service"),
                                              QStringLiteral("my-service.yaml"),
                                              {QKeySequence(Qt::CTRL | Qt::Key_N)},
                                              QString::fromUtf8(editing::kService)},
                                             {QObject::tr("a shop with a circuit breaker"),
                                              QStringLiteral("my-shop.yaml"),
                                              {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_N)},
                                              QString::fromUtf8(editing::kShop)},
                                             {QObject::tr("a Raft cluster"),
                                              QStringLiteral("my-cluster.yaml"),
                                              {QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_N)},
                                              QString::fromUtf8(editing::kCluster)}};
  return kAll;
}

Template emptyTemplate() {
  return {QObject::tr("Empty system"), QStringLiteral("my-system.yaml"), {}, QString::fromUtf8(editing::kEmptySystem)};
}

std::vector<Template> starterTemplates() {
  std::vector<Template> all{emptyTemplate()};
  for (const Pattern* pattern : patterns()) {
    if (pattern->explanation.first.empty()) continue;
    if (const auto starter = read_scenario_text(pattern->explanation.first))
      all.push_back({qt(pattern->explanation.title),
                     QStringLiteral("my-%1.yaml").arg(qt(pattern->name)),
                     {},
                     qt(view::withOriginalTakenOut(*starter))});
  }
  return all;
}

}  // namespace orrery::gui
