# The entry point writes zoo.cfg into a folder that belongs to the user of the image. Another user gets a copy of it.

if [ -d "${ZOO_CONF_DIR:-}" ] && [ ! -w "$ZOO_CONF_DIR" ] && [ ! -e "$ZOO_CONF_DIR/zoo.cfg" ]; then
  configuration=$(mktemp -d)
  cp -RL "$ZOO_CONF_DIR/." "$configuration"
  export ZOO_CONF_DIR=$configuration ZOOCFGDIR=$configuration
fi
