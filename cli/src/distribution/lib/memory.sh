# shellcheck shell=sh disable=SC2034 # The launcher uses what is set.
# Sourced by the launcher for a server: divide_memory sets heap_option. The JVM must know the size of its
# heap before it starts; the program sets all other memory limits. It reads the same
# settings and knows its heap.

# Sets mebibytes to a size such as 512M or 1.5G, or to 0 if it is invalid; the program then refuses it.
read_size() {
  number=${1%[MmGg]}
  tenths=0
  case $number in
    *.[0-9])
      tenths=${number##*.}
      number=${number%.*}
      ;;
  esac
  case $number in
    '' | *[!0-9]* | 0?* | ???????*) number=0 tenths=0 ;;
  esac
  case $1 in
    *[Gg]) mebibytes=$(((number * 10 + tenths) * 1024 / 10)) ;;
    *[Mm]) mebibytes=$number ;;
    *) mebibytes=0 ;;
  esac
}

# Sets memory and file from the arguments of the program.
read_arguments() {
  memory=
  file=${PARTITA_CONFIG:-}
  while [ $# -gt 0 ]; do
    case $1 in
      --memory) memory=${2:-} ;;
      --memory=*) memory=${1#*=} ;;
      --config) file=${2:-} ;;
      --config=*) file=${1#*=} ;;
    esac
    shift
  done
}

# Sets memory to the value of the option, the environment variable or the file, whichever comes first.
read_setting() {
  memory=${memory:-${PARTITA_MEMORY:-}}
  if [ -z "$memory" ] && [ -f "$file" ] && [ -r "$file" ]; then
    # shellcheck disable=SC2154 # The launcher sets both.
    memory=$("$java_home/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xlog:disable -Xmx64m \
      -cp "$class_path" dev.partita.cli.ConfiguredMemory "$file")
  fi
  # The program strips white space too, such as the CR of an environment file written on Windows.
  memory=${memory#"${memory%%[![:space:]]*}"}
  memory=${memory%"${memory##*[![:space:]]}"}
}

# Sets mebibytes to the memory of the machine, or of its container if that is less.
read_machine() {
  mebibytes=0
  if [ -r /proc/meminfo ]; then
    while read -r key value _; do
      [ "$key" != MemTotal: ] || mebibytes=$((value / 1024))
    done </proc/meminfo
  else
    mebibytes=$(($(sysctl -n hw.memsize 2>/dev/null || echo 0) / 1048576))
  fi
  for limit in /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes; do
    if [ -r "$limit" ] && read -r value <"$limit" && [ "$value" != max ] &&
      [ $((value / 1048576)) -lt "$mebibytes" ]; then
      mebibytes=$((value / 1048576))
    fi
  done
}

# Called with the arguments of the program. Sets no option if the user sets the heap.
divide_memory() {
  heap_option=
  read_arguments "$@"
  case " ${PARTITA_JAVA_OPTIONS:-}" in
    *" -Xmx"* | *" -XX:MaxHeapSize="* | *" -XX:MaxRAMPercentage="*) return 0 ;;
  esac
  read_setting
  if [ -n "$memory" ]; then
    read_size "$memory"
  else
    # A quarter of the memory, from 512M to 16G; if there is little memory, up to three quarters.
    read_machine
    most=$((mebibytes * 3 / 4))
    mebibytes=$((mebibytes / 4))
    [ "$mebibytes" -ge 512 ] || mebibytes=512
    [ "$mebibytes" -le "$most" ] || mebibytes=$most
    [ "$mebibytes" -ge 256 ] || mebibytes=256
    [ "$mebibytes" -le 16384 ] || mebibytes=16384
    export PARTITA_MEMORY="${mebibytes}M"
  fi
  heap=$((mebibytes * 3 / 8))
  [ "$heap" -ge 64 ] || heap=64
  [ "$heap" -le 4096 ] || heap=4096
  heap_option=-Xmx${heap}m
  # glibc keeps much of the memory that native code frees, in up to eight heaps for each processor. With few
  # heaps, and a fixed threshold instead of a growing one, it returns most of it.
  export MALLOC_ARENA_MAX=$((heap / 96 + 1)) MALLOC_TRIM_THRESHOLD_=1048576
}
