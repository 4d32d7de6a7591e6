# admin_password KEY prints the present password of the servers, without the trailing newline that Secrets made from
# files often have.
admin_password() { printf %s "$(cat "/accounts/admin/$1")"; }

# Prints a string literal for the default SQL mode.
quoted() { printf "'%s'" "$(printf %s "$1" | sed "s/\\\\/\\\\\\\\/g; s/'/''/g")"; }
