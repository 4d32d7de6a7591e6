# The beginning of the filters. It undoes a byte order mark and the line ends of Windows. With an empty WANTED, a filter
# only lists the databases that have tables. With IS_TRIAL, it leaves out most or all rows. The file NOTES has what the
# log has said already.

function note(text) { if (!is_noted[text]++) print text | "tee -a \"$NOTES\" >&2" }
function count_table() { if (wanted == "" && !has_tables[database]++) print database }
BEGIN {
  wanted = ENVIRON["WANTED"]; is_trial = ENVIRON["IS_TRIAL"] != ""; database = "(unnamed)"
  while ((getline line < ENVIRON["NOTES"]) > 0) is_noted[line] = 1
}
NR == 1 { if (index($0, "\357\273\277") == 1) $0 = substr($0, 4); has_returns = /\r$/ }
has_returns { sub(/\r$/, "") }
