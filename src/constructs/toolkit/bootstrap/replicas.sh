# Compares the replicas with a closed primary. See fixed-primary.sh for the functions and variables that it needs.
# Also uses the variables POD_NAME and replicas_file, and the functions ask_replica and refuse.

# survey_replicas [POD...] asks all replicas but these. It sets `ahead` and `silent` to names of pods, `positions` to a
# line HISTORY POSITION POD for each that is ahead, and `answers` to the number of answers.
survey_replicas() {
  ahead='' silent='' positions='' answers=0
  for number in $(seq $(($(cat "$replicas_file") - 1))); do
    peer=${POD_NAME%-*}-$number
    case " $* " in *" $peer "*) continue ;; esac
    answer=$(ask_replica "$peer") || answer=
    if [ -z "$answer" ]; then silent="${silent:+$silent }$peer"; continue; fi
    answers=$((answers + 1))
    if [ "$answer" = contained ]; then continue; fi
    ahead="${ahead:+$ahead }$peer"
    positions=$(printf '%s\n' "$answer $peer" "$positions")
  done
}

can_choose_donor() {
  if [ -n "$silent" ]; then refuse take-over-waits; return 1; fi
  if [ "$(echo "$positions" | cut -d ' ' -f 1 | sort -u | wc -l)" -gt 1 ]; then refuse replicas-differ; return 1; fi
}
