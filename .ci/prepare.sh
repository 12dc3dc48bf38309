# shellcheck shell=bash disable=SC2034,SC2154
# Installs missing tools.
#   . .ci/prepare.sh STAGE...    the stages of .ci/run whose tools are needed
# The caller provides the directory $work and the function fail. This sets privileged, and defines
# await_test_servers, which must precede slow tests.
needed=" $* "
installer=
has_package_lists=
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
  [[ -n $has_package_lists ]] || $sudo apt-get update -qq || return 1
  has_package_lists=yes
  (($# == 0)) || $sudo apt-get install -y -qq --no-install-recommends "$@"
}

# The headless shell needs half the processor time of the browser.
install_browser() {
  command -v chromium-headless-shell || install_packages chromium-headless-shell ||
    command -v chromium || command -v google-chrome || install_packages chromium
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

# Only unpacks it, for the same reason. Its libraries differ between distributions.
unpack_haproxy() {
  install_packages || return 1
  local libraries
  libraries=$(apt-cache depends haproxy | sed -n 's/^ *Depends: \(lib\(lua\|opentracing\|jemalloc\).*\)/\1/p')
  # shellcheck disable=SC2086
  install_packages $libraries || return 1
  mkdir -p "$work/haproxy"
  (
    cd "$work/haproxy" && apt-get download -qq haproxy &&
      dpkg-deb --fsys-tarfile ./*.deb | tar -x --strip-components=3 ./usr/sbin/haproxy && ./haproxy -v
  ) && PATH=$PATH:$work/haproxy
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
# Only root on Linux can run every test: full disks need mounts, network faults need nft.
# With CI=true, tests fail instead of skipping when they cannot mount or preload.
privileged=
unset CI
if [[ $(uname -s) == Linux && $(id -u) == 0 ]]; then
  privileged=yes
  export CI=true
fi

# One installation for all: each run of apt-get takes several seconds.
missing=()
require() { command -v "$1" >/dev/null || missing+=("${@:2}"); }
require mvn maven
require gcc gcc libc6-dev
require shellcheck shellcheck
require pyflakes3 pyflakes3
require mypy mypy
require npm npm
if [[ -n $privileged ]]; then
  require nft nftables
  require curl curl
  require ps procps
  /usr/bin/python3 -c 'import ensurepip, xdist' 2>/dev/null || missing+=(python3-venv python3-pytest-xdist)
  [[ $needed != *" package "* ]] ||
    /usr/bin/python3 -c 'import cryptography, jinja2, responses, werkzeug, xmltodict, yaml' 2>/dev/null ||
    missing+=(python3-{cryptography,jinja2,responses,werkzeug,xmltodict,yaml})
fi
((${#missing[@]} == 0)) || install_packages "${missing[@]}" || fail "failed to install ${missing[*]}"

[[ $needed != *" lint "* && $needed != *" slow "* ]] ||
  command -v promtool >/dev/null || unpack_promtool || fail "no promtool"
[[ $needed != *" slow "* ]] || command -v haproxy >/dev/null || unpack_haproxy || fail "no haproxy"
if [[ -n $privileged ]]; then
  # Only the slow tier needs these, so they are installed during the earlier stages.
  if [[ $needed == *" slow "* ]]; then
    { install_browser && .ci/tools "$work/tools"; } >"$work/tools.log" 2>&1 &
    installer=$!
    PATH=$PATH:$work/tools/bin
  fi
  # The distributions' own packages are too old for the API that the manual uses.
  if ! aws --version || ! python3 -c 'import boto3, sys; sys.exit(int(boto3.__version__.split(".")[1]) < 41)'; then
    python3 -m venv "$work/python"
    "$work/python/bin/pip" install -q awscli==1.45.11 -r examples/pytest/requirements.txt || fail "no AWS CLI or boto3"
    PATH=$work/python/bin:$PATH
  fi
  # Debian 12 has moto's dependencies, but not moto.
  if [[ $needed == *" package "* ]]; then
    if command -v micromamba >/dev/null; then
      micromamba create -q -y --no-deps -p "$work/moto" -c conda-forge moto=5.1.22
    else
      python3 -m pip install -q --no-deps --target "$work/moto" moto==5.1.22
    fi || fail "no moto"
    export MOTO_MODULE=$work/moto/moto
  fi
fi
if [[ $(git rev-parse --is-shallow-repository) == true ]]; then
  git fetch --quiet --unshallow || fail "failed to fetch the history, which has the releases"
fi
export AWS_EC2_METADATA_DISABLED=true
mvn -version
gcc --version
