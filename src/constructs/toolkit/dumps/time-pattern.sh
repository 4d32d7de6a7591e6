# The time in the name of a backup, for the shell, sed and rclone.

# All digits are needed: a looser pattern would also match the files of a database called $NAME-2.
time_pattern='[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]T[0-9][0-9][0-9][0-9][0-9][0-9]Z'
