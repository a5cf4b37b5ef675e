"""A stand-in for a container runtime. It serves the kubelet's Container Runtime Interface, and starts plain processes.

Each container runs application.py, with the variables PORT, LISTEN_QUEUE and START_TIME of its `env`. A pod's
annotation `provision-time` delays its sandbox. A method has the name of the call that it serves, and returns the
fields of the response.
"""
import dataclasses
import itertools
import shutil
import signal
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import grpc
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

SOCKET = "unix:///run/k/cri.sock"
SANDBOX_READY, SANDBOX_STOPPED = 0, 1
CREATED, RUNNING, EXITED = 0, 1, 2
THREADS = 128  # StopContainer blocks
Fields = dict[str, Any]


def interface_definition() -> Any:
    """The kubelet's executable contains the definition, as an uncompressed FileDescriptorProto without imports."""
    program = Path(shutil.which("kubelet")).read_bytes()
    begin = program.index(b"staging/src/k8s.io/cri-api/pkg/apis/runtime/v1/api.proto\x12\nruntime.v1") - 2
    last_field = b"b\x06proto3"
    definition = descriptor_pb2.FileDescriptorProto.FromString(
        program[begin:program.index(last_field, begin) + len(last_field)])
    pool = descriptor_pool.DescriptorPool()
    pool.Add(definition)
    return pool.FindFileByName(definition.name)


@dataclasses.dataclass
class Entry:
    """A sandbox or a container."""
    id: str
    config: Any
    state: int
    created_at: int = dataclasses.field(default_factory=time.time_ns)

    def summary(self) -> Fields:
        return {"id": self.id, "metadata": self.config.metadata, "state": self.state, "created_at": self.created_at,
                "labels": dict(self.config.labels), "annotations": dict(self.config.annotations)}

    def matches(self, wanted: Any) -> bool:
        return (wanted.id in ("", self.id) and (not wanted.HasField("state") or wanted.state.state == self.state)
                and all(self.config.labels.get(key) == value for key, value in wanted.label_selector.items()))


@dataclasses.dataclass(kw_only=True)
class Sandbox(Entry):
    address: str


@dataclasses.dataclass(kw_only=True)
class Container(Entry):
    sandbox: Sandbox
    log_path: Path
    process: subprocess.Popen | None = None
    started: float = 0  # on the monotonic clock
    outcome: Fields = dataclasses.field(default_factory=dict)
    has_exited: threading.Event = dataclasses.field(default_factory=threading.Event)

    def summary(self) -> Fields:
        return super().summary() | {"image": self.config.image, "image_ref": self.config.image.image}

    def await_exit(self) -> None:
        code = self.process.wait()
        self.outcome |= {"finished_at": time.time_ns(), "exit_code": code if code >= 0 else 128 - code}
        self.state = EXITED
        self.has_exited.set()

    def stop(self, grace: float) -> None:
        if self.process:
            self.process.send_signal(signal.SIGTERM)
            if not self.has_exited.wait(grace):
                self.process.kill()
                self.has_exited.wait()


class Runtime:
    def __init__(self) -> None:
        self.skips_delays = False  # for the pods that already run when a scenario begins
        self.started: list[Container] = []
        self._sandboxes: dict[str, Sandbox] = {}
        self._containers: dict[str, Container] = {}
        self._numbers = itertools.count(1)
        self._server = grpc.server(ThreadPoolExecutor(THREADS), handlers=[
            grpc.method_handlers_generic_handler(service.full_name, {
                method.name: self._handler(method) for method in service.methods if hasattr(self, method.name)})
            for service in interface_definition().services_by_name.values()])
        self._server.add_insecure_port(SOCKET)
        self._server.start()

    def _handler(self, method: Any) -> Any:
        request_type, response_type = map(message_factory.GetMessageClass, (method.input_type, method.output_type))

        def handle(request: Any, context: Any) -> Any:
            try:
                return response_type(**getattr(self, method.name)(request) or {})
            except KeyError as unknown:
                context.abort(grpc.StatusCode.NOT_FOUND, f"{unknown} was not found")

        return grpc.unary_unary_rpc_method_handler(handle, request_type.FromString, response_type.SerializeToString)

    def _empty_response(self, _: Any) -> None:
        pass

    UpdateRuntimeConfig = ListContainerStats = ListPodSandboxStats = ListImages = _empty_response

    def Version(self, _: Any) -> Fields:
        return {"version": "0.1.0", "runtime_name": "processes", "runtime_version": "0.1.0",
                "runtime_api_version": "v1"}

    def Status(self, _: Any) -> Fields:
        return {"status": {"conditions": [{"type": name, "status": True} for name in ("RuntimeReady", "NetworkReady")]}}

    def RuntimeConfig(self, _: Any) -> Fields:
        return {"linux": {"cgroup_driver": "CGROUPFS"}}

    def ImageStatus(self, request: Any) -> Fields:
        return {"image": {"id": request.image.image, "size": 1}}

    def ImageFsInfo(self, _: Any) -> Fields:
        return {"image_filesystems": [{"timestamp": time.time_ns(), "fs_id": {"mountpoint": "/var/lib"}}]}

    def RunPodSandbox(self, request: Any) -> Fields:
        time.sleep(0 if self.skips_delays else float(request.config.annotations["provision-time"]))
        number = next(self._numbers)
        sandbox = Sandbox(f"sandbox{number}", request.config, SANDBOX_READY,
                          address=f"10.88.{number // 250}.{number % 250 + 1}")
        self._sandboxes[sandbox.id] = sandbox
        return {"pod_sandbox_id": sandbox.id}

    def StopPodSandbox(self, request: Any) -> None:
        for container in list(self._containers.values()):
            if container.sandbox.id == request.pod_sandbox_id:
                container.stop(grace=0)
        self._sandboxes[request.pod_sandbox_id].state = SANDBOX_STOPPED

    def RemovePodSandbox(self, request: Any) -> None:
        self._sandboxes.pop(request.pod_sandbox_id, None)

    def ListPodSandbox(self, request: Any) -> Fields:
        return {"items": [each.summary() for each in list(self._sandboxes.values()) if each.matches(request.filter)]}

    def PodSandboxStatus(self, request: Any) -> Fields:
        sandbox = self._sandboxes[request.pod_sandbox_id]
        return {"status": sandbox.summary() | {"network": {"ip": sandbox.address},
                                               "linux": {"namespaces": {"options": {"network": "POD"}}}}}

    def CreateContainer(self, request: Any) -> Fields:
        log_path = Path(request.sandbox_config.log_directory, request.config.log_path)
        log_path.parent.mkdir(parents=True, exist_ok=True)
        log_path.touch()
        container = Container(f"container{next(self._numbers)}", request.config, CREATED,
                              sandbox=self._sandboxes[request.pod_sandbox_id], log_path=log_path)
        self._containers[container.id] = container
        return {"container_id": container.id}

    def StartContainer(self, request: Any) -> None:
        container = self._containers[request.container_id]
        variables = {variable.key: variable.value for variable in container.config.envs}
        container.started, container.outcome = time.monotonic(), {"started_at": time.time_ns()}
        listens_at = container.started + (0 if self.skips_delays else float(variables["START_TIME"]))
        container.process = subprocess.Popen(
            [sys.executable, "-IS", Path(__file__).with_name("application.py"), container.sandbox.address,
             variables["PORT"], variables["LISTEN_QUEUE"], str(listens_at)],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        container.state = RUNNING
        self.started.append(container)
        threading.Thread(target=container.await_exit, daemon=True).start()

    def StopContainer(self, request: Any) -> None:
        self._containers[request.container_id].stop(request.timeout)

    def RemoveContainer(self, request: Any) -> None:
        self._containers.pop(request.container_id, None)

    def ListContainers(self, request: Any) -> Fields:
        return {"containers": [
            each.summary() | {"pod_sandbox_id": each.sandbox.id} for each in list(self._containers.values())
            if each.matches(request.filter) and request.filter.pod_sandbox_id in ("", each.sandbox.id)]}

    def ContainerStatus(self, request: Any) -> Fields:
        container = self._containers[request.container_id]
        return {"status": container.summary() | container.outcome | {"log_path": str(container.log_path)}}

    def ExecSync(self, request: Any) -> Fields:
        done = subprocess.run(request.cmd, stdin=subprocess.DEVNULL, capture_output=True,
                              timeout=request.timeout or None)
        return {"stdout": done.stdout, "stderr": done.stderr, "exit_code": done.returncode}
