# shellcheck shell=sh disable=SC2154 # The script that sources it sets home and platform.
# Sourced by java-options.sh if the distribution has its own Java, which fits only one platform.

has_glibc() {
  for loader in /lib*/ld-linux*; do
    [ ! -e "$loader" ] || return 0
  done
  return 1
}

if [ ! -d "$home/lib/native/$platform" ]; then
  echo "partita: this package is not for $(uname -sm); use that platform's package or the container image" >&2
  exit 1
elif [ "${platform%%-*}" = linux ] && ! has_glibc; then
  echo "partita: this package needs glibc; use the container image" >&2
  exit 1
fi

# The JVM may reject the start-up cache if the jars' times have changed, and npm and pip do not keep them.
TZ=UTC0 touch -c -t 198001020000 "$home"/lib/*.jar 2>/dev/null || :
