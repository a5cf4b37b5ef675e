// Texts of the simulator, which are UTF-8, as Qt holds them.
#pragma once

#include <string_view>

#include <QString>

#include "base/core/value_text.h"
#include "view/timeline_axis.h"

namespace orrery::gui {

inline QString qt(std::string_view text) { return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size())); }

inline QString timeText(Instant time, Duration perPixel = Duration::milliseconds(1)) {
  return qt(view::instantText(time, perPixel));
}

inline QString capitalised(const QString& text) { return text.left(1).toUpper() + text.mid(1); }

inline QString firstSentence(const QString& text) {
  return text.section(". ", 0, 0, QString::SectionIncludeTrailingSep).trimmed();
}

// "150ms..300ms" reads "150 ms to 300 ms".
inline QString valueInWords(std::string_view value) { return qt(in_prose(value)).replace("..", " to "); }

// For a button, a menu or the label of a field, where Qt takes & for the mark of a shortcut.
inline QString withoutMnemonic(QString text) { return text.replace(u'&', QLatin1String("&&")); }

// A line of the story as one sentence. That of a fault says by itself what it is.
inline QString sentenceOf(std::string_view who, std::string_view text) {
  return who.empty() || who == "fault" ? qt(text) : qt(who) + u' ' + qt(text);
}

}  // namespace orrery::gui
