#include "views/window/task_text.h"

#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>
#include <QTextDocumentFragment>
#include <QTextTable>

#include "exercise/catalog.h"
#include "models/qt_text.h"
#include "scenario/document/text_file.h"
#include "views/common/look.h"
#include "views/common/pill.h"
#include "views/common/shape_painter.h"

namespace orrery::gui {
namespace {

QString taskMarkdown(const QString& exercise) {
  const std::filesystem::path file = exercise::exercise_file(exercise.toStdString()).replace_filename("task.md");
  return qt(read_text_file(file.string()).value_or(""));
}

void styleCode(const QTextBlock& block, bool isListing) {
  QTextCharFormat code;
  code.setFontFamilies({Look::instance().figures().family()});
  code.setProperty(QTextFormat::FontPixelSize, scaledPixels(13.5));
  for (const QTextLayout::FormatRange& range : block.textFormats()) {
    if (!isListing && !range.format.fontFixedPitch()) continue;
    QTextCursor cursor(block);
    cursor.setPosition(block.position() + range.start);
    cursor.setPosition(cursor.position() + range.length, QTextCursor::KeepAnchor);
    cursor.mergeCharFormat(code);
  }
}

void styleTable(QTextTable& table) {
  QTextTableFormat format = table.format();
  format.setBorder(0);
  format.setCellSpacing(0);
  format.setCellPadding(scaledPixels(7));
  format.setTopMargin(scaledPixels(10));
  format.setWidth(QTextLength(QTextLength::PercentageLength, 100));
  table.setFormat(format);
  for (int row = 0; row < table.rows(); row += 2)
    for (int column = 0; column < table.columns(); ++column) {
      QTextCharFormat cell = table.cellAt(row, column).format();
      cell.setBackground(row == 0 ? Look::instance().hairline() : Look::instance().ground());
      table.cellAt(row, column).setFormat(cell);
    }
}

// A paragraph cannot have padding, so each listing moves into a table.
void frameListing(const QTextBlock& first, const QTextBlock& last) {
  QTextCursor cursor(first);
  cursor.setPosition(last.position() + last.length() - 1, QTextCursor::KeepAnchor);
  const QTextDocumentFragment listing = cursor.selection();
  cursor.removeSelectedText();
  // An empty paragraph remains on either side of the table.
  QTextBlockFormat spacer;
  spacer.setLineHeight(scaledPixels(4), QTextBlockFormat::FixedHeight);
  cursor.setBlockFormat(spacer);
  QTextTable& table = *cursor.insertTable(1, 1);
  styleTable(table);
  table.cellAt(0, 0).firstCursorPosition().insertFragment(listing);
}

}  // namespace

QString taskHtml(const QString& exercise) {
  QTextDocument document;
  document.setDefaultFont(shapeFont(scaledPixels(15), false));
  document.setMarkdown(taskMarkdown(exercise));
  for (QTextFrame* frame : document.rootFrame()->childFrames())
    if (auto* table = qobject_cast<QTextTable*>(frame)) styleTable(*table);
  const auto isListing = [](const QTextBlock& block) {
    return block.isValid() && block.blockFormat().hasProperty(QTextFormat::BlockCodeLanguage);
  };
  std::vector<std::pair<QTextBlock, QTextBlock>> listings;
  for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
    styleCode(block, isListing(block));
    if (isListing(block) && !isListing(block.previous())) listings.emplace_back(block, block);
    if (isListing(block)) listings.back().second = block;
    QTextBlockFormat format = block.blockFormat();
    const bool isInBox = isListing(block) || QTextCursor(block).currentTable() != nullptr;
    format.setTopMargin(scaledPixels(isInBox ? 0 : format.headingLevel() > 1 ? 24 : 8));
    format.setBottomMargin(0);
    QTextCursor(block).setBlockFormat(format);
  }
  for (auto listing = listings.rbegin(); listing != listings.rend(); ++listing)
    frameListing(listing->first, listing->second);
  return document.toHtml();
}

QString taskSummary(const QString& exercise) {
  return firstSentence(taskMarkdown(exercise).section(QStringLiteral("\n\n"), 1, 1).simplified());
}

}  // namespace orrery::gui
