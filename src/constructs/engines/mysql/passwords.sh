# admin_password KEY FALLBACK prints the present password of the servers, without the trailing newline that Secrets made
# from files often have. Pods of releases before 1.2.0 lack the file, and have the password in a variable.
admin_password() { printf %s "$(cat "/accounts/admin/$1" 2> /dev/null || printf %s "$2")"; }

# Prints a string literal for the default SQL mode.
quoted() { printf "'%s'" "$(printf %s "$1" | sed "s/\\\\/\\\\\\\\/g; s/'/''/g")"; }
