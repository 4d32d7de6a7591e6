# image_modules prints a directive for each module of Redis 8 (JSON, search, time series and Bloom filters), unless the
# text on stdin names it: a server that loads a module twice exits. The entry point of the image loads them, too:
# https://github.com/redis/docker-library-redis/blob/master/debian/docker-entrypoint.sh

image_modules() {
  named=$(cat)
  for module in /usr/local/lib/redis/modules/*.so; do
    case $named in *"/${module##*/}"*) continue ;; esac
    if [ -s "$module" ] && [ -x "$module" ]; then echo "loadmodule $module"; fi
  done
}
