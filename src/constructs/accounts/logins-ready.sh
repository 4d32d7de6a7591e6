#!/bin/sh
# Name: shared/logins-ready.sh
# Fails, and prints the refusal, while check-logins.sh has a login that keeps failing.

! cat /logins/refusal 2> /dev/null
