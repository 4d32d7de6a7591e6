#!/bin/bash
# Succeeds when the server accepts clients, which it does once it has joined, and then marks it as a member.

#include ../../scripts/library/print-refusal.sh
print_refusal
exec 3<> "/dev/tcp/$POD_IP/9042" && touch /var/lib/cassandra/member
