# Ends the script if the volume has data of another workload. Needs refuse_other_data.
#
# Values: data_folder, has_own_path (empty unless the user has chosen the directory).

# Bitnami's image keeps its data in the directory `data` of the volume.
if [ -z "$has_own_path" ] && [ ! -d "$data_folder/metadata" ]; then refuse_other_data "$data_folder" 'metadata/*.sql'; fi
