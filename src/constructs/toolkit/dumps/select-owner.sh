# Tells the backups of one namespace from those of a database with the same name in another. The functions read and
# print lines OWNER BACKUP..., with the newest first. OWNER is a namespace, or `(unknown)` before release 1.4.0.
#
# Variables: NAME, POD_NAMESPACE, FROM_NAMESPACE (the choice of the user, if any). Needs refuse.sh.

# keep_owner OWNER prints its backups, and those without an owner from before its first.
keep_owner() {
  has_any='' earlier=''
  while read -r owner backup; do
    case +$owner+ in
      "+$1+") echo "$owner $backup"; has_any=yes earlier='' ;;
      *"+$1+"*) echo "Skipping ${backup%% *}, which the namespaces $owner have both written." >&2 ;;
      '+(unknown)+') earlier="$earlier$owner $backup\\n" ;;
    esac
  done
  if [ -n "$has_any" ]; then printf %b "$earlier"; fi
}

# is_unambiguous OWNER... gets the owners in the order in which they took turns. Several are no doubt only if the
# database has moved to this namespace, and no other has written since.
is_unambiguous() {
  case $#,${1:-} in *+*) return 1 ;; [01],*) return 0 ;; esac
  [ "$1" = "${POD_NAMESPACE:-}" ] || return
  shift
  case " $* " in *" $POD_NAMESPACE "*) return 1 ;; esac
}

# Prints the backups among which a restore may choose, or refuses.
select_owner() {
  if [ -n "${FROM_NAMESPACE:-}" ]; then keep_owner "$FROM_NAMESPACE"; return; fi
  backups=$(cat)
  turns=$(echo "$backups" | cut -d ' ' -f 1 | uniq)
  if is_unambiguous $turns; then echo "$backups"; return; fi
  echo "$backups" | while read -r owner backup _; do
    case " ${listed:-} " in *" $owner "*) continue ;; esac
    listed="${listed:-} $owner"
    echo "The newest backup of the namespace $owner is ${backup##*/}." >&2
  done
  refuse backup-owners-differ
  return 1
}
