// Removes the comments of a text, and keeps its layout and its meaning. A text without comments stays as it is.
#pragma once

#include <functional>
#include <string>

namespace orrery::exercise {

// Of a mark such as `# assumed: REASON`, only the first word stays, because searches read it.
std::string yaml_without_comments(const std::string& text);
std::string xml_without_comments(const std::string& text);
// HTML comments outside code, and lines such as `[//]: # (NOTE)`.
std::string markdown_without_comments(const std::string& text);
// The lines that begin with `#`. Such a line can also be a header or a row, so `reads_alike` must accept the result.
std::string table_without_comments(const std::string& text, const std::function<bool(const std::string&)>& reads_alike);

}  // namespace orrery::exercise
