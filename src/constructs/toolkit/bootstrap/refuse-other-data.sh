# Needs refuse.sh. refuse_other_data ends the script if find_other_data succeeds with the same arguments.

#include other-data.sh
refuse_other_data() {
  if find_other_data "$@"; then refuse other-data; exit 1; fi
}
