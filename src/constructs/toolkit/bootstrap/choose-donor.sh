# choose_donor [without POD...] sets `donor` to the replica with the most data, or ends the script.
#
# Uses the variables POD_NAME, closed and take_over.

#include replicas.sh
choose_donor() {
  if [ ! -e "$closed" ]; then echo "$POD_NAME is not a fenced primary. Nothing was done." >&2; exit 1; fi
  if [ "${1:-without}" != without ]; then echo "Usage: $take_over [without POD...]" >&2; exit 2; fi
  survey_replicas "$@"
  if [ -z "$ahead" ]; then
    echo "No replica that answers has more than $POD_NAME. Start one that has, or restore a backup." >&2
    exit 1
  fi
  can_choose_donor || exit 1
  donor=$(echo "$positions" | LC_ALL=C sort | tail -n 1 | sed 's/.* //')
}
