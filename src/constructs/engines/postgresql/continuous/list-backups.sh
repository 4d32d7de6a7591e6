#!/bin/sh
# Prints the times to which a restore can go, for `kubectl exec` in any server. It only reads the bucket.
#
# Values: those of repository.sh.

#include repository.sh
#include histories.sh

use_bucket backups
histories=$(list_histories) || exit
if [ -z "$histories" ]; then echo 'The bucket has no backup of this database.'; fi
echo "$histories" | describe_histories
