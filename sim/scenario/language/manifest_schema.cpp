// The names are those in core/v1, apps/v1, autoscaling/v1 and autoscaling/v2 of the module k8s.io/api v0.34.
#include "scenario/language/manifest_schema.h"

#include <algorithm>
#include <map>

#include "base/core/check.h"
#include "base/text/words.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery {
namespace {

struct SchemaRow {
  std::string_view type;
  std::string_view fields;                 // "key", or "key:Type" if the content is read or checked
  std::string_view required = {};          // always
  std::string_view required_in_full = {};  // only in a complete object
};

constexpr SchemaRow kSchemaRows[] = {
    {"List", "apiVersion kind metadata items"},
    {"ObjectMeta",
     "name generateName namespace selfLink uid resourceVersion generation creationTimestamp deletionTimestamp "
     "deletionGracePeriodSeconds labels annotations ownerReferences finalizers managedFields"},
    {"LabelSelector", "matchLabels matchExpressions"},
    {"Deployment", "apiVersion kind metadata:ObjectMeta spec:DeploymentSpec status"},
    {"DeploymentSpec",
     "replicas selector:LabelSelector template:PodTemplateSpec strategy:DeploymentStrategy minReadySeconds "
     "revisionHistoryLimit paused progressDeadlineSeconds",
     "", "selector template"},
    {"StatefulSet", "apiVersion kind metadata:ObjectMeta spec:StatefulSetSpec status"},
    {"StatefulSetSpec",
     "replicas selector:LabelSelector template:PodTemplateSpec volumeClaimTemplates serviceName podManagementPolicy "
     "updateStrategy:StatefulSetUpdateStrategy revisionHistoryLimit minReadySeconds "
     "persistentVolumeClaimRetentionPolicy ordinals",
     "", "selector template"},
    {"StatefulSetUpdateStrategy", "type rollingUpdate:RollingUpdateStatefulSetStrategy"},
    {"RollingUpdateStatefulSetStrategy", "partition maxUnavailable"},
    {"DeploymentStrategy", "type rollingUpdate:RollingUpdateDeployment"},
    {"RollingUpdateDeployment", "maxUnavailable maxSurge"},
    {"PodTemplateSpec", "metadata:ObjectMeta spec:PodSpec", "", "metadata spec"},
    {"PodSpec",
     "volumes initContainers:Container containers:Container ephemeralContainers restartPolicy "
     "terminationGracePeriodSeconds activeDeadlineSeconds dnsPolicy nodeSelector serviceAccountName serviceAccount "
     "automountServiceAccountToken nodeName hostNetwork hostPID hostIPC shareProcessNamespace securityContext "
     "imagePullSecrets hostname subdomain affinity schedulerName tolerations:Toleration hostAliases priorityClassName "
     "priority dnsConfig readinessGates runtimeClassName enableServiceLinks preemptionPolicy overhead "
     "topologySpreadConstraints setHostnameAsFQDN os hostUsers schedulingGates resourceClaims "
     "resources:ResourceRequirements hostnameOverride",
     "", "containers"},
    {"Container",
     "name image command args workingDir ports:ContainerPort envFrom env:EnvVar resources:ResourceRequirements "
     "resizePolicy restartPolicy restartPolicyRules volumeMounts:VolumeMount volumeDevices livenessProbe:Probe "
     "readinessProbe:Probe startupProbe:Probe lifecycle:Lifecycle terminationMessagePath terminationMessagePolicy "
     "imagePullPolicy securityContext stdin stdinOnce tty",
     "", "name image"},
    {"ContainerPort", "name hostPort containerPort protocol hostIP", "containerPort"},
    {"EnvVar", "name value valueFrom", "name"},
    {"VolumeMount", "name readOnly recursiveReadOnly mountPath subPath mountPropagation subPathExpr", "name mountPath"},
    {"Toleration", "key operator value effect tolerationSeconds"},
    {"ResourceRequirements", "limits:ResourceList requests:ResourceList claims"},
    {"ResourceList", "cpu memory ephemeral-storage"},
    {"Probe",
     "exec:ExecAction httpGet:HTTPGetAction tcpSocket:TCPSocketAction grpc:GRPCAction initialDelaySeconds "
     "timeoutSeconds periodSeconds successThreshold failureThreshold terminationGracePeriodSeconds"},
    {"ExecAction", "command", "", "command"},
    {"HTTPGetAction", "path port host scheme httpHeaders", "", "port"},
    {"TCPSocketAction", "port host", "", "port"},
    {"GRPCAction", "port service", "", "port"},
    {"Lifecycle", "postStart:LifecycleHandler preStop:LifecycleHandler stopSignal"},
    {"LifecycleHandler", "exec:ExecAction httpGet:HTTPGetAction tcpSocket:TCPSocketAction sleep:SleepAction"},
    {"SleepAction", "seconds"},
    {"HorizontalPodAutoscaler", "apiVersion kind metadata:ObjectMeta spec:HorizontalPodAutoscalerSpec status"},
    {"HorizontalPodAutoscalerSpec",
     "scaleTargetRef:ObjectReference minReplicas maxReplicas metrics:MetricSpec "
     "behavior:HorizontalPodAutoscalerBehavior",
     "", "scaleTargetRef maxReplicas"},
    {"HorizontalPodAutoscaler/v1", "apiVersion kind metadata:ObjectMeta spec:HorizontalPodAutoscalerSpec/v1 status"},
    {"HorizontalPodAutoscalerSpec/v1",
     "scaleTargetRef:ObjectReference minReplicas maxReplicas targetCPUUtilizationPercentage", "",
     "scaleTargetRef maxReplicas"},
    {"ObjectReference", "apiVersion kind name", "", "kind name"},
    {"MetricSpec",
     "type resource:ResourceMetricSource containerResource:ContainerResourceMetricSource object pods external", "type"},
    {"ResourceMetricSource", "name target:MetricTarget", "target"},
    {"ContainerResourceMetricSource", "name target:MetricTarget container", "target container"},
    {"MetricTarget", "type value averageValue averageUtilization", "type"},
    {"HorizontalPodAutoscalerBehavior", "scaleUp:HPAScalingRules scaleDown:HPAScalingRules"},
    {"HPAScalingRules", "stabilizationWindowSeconds selectPolicy policies:HPAScalingPolicy tolerance"},
    {"HPAScalingPolicy", "type value periodSeconds", "periodSeconds"},
};

// The types whose keys may stand in a section that has no `kind`.
constexpr std::string_view kTypesOfDeployment =
    "Deployment DeploymentSpec PodSpec Container HorizontalPodAutoscaler HorizontalPodAutoscalerSpec "
    "HorizontalPodAutoscalerSpec/v1";
// The same for Orrery's own names of sections.
constexpr std::pair<std::string_view, std::string_view> kTypesOfSections[] = {
    {"liveness_probe readiness_probe startup_probe", "Probe"},
    {"rolling_update", "DeploymentStrategy RollingUpdateDeployment"},
    {"autoscale", "HorizontalPodAutoscaler HorizontalPodAutoscalerSpec HorizontalPodAutoscalerSpec/v1"},
    {"scale_up scale_down", "HPAScalingRules"}};

struct SchemaType {
  const SchemaRow* row = nullptr;
  std::map<std::string_view, std::string_view> fields;  // the type of each key, or nothing
};

const SchemaType& schema_type(std::string_view name) {
  static const auto all = [] {
    std::map<std::string_view, SchemaType> types;
    for (const SchemaRow& row : kSchemaRows) {
      types[row.type].row = &row;
      for (const std::string_view field : words(row.fields)) {
        const std::vector<std::string_view> parts = parts_between(field, ":");
        types[row.type].fields[parts[0]] = parts.size() > 1 ? parts[1] : std::string_view();
      }
    }
    return types;
  }();
  ORRERY_CHECK(all.contains(name), "a type of the schema");
  return all.at(name);
}

}  // namespace

ManifestType ManifestType::of_object(const YamlNode& map) {
  const std::string kind = text_at(map, "kind");
  ManifestType type;
  type.is_complete_ = true;
  if (kind == "HorizontalPodAutoscaler" && text_at(map, "apiVersion") == "autoscaling/v1")
    type.names_ = {"HorizontalPodAutoscaler/v1"};
  for (const std::string_view name : {"List", "Deployment", "StatefulSet", "HorizontalPodAutoscaler"})
    if (kind == name && type.names_.empty()) type.names_ = {name};
  if (!type.names_.empty()) return type;
  type.is_complete_ = false;
  type.names_ = words(kTypesOfDeployment);
  return type;
}

ManifestType ManifestType::below(std::string_view key) const {
  ManifestType inner;
  for (const auto& [sections, types] : kTypesOfSections)
    if (std::ranges::count(words(sections), key) > 0) inner.names_ = words(types);
  if (!inner.names_.empty()) return inner;
  // The `spec` of a short form may be that of any object.
  const bool is_known = has(key) && !(key == "spec" && has("containers"));
  for (const std::string_view name : is_known ? names_ : manifest_types_with(key)) {
    if (!is_known && name.starts_with("StatefulSet")) continue;  // it has no short form
    const auto& fields = schema_type(name).fields;
    const auto field = fields.find(key);
    if (field != fields.end() && !field->second.empty() && std::ranges::count(inner.names_, field->second) == 0)
      inner.names_.push_back(field->second);
  }
  inner.is_strict_ = inner.names_.size() == 1;
  inner.is_complete_ = is_complete_ && is_known;
  return inner;
}

bool ManifestType::has(std::string_view key) const {
  // A cluster can define further resources, such as nvidia.com/gpu.
  if (name() == "ResourceList" && (key.starts_with("hugepages-") || key.find('/') != std::string_view::npos))
    return true;
  return std::ranges::any_of(names_, [&](std::string_view one) { return schema_type(one).fields.contains(key); });
}

std::vector<std::string_view> ManifestType::keys() const {
  std::vector<std::string_view> all;
  for (const std::string_view one : names_)
    for (const auto& [key, type] : schema_type(one).fields)
      if (std::ranges::count(all, key) == 0) all.push_back(key);
  return all;
}

std::vector<std::string_view> ManifestType::required_keys() const {
  if (!is_strict_) return {};
  const SchemaRow& row = *schema_type(name()).row;
  std::vector<std::string_view> required = words(row.required);
  if (is_complete_) std::ranges::copy(words(row.required_in_full), std::back_inserter(required));
  return required;
}

std::vector<std::string_view> manifest_types_with(std::string_view key) {
  std::vector<std::string_view> names;
  for (const SchemaRow& row : kSchemaRows)
    if (schema_type(row.type).fields.contains(key)) names.push_back(row.type);
  return names;
}

}  // namespace orrery
