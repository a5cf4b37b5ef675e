// A service or a consumer as its handlers. Without `handles`, its `service_time` and `calls` are short for one handler
// that makes every call. With `handles`, a call is made only by the steps that name it. So an edit of a call is also an
// edit of these steps, and the functions here do nothing to the short form.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "scenario/document/yaml_edit.h"

namespace orrery::editing {

// `name` is the operation or event that the handler is for.
using HandlerEdit = std::function<void(const std::string& name, YamlNode& handler)>;

// Edits each handler under a group's `handles`.
void editHandlers(YamlNode& handles, const HandlerEdit& edit);
// Edits the group's handlers wherever the file has them: under `system`, in variants, and in rolling updates.
void editHandlers(YamlNode& file, const std::string& group, const HandlerEdit& edit);
// The same for a change of the call to `target`. If the variant decides that call, only its own handlers change.
void editHandlersOfCall(YamlNode& file, const std::string& variant, const std::string& group, const std::string& target,
                        const HandlerEdit& edit);

// For the next two, `accepted` has the operations that the target accepts; empty: any. A step that would send another
// operation sends the first of them.
HandlerEdit addingStep(std::string target, std::vector<std::string> accepted);
// `operation` is the call's own, which a step without one sends; empty: that of the request.
HandlerEdit redirectingSteps(std::string from, std::string to, std::vector<std::string> accepted = {},
                             std::string operation = {});
// Also removes the steps that are left empty. The other alternatives of a `one_of` keep their shares. With
// `keepsPositions`, a removed step leaves `none`, so that the paths to later steps stay valid.
HandlerEdit erasingSteps(std::string target, bool keepsPositions = false);
// Whether a knob or a variant names a step of the group by its position.
bool namesStepByPosition(const YamlNode& file, const std::string& group);

struct HandlerStep {
  std::string handler;
  YamlPath keys;         // as a setting below the handler, so with positions from 1: steps, 2, parallel, 1
  const YamlNode* node;  // a group's name or a map
  std::string target;    // empty if the step is no call
};
// All steps under a group's `handles`, at any depth, in the order of the text.
std::vector<HandlerStep> stepsOf(const YamlNode& handles);

// Whether a list at this key of a handler or a step consists of steps.
bool holdsSteps(std::string_view key);

}  // namespace orrery::editing
