# apply_grant STATEMENT. A server keeps the grants on a dropped table or column, but does not accept them again.
# It needs a function `query`.

apply_grant() {
  local statement=$1 error column shorter
  until error=$(query "$statement" 2>&1); do
    error=ERROR${error##*ERROR}
    case $error in
      'ERROR 1146 '* | 'ERROR 1305 '*) echo "Left out a grant on something that is gone: $statement"; return 0 ;;
      'ERROR 1054 '*) column=${error#*\'} && column=${column%\' in \'*} ;;
      *) echo "$error" >&2; return 1 ;;
    esac
    echo "Left out a grant on the column $column, which is gone."
    column=$(sed 's/`/``/g; s/[][\\/.*^$+?(){}|]/\\&/g' <<< "$column")
    shorter=$(sed -E "s/[A-Z]+ \(\`?$column\`?\)/USAGE/g; s/\(\`?$column\`?, /(/g; s/, \`?$column\`?([,)])/\1/g" \
      <<< "$statement")
    if [ "$shorter" = "$statement" ]; then echo "$error" >&2; return 1; fi
    statement=$shorter
  done
}
