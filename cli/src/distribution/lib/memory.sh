# shellcheck shell=sh disable=SC2034 # The launcher uses what is set.
# Sourced by the launcher for a server: divide_memory sets heap_option. The JVM must know the size of its
# heap before it starts; the program sets all other memory limits. It reads the same
# settings and knows its heap.

process_files=/proc/self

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
  # dev reads no configuration file.
  [ "${1:-}" != dev ] || file=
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

# Lowers limit to the smallest in the files named $3 of the cgroup $2 and its ancestors, mounted at $1.
# A container may see only its own part of the path, at the mount point itself.
read_cgroup() {
  group=${2%/}
  # A cgroup outside this cgroup namespace has no known ancestors.
  case $group/ in /../*) return 0 ;; esac
  while :; do
    if [ -r "$1$group/$3" ] && read -r value <"$1$group/$3"; then
      case $value in
        # No limit is "max" in version 2, and a number of 19 digits in version 1.
        '' | *[!0-9]* | ???????????????????*) ;;
        *)
          if [ -z "$limit" ] || [ $((value / 1048576)) -lt "$limit" ]; then
            limit=$((value / 1048576))
            limit_file=$1$group/$3
          fi
          ;;
      esac
    fi
    case $group in
      */*) group=${group%/*} ;;
      *) return 0 ;;
    esac
  done
}

# Sets limit to the memory limit of this process in MiB, empty if it has none, and limit_file to its source.
read_limit() {
  limit=
  [ -r "$process_files/cgroup" ] && [ -r "$process_files/mountinfo" ] || return 0
  while IFS=: read -r _ controllers path; do
    case ,$controllers, in
      ,,) type=' - cgroup2 *' name=memory.max ;;
      *,memory,*) type=' - cgroup *[ ,]memory*' name=memory.limit_in_bytes ;;
      *) continue ;;
    esac
    while read -r _ _ _ mounted mount_point details; do
      # shellcheck disable=SC2254 # It is a pattern.
      case $details in
        *$type) read_cgroup "$mount_point" "${path#"${mounted%/}"}" "$name" ;;
      esac
    done <"$process_files/mountinfo"
  done <"$process_files/cgroup"
}

# Exits if the kernel would kill a server that uses its mebibytes of memory.
check_limit() {
  [ -n "$limit" ] && [ "$mebibytes" -gt "$limit" ] || return 0
  remedy="set memory to ${limit}M or less, or raise the limit"
  [ "$limit" -ge 256 ] || remedy="raise the limit to at least 256 MiB"
  echo "partita: memory is ${mebibytes}M, but the container or service is limited to $limit MiB" \
    "($limit_file); $remedy" >&2
  exit 2
}

# Sets mebibytes to the memory of the machine, or to the limit if that is less.
read_machine() {
  mebibytes=0
  if [ -r /proc/meminfo ]; then
    while read -r key value _; do
      [ "$key" != MemTotal: ] || mebibytes=$((value / 1024))
    done </proc/meminfo
  else
    mebibytes=$(($(sysctl -n hw.memsize 2>/dev/null || echo 0) / 1048576))
  fi
  [ -z "$limit" ] || [ "$limit" -ge "$mebibytes" ] || mebibytes=$limit
}

# Called with the arguments of the program. Sets no option if the user sets the heap.
divide_memory() {
  heap_option=
  read_arguments "$@"
  read_limit
  # The server does not start for these.
  case " $* " in *" --help "* | *" --help-all "* | *" -h "* | *" --version "* | *" -V "*) limit= ;; esac
  case " ${PARTITA_JAVA_OPTIONS:-}" in
    *" -Xmx"* | *" -XX:MaxHeapSize="* | *" -XX:MaxRAMPercentage="*)
      [ -z "$limit" ] || read_setting
      read_size "$memory"
      check_limit
      return 0
      ;;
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
  check_limit
  heap=$((mebibytes * 3 / 8))
  [ "$heap" -ge 64 ] || heap=64
  [ "$heap" -le 4096 ] || heap=4096
  heap_option=-Xmx${heap}m
  # glibc keeps much of the memory that native code frees, in up to eight heaps for each processor. With few
  # heaps, and a fixed threshold instead of a growing one, it returns most of it. That also fixes the size
  # from which it maps each allocation anew; at the default of 128 KiB, most batches of writes would be.
  export MALLOC_ARENA_MAX=$((heap / 96 + 1)) MALLOC_TRIM_THRESHOLD_=1048576 MALLOC_MMAP_THRESHOLD_=1048576
}
