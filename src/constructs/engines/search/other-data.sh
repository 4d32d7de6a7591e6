# Ends the script if the volume has data of another workload. Needs any_exists and refuse_other_data.
#
# Values: data_folder.

# A volume at /bitnami/elasticsearch has the data in `data`. With path.data, the user has chosen the directory.
if ! any_exists "$data_folder"/{_state,nodes} && ! printenv path.data > /dev/null; then
  refuse_other_data "$data_folder" '_state nodes/*/_state'
fi
