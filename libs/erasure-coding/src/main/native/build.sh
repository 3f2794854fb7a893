#!/bin/sh
# Builds the JNI library and copies it with ISA-L into a subfolder for this platform. If the compiler, ISA-L or jni.h is
# missing, it prints a message and succeeds, and the jar contains only the Java coder.
# Usage: build.sh TARGET_FOLDER [JAVA_HOME...]
set -eu
target=$1/linux-$(uname -m)
shift
here=$(cd "$(dirname "$0")" && pwd)

skip() {
  echo "ISA-L coder not built: $1. The Java coder will be used." >&2
  rm -rf "$target"
  exit 0
}

echo '#include <stdio.h>' | "${CC:-gcc}" -std=c23 -shared -x c - -l:libisal.so.2 -o /dev/null 2>/dev/null ||
  skip "it needs GCC 16, the C headers and ISA-L (Debian: apt install libc6-dev libisal-dev)"

javac=$(command -v javac || true)
[ -z "$javac" ] || javac=$(dirname "$(dirname "$(readlink -f "$javac")")")
include=
for home in "$@" "${JAVA_HOME:-}" "$javac" /usr/lib/jvm/* "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/*; do
  if [ -n "$home" ] && [ -f "$home/include/jni.h" ]; then
    include=$home/include
    break
  fi
done
[ -n "$include" ] || skip "no jni.h in any JDK; set JAVA_HOME to a JDK"

mkdir -p "$target"
library=$target/libanvilerasure.so
"${CC:-gcc}" -std=c23 -O2 -Wall -shared -fPIC -I"$include" -I"$include/linux" "$here/anvil_erasure.c" \
  -Wl,-rpath,'$ORIGIN' -Wl,-z,relro -Wl,-z,now -l:libisal.so.2 -o "$library.new"
strip "$library.new" 2>/dev/null || true
mv "$library.new" "$library"
# The compiler also looks in LIBRARY_PATH, where the script anvil puts the library that it has downloaded.
isal=$("${CC:-gcc}" -print-file-name=libisal.so.2)
[ -f "$isal" ] || isal=$(ldd "$library" | sed -n 's/.*libisal\.so\.2 => \([^ ]*\).*/\1/p')
[ -f "$isal" ] || skip "libisal.so.2 not found"
case $isal in
"$target"/*) ;;
*) cp "$isal" "$target/libisal.so.2" ;;
esac
for licence in "${isal%/*}/copyright" /usr/share/doc/libisal2/copyright /usr/share/doc/libisal-dev/copyright; do
  if [ -f "$licence" ]; then
    cp "$licence" "$target/libisal-LICENCE"
    break
  fi
done
