# restore_command FOLDER STATUS prints that setting. Releases before 1.3.0 did not compress. STATUS is that of a damaged
# segment: above 125, the server stops, where it would otherwise take the segment for the end of the archive.
restore_command() {
  echo "restore_command=if test -e '$1/%f.gz'; then gzip -dc '$1/%f.gz' > '%p' || exit $2;" \
    "else test -e '$1/%f' && cp '$1/%f' '%p'; fi"
}
