# Copies Patroni out of this image, with its Python, their libraries and the loader. The programs in `bin` of the copy
# then run in any image that has /bin/sh. They set no variable for Python, because the server would inherit it.
#
# Values: FOLDER.

import os, re, shutil, subprocess, sys, sysconfig
from pathlib import Path

# The driver may load libpq by name, which only /proc/self/maps then shows.
import patroni.psycopg
import patroni.version

VERSION = patroni.version.__version__
TARGET = Path(FOLDER)
SYSTEM = TARGET / 'system'
PYTHON = Path(sys.executable).resolve()
STANDARD = Path(sysconfig.get_path('stdlib'))
MODULES = TARGET / 'lib' / STANDARD.name
UNUSED = shutil.ignore_patterns('*-packages', 'test', 'tests', 'idlelib', 'ensurepip', 'pip', 'config-*', '*.opt-?.pyc')
PROGRAMS = {
    'python3': '',
    'patroni': '-m patroni',
    'patronictl': """-c 'from patroni.ctl import ctl; ctl(prog_name="patronictl")'""",
}
CHECK = '''
import hashlib, socket, ssl, patroni.api, patroni.ctl, patroni.dcs.kubernetes, patroni.ha
ssl.create_default_context()
hashlib.pbkdf2_hmac('sha256', b'password', b'patroni', 1)
socket.getaddrinfo('localhost', None)
print(open('/proc/self/maps').read())
'''

def mapped_libraries(maps):
    return {Path(each) for each in re.findall(r' (?=/\S+\.so)(\S+)', maps)}

# Copies all packages, because some are imported only when they are used.
def copy_modules():
    packages = [each for each in reversed(sys.path) if each.endswith('-packages') and os.path.isdir(each)]
    for folder in [*packages, STANDARD]:
        shutil.copytree(folder, MODULES, ignore=UNUSED, dirs_exist_ok=True, ignore_dangling_symlinks=True)
    # The Python of Red Hat looks there.
    (TARGET / 'lib64').symlink_to('lib')
    return [each for folder in [*packages, STANDARD / 'lib-dynload'] for each in Path(folder).rglob('*.so')]

def copy_libraries(loader, programs):
    # The C library loads these by name.
    files = {PYTHON, loader, *loader.parent.glob('libgcc_s.so.1'), *loader.parent.glob('libnss_*.so.2')}
    for program in [*files, *programs]:
        listing = subprocess.run([loader, '--list', program], capture_output=True, text=True, check=False).stdout
        files.update(map(Path, re.findall(r'=> (/\S+)', listing)))
    SYSTEM.mkdir()
    # Wheels find their own libraries in NAME.libs.
    for file in {each.name: each for each in sorted(files) if each.parent.suffix != '.libs'}.values():
        shutil.copy(file, SYSTEM)
    # The server needs the nss_wrapper of its image (any-user.sh), which may not fit this C library. Python needs none.
    (SYSTEM / 'libnss_wrapper.so').symlink_to('libc.so.6')

# With --argv0, Python finds its modules, and starts further processes through bin/python3.
def write_programs(loader):
    (TARGET / 'bin').mkdir()
    for name, arguments in PROGRAMS.items():
        # A process has the name of the file that it starts from.
        (TARGET / name).symlink_to(SYSTEM / loader.name)
        program = TARGET / 'bin' / name
        program.write_text(f'''#!/bin/sh
[ -z "$LD_PRELOAD" ] || LD_PRELOAD=$(echo "$LD_PRELOAD" | sed 's|[^ :]*/libnss_wrapper|libnss_wrapper|')
exec {TARGET / name} --inhibit-cache --library-path {SYSTEM} --argv0 {TARGET}/bin/python3 \\
  {SYSTEM / PYTHON.name} -E -S -X utf8 {arguments} "$@"
''')
        program.chmod(0o755)

# A library from outside of the copy would be missing in the image of the server.
def check_copy():
    result = subprocess.run([TARGET / 'bin/python3', '-c', CHECK], capture_output=True, text=True, check=False)
    if result.returncode:
        sys.exit(result.stderr.strip() or f'the copy of Python ends with status {result.returncode}')
    for library in mapped_libraries(result.stdout):
        if TARGET not in library.parents:
            sys.exit(f'the copy lacks {library}')

if [int(part) for part in VERSION.split('.')[:2]] < [4, 1]:
    sys.exit(f'it has Patroni {VERSION}')
# The container may run again in the same pod.
subprocess.run(['rm', '-rf', *TARGET.iterdir()], check=True)
loaded = mapped_libraries(Path('/proc/self/maps').read_text())
own_loader = next(each for each in loaded if each.name.startswith('ld-'))
extensions = copy_modules()
copy_libraries(own_loader, [*loaded, *extensions])
write_programs(own_loader)
check_copy()
print(f'Copied Patroni {VERSION}.')
