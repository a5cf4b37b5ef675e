"""The first run of ./orrery, on a copy of the script with mock system tools."""
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import suite

ROOT = Path(__file__).resolve().parents[2]
needs_apt = unittest.skipUnless(Path("/etc/debian_version").exists(), "the script installs packages only with apt")


class Script(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = Path(folder.name)
        shutil.copy(ROOT / "orrery", self.home)
        for name in ("tests/commands.sh", "tests/requirements.txt", "sim/apps/site/fetch.sh"):
            (self.home / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.home / name)
        for tool in ("dpkg-query", "sleep", "apt-get", "apt-cache", "clang++-19"):
            self.mock(tool, "true")
        self.mock_python(f'exec {sys.executable} "$@"')
        self.mock("node", "echo v26.0.0")
        self.mock("npm", "true")
        self.mock("sudo", '[ "$1" = -n ] || exec "$@"')
        self.mock("cmake", "[ $1 = --version ] || echo error: reached the build >&2; exit 1")

    def mock(self, name, body):
        (self.home / name).write_text(f"#!/bin/sh\n{body}\n")
        (self.home / name).chmod(0o755)

    def mock_python(self, body):
        self.mock("pip", 'echo "$@" >> pip-calls')
        self.mock("python3", f'case $1 in -VV) cat version 2>/dev/null || true ;; -m) install -D pip "$4/bin/pip" ;; '
                             f'*) {body} ;; esac')

    def orrery(self, *arguments, **environment):
        return subprocess.run([self.home / "orrery", *arguments], cwd=self.home, capture_output=True, text=True,
                              env={"PATH": f"{self.home}:/usr/bin:/bin", "HOME": str(self.home), **environment})

    @needs_apt
    def test_waits_for_the_apt_lock_but_not_for_other_errors(self):
        self.mock("apt-get", "echo E: Unable to locate package; exit 100")
        self.assertEqual(self.orrery("list").returncode, 2)
        self.mock("apt-get", """echo $1 >> calls
            [ $(grep -c $1 calls) = 3 ] || { echo E: Could not get lock; exit 100; }""")
        done = self.orrery("list")
        self.assertEqual((self.home / "calls").read_text().split(), ["update"] * 3 + ["install"] * 3)
        self.assertIn("waiting", done.stderr)
        self.assertIn("reached the build", done.stderr)

    def calls_of_first_build(self, **environment):
        shutil.rmtree(self.home / "build/release", ignore_errors=True)
        (self.home / "build/.packages-run").unlink(missing_ok=True)
        (self.home / "calls").write_text("")
        self.orrery("list", **environment)
        return (self.home / "calls").read_text()

    @needs_apt
    def test_clang_is_preferred_but_not_required(self):
        for tool in ("apt-get", "cmake"):
            self.mock(tool, 'echo "$@" >> calls')
        self.mock("apt-cache", "echo Package: clang-19")
        self.assertRegex(self.calls_of_first_build(), "install .* clang-19 lld-19\n.*COMPILER=clang")
        self.assertNotIn("clang", self.calls_of_first_build(CXX="g++"))
        self.mock("apt-cache", "exit 100")
        self.mock("clang++-19", "exit 1")
        calls = self.calls_of_first_build()
        self.assertNotIn("clang", calls)
        self.assertIn("--build", calls)

    @suite.slow
    def test_the_jobs_fit_in_the_memory_of_the_machine_and_of_the_container(self):
        script = self.home / "orrery"
        script.write_text(script.read_text().replace("/proc/", "./").replace("/sys/fs/cgroup/", "./"))
        self.mock("nproc", "echo 16")
        for compiler, gibibytes, limit, jobs in [("Clang", 64, "max", 16), ("Clang", 8, "max", 7), ("GNU", 8, "max", 3),
                                                 ("Clang", 64, 4 << 30, 3), ("GNU", 1, "max", 1)]:
            self.mock("cmake", 'echo "$@" >> calls; d=build/release/CMakeFiles/3; mkdir -p $d\n'
                               f"""echo 'set(CMAKE_CXX_COMPILER_ID "{compiler}")' > $d/CMakeCXXCompiler.cmake""")
            (self.home / "meminfo").write_text(f"MemAvailable: {gibibytes << 20} kB\n")
            (self.home / "memory.max").write_text(f"{limit}\n")
            self.assertIn(f"--parallel {jobs} ", self.calls_of_first_build())

    def test_the_program_judges_the_name_of_a_command(self):
        self.mock("cmake", f'install -D "{os.environ["ORRERY_PROGRAM"]}" build/release/sim/cli/orrery')
        for arguments in (["rum"], ["rum", "--help"], ["help", "rum"]):
            done = self.orrery(*arguments)
            self.assertEqual(done.returncode, 2)
            self.assertIn("unknown command 'rum' (did you mean 'run'?)", done.stderr)

    @suite.slow
    @needs_apt
    def test_nothing_is_installed_for_a_site_without_a_mirror_of_each_release(self):
        self.mock("apt-get", '[ "$1" = indextargets ] || { touch "$HOME/installed"; exit 100; }')
        for folder in ("archive/dists/bookworm", "current/dists/trixie"):
            (self.home / folder).mkdir(parents=True)
            (self.home / folder / "InRelease").write_text("Origin: Debian\n")
        self.home.chmod(0o755)  # apt reads a mirror as a user of its own
        archive, current = f"copy:{self.home}/archive", f"copy:{self.home}/current"
        for command, mirrors, lacking in [("site", "", 12), ("site", current, 12), ("test site", archive, 13),
                                          ("install --site", "", 12), ("package --site", "", 12)]:
            with self.subTest(command, mirrors=mirrors):
                done = self.orrery(*command.split(), ORRERY_DEBIAN_MIRROR=mirrors)
                self.assertEqual(done.returncode, 2)
                self.assertIn(f"packages of Debian {lacking}", done.stderr)
                self.assertFalse((self.home / "installed").exists())
        self.orrery("site", ORRERY_DEBIAN_MIRROR=f"{current} {archive}")
        self.assertTrue((self.home / "installed").exists())

    @suite.slow
    @needs_apt
    def test_the_book_is_built_on_demand_and_again_after_a_change(self):
        self.mock("apt-get", 'echo "$@" >> calls')
        self.mock("cmake", "true")
        self.mock("ctest", "true")
        self.mock_python('echo built >> calls; mkdir "$3"; echo "$PWD/page.md" > "$3.inputs"')
        calls, page = self.home / "calls", self.home / "page.md"
        page.touch()
        self.orrery("run", "leader-election/leader-crash")
        self.orrery("test")
        self.assertIn("catch2", calls.read_text())
        self.assertNotRegex(calls.read_text(), "mkdocs|built")
        self.assertIn("Markdown", self.orrery("help", "manual", ORRERY_NO_INSTALL="1").stderr)
        for _ in range(2):
            self.assertIn("build/manual/index.html", self.orrery("help", "manual").stdout)
        self.assertIn("mkdocs", calls.read_text())
        self.assertEqual(calls.read_text().count("built"), 1)
        page.unlink()
        self.orrery("help", "manual")
        self.assertEqual(calls.read_text().count("built"), 2)

    def test_refuses_before_it_builds(self):
        for arguments, advice in [(["gui"], "--screenshot"), (["install", "--prefix"], "needs a folder"),
                                  (["install", "--prefix=orrery/x"], "cannot write"), (["install", "x"], "'x'"),
                                  (["package", "x"], "'x'"), (["package", "--pgo", "x"], "'x'"),
                                  (["pictures", "--all"], "'--all'"), (["site", "--port"], "'--port'"),
                                  (["site", "a", "b"], "'b'"), (["site", "orrery/x"], "cannot write"),
                                  (["test", "site", "-R"], "'-R'")]:
            with self.subTest(arguments):
                done = self.orrery(*arguments)
                self.assertEqual(done.returncode, 2)
                self.assertIn(advice, done.stderr)
                self.assertFalse((self.home / "build").exists())

    @suite.long
    def test_an_old_system_is_sent_to_the_archive_before_anything_is_installed(self):
        script = self.home / "orrery"
        script.write_text(script.read_text().replace("/etc/os-release", str(self.home / "os-release")))
        self.mock("apt-get", "touch installed")
        for release, is_old in [
            ("ID=debian VERSION_ID=11", True), ("ID=ubuntu ID_LIKE=debian VERSION_ID=22.04", True),
            ("ID=linuxmint ID_LIKE=ubuntu VERSION_ID=21.3 UBUNTU_CODENAME=jammy", True),
            ("ID=rocky ID_LIKE=fedora VERSION_ID=8.10", True), ("ID=centos VERSION_ID=7", True),
            ("ID=debian VERSION_ID=12", False), ("ID=debian", False), ("ID=arch", False),
            ("ID=ubuntu ID_LIKE=debian VERSION_ID=24.04 UBUNTU_CODENAME=noble", False),
            ("ID=linuxmint ID_LIKE=ubuntu VERSION_ID=22 UBUNTU_CODENAME=noble", False),
        ]:
            (self.home / "os-release").write_text(release)
            for command in ("list", "test", "setup"):
                with self.subTest(release, command=command):
                    done = self.orrery(command)
                    self.assertEqual("portable archive" in done.stderr, is_old, done.stderr)
                    self.assertEqual("reached the build" in done.stderr, not is_old)
                    if is_old:
                        self.assertEqual(done.returncode, 2)
                        self.assertFalse((self.home / "installed").exists() or (self.home / "build").exists())

    def test_the_python_libraries_are_installed_again_only_for_another_python(self):
        for version, installations in [("3.14", 1), ("3.14", 1), ("3.15", 2)]:
            (self.home / "version").write_text(version)
            self.orrery("--install-packages", "test")
            self.assertEqual((self.home / "pip-calls").read_text().count("requirements.txt"), installations)

    def test_an_old_node_is_refused(self):
        self.mock("node", "echo v18.20.4")
        done = self.orrery("--install-npm")
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, "needs Node.js 26 .* v18.20.4")

    def test_an_old_cmake_is_refused_on_any_system(self):
        self.mock("cmake", "echo cmake version 3.22.1")
        done = self.orrery("list")
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, "CMake 3.22.1 is too old(.|\\n)*portable archive")

    @suite.slow
    def test_a_folder_of_tests_is_built_and_run_alone(self):
        for folder in ("base/core", "patterns", "patterns/leader_election"):
            (self.home / "tests" / folder).mkdir(parents=True)
            (self.home / "tests" / folder / "CMakeLists.txt").touch()
        self.mock("cmake", 'echo "$@" >> calls')
        self.mock("ctest", 'echo "$@"')
        for name, folder in [("core", "base/core"), ("sim/base/core/", "base/core"),
                             ("leader-election", "patterns/leader_election"),
                             ("tests/patterns/leader_election", "patterns/leader_election")]:
            with self.subTest(name):
                self.assertIn(f"/build/release/tests/{folder} ", self.orrery("test", name).stdout)
                self.assertIn(f"--target tests/{folder}/all\n", (self.home / "calls").read_text())
        self.assertNotIn("--target all", (self.home / "calls").read_text())
        done = self.orrery("test", "cor")
        self.assertEqual(done.returncode, 2)
        self.assertIn("patterns base/core patterns/leader_election", done.stderr)

    @suite.slow
    def test_only_a_plain_test_command_omits_the_long_tests(self):
        self.mock("cmake", "true")
        self.mock("ctest", 'echo "all=$ORRERY_ALL" "omit=$ORRERY_OMIT_SLOW" "$@" -L -R')
        for options, is_quick in [([], True), (["--all"], False), (["-R", "a", "--all"], False), (["-L", "a"], False)]:
            with self.subTest(options):
                called = self.orrery("test", *options).stdout
                self.assertEqual("--label-exclude long" in called, is_quick)
                self.assertEqual(called.startswith("all=1 "), "--all" in options)
                self.assertNotIn("--all", called)
                self.assertEqual("omit=1" in called, is_quick)
        self.assertNotIn("omit=1", self.orrery("test", ORRERY_CI="1").stdout)

    def test_the_tools_are_built_when_the_program_asks_for_them(self):
        built = self.home / "build/release"
        for folder in ("sim/cli", "sim/tools"):
            (built / folder).mkdir(parents=True)
        (built / "source-scenarios").symlink_to(self.home / "scenarios")
        shutil.copy(os.environ["ORRERY_PROGRAM"], built / "sim/cli/orrery")
        self.mock("tools", 'echo tools "$@"')
        self.mock("cmake", 'echo "$@" >> calls\n'
                           f'case "$*" in *orrery-tools) cp tools {built}/sim/tools/orrery-tools; esac')
        for arguments in (["schema"], ["help", "batch"], ["complete", "fuzz", "x", "--kinds", ""], ["batch", "--bad"]):
            self.assertNotEqual(self.orrery(*arguments).returncode, 3)
        self.assertNotIn("orrery-tools", (self.home / "calls").read_text())
        for arguments in (["schema", "lesson"], ["batch", "a b", "--seeds", "1..2"]):
            self.assertEqual(self.orrery(*arguments).stdout, f"tools {' '.join(arguments)}\n")

    @suite.long
    def test_pgo_installs_only_a_program_with_the_same_results(self):
        shutil.copytree(ROOT / ".ci/package", self.home / ".ci/package")
        (self.home / "scenarios/a").mkdir(parents=True)
        (self.home / "scenarios/a/b.yaml").touch()
        self.mock("cmake", 'echo "$@" >> calls\n'
                           'for a; do case $a in *_PGO=*) install -D ${a#*=} build/pgo/sim/cli/orrery; esac; done')
        calls = self.home / "calls"
        for instrumented, optimised, code in [("echo 1", "echo 2", 3), ("echo 1", "echo 1; exit 1", 3),
                                              ("exit 2", "exit 2", 2), ("kill $$", "kill $$", 3),
                                              ("echo 1", "echo 1", 0)]:
            shutil.rmtree(self.home / "build", ignore_errors=True)
            calls.write_text("")
            self.mock("generate", instrumented)
            self.mock("use", optimised)
            for attempt in ("first", "repeated"):
                with self.subTest(optimised, attempt=attempt):
                    done = self.orrery("install", "--no-gui", "--pgo")
                    self.assertEqual(done.returncode, code, done.stderr)
                    self.assertEqual("a/b" in done.stderr, code != 0)
                    self.assertEqual(f"--install {self.home}/build/pgo " in calls.read_text(), code == 0)
        self.assertEqual(calls.read_text().count("--build"), 2)
        self.assertFalse((self.home / "build/release").exists())

    def test_a_sweep_of_all_patterns_runs_only_their_scenarios(self):
        for name in ("cqrs/a", "lessons/b", "experiments/c", "challenges/d"):
            (self.home / "scenarios" / name).parent.mkdir(parents=True)
            (self.home / f"scenarios/{name}.yaml").touch()
        self.mock("cmake", "install -D /bin/true build/release/sim/cli/orrery")
        self.assertEqual(self.orrery("sweep", "all").stdout.split(), ["cqrs/a", "held"])
        self.assertEqual(self.orrery("sweep", "lessons").returncode, 2)

    def test_images_need_no_display(self):
        for options in (["--screenshot", "a.png"], ["--screenshot=a.png"], ["--gif", "a.gif"]):
            self.assertIn("reached the build", self.orrery("gui", *options).stderr)

    def test_pictures_builds_the_window_and_passes_the_files_on(self):
        self.mock("cmake", 'echo "$@" >> calls')
        self.mock_python('echo "$@"')
        done = self.orrery("pictures", "window.png")
        self.assertIn("--target orrery_window", (self.home / "calls").read_text())
        self.assertRegex(done.stdout, r"/tests/project/pictures.py \S+/build/release window.png\n")


if __name__ == "__main__":
    suite.main()
