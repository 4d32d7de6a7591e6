#!/bin/sh
# Name: shared/passwords-ready.sh
# Succeeds while copy-passwords.sh has nothing left to do.

#include ../scripts/library/print-refusal.sh
[ -e /logins/ready ] || { print_refusal; exit 1; }
