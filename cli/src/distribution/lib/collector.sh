# shellcheck shell=sh disable=SC2034,SC2154 # The launcher uses what is set, and sets what is used.
# Sourced by the launcher for a server, after memory.sh: choose_collector sets collector_option, and
# size_young_generation adds to heap_option.
# The serial collector starts fastest and costs least, but a full collection takes about 4 ms per MiB of
# live objects, and a node that is silent for a second loses its leaderships. G1 marks concurrently.
# Unlike ZGC, it can use the ahead-of-time cache that the serial collector wrote.

# Succeeds if the environment or the configuration file names a cluster.
is_cluster_node() {
  [ -z "${PARTITA_CLUSTER:-}" ] || return 0
  [ -f "$file" ] && [ -r "$file" ] || return 1
  # The shell drops the zero bytes of UTF-16, but not a byte order mark.
  while read -r line || [ -n "$line" ]; do
    case ${line%%[[:space:]=:]*} in
      *\#*) ;;
      *cluster) return 0 ;;
    esac
  done <"$file"
  return 1
}

count_processors() {
  nproc 2>/dev/null || sysctl -n hw.ncpu 2>/dev/null || echo 1
}

# Called after divide_memory.
choose_collector() {
  case "${PARTITA_JAVA_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" in
    *-XX:+UseSerialGC* | *-XX:+UseParallelGC* | *-XX:+UseG1GC* | *-XX:+UseZGC* | *-XX:+UseShenandoahGC*)
      collector_option=
      return 0
      ;;
  esac
  # Of a heap that the user sets in another way than in M or G, the size is unknown: 0.
  mebibytes=0
  for option in $heap_option ${PARTITA_JAVA_OPTIONS:-}; do
    case $option in
      -Xmx*) read_size "${option#-Xmx}" ;;
    esac
  done
  if ! is_cluster_node; then
    # A large machine serves many requests during a pause, and has processors to spare for G1.
    if [ "$mebibytes" -ge 2048 ] && [ "$(count_processors)" -ge 16 ]; then
      collector_option=-XX:+UseG1GC
    fi
    return 0
  fi
  # With few processors G1's threads compete with requests, so the serial collector keeps larger heaps.
  if [ "$mebibytes" -eq 0 ] || [ "$mebibytes" -gt 384 ] ||
    { [ "$mebibytes" -gt 192 ] && [ "$(count_processors)" -ge 4 ]; }; then
    collector_option=-XX:+UseG1GC
  fi
}

# Called after choose_collector. The serial collector enlarges its young generation only in a full
# collection; until then the requests in flight would outlive it, and be copied many times a second.
size_young_generation() {
  [ "$collector_option" = -XX:+UseSerialGC ] && [ -n "$heap_option" ] || return 0
  case "${PARTITA_JAVA_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" in
    *-Xm[ns]* | *HeapSize=* | *NewSize=* | *NewRatio=* | *SurvivorRatio=* | *TenuringThreshold=*) return 0 ;;
  esac
  young=$((heap / 3))
  if [ "$young" -gt 40 ] && is_cluster_node; then
    # Log entries survive, so a pause grows with the entries since the last one.
    heap_option="$heap_option -Xms96m -XX:NewSize=40m -XX:MaxNewSize=40m -XX:SurvivorRatio=2"
    heap_option="$heap_option -XX:MaxTenuringThreshold=1 -XX:TargetSurvivorRatio=80"
    return 0
  fi
  if [ "$young" -ge 128 ]; then
    young=128
    # Room for the pages of several scans.
    heap_option="$heap_option -XX:SurvivorRatio=4"
  fi
  # What survives two collections is not a request, and need not be copied 15 times.
  heap_option="$heap_option -Xms$((young + 32))m -XX:NewSize=${young}m"
  heap_option="$heap_option -XX:MaxTenuringThreshold=2 -XX:TargetSurvivorRatio=80"
}
