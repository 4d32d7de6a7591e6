# Turns the output of INFO KEYSPACE into the number of keys without an expiry time, for each database.
count_keys() { awk -F '[:=,]' '/^db/ && $3 > $5 { print $1, $3 - $5 }'; }
