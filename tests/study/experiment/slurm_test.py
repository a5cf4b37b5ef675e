"""The Slurm launcher, with the stand-ins in tests/study/slurm/fake. The target slurm_trial tries a real Slurm."""
import os
import signal
import subprocess

import suite
from batch_harness import TESTS, BatchTest

WORKERS = ("--vary", "system.server.workers=1,4")


class Slurm(BatchTest):
    def setUp(self):
        super().setUp()
        (self.folder / "fake").mkdir()
        self.environment.update(PATH=f"{TESTS}/study/slurm/fake:{os.environ['PATH']}",
                                FAKE_SLURM=str(self.folder / "fake"))

    def arguments(self, tasks=3, seeds="1..3", out="r"):
        return ["batch", "q.yaml", *WORKERS, "--seeds", seeds, "-q", "--out", out, "--launcher=slurm",
                f"--jobs={tasks}"]

    def submit(self, codes=(0,), **options):
        return self.orrery(*self.arguments(**options), codes=codes).stderr.replace("orrery batch: ", "").splitlines()

    def interrupt(self, number):
        """Sends the signal after the first of three tasks."""
        os.mkfifo(self.folder / "fake/hold")
        with subprocess.Popen([self.program, *self.arguments()], cwd=self.folder, env=self.environment,
                              stderr=subprocess.PIPE, text=True) as batch:
            self.read("fake/hold")
            batch.send_signal(number)
            said = batch.communicate()[1]
        self.assertEqual(batch.returncode, -number)
        (self.folder / "fake/hold").unlink()
        return said

    @suite.long
    def test_lost_runs_are_submitted_again_and_give_the_bytes_of_a_local_batch(self):
        self.batch(*WORKERS, seeds="1..3", out="local")
        self.write("fake/lose", "2")
        self.assertEqual(self.submit(out="it's 50%"), ["6 runs in 3 tasks submitted to Slurm as job 17",
                                                       "2 runs in 2 tasks submitted again as job 17"])
        self.assertEqual(self.read("it's 50%/results.sqlite"), self.read("local/results.sqlite"))
        self.assertEqual(self.names("it's 50%"), self.names("local"))
        self.assertIn(b"/it's 50%%/orrery-slurm/2/%a.log\n", self.read("fake/arguments"))

    @suite.long
    def test_only_missing_runs_are_submitted(self):
        self.batch(*WORKERS, seeds="1,3")
        self.write("fake/before", "cp r/orrery-slurm/1/runs.orrery-job list")
        self.assertEqual(self.submit(), ["2 runs in 2 tasks submitted to Slurm as job 17"])
        self.assertEqual(self.read("list").splitlines()[2:], [b"0 2", b"1 2"])
        self.assertEqual(self.submit(), [])

    @suite.slow
    def test_tasks_read_copies_of_the_inputs(self):
        self.use_platform()
        self.batch(*WORKERS, seeds="1..1", out="local")
        self.write("fake/before", "rm -r q.yaml net; echo 9s >data/delays.csv")
        self.submit(seeds="1..1")
        self.assertEqual(self.read("r/results.sqlite"), self.read("local/results.sqlite"))

    @suite.long
    def test_a_task_uses_the_processors_that_it_was_given(self):
        # The stand-in for the program shows what the task's script passes to it.
        self.write("fake/before", "for script in $(find . -name '*.sh'); do "
                                  "sed 's/^exec [^2][^ ]*/echo/' $script | SLURM_ARRAY_TASK_ID=1 sh >>tasks; done")
        for command in (["batch", "q.yaml", "--seeds=1..2"], ["fuzz", "q.yaml", "--runs=2", "--shrink-runs=0"]):
            for options, on_node, jobs in ((["--cpus-per-task=3"], "8", 3), ([], "8", 8), ([], "", 1)):
                with self.subTest(command[0], options=options, on_node=on_node):
                    self.environment["SLURM_CPUS_ON_NODE"] = on_node
                    self.orrery(*command, *options, "--launcher=slurm", f"--out={command[0]}{jobs}", codes=(0, 1))
                    self.assertIn(f"--jobs {jobs}".encode(), self.read("tasks").splitlines()[-1])
            self.assertIn("requires --launcher", self.orrery(*command, "--cpus-per-task=2", codes=(2,)).stderr)

    def test_files_of_the_user_stay(self):
        theirs = ["r/parts/chapter.tex", "r/orrery-slurm/notes.txt", "r/orrery-slurm/1/1.log"]
        for name in theirs:
            self.write(name, "mine")
        self.write("fake/before", "echo mine >r/orrery-slurm/2/notes.txt")
        self.submit(seeds="1..1")
        for name in [*theirs, "r/orrery-slurm/2/notes.txt"]:
            self.assertIn(b"mine", self.read(name))

    @suite.long
    def test_the_array_respects_the_limits_of_the_cluster(self):
        self.assertIn("6 runs in 3 tasks", self.submit(tasks=1001)[1])
        self.write("fake/limit", "2")
        self.assertIn("2 runs in 2 tasks", self.submit(seeds="1..4")[-1])
        self.assertIn("4 runs in 1 task ", self.submit(seeds="1..6")[-1])
        self.write("fake/limit", "0")
        self.assertIn("Invalid job array specification", self.submit(seeds="1..7", codes=(2,))[-1])

    @suite.slow
    def test_each_limit_on_submitted_jobs_gives_fewer_tasks(self):
        self.write("fake/limit", "1")
        refusals = {"AssocGrpSubmitJobsLimit": True, "QOSGrpSubmitJobsLimit": True, "MaxSubmitJobsPerAccount": True,
                    "Job violates accounting/QOS policy (job submit limit, user's size and/or time limits)": True,
                    "MaxJobCount limit reached": True, "Invalid partition name specified": False}
        for number, (refusal, is_limit) in enumerate(refusals.items()):
            self.write("fake/refusal", refusal)
            for command in (["batch", "q.yaml", "--seeds=1..2"], ["fuzz", "q.yaml", "--runs=2", "--shrink-runs=0"]):
                with self.subTest(refusal, command=command[0]):
                    done = self.orrery(*command, "--launcher=slurm", "--jobs=2", f"--out={command[0]}{number}",
                                       codes=(0, 1) if is_limit else (2,))
                    self.assertEqual("trying 1" in done.stderr, is_limit)

    @suite.long
    def test_an_interrupt_cancels_the_job_and_keeps_finished_runs(self):
        self.assertIn("cancelled Slurm job 17", self.interrupt(signal.SIGINT))
        self.assertEqual(self.read("fake/cancelled"), b"17\n")
        self.assertEqual(self.run_count(), 2)
        self.assertEqual(self.submit(), ["4 runs in 3 tasks submitted to Slurm as job 17"])

    @suite.long
    def test_the_runs_of_a_killed_batch_wait_for_their_own_experiment(self):
        self.interrupt(signal.SIGKILL)
        self.write("data/delays.csv", "9ms\n")
        self.assertIn("holds 2 runs of another batch", self.submit(seeds="1..1")[0])
        self.write("data/delays.csv", "2ms\n3ms\n")
        self.assertEqual(self.submit(), ["took 2 runs from an earlier Slurm job",
                                         "4 runs in 3 tasks submitted to Slurm as job 17"])
        self.assertNotIn("orrery-slurm", self.names("r"))

    @suite.slow
    def test_tasks_of_another_version_say_so(self):
        self.write("fake/before", "sed -i '1s/.*/0.0.1/' r/orrery-slurm/*/runs.orrery-job")
        self.assertRegex(self.submit(tasks=1, codes=(2,))[-1],
                         "6 runs are still missing .* submitted by Orrery '0.0.1'")


if __name__ == "__main__":
    suite.main()
