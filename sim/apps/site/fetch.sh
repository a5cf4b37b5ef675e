#!/usr/bin/env bash
# Usage: fetch.sh [--check] FOLDER. Unpacks Emscripten and the libraries of the WebAssembly build into FOLDER, from Debian
# mirrors. It needs no root, and leaves the system's package lists alone. With --check, it only looks for the mirrors.
set -euo pipefail
only_checks=false
if [[ $1 == --check ]]; then only_checks=true && shift; fi
mkdir -p "$1"
cd "$1"
work=$(mktemp -d "$PWD/downloads.XXXXXX")
apt=(apt-get -qq -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=- -o Acquire::Languages=none
  -o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work/cache" -o Dir::State::status=/dev/null -o Acquire::Retries=3)
trap 'rm -rf "$work"' EXIT

fail() {
  echo "orrery: site: $*" >&2
  exit 2
}

# Prints the system's mirrors of Debian's main archive. The package lists may be absent, as in a container.
system_mirrors() {
  # shellcheck disable=SC2016  # apt expands the fields
  local format=(--format '$(REPO_URI) $(RELEASE) $(COMPONENT)')
  { apt-get indextargets "${format[@]}" 'Label: Debian' && apt-get indextargets "${format[@]}" --no-release-info; } |
    awk '$2 ~ /^(bookworm|trixie|(old)*stable)$/ && $3 == "main" && $1 !~ /^cdrom:/ && !seen[$1]++ { print $1 }'
}

# find_mirror RELEASE NAME: each release can have a mirror of its own, because an old one moves to Debian's archive.
find_mirror() {
  local mirror
  for mirror in ${ORRERY_DEBIAN_MIRROR:-} $(system_mirrors); do
    if /usr/lib/apt/apt-helper download-file "${mirror%/}/dists/$1/InRelease" "$work/$1" &>>"$work/$1.log"; then
      echo "$mirror"
      return
    fi
  done
  grep -s '^E: Failed' "$work/$1.log" >&2 || true
  fail "the site is built from packages of $2, but no known mirror has that release.
Check the network, or set ORRERY_DEBIAN_MIRROR to the addresses of Debian mirrors, separated by spaces.
Ubuntu always needs this setting. A release that Debian has archived needs the address of Debian's archive."
}

need_index() {
  [[ ! -d $work/lists ]] || return 0
  command -v apt-get >/dev/null || fail "the build needs apt; use Debian 12 or 13, for example in a container"
  local bookworm trixie keys=/usr/share/keyrings/debian-archive-keyring.gpg
  bookworm=$(find_mirror bookworm 'Debian 12')
  trixie=$(find_mirror trixie 'Debian 13')
  if $only_checks; then exit 0; fi
  mkdir -p "$work"/{lists/partial,cache}
  printf '%s\n' {deb,deb-src}" [signed-by=$keys] "{"$bookworm bookworm","$trixie trixie"}" main" >"$work/sources.list"
  "${apt[@]}" --error-on=any update 2>"$work/log" || fail_download "the package lists"
}

# download APT_ARGUMENT...: into $work/files. apt checks each file against the signed index.
download() {
  rm -rf "$work/files"
  mkdir "$work/files"
  (cd "$work/files" && "${apt[@]}" "$@") >"$work/log" 2>&1
}

fail_download() { fail "cannot download $1:"$'\n'"$(cat "$work/log")"; }

# unpack_source PACKAGE SHA256 [TAR_ARGUMENT...]
unpack_source() {
  local archive=("$work"/files/*.orig.tar.{gz,xz,bz2})
  [[ $(sha256sum <"${archive[0]}") == "$2  -" ]] || fail "${archive[0]##*/} is not the pinned source of $1"
  tar --extract --file "${archive[0]}" --touch --no-same-owner --strip-components=1 --wildcards "${@:3}"
}

# source_package PACKAGE/RELEASE SHA256 [TAR_ARGUMENT...]: the upstream archive, which Debian's updates do not change.
source_package() {
  download source --download-only --tar-only "$1" || fail_download "$1"
  unpack_source "$@"
}

# binary_package PACKAGE/RELEASE VERSION [TAR_ARGUMENT...]: any Debian revision of that upstream version.
binary_package() {
  download download "$1" || fail_download "$1"
  [[ $(dpkg-deb --field "$work"/files/*.deb Version) == "$2"-* ]] || fail "$1 is not at the pinned version $2"
  dpkg-deb --fsys-tarfile "$work"/files/*.deb | tar --extract --touch --no-same-owner --strip-components=2 "${@:3}"
}

# sqlite_source PACKAGE/RELEASE SHA256: Debian has the separate files, from which SQLite generates its one C file.
sqlite_source() {
  source_package "$@" --exclude='*.test' --exclude='*.db'
  mkdir amalgamation
  make -C amalgamation -f ../Makefile.linux-gcc TOP=.. sqlite3.c >"$work/log" 2>&1 || fail "$(tail "$work/log")"
}

# sleef_source PACKAGE/RELEASE SHA256 FALLBACK SHA256: OpenJDK bundles the same release of SLEEF. Its archive changes with
# each update, so the second checksum is that of the files.
sleef_source() {
  if download source --download-only --tar-only "$1"; then
    unpack_source "$1" "$2"
    return
  fi
  echo "orrery: the mirror lacks the source of $1; using the copy in $3" >&2
  download source --download-only --tar-only "$3" || fail_download "$3"
  tar --extract --file "$work"/files/*.orig.tar.xz --touch --no-same-owner --strip-components=7 \
    --wildcards '*/src/jdk.incubator.vector/*/native/libsleef/upstream'
  [[ $(cat src/{arch,common,libm}/*.[ch] | sha256sum) == "$4  -" ]] || fail "$3 does not hold the pinned source of $1"
}

# fetch NAME FUNCTION ARGUMENT...: runs the function in the new folder NAME, unless the same call has filled it before.
fetch() {
  [[ ! -f $1/.pin || $(<"$1/.pin") != "$*" ]] || return 0
  need_index
  echo "orrery: fetching $1" >&2
  rm -rf "$1"
  mkdir "$1"
  (cd "$1" && "${@:2}")
  echo "$*" >"$1/.pin"
}

shopt -s nullglob
export LC_ALL=C
fetch emscripten binary_package emscripten/trixie 3.1.69+dfsg \
  --exclude={lto,pic,lto-pic,emscripten/test,'lib*-mt*.a','lib*-ww*.a','lib*san*.a','libwasmfs*.a'}
fetch boost binary_package libboost1.74-dev/bookworm 1.74.0+ds1
fetch expected binary_package libexpected-dev/bookworm 1.0.0~dfsg
fetch utfcpp binary_package libutfcpp-dev/bookworm 3.2.3
fetch cli11 source_package cli11/bookworm 8143d20b688e98ccce8e24562d3b68e5f47c12e896c42c7ca8553dbde5bed55d
fetch fmt source_package fmtlib/bookworm 84ce1c2d0be3a9863935137969dcec6970125caac032f82474640bfc81463583
fetch json source_package nlohmann-json3/bookworm d69f9deb6a75e2580465c6c4c5111b89c4dc2fa94e3a85fcd2ffcd9a143d9273
fetch libcsv source_package libcsv/bookworm 06fddfaca720a4be7603bad63eb1833bca5b6c5a69b42b1c518a02cda2a73aef
fetch pugixml source_package pugixml/bookworm 5c5ad5d7caeb791420408042a7d88c2c6180781bf218feca259fd9d840a888e1
fetch random123 source_package librandom123/bookworm 0ed9bf1de7732303f35529ff9b42b0ab84e1fbeaad8ba97768440d8e2b109e87
fetch simgrid source_package simgrid/bookworm 4b413d8e9d9b29b8e086b2f3edaec5b1149d7eb52b2e134f1ed13d30891ece7b \
  --exclude={doc,docs,examples,teshsuite}
fetch sqlite sqlite_source sqlite3/bookworm aaa776260ab4dc976db34aa7891819484c8676b5b2783123ebc6301e2ca5d655
fetch xxhash source_package xxhash/bookworm 3bb6b7d6f30c591dd65aaaff1c8b7a5b94d81687998ca9400082c739a690436c
fetch yaml-cpp source_package yaml-cpp/bookworm dc63708605404e0b963e0ca3a9619d1c8270eda2839603e6fa0384e5e51e5312
fetch zlib source_package zlib/bookworm 71feb7947e3c00ef125f83b79a4e529bde31171e5babe48b391f06758d1ab0a1
fetch sleef sleef_source sleef/trixie 441dcf98c0f22e5d5e553d007f3b93e89eb58e4c66e340da8af5e7f67d1dc24c \
  openjdk-25/trixie f9808925c40d8d8f80531ab9e5c621c6d9705eac2d4df4549b7baede1ff57b48
