# Needs refuse.sh. `refuse_other_data DIRECTORY` ends the script if a new database in that directory would hide data.
# The official images keep their data at the root of the volume, and Bitnami's images in `data`.

#include ../../toolkit/bootstrap/other-data.sh
refuse_other_data() {
  if find_other_data /var/lib/mysql 'ibdata1 mysql.ibd mysql/user.frm' "$1.new/"; then
    refuse mysql-other-data
    exit 1
  fi
}
