# The decisions of start.sh. Each depends only on its arguments, which observe.sh describes, and prints one line.

# decide_join ME VIEWS PEERS MAY_IGNORE_SILENT, for a server without data.
#
# Its lost volume may have been part of the majority of the last election, and a new Sentinel must not confirm the
# primary that this replaced. So the silent servers have to be too few to be the rest of that majority.
decide_join() {
  printf '%s\n' "$3" "$2" | awk -v me="$1" -v may_ignore_silent="$4" '
    NF == 2 { peer[++peers] = $1; state[$1] = $2; if ($2 == "waiting") waiting++ }
    NF > 2 { has_view[$4] = 1; if (!newest) { epoch = $1; newest = $2 } }
    NF > 2 && $1 == epoch && state[$2] == "primary" && !primary { primary = $2 }
    END {
      for (i = 1; i <= peers; i++) if (!has_view[peer[i]] && state[peer[i]] != "waiting") silent = silent " " peer[i]
      missing = gsub(/\.[^ ]*/, "", silent)
      if (!newest) print (me ~ /^[^.]*-0\./ && waiting == peers ? "bootstrap" : "await-primary")
      else if (newest == me) print "await-successor"
      else if (missing && missing >= int((peers + 1) / 2) && !may_ignore_silent) print "await-sentinels" silent
      else print (primary ? "follow " primary : "await-primary")
    }'
}

# decide_rejoin ME VIEWS PEERS OWN_EPOCH, for a former primary. It is confirmed only while no replica can be promoted
# beside it.
#
# Two views of one epoch can differ: a Sentinel that cannot resolve the new primary takes only the epoch. After 25
# seconds as a replica, this server counts as down although it answers, which matters only if another one is eligible
# (sentinelProcessHelloMessage and sentinelCheckSubjectivelyDown in sentinel.c).
decide_rejoin() {
  printf '%s\n' "$3" "$2" | awk -v me="$1" -v own_epoch="$4" '
    NF == 2 { peers++; if ($2 == "silent") silent++; else if ($2 == "eligible" || $2 == "primary") rivals++ }
    NF < 3 { next }
    !views++ { epoch = $1 }
    $1 == epoch && $1 + 0 > own_epoch + 0 && $2 != me && !successor { successor = $2 }
    $3 ~ /failover_in_progress/ || (rivals && $3 ~ /o_down/) { is_contested = 1 }
    $2 == me && (rivals ? $3 == "master" : $3 !~ /silent|disconnected/) { votes++ }
    END {
      if (successor) print "follow", successor
      else if (!rivals && !silent) print "confirmed"
      else print (!is_contested && 2 * votes > peers + 1 ? "confirmed" : "wait")
    }'
}

# decide_confirmation ME VIEWS SERVERS FIRST_EPOCH, for a primary behind its fence. A majority has to name it, and must
# not be about to miss it. A view of the same epoch that names another server is wrong only if it counts that server as
# down.
#
# Sentinels can elect a server of this history before they have heard its epoch. Their views count only if no Sentinel
# is left that could overrule them.
decide_confirmation() {
  echo "$2" | awk -v me="$1" -v servers="$3" -v first_epoch="$4" '
    NF < 3 { next }
    $1 + 0 < first_epoch + 0 { if ($2 == me && $3 == "master") earlier++; next }
    !views++ { epoch = $1 }
    $2 != me { if ($1 == epoch && $3 !~ /s_down/) is_contested = 1; next }
    $1 == epoch { is_latest = 1 }
    $3 ~ /failover_in_progress|o_down/ { is_contested = 1 }
    $3 !~ /s_down/ && ($3 !~ /silent/ || $3 ~ /patient/) { votes++ }
    END { print (earlier == servers + 0 || (is_latest && !is_contested && 2 * votes > servers + 0) ? "confirmed" : "wait") }'
}

# decide_fence ROLE MIN_REPLICAS MAX_LAG FOLLOWERS SILENCE IS_NEW IS_CLOSED MAY_OPEN. SILENCE is the time since the server
# last answered, in which the Sentinels may have missed it, too. IS_NEW is 1 just after a promotion.
#
# Prints `close`, `open`, `hold` while only the confirmation is missing, `serve` for an open primary, or `stay`.
decide_fence() {
  if [ "$1" != master ] || [ "$2" = 0 ] || [ "$3" = 0 ]; then
    if [ -n "$7" ]; then echo open; else echo stay; fi
  elif [ -n "$7" ]; then
    if [ "$4" -lt "$2" ]; then echo stay; elif [ "$8" = yes ]; then echo open; else echo hold; fi
  elif [ "$5" -gt "$(($3 + 3))" ]; then
    echo close
  elif [ "$4" -ge "$2" ]; then
    echo serve
  elif [ "$6" = 1 ]; then
    echo stay
  else
    echo close
  fi
}

# decide_precedence OWN_WRITE LAST_WRITES WAITED PRIMARY_TIMEOUT, for a restarted replica whose primary is lost.
#
# DNS may hide a server for 30 seconds. One with later writes may still wait for the primary, and Sentinel then takes up
# to a minute to repeat an election.
decide_precedence() {
  echo "$2" | awk -v own_write="$1" -v waited="$3" -v primary_timeout="$4" '
    (NF == 1 && waited < 60) || ($2 + 0 > own_write + 0 && waited < primary_timeout + 120) { ahead = $1 }
    END { print (ahead ? "yield " ahead : "stand") }'
}
