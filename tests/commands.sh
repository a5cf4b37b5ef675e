# The contributors' commands of ./orrery, which sources this file and calls COMMAND_command with the arguments.
# shellcheck shell=bash disable=SC2154,SC2034,SC2004  # ./orrery defines and reads the shared variables
set -euo pipefail

# check_options COMMAND KNOWN ARGUMENTS...: before minutes are spent on a build.
check_options() {
  local command=$1 known=$2 argument option
  shift 2
  for argument; do
    option=${argument%%=*}
    [[ $option =~ ^-[A-Za-z][0-9]+$ ]] && option=${option:0:2}  # -j4
    [[ $option != -* ]] || has_word "$known" "$option" || refuse "$command: unknown option '$argument'"
  done
}

# sweep_patterns ARGUMENT...: every shipped scenario of the patterns that are named, or of all, at many seeds, a line each.
sweep_patterns() {
  local seeds=1..200 jobs failed=0 has_aims=true pattern file scenario told
  local -a patterns=()
  local other_folders='^(challenges|experiments|exercises|lessons)/'
  jobs=$(nproc)
  while (($# > 0)); do
    case $1 in
      --jobs) jobs=${2:-} && shift ;;
      --jobs=*) jobs=${1#*=} ;;
      --no-aims) has_aims=false ;;
      -*) refuse "sweep: $1 applies to random configurations, not to patterns" ;;
      [0-9]*) seeds=$1 ;;
      all) patterns+=('*') ;;
      *) [[ -d $root/scenarios/$1 && ! $1/ =~ $other_folders ]] || refuse "sweep: '$1' is neither a range of seeds nor a pattern"
        patterns+=("$1") ;;
    esac
    shift || true
  done
  build_command
  for pattern in "${patterns[@]}"; do
    # shellcheck disable=SC2231  # a star stands for all
    for file in "$root"/scenarios/$pattern/*.yaml; do
      scenario=${file#"$root/scenarios/"} scenario=${scenario%.yaml}
      [[ ! $scenario =~ $other_folders ]] || continue
      printf '%-44s ' "$scenario"
      if told=$("$program" run "$scenario" --seeds "$seeds" --jobs "$jobs" --quiet 2>&1); then
        printf 'held\n'
      elif ! $has_aims && python3 -B "$root/tests/hostile/sweep/only_bounds.py" "$program" "$scenario" "$seeds"; then
        printf 'aim missed\n%s\n' "$told"
      else
        printf 'FAILED\n%s\n' "$told"
        failed=1
      fi
    done
  done
  return $failed
}

# Unpacks a package that the tests use into build/NAME. Installing nginx would start a public web server, and
# busybox-static would replace the system's BusyBox. Without the package, its test is skipped.
unpack_package() {
  local folder=$root/build/$1
  [[ ! -d $folder/usr && -z ${ORRERY_NO_INSTALL:-} ]] && command -v apt-get >/dev/null || return 0
  local own_lists=(-o "Dir::State::Lists=$folder/lists" -o "Dir::Cache=$folder/cache")
  mkdir -p "$folder"/{lists/partial,cache}
  (
    cd "$folder"
    apt-get download "$1" || { apt-get "${own_lists[@]}" update && apt-get "${own_lists[@]}" download "$1"; }
    dpkg-deb --extract "$1"_*.deb .
  ) >/dev/null 2>&1 || say "could not download $1; its test is skipped"
}

# Prints the highest folder below tests whose path ends in the argument: core, sim/base/core or leader-election.
test_folder() {
  local name=${1#"$root/"} folder known
  name=${name#./} name=${name#tests/} name=${name#sim/} name=${name%/} name=${name//-/_}
  known=$(cd "$root/tests" && dirname -- */CMakeLists.txt */*/CMakeLists.txt | grep -Ev '^(bench|support|[*])' | xargs)
  for folder in $known; do
    if [[ /$folder == */"$name" ]]; then
      echo "$folder"
      return
    fi
  done
  refuse "test: '$1' is no folder of tests; the folders are: $known site"
}

# test_site [NAME...]: all tests of the site, or only the files tests/apps/site/NAME_test.mjs.
test_site() {
  local name files=()
  for name; do
    files+=("tests/apps/site/${name}_test.mjs")
    [[ -f $root/${files[-1]} ]] || refuse "test site: '$name' names no file tests/apps/site/NAME_test.mjs"
  done
  local browser=${ORRERY_BROWSER-chromium}
  [[ $browser =~ ^(chromium|firefox|webkit)$ ]] ||
    refuse "test site: ORRERY_BROWSER must be chromium, firefox or webkit"
  check_site
  need_packages test
  [[ $browser == chromium ]] || need_packages "$browser"
  build_site
  cd "$root"
  export ORRERY_SITE=$root/build/site ORRERY_NPM=$root/build/npm ORRERY_PROGRAM=$program
  # By default, Node.js leaves one core idle.
  local jobs
  jobs=$(nproc)
  if [[ $browser == webkit ]]; then
    # Simultaneous calls of xvfb-run can choose the same display.
    jobs=1
    # The other tests need parts of Puppeteer that tests/apps/site/webkit.mjs lacks.
    (($# > 0)) || files=(tests/apps/site/{saved_work,random_work,links}_test.mjs)
  elif (($# == 0)); then
    node tests/apps/site/fingerprints.mjs build/web/module
    PYTHONPATH=tests/support python3 -B tests/apps/site/secrets_test.py
    files=(tests/apps/site/*_test.mjs)
  fi
  exec node --test --test-concurrency="$jobs" "${files[@]}"
}

# Puts Debian's nginx and HAProxy on the PATH. They are unpacked, so that no service starts; their libraries are installed.
need_proxies() {
  local product
  PATH+=:/usr/sbin
  for product in nginx haproxy; do
    if command -v $product >/dev/null; then continue; fi
    unpack_package $product
    [[ -x $root/build/$product/usr/sbin/$product ]] || refuse "differential: recording needs $product"
    packages[$product]=$(dpkg-deb --field "$root/build/$product/$product"_*.deb Depends | grep -oE '\blib[a-z0-9.+-]+')
    need_packages $product
    PATH+=:$root/build/$product/usr/sbin
  done
}

differential_command() {
  check_options differential --write "$@"
  need_packages differential
  if [[ $* == 'predict '* ]]; then
    need_packages run
    build orrery-tools "${sources[@]}"
  fi
  if [[ $* == record*' proxies-'* ]]; then need_proxies; fi
  # Installing these would start database servers, so they are only named.
  if [[ $* == record*' clusters-'* ]]; then ORRERY_NO_INSTALL=1 need_packages clusters; fi
  ORRERY_PROGRAM=$program exec python3 -B "$root/tests/differential/differential.py" "$@"
}

package_command() {
  builder=build
  for argument in "$@"; do
    case $argument in
      --pgo) builder=build_with_profile ;;
      --site) with_site=true ;;
      *) refuse "package: unexpected argument '$argument'" ;;
    esac
  done
  command -v dpkg >/dev/null || refuse "package: packages are built on Debian or Ubuntu; use ./orrery install"
  if includes_site; then check_site; fi
  need_packages package
  build_manual
  build_window $builder
  update_site
  umask 022
  cpack --config "$directory/CPackConfig.cmake" -B "$root/build/packages"
  XZ_OPT=${XZ_OPT:--T0} exec /usr/bin/python3 -B "$root/.ci/package/archive.py" "$directory" "$root/build/packages"
}

lint_command() {
  check_options lint --all "$@"
  [[ $# == 1 ]] || ! has_word "$*" --all || refuse "lint: --all takes no files"
  for group in run test gui gui-test bench; do need_packages "$group"; done
  # The faster version, where the distribution has it.
  if apt-cache show clang-tidy-22 &>/dev/null; then packages[lint]=${packages[lint]/clang-tidy-19/clang-tidy-22}; fi
  need_packages lint
  install_npm
  files=()
  for file; do [[ $file == --all ]] || files+=("$(realpath --canonicalize-missing "$file")"); done
  cd "$root"
  # Configured for its compiler flags and generated headers; nothing is compiled.
  cmake --preset release -B build/lint -DORRERY_TESTS=ON -DORRERY_GUI=ON -DORRERY_BENCH=ON >/dev/null
  ((${#files[@]} > 0)) || python3 -B tests/project/linters.py
  ((${#files[@]} == 0)) || set -- "${files[@]}"
  exec env "$fast_malloc" python3 -B .ci/lint.py build/lint "$@"
}

test_command() {
  folder='' options=()
  for argument; do
    if [[ $argument == --all ]]; then export ORRERY_ALL=1; else options+=("$argument"); fi
  done
  set -- "${options[@]}"
  if [[ ${1:-} =~ ^(\./)?(tests/|sim/)?(apps/)?site/?$ ]]; then test_site "${@:2}"; fi
  if [[ ${1:--} != -* ]]; then
    folder=$(test_folder "$1")
    shift
  fi
  # ctest takes whatever it does not know for nothing at all.
  if command -v ctest >/dev/null; then
    check_options test "$(ctest --help | grep -oE -- '(^|[ ,])--?[A-Za-z][A-Za-z-]*' | tr -d ' ,' | tr '\n' ' ')" "$@"
  fi
  for group in run test gui gui-test; do need_packages "$group"; done
  [[ -z ${ORRERY_CI:-}${ORRERY_ALL:-} ]] || need_packages ci
  # A plain run tests the book only if there is one, so it does not need MkDocs.
  [[ -z ${ORRERY_CI:-}${ORRERY_ALL:-} && ! -d $root/build/manual ]] || try_to_build_manual
  for package in nginx busybox-static; do unpack_package "$package"; done
  build "${folder:+tests/$folder/}all" "${sources[@]}" gui tests scenarios
  if [[ -z $folder${ORRERY_ALL:-}${ORRERY_UPDATE_GOLDENS:-} ]] && (($# == 0)); then
    [[ -n ${ORRERY_CI:-} ]] || export ORRERY_OMIT_SLOW=1
    say "the ${ORRERY_OMIT_SLOW:+slow and }long tests are left out; ./orrery test --all runs them too"
    export ORRERY_SUITE=quick
    set -- --label-exclude long
  fi
  exec ctest --test-dir "$directory${folder:+/tests/$folder}" --output-on-failure --parallel "$(nproc)" "$@"
}

published_command() {
  check_options published '--trials --seed --only --set' "$@"
  need_packages run
  need_packages test
  build orrery_published "${sources[@]}" tests scenarios
  exec "$directory/tests/published/orrery_published" "$@"
}

sweep_command() {
  if [[ ${1:-} == planted ]]; then
    for group in run test; do need_packages "$group"; done
    build orrery_planted "${sources[@]}" tests
    exec "$directory/tests/study/planted/orrery_planted" "${@:2}"
  fi
  check_options sweep '--show --jobs --out --no-aims' "$@"
  need_packages run
  local without_aims='sweep: --no-aims applies only to patterns and to planted'
  if [[ ${1:-} == ledger ]]; then
    ! has_word "$*" --no-aims || refuse "$without_aims"
    need_packages test
    build orrery-tools "${sources[@]}"
    ORRERY_PROGRAM=$program exec python3 -B "$root/tests/hostile/final_read/final_read.py" "${@:2}"
  fi
  # A pattern's name stands for its scenarios; without one, configurations are drawn.
  previous=
  for argument in "$@"; do
    if [[ $argument == [a-z]* && $previous != --out ]]; then
      sweep_patterns "$@"
      exit
    fi
    previous=$argument
  done
  ! has_word "$*" --no-aims || refuse "$without_aims"
  need_packages test
  build orrery-tools "${sources[@]}"
  build orrery_sweep "${sources[@]}" tests
  ORRERY_PROGRAM=$program ORRERY_SWEEP_RUNNER=$directory/tests/hostile/orrery_sweep \
    exec python3 -B "$root/tests/hostile/sweep/sweep.py" "$@"
}

bench_command() {
  need_packages run
  need_packages bench
  if [[ ${1-} == growth ]]; then
    build orrery "${sources[@]}"
    exec python3 -B "$root/tests/bench/growth.py" "$program" "${@:2}"
  fi
  if [[ ${1-} == links ]]; then
    if (($# > 1)); then
      say "bench links takes no arguments; ORRERY_NETWORK_SEED chooses other traffic"
      exit "$exit_bad_input"
    fi
    build orrery_ns3_links "${sources[@]}" tests/bench
    ORRERY_PROGRAM=$program PYTHONPATH=$root/tests/engine/network \
      exec python3 -B "$root/tests/bench/links.py" "$directory"/tests/bench/orrery_{ns3,linux}_links
  fi
  build orrery_benchmarks "${sources[@]}" gui tests/bench
  "$program" bench "$@"
  # Built where the window is.
  window=$directory/tests/bench/window/orrery_window_bench
  if [[ -x $window ]]; then exec "$window" "$@"; fi
}

measured_command() {
  check_options measured --write "$@"
  need_packages run
  need_packages test
  build orrery-tools "${sources[@]}"
  ORRERY_PROGRAM=$program exec python3 -B "$root/tests/measured/compare.py" "$@"
}

pictures_command() {
  check_options pictures '' "$@"
  need_packages pictures
  build_window
  exec python3 -B "$root/tests/project/pictures.py" "$directory" "$@"
}

setup_command() {
  (($# == 0)) || refuse "setup: unexpected argument '$1'"
  for group in run test bench gui; do need_packages "$group"; done
  build orrery-tools "${sources[@]}"
  say "ready: ./orrery run leader-election/leader-crash"
}
