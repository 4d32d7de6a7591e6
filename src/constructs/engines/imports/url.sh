# Reads the URL of a server. Its password reaches neither the log nor a command line.
#
# Variables: URL_FILE, and CA_FOLDER if the user has named a CA.
# Also uses the function refuse.

#include ../../bucket/entries.sh

decode() { printf %b "$(sed -E 's/\\/\\\\/g; s/%([0-9A-Fa-f][0-9A-Fa-f])/\\x\1/g' <<< "$1")"; }

# read_url SCHEME... sets the variables url_*, `authority`, and FILE to a name for the source. The login ends at the
# last @, so that a password also works without its escapes.
read_url() {
  scheme=$1
  url=$(print_entry "$URL_FILE" urlSecretName)
  pattern="^[ \"']*([a-z0-9+]+)://(([^:]*)(:(.*))?@)?([][A-Za-z0-9_.:,-]+)(/([^?\"' ]*))?([?]([^\"']*[^\"' ])?)?[ \"']*\$"
  if [[ ! $url =~ $pattern || " $* " != *" ${BASH_REMATCH[1]} "* ]]; then refuse import-url-unusable; exit 1; fi
  url_scheme=${BASH_REMATCH[1]} url_hosts=${BASH_REMATCH[6]} url_options=${BASH_REMATCH[10]}
  url_user=$(decode "${BASH_REMATCH[3]}")
  url_password=$(decode "${BASH_REMATCH[5]}")
  url_database=$(decode "${BASH_REMATCH[8]}")
  # Without the @, as in a URL that was cut off, the login would pass for a host and a port.
  if [[ $url_hosts =~ :[0-9]*[^]0-9,] && $url_hosts != \[* ]]; then refuse import-url-unusable; exit 1; fi
  FILE="$url_scheme://${url_hosts%%,*}"
  read_authority
}
