#!/bin/sh
# Succeeds while copy-passwords.sh has nothing left to do.

#include print-refusal.sh
[ -e /logins/ready ] || { print_refusal; exit 1; }
