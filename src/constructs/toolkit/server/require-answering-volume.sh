# Ends a readiness probe with the refusal of stalled-volume.sh, if there is one.

if [ -e /dev/shm/volume-stalled ]; then cat /dev/shm/volume-stalled >&2; exit 1; fi
