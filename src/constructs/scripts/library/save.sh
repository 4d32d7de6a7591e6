# save FILE replaces it with standard input. After a power cut it has the old text or the new one, and never zeros.

save() { cat > "$1.new" && sync "$1.new" && mv "$1.new" "$1" && sync "${1%/*}"; }
