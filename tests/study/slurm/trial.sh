#!/usr/bin/env bash
# A batch on a real Slurm of one node, which this script sets up and takes down again. For root on Debian:
#   cmake --build build/release --target slurm_trial
# The results must have the bytes of a batch without Slurm, although a task is killed on the way, and the batch itself.
# The daemons listen on loopback only. A second argument sets the number of seeds, for a slow build.
set -euo pipefail
program=$(readlink -f "$1")
seeds=${2:-100}

# With NoInAddrAny the daemons bind to the address of the host's name.
host=$(hostname -s)
[[ $(getent hosts "$host") == 127.0.0.1* ]] || { echo "$host must resolve to 127.0.0.1"; exit 1; }

command -v slurmctld slurmd munged >/dev/null ||
  DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends slurmctld slurmd slurm-client munge >/dev/null

work=$(mktemp -d)
chmod 755 "$work"
pids=()
take_down() {
  [[ ${SLURM_CONF:-} != "$work"/* ]] || timeout 10 scancel --partition=all || true
  for pid in "${pids[@]}"; do kill "$pid" 2>/dev/null || true; done
  wait
  rm -rf "$work"
}
trap take_down EXIT

# munged wants folders that nobody else can write.
install -d -o munge -g munge -m 755 "$work/munge"
head -c 1024 /dev/urandom >"$work/munge/key"
chown munge:munge "$work/munge/key" && chmod 400 "$work/munge/key"
setpriv --reuid munge --regid munge --clear-groups munged --foreground --force --key-file "$work/munge/key" \
  --socket "$work/munge/socket" --pid-file "$work/munge/pid" --seed-file "$work/munge/seed" --log-file "$work/munge/log" &
pids+=($!)

mkdir "$work/state" "$work/spool"
cat >"$work/slurm.conf" <<CONF
ClusterName=trial
SlurmctldHost=$host(127.0.0.1)
SlurmctldPort=26817
SlurmdPort=26818
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
MaxArraySize=5
SchedulerParameters=batch_sched_delay=0,sched_interval=1
SlurmUser=root
AuthType=auth/munge
AuthInfo=socket=$work/munge/socket
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
JobAcctGatherType=jobacct_gather/none
MpiDefault=none
ReturnToService=2
StateSaveLocation=$work/state
SlurmdSpoolDir=$work/spool
SlurmctldPidFile=$work/slurmctld.pid
SlurmdPidFile=$work/slurmd.pid
NodeName=$host NodeAddr=127.0.0.1 CPUs=$(nproc) State=UNKNOWN
PartitionName=all Nodes=$host Default=YES MaxTime=INFINITE State=UP
CONF
export SLURM_CONF=$work/slurm.conf
slurmctld -D >"$work/slurmctld.log" 2>&1 &
pids+=($!)
slurmd -D >"$work/slurmd.log" 2>&1 &
pids+=($!)
for _ in $(seq 100); do
  [[ $(sinfo --noheader --format=%T 2>/dev/null) == idle ]] && break
  sleep 0.2
done
[[ $(sinfo --noheader --format=%T) == idle ]] || { tail "$work"/*.log; exit 1; }

listening=$(ss --no-header --listening --tcp --numeric 'sport = 26817 or sport = 26818' | awk '{ print $4 }' | sort | xargs)
echo "listening on $listening"
[[ $listening == "127.0.0.1:26817 127.0.0.1:26818" ]]

task_in() {
  for _ in $(seq 600); do
    squeue --noheader --states="$1" --array --format=%i 2>/dev/null | head -n 1 | grep . && return
    sleep 0.1
  done
}

cd "$work"
echo 2ms >delays.csv
cat >queue.yaml <<SCENARIO
orrery: 1
title: A queue
result: "A request took {mean latency of user}."
run_for: 60s
system:
  user: { kind: client, arrivals: poisson rate=20/s, calls: { server: { timeout: 2s } } }
  server: { kind: service, service_time: empirical file=delays.csv }
SCENARIO
batch=("$program" batch queue.yaml --vary 'system.server.workers=1,2' --quiet)
slurm=("${batch[@]}" --seeds "1..$seeds" --launcher slurm)
"${batch[@]}" --seeds "1..$seeds" --out alone --jobs 1

echo "== a task is killed, as if its machine had gone; more tasks are asked for than MaxArraySize allows"
(task=$(task_in running) && scancel --signal=KILL --full "$task") &
"${slurm[@]}" --out many --jobs 1001
cmp alone/results.sqlite many/results.sqlite

echo "== one more seed is two more runs"
"${batch[@]}" --seeds "0..$seeds" --out many --launcher slurm 2>&1 | tee log
grep -q '2 runs in 2 tasks' log

echo "== a task gets the processors that are asked for"
scontrol update PartitionName=all State=DOWN
"${slurm[@]}" --out wide --jobs 1 --cpus-per-task "$(nproc)" &
task_in pending >/dev/null
[[ $(squeue --noheader --format=%C) == "$(nproc)" ]]
scontrol update PartitionName=all State=UP
wait $!
cmp alone/results.sqlite wide/results.sqlite

echo "== the batch is killed while its tasks run, and begun again"
"${slurm[@]}" --out again --jobs 2 &
task_in running >/dev/null
kill -KILL $!
"${slurm[@]}" --out again --jobs 2
cmp alone/results.sqlite again/results.sqlite

echo "== Ctrl-C cancels the job"
scontrol update PartitionName=all State=DOWN
"${slurm[@]}" --out '50%usage' --jobs 2 &
task_in pending >/dev/null
kill -INT $!
wait $! || [[ $? == 130 ]]
[[ -z $(squeue --noheader) ]]

echo "== the inputs are deleted while the job waits, and the folder's name has a %"
"${slurm[@]}" --out '50%usage' --jobs 2 &
task_in pending >/dev/null
rm queue.yaml delays.csv
scontrol update PartitionName=all State=UP
wait $!
cmp alone/results.sqlite '50%usage/results.sqlite'
[[ -z $(find . -name orrery-slurm) ]]
echo "the same bytes with Slurm as without"
