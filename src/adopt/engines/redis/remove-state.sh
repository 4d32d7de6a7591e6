# Removes the files of the construct and of these steps from the working directory. server.conf has the password.
rm -f primary empty closed history first-epoch server.conf sentinel.conf keys-when-stopped
