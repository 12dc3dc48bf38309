# shellcheck shell=bash disable=SC2154
# The steps that .ci/run and .ci/affected share. The caller provides the directory $work.

say() { printf '\n== %s (at %d s)\n' "$*" "$SECONDS"; }

fail() {
  printf 'FAILED: %s\n' "$*" >&2
  exit 1
}

lint_scripts() {
  local list=(git grep --untracked -lz "" --)
  git grep --untracked -lzE '^(#!.*[/ ](ba)?sh$|# shellcheck shell=)' -- ':!*.java' ':!*.md' | xargs -0 shellcheck -x
  "${list[@]}" '*.py' | xargs -0 pyflakes3
  "${list[@]}" '*.py' ':!*/src/test/*' ':!examples/pytest/*' ':!packages/tests/*' |
    xargs -0 mypy --strict --ignore-missing-imports --cache-dir "$work/mypy"
  "${list[@]}" '*.js' '*.mjs' '*.mts' | xargs -0 npx --yes oxlint@1.99.0 --deny-warnings
  services/console/check
  promtool test rules tests/tidy/src/test/resources/alerts/*.yml
}

# Runs Maven with the arguments after the first, which names the log.
logged_maven() { mvn -B "${@:2}" 2>&1 | tee "$work/$1.log"; }

# Whether one of these logs shows a test.
has_tests() { grep -q 'Tests run: [1-9]' "$@"; }

tidy() {
  logged_maven tidy test -Pprebuilt -pl tests/tidy -am '-Dtest.tags=!long' '-Dsurefire.includes=dev/partita/tidy/*Test' ||
    fail tidy
  has_tests "$work/tidy.log" || fail "tidy has no tests"
}
