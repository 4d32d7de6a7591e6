# print_text FILE prints it without a byte order mark, carriage returns, and the zero bytes of UTF-16.
print_text() {
  LC_ALL=C tr -d '\000\r' < "$1" | LC_ALL=C sed -E "1s/^($(printf '\357\273\277|\377\376|\376\377'))//"
}
