# refuse('ID', name=value) and clear_refusal() are those of refuse.sh. The text gets the arguments and the environment.
# The script imports os, re, string and sys, and Path from pathlib.

last_refusal = ''

def write_termination_log(text):
    if os.access('/dev/termination-log', os.W_OK):
        Path('/dev/termination-log').write_text(text)

def refuse(template, **values):
    global last_refusal
    text = string.Template(template).safe_substitute(os.environ, **values)
    if text == last_refusal:
        return
    last_refusal = text
    search = re.search(r'^search ([a-z0-9-]+)\.svc\.', Path('/etc/resolv.conf').read_text(), re.M)
    if search:
        text = re.sub(r'(?m)^    .*', lambda line: line[0].replace('kubectl ', f'kubectl -n {search[1]} '), text)
    print(text, file=sys.stderr, flush=True)
    write_termination_log(text + '\n')

def clear_refusal():
    global last_refusal
    last_refusal = ''
    write_termination_log('')
