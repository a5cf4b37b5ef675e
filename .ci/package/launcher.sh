#!/bin/sh
# Starts the program of this name in the portable archive, with the archive's own dynamic loader and libraries.
# It does not set LD_LIBRARY_PATH, so programs of the host that Orrery starts, such as Python, use their own.
self=$0
case $self in */*) ;; *) self=./$self ;; esac
[ ! -L "$self" ] || self=$(readlink -f -- "$self") || exit 2
root=$(CDPATH='' cd -P -- "${self%/*}/.." && pwd -P) || exit 2
name=${self##*/}

if [ "$name" = orrery-window ]; then
  export FONTCONFIG_FILE="$root/share/orrery/fonts/fonts.conf"
  # The host's plugins belong to another build of Qt.
  unset QT_PLUGIN_PATH QT_QPA_PLATFORM_PLUGIN_PATH QT_QPA_PLATFORMTHEME QT_STYLE_OVERRIDE
fi

# lib/loader/NAME is a link to the loader, and gives the process its name. The loader expands $ORIGIN, after it has
# split the path at any colon.
# shellcheck disable=SC2016
exec "$root/lib/loader/$name" --inhibit-cache --library-path '$ORIGIN' "$root/lib/$name" "$@"
