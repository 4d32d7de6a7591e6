#!/bin/sh
# Name: shared/bundle-authorities.sh
# Joins the CA certificates of several databases into one file. Unlike cat, awk adds a missing last newline.
#
# Values: bundle.

awk 1 /etc/*-authority/ca.crt > "$bundle"
