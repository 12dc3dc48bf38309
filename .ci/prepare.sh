# shellcheck shell=bash disable=SC2034,SC2154
# Installs missing tools.
#   . .ci/prepare.sh STAGE...    the stages of .ci/run whose tools are needed
# The caller provides the directory $work and the function fail. This sets privileged, and defines
# await_test_servers, which must precede slow tests.
needed=" $* "
installer=
# Pins indirect npm dependencies: a new one can be published before the packages that it needs.
# Advance this date when a direct dependency is updated.
export npm_config_before=2026-12-22

await_test_servers() {
  [[ -z $installer ]] || wait "$installer" || fail "installing test servers: $(<"$work/tools.log")"
}

install_packages() {
  local sudo=
  [[ $(id -u) == 0 ]] || sudo=sudo
  if ! command -v apt-get >/dev/null; then
    echo "$* is missing and there is no apt-get to install it" >&2
    return 1
  fi
  $sudo apt-get update -qq && $sudo apt-get install -y -qq --no-install-recommends "$@"
}

# Only unpacks it: installing the package prometheus would start a server. Newer distributions
# have a package promtool.
unpack_promtool() {
  install_packages || return 1
  mkdir -p "$work/promtool"
  (
    cd "$work/promtool" &&
      { apt-get download -qq promtool 2>/dev/null || apt-get download -qq prometheus; } &&
      dpkg-deb --fsys-tarfile ./*.deb | tar -x --strip-components=3 ./usr/bin/promtool
  ) && PATH=$PATH:$work/promtool
}

# shellcheck source-path=SCRIPTDIR source=../cli/src/distribution/lib/find-java.sh
. cli/src/distribution/lib/find-java.sh
if ! find_java || [[ ! -x $java_home/bin/javac ]]; then
  echo "no JDK 25 found; trying the distribution's own package"
  install_packages openjdk-25-jdk-headless ||
    fail "no JDK 25 found, and the package openjdk-25-jdk-headless cannot be installed"
  find_java || fail "no JDK 25 found after installing openjdk-25-jdk-headless"
fi
echo "java:  $java_home"
# Maven then compiles in its own process, which is much faster.
export JAVA_HOME=$java_home
# Not in .mvn/jvm.config, where they would conflict with a user's choice of a collector.
if [[ -z ${MAVEN_OPTS:-} && $(uname -s) == Linux ]]; then
  export MAVEN_OPTS="-XX:+UseSerialGC -Xms1g -XX:MetaspaceSize=256m -XX:ReservedCodeCacheSize=240m"
  MAVEN_OPTS+=" -XX:+UseTransparentHugePages -Xlog:pagesize=off"
fi
command -v mvn >/dev/null || install_packages maven || fail "no Maven"
command -v gcc >/dev/null || install_packages gcc libc6-dev || fail "no C compiler"
command -v shellcheck >/dev/null || install_packages shellcheck || fail "no shellcheck"
command -v pyflakes3 >/dev/null || install_packages pyflakes3 || fail "no pyflakes"
command -v mypy >/dev/null || install_packages mypy || fail "no mypy"
command -v npm >/dev/null || install_packages npm || fail "no npm"
[[ $needed != *" lint "* && $needed != *" slow "* ]] ||
  command -v promtool >/dev/null || unpack_promtool || fail "no promtool"
# Only root on Linux can run every test: full disks need mounts, network faults need nft.
# With CI=true, tests fail instead of skipping when they cannot mount or preload.
privileged=
unset CI
if [[ $(uname -s) == Linux && $(id -u) == 0 ]]; then
  privileged=yes
  export CI=true
  command -v nft >/dev/null || install_packages nftables || fail "no nft"
  command -v curl >/dev/null || install_packages curl || fail "no curl"
  # The headless shell needs half the processor time of the browser.
  command -v chromium-headless-shell >/dev/null || install_packages chromium-headless-shell ||
    command -v chromium >/dev/null || command -v google-chrome >/dev/null ||
    install_packages chromium || fail "no browser"
  # Only the slow tier needs these, so they download during the build.
  if [[ $needed == *" slow "* ]]; then
    .ci/tools "$work/tools" >"$work/tools.log" 2>&1 &
    installer=$!
    PATH=$PATH:$work/tools/bin
  fi
  # The distributions' own packages are too old for the API that the manual uses.
  if ! aws --version || ! python3 -c 'import boto3, sys; sys.exit(int(boto3.__version__.split(".")[1]) < 41)'; then
    install_packages python3-venv || fail "no Python"
    python3 -m venv "$work/python"
    "$work/python/bin/pip" install -q awscli==1.45.11 -r examples/pytest/requirements.txt || fail "no AWS CLI or boto3"
    PATH=$work/python/bin:$PATH
  fi
  /usr/bin/python3 -c 'import ensurepip, xdist' 2>/dev/null ||
    install_packages python3-venv python3-pytest-xdist || fail "no pytest-xdist"
  command -v ps >/dev/null || install_packages procps || fail "no ps"
fi
if [[ $(git rev-parse --is-shallow-repository) == true ]]; then
  git fetch --quiet --unshallow || fail "failed to fetch the history, which has the releases"
fi
export AWS_EC2_METADATA_DISABLED=true
mvn -version
gcc --version
